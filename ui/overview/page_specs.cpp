#include "ui/overview/page_specs.h"

#include "ui/overview/overview_page.h"

namespace ui::overview {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services,
                                 const std::function<shell::Pill(const QString& cluster)>& watchConnectors) {
    const auto make = [&services, watchConnectors](shell::PageContext& context, auto* session, QWidget* parent) {
        auto* page = new OverviewPage(context, session, services.changes(session->key()), &services.local,
                                      models::workbench::Services::localName(session->key()), parent);
        page->watchConnectors = std::bind_front(watchConnectors, session->key());
        return page;
    };
    return {{.kind = u"overview"_s,
             .title = OverviewPage::tr("Overview"),
             .make = shell::clusterPage(services, make),
             .icon = u"overview"_s,
             .subTab = {u"overview"_s, OverviewPage::tr("Now"), 0},
             .needsConnection = false,
             .keywords = u"health problems throughput dashboard"_s}};
}

} // namespace ui::overview
