#include "ui/overview/page_specs.h"

#include "ui/overview/overview_page.h"

namespace ui::overview {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto make = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        const QString key = session->key();
        return new OverviewPage(context, session, services.changes(key), services.watcher(key), &services.local,
                                models::workbench::Services::localName(key), parent);
    };
    return {{.kind = u"overview"_s,
             .title = OverviewPage::tr("Overview"),
             .make = shell::clusterPage(services, make),
             .icon = u"overview"_s,
             .subTab = {u"overview"_s, OverviewPage::tr("Health"), 0},
             .needsConnection = false,
             .keywords = u"health problems throughput dashboard"_s}};
}

} // namespace ui::overview
