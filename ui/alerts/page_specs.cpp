#include "ui/alerts/page_specs.h"

#include "ui/alerts/alerts_page.h"

namespace ui::alerts {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services, const OpenVault& openVault) {
    const auto count = [&services](const QString& cluster) {
        const auto* monitor = services.alerts(cluster);
        const int firing = monitor != nullptr ? monitor->count(models::alerts::Status::Firing) : 0;
        return firing > 0 ? AlertsPage::tr("%1 firing").arg(firing) : QString();
    };
    const auto make = [&services, openVault](shell::PageContext& context, auto* session, QWidget* parent) {
        const QString key = session->key();
        const QString reason = AlertsPage::tr("The webhook's URL is kept in the vault.");
        return new AlertsPage(context,
                              {services.alerts(key), services.changes(key), services.webhook(key),
                               services.secrets.get(), std::bind_front(openVault, reason)},
                              parent);
    };
    return {{.kind = u"alerts"_s,
             .title = {},
             .make = shell::clusterPage(services, make),
             .count = count,
             .commands = {{u"alerts.add"_s, AlertsPage::tr("Add rule")},
                          {u"alerts.webhook"_s, AlertsPage::tr("Set up webhook…")}},
             .icon = u"activity"_s,
             .subTab = {u"overview"_s, AlertsPage::tr("Alerts"), 3,
                        [count](const QString& cluster, const QString&) { return count(cluster); }},
             .needsConnection = false,
             .countWarns = true,
             .keywords = u"alarm notify threshold webhook mute silence"_s}};
}

} // namespace ui::alerts
