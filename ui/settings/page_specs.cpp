#include "ui/settings/page_specs.h"

#include "ui/settings/settings_page.h"

namespace ui::settings {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    return {{.kind = u"settings"_s,
             .title = SettingsPage::tr("Settings"),
             .make = shell::clusterPage<SettingsPage>(services)}};
}

} // namespace ui::settings
