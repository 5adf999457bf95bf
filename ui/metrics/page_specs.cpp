#include "ui/metrics/page_specs.h"

#include "models/prometheus/prometheus_settings.h"
#include "ui/metrics/metrics_page.h"

namespace ui::metrics {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto hasServer = [&services](const QString& cluster) {
        const auto* session = services.session(cluster);
        return session != nullptr && models::prometheus::isConfigured(session->config().client);
    };
    return {{.kind = u"metrics"_s,
             .title = {},
             .make = shell::clusterPage<MetricsPage>(services),
             .icon = u"activity"_s,
             .subTab = {u"brokers"_s, MetricsPage::tr("Metrics"), 2},
             .isListed = hasServer,
             .needsConnection = false,
             .keywords = u"prometheus jmx"_s}};
}

} // namespace ui::metrics
