#pragma once
// Reads one measure of one cluster from Prometheus.

#include "models/prometheus/targets.h"

namespace models::prometheus {

struct Question {
    Measure measure = Measure::BytesIn;
    series::Scope scope = series::Scope::Cluster;
    QStringList names = {}; ///< Only these brokers, topics or groups. If it is empty, the highest are read.
    int linesMax = 5;
};

/// The lines are sorted by their mean, the most remarkable first. A broker is named by its ID where its labels tell it,
/// and otherwise by its pod or address. NotFound if the server has no metric for the measure. It blocks, for half a
/// minute at most.
Result<series::Traces> readMeasure(PrometheusClient& client, const Question& question, const series::TimeGrid& grid);

/// The same for a chart, with a client of its own.
series::TraceReader readerOf(const client::ClientConfig& config, const Question& question);

/// The metrics that Samsa knows and that the server has for the connection's selector.
Result<QStringList> knownMetrics(PrometheusClient& client, const series::TimeGrid& grid, Deadline deadline);

struct UsedSource {
    Source source;
    Targets targets;
};
/// The best of those metrics that has values in the period. NotFound if there is none.
Result<UsedSource> findSource(PrometheusClient& client, const Question& question, QStringList metricNames,
                              const series::TimeGrid& grid, Deadline deadline);

/// The mean of the values that are not gaps, or kGap.
double meanOf(const QList<double>& values);

} // namespace models::prometheus
