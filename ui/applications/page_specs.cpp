#include "ui/applications/page_specs.h"

#include "ui/applications/applications_page.h"

namespace ui::applications {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    return {{.kind = u"applications"_s,
             .title = {},
             .make = shell::clusterPage<ApplicationsPage>(services),
             .commands = {{u"applications.reset"_s, ApplicationsPage::tr("Reset application"), true}},
             .icon = u"application"_s,
             .subTab = {u"groups"_s, ApplicationsPage::tr("Applications"), 1},
             .keywords = u"streams changelog repartition"_s}};
}

} // namespace ui::applications
