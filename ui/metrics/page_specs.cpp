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
             .title = MetricsPage::tr("Metrics"),
             .make = shell::clusterPage<MetricsPage>(services),
             .section = shell::Section::Cluster,
             .icon = u"activity"_s,
             .isListed = hasServer,
             .needsConnection = false}};
}

} // namespace ui::metrics
