#include "ui/overview/page_specs.h"

#include "ui/overview/overview_page.h"
#include "ui/overview/problem_watch.h"

namespace ui::overview {

using namespace Qt::StringLiterals;

ProblemWatch* problemWatch(models::workbench::Services& services, const QString& cluster) {
    using models::workbench::Services;
    auto* session = services.session(cluster);
    if (session == nullptr)
        return nullptr;
    auto* watch = session->findChild<ProblemWatch*>(QString(), Qt::FindDirectChildrenOnly);
    if (watch == nullptr) {
        watch = new ProblemWatch(session, services.changes(cluster),
                                 {session->config().local ? &services.local : nullptr, Services::localName(cluster),
                                  services.alerts(cluster), services.masks(cluster), services.database});
        QObject::connect(watch, &ProblemWatch::changed, &services, &Services::clustersChanged);
    }
    return watch;
}

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto make = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        const QString key = session->key();
        return new OverviewPage(context, session, services.changes(key), problemWatch(services, key), &services.local,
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
