#include "models/prometheus/measures.h"

#include "models/prometheus/text.h"

#include <utility>

namespace models::prometheus {

using namespace Qt::StringLiterals;
using series::Scope;

namespace {

/// For each measure, the best come first. Strimzi's rules for the JMX exporter give the same names as its own.
QList<Source> makeSources() {
    using enum Source::Form;
    const char* jmx = "JMX exporter";
    const char* reporter = "Strimzi Metrics Reporter";
    const char* either = "JMX";
    const char* redpanda = "Redpanda";
    const char* exporter = "kafka_exporter or samsa watch";
    QList<Source> all;
    for (const auto& [measure, name] :
         {std::pair(Measure::BytesIn, u"bytesin"_s), std::pair(Measure::BytesOut, u"bytesout"_s),
          std::pair(Measure::MessagesIn, u"messagesin"_s)}) {
        const QString stem = u"kafka_server_brokertopicmetrics_"_s + name;
        all.append({measure, jmx, stem + u"_total"_s, Counter});
        all.append({measure, reporter, stem + u"persec_total"_s, Counter});
        all.append({measure, jmx, stem + u"persec_count"_s, Counter});
    }
    const QString bytes = u"redpanda_kafka_request_bytes_total"_s;
    const char* produce = R"(redpanda_request="produce")";
    const char* consume = R"(redpanda_request="consume")";
    all.append({Measure::BytesIn, redpanda, bytes, Counter, produce, "redpanda_topic"});
    all.append({Measure::BytesOut, redpanda, bytes, Counter, consume, "redpanda_topic"});
    all.append(
        {Measure::MessagesIn, redpanda, u"redpanda_kafka_records_produced_total"_s, Counter, "", "redpanda_topic"});
    all.append({Measure::MessagesIn, exporter, u"kafka_topic_partition_current_offset"_s, Counter, "", "topic", true});

    // Samsa's own sum is absent when a part of it is, so it comes first.
    all.append({Measure::Lag, "samsa watch", u"samsa_consumergroup_lag_messages"_s, Gauge, "", "topic", true});
    all.append({Measure::Lag, "kafka_exporter", u"kafka_consumergroup_lag_sum"_s, Gauge, "", "topic", true});

    const QString time = u"kafka_network_requestmetrics_totaltimems"_s;
    const QString buckets = u"redpanda_kafka_request_latency_seconds_bucket"_s;
    all.append({Measure::ProduceLatency, either, time, Quantile, R"(request="Produce",quantile="0.99")"});
    all.append({Measure::FetchLatency, either, time, Quantile, R"(request="FetchConsumer",quantile="0.99")"});
    all.append({Measure::ProduceLatency, redpanda, buckets, Histogram, produce});
    all.append({Measure::FetchLatency, redpanda, buckets, Histogram, consume});

    // "_percent" is usually the mean since the broker's start, which hides what is happening now.
    for (const char* suffix :
         {"percent_count", "percent_count_total", "percent_total", "percent_oneminuterate", "percent", "_percent"})
        all.append({Measure::IdleHandlers, either,
                    u"kafka_server_kafkarequesthandlerpool_requesthandleravgidle"_s + QLatin1String(suffix),
                    IdleShare});
    return all;
}

const QList<Source>& allSources() {
    static const QList<Source> sources = makeSources();
    return sources;
}

} // namespace

QString nameOf(Measure measure) {
    constexpr std::array kNames{"bytes-in",        "bytes-out",     "messages-in",  "lag",
                                "produce-latency", "fetch-latency", "idle-handlers"};
    return QLatin1String(kNames.at(static_cast<std::size_t>(measure)));
}

QString titleOf(Measure measure) {
    switch (measure) {
    case Measure::BytesIn:
        return Text::tr("Bytes in");
    case Measure::BytesOut:
        return Text::tr("Bytes out");
    case Measure::MessagesIn:
        return Text::tr("Messages in");
    case Measure::Lag:
        return Text::tr("Lag");
    case Measure::ProduceLatency:
        return Text::tr("Produce latency (p99)");
    case Measure::FetchLatency:
        return Text::tr("Fetch latency (p99)");
    case Measure::IdleHandlers:
        return Text::tr("Idle request handlers");
    }
    std::unreachable();
}

QString unitOf(Measure measure) {
    constexpr std::array kUnits{"bytes/s", "bytes/s", "messages/s", "messages", "ms", "ms", "percent"};
    return QLatin1String(kUnits.at(static_cast<std::size_t>(measure)));
}

QString nameOf(Scope scope) {
    constexpr std::array kNames{"cluster", "broker", "topic", "group", "group-topic"};
    return QLatin1String(kNames.at(static_cast<std::size_t>(scope)));
}

QList<Scope> scopesOf(Measure measure) {
    if (measure == Measure::Lag)
        return {Scope::Group};
    if (measure == Measure::BytesIn || measure == Measure::BytesOut || measure == Measure::MessagesIn)
        return {Scope::Cluster, Scope::Broker, Scope::Topic};
    return {Scope::Broker, Scope::Cluster};
}

QString knownNamesMatcher() {
    QStringList names;
    for (const auto& source : allSources())
        names.append(source.metric);
    names.removeDuplicates();
    return u"__name__=~\"(?i)%1\""_s.arg(names.join(u'|'));
}

std::optional<Source> sourceOf(Measure measure, Scope scope, const QStringList& metricNames) {
    for (const auto& source : allSources()) {
        if (source.measure != measure || (source.coversCluster && scope == Scope::Broker))
            continue;
        for (const auto& name : metricNames) {
            if (name.compare(source.metric, Qt::CaseInsensitive) != 0)
                continue;
            Source found = source;
            found.metric = name;
            return found;
        }
    }
    return std::nullopt;
}

} // namespace models::prometheus
