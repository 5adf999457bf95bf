#include "ui/mirrors/page_specs.h"

#include "ui/mirrors/mirrors_page.h"

namespace ui::mirrors {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    return {{.kind = u"mirrors"_s,
             .title = {},
             .make = shell::clusterPage<MirrorsPage>(services),
             .commands = {{u"mirrors.fail-over"_s, MirrorsPage::tr("Fail over a group")},
                          {u"mirrors.fail-back"_s, MirrorsPage::tr("Fail back a group")},
                          {u"mirrors.generate"_s, MirrorsPage::tr("Set up a mirror")}},
             .icon = u"mirror"_s,
             .subTab = {u"connectors"_s, MirrorsPage::tr("Mirrors"), 5},
             .keywords = u"mirrormaker mm2 failover"_s}};
}

} // namespace ui::mirrors
