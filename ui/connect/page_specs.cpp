#include "ui/connect/page_specs.h"

#include "models/connect/connect_settings.h"
#include "ui/connect/connectors_page.h"
#include "ui/connect/sidebar_count.h"

namespace ui::connect {

using namespace Qt::StringLiterals;

namespace {

SidebarCount* sidebarCount(models::workbench::Services& services, QObject* session) {
    auto* count = SidebarCount::of(session);
    if (count == nullptr) {
        count = new SidebarCount(session);
        QObject::connect(count, &SidebarCount::changed, &services, &models::workbench::Services::clustersChanged);
    }
    return count;
}

} // namespace

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto make = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        auto* count = sidebarCount(services, session);
        auto* page = new ConnectorsPage(context, session, services.changes(session->key()), parent);
        QObject::connect(page, &ConnectorsPage::counted, count, &SidebarCount::setCount);
        return page;
    };
    const auto count = [&services](const QString& cluster) {
        const auto* known = SidebarCount::of(services.session(cluster));
        return known != nullptr ? known->count() : shell::PageCount();
    };
    const auto hasConnect = [&services](const QString& cluster) {
        const auto* session = services.session(cluster);
        return session != nullptr && !models::connect::connectClustersOf(session->config().client).isEmpty();
    };
    return {{.kind = kConnectorsKind,
             .title = ConnectorsPage::tr("Connectors"),
             .make = shell::clusterPage(services, make),
             .count = count,
             .commands = {{u"connectors.new"_s, ConnectorsPage::tr("New connector")},
                          {u"connectors.restartAllFailed"_s, ConnectorsPage::tr("Restart all failed connectors")},
                          {u"connectors.plugins"_s, ConnectorsPage::tr("Connect plugins…")},
                          {u"connectors.loggers"_s, ConnectorsPage::tr("Connect log levels…")},
                          {u"connectors.setUp"_s, ConnectorsPage::tr("Set up Kafka Connect…")},
                          {u"connectors.delete"_s, ConnectorActions::tr("Delete connector"), true}},
             .section = shell::Section::Services,
             .icon = u"connector"_s,
             .subTab = {kConnectorsKind, ConnectorsPage::tr("Connectors"), 0},
             .isListed = hasConnect,
             .needsConnection = false,
             .savesWork = true,
             .keywords = u"sink source task debezium"_s}};
}

} // namespace ui::connect
