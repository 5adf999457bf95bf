#include "ui/settings/page_specs.h"

#include "ui/settings/settings_page.h"

namespace ui::settings {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    return {{.kind = u"settings"_s,
             .title = {},
             .make = shell::clusterPage<SettingsPage>(services),
             .icon = u"brokers"_s,
             .subTab = {u"brokers"_s, SettingsPage::tr("Settings"), 1},
             .keywords = u"config configuration properties"_s}};
}

} // namespace ui::settings
