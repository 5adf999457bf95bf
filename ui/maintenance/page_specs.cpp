#include "ui/maintenance/page_specs.h"

#include "ui/maintenance/brokers_page.h"
#include "ui/maintenance/quotas_page.h"
#include "ui/maintenance/transactions_page.h"

namespace ui::maintenance {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto count = [&services](const QString& cluster) {
        const auto* session = services.session(cluster);
        return session != nullptr && session->brokers() ? models::format::count(session->brokers()->brokers.size())
                                                        : QString();
    };
    return {{.kind = u"quotas"_s,
             .title = {},
             .make = shell::clusterPage<QuotasPage>(services),
             .commands = {{u"quotas.add"_s, QuotasPage::tr("Add quota")}},
             .icon = u"access"_s,
             .subTab = {u"access"_s, QuotasPage::tr("Quotas"), 2},
             .keywords = u"throttle rate"_s},
            {.kind = u"brokers"_s,
             .title = BrokersPage::tr("Cluster"),
             .make = shell::clusterPage<BrokersPage>(services),
             .commands = {{u"brokers.move"_s, BrokersPage::tr("Move partitions"), false, u"reassign drain"_s},
                          {u"brokers.assign"_s, BrokersPage::tr("Place replicas by hand")},
                          {u"brokers.reassign"_s, BrokersPage::tr("Reassign from a file")},
                          {u"brokers.balance"_s, BrokersPage::tr("Balance by size")},
                          {u"brokers.elect"_s, BrokersPage::tr("Elect preferred leaders")}},
             .section = shell::Section::Cluster,
             .icon = u"brokers"_s,
             .subTab = {u"brokers"_s, BrokersPage::tr("Brokers"), 0,
                        [count](const QString& cluster, const QString&) { return count(cluster); }},
             .keywords = u"broker controller quorum kraft disk rack"_s},
            {.kind = u"transactions"_s,
             .title = {},
             .make = shell::clusterPage<TransactionsPage>(services),
             .commands = {{u"transactions.abort"_s, TransactionsPage::tr("Abort transaction"), true}},
             .icon = u"group"_s,
             .subTab = {u"groups"_s, TransactionsPage::tr("Transactions"), 2},
             .keywords = u"hanging lso eos"_s}};
}

} // namespace ui::maintenance
