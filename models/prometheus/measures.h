#pragma once
// What Samsa reads from Prometheus, and the names under which exporters publish it. Pure.

#include "models/series/metrics_store.h"

#include <array>
#include <optional>

namespace models::prometheus {

enum class Measure { BytesIn, BytesOut, MessagesIn, Lag, ProduceLatency, FetchLatency, IdleHandlers };
inline constexpr std::array kMeasures{Measure::BytesIn,     Measure::BytesOut,       Measure::MessagesIn,
                                      Measure::Lag,         Measure::ProduceLatency, Measure::FetchLatency,
                                      Measure::IdleHandlers};

/// "bytes-in": stable, for the command line and JSON.
QString nameOf(Measure measure);
/// "Bytes in", translated.
QString titleOf(Measure measure);
/// "bytes/s", "messages/s", "messages", "ms" or "percent": stable, for JSON.
QString unitOf(Measure measure);
/// "cluster", "broker", "topic" or "group"
QString nameOf(series::Scope scope);
/// By what the measure can be split. The first is the usual one.
QList<series::Scope> scopesOf(Measure measure);

/// One metric from which a measure can be had.
struct Source {
    enum class Form {
        Counter,   ///< Its rates are added up.
        Gauge,     ///< Its values are added up.
        Quantile,  ///< Milliseconds. The highest counts.
        Histogram, ///< Buckets of seconds.
        IdleShare, ///< A share up to 1, or a counter of idle nanoseconds. The lowest counts.
    };
    Measure measure;
    const char* exporter; ///< A product's name.
    QString metric;
    Form form;
    const char* matcher = "";
    const char* topicLabel = "topic";
    /// Whether each target reports on the whole cluster, and not on one broker.
    bool coversCluster = false;
};

/// Matches the names of all metrics that Samsa knows, in any case.
QString knownNamesMatcher();
/// The best source among the metrics that a server has, with the name as the server spells it.
std::optional<Source> sourceOf(Measure measure, series::Scope scope, const QStringList& metricNames);

} // namespace models::prometheus
