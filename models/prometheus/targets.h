#pragma once
// Finds out which scrape targets report a metric, and refuses them if they belong to several clusters.

#include "models/prometheus/measures.h"
#include "models/prometheus/prometheus_client.h"

namespace models::prometheus {

struct Targets {
    int count = 0;
    /// The labels that name their cluster, as a selector: job="kafka",namespace="prod". It may be empty.
    QString cluster = {};
    QString brokerLabel = {};    ///< The label that tells one broker from another.
    bool hasStrimziPods = false; ///< That label's values end with a node ID.
    QString missing = {};        ///< If a target was not always scraped, a clause that can follow "because".
};

/// "metric{matchers}" with the source's own matchers, the selector and `more`.
QString seriesText(const Source& source, const Selector& selector, const QString& more = {});

/// Refused if the selector matches several clusters. The error then suggests a selector for each.
Result<Targets> findTargets(PrometheusClient& client, const Source& source, const series::TimeGrid& grid,
                            Deadline deadline);

} // namespace models::prometheus
