#include "ui/maintenance/page_specs.h"

#include "ui/maintenance/brokers_page.h"
#include "ui/maintenance/quotas_page.h"
#include "ui/maintenance/transactions_page.h"

namespace ui::maintenance {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    return {{.kind = u"quotas"_s,
             .title = QuotasPage::tr("Quotas"),
             .make = shell::clusterPage<QuotasPage>(services),
             .commands = {{u"quotas.add"_s, QuotasPage::tr("Add quota")}}},
            {.kind = u"brokers"_s,
             .title = BrokersPage::tr("Brokers"),
             .make = shell::clusterPage<BrokersPage>(services),
             .commands = {{u"brokers.move"_s, BrokersPage::tr("Move partitions")},
                          {u"brokers.assign"_s, BrokersPage::tr("Place replicas by hand")},
                          {u"brokers.reassign"_s, BrokersPage::tr("Reassign from a file")},
                          {u"brokers.balance"_s, BrokersPage::tr("Balance by size")},
                          {u"brokers.elect"_s, BrokersPage::tr("Elect preferred leaders")}}},
            {.kind = u"transactions"_s,
             .title = TransactionsPage::tr("Transactions"),
             .make = shell::clusterPage<TransactionsPage>(services),
             .commands = {{u"transactions.abort"_s, TransactionsPage::tr("Abort transaction"), true}}}};
}

} // namespace ui::maintenance
