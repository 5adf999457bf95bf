#include "ui/access/page_specs.h"

#include "ui/access/access_page.h"

namespace ui::access {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    return {{.kind = u"access"_s,
             .title = AccessPage::tr("Access"),
             .make = shell::clusterPage<AccessPage>(services),
             .commands = {{u"access.add"_s, AccessPage::tr("Add ACL")},
                          {u"access.addUser"_s, AccessPage::tr("Add user")},
                          {u"access.question"_s, AccessPage::tr("Check access")}}}};
}

} // namespace ui::access
