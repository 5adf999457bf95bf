#include "models/prometheus/targets.h"

#include "models/prometheus/text.h"

namespace models::prometheus {

using namespace Qt::StringLiterals;

namespace {

/// Labels that name a Kafka cluster.
QStringList kafkaClusterLabels() {
    return u"strimzi_io_cluster kafka_cluster kafka_cluster_id cluster_id cluster_name redpanda_id"_s.split(u' ');
}

/// Targets that differ in one of these labels are taken for different clusters. The last two tell the copies of a
/// highly available Prometheus apart, whose sum would be twice the truth.
QStringList clusterLabels() {
    return kafkaClusterLabels() +
           u"cluster namespace kubernetes_namespace env environment job prometheus_replica replica"_s.split(u' ');
}

/// Labels that can name a broker, the best first.
QStringList brokerLabels() {
    return u"broker_id kafka_broker_id node_id kubernetes_pod_name pod instance"_s.split(u' ');
}

QString selectorText(const Labels& labels, const QStringList& names) {
    QStringList matchers;
    for (const auto& name : names)
        matchers.append(name + u'=' + literal(labels.value(name)));
    return matchers.join(u',');
}

std::unexpected<Error> severalClusters(const Matrix& targets, const QStringList& labels) {
    constexpr qsizetype kSuggestionsMax = 5;
    QStringList selectors;
    for (const auto& target : targets.series)
        selectors.append(selectorText(target.labels, labels));
    selectors.removeDuplicates();
    selectors.sort();
    return fail(ErrorCode::Refused, u"Prometheus"_s,
                Text::tr("the metrics are of several clusters; set the connection's Prometheus selector to one of: %1")
                    .arg(selectors.mid(0, kSuggestionsMax).join(u"; "_s) +
                         (selectors.size() > kSuggestionsMax ? u"; …"_s : QString())));
}

bool isPresent(double value) {
    return !std::isnan(value);
}

/// For each moment, how many targets were scraped.
QList<double> presentCounts(const Matrix& targets, qsizetype moments) {
    QList<double> counts(moments, 0);
    for (const auto& target : targets.series)
        for (qsizetype i = 0; i < moments; ++i)
            counts[i] += isPresent(target.values[i]) ? 1 : 0;
    return counts;
}

/// While one process takes over from another, both are seen for a moment. That is not yet two clusters.
bool isSeveralForLong(const QList<double>& counts) {
    const auto several = std::ranges::count_if(counts, [](double count) { return count > 1; });
    const auto any = std::ranges::count_if(counts, [](double count) { return count > 0; });
    return several > 2 || (several > 0 && several == any);
}

/// Finds clusters that no label tells apart: each has an active controller.
Result<void> checkControllers(PrometheusClient& client, const Selector& selector, const Targets& targets,
                              const series::TimeGrid& grid, Deadline deadline) {
    QStringList matchers = selector.matchers;
    if (!targets.cluster.isEmpty())
        matchers.append(targets.cluster);
    matchers.append(u"__name__=~\"(?i)kafka_controller_kafkacontroller_activecontrollercount(_value)?\""_s);
    const auto active = TRY(client.query(u"sum({%1})"_s.arg(matchers.join(u',')), grid, deadline));
    if (active.series.isEmpty())
        return {};
    // A paused or cut-off controller can claim to be active for a while after it was replaced.
    const auto& counts = active.series.first().values;
    if (2 * std::ranges::count_if(counts, [](double count) { return count > 1; }) <=
        std::ranges::count_if(counts, isPresent))
        return {};
    return fail(ErrorCode::Refused, u"Prometheus"_s,
                Text::tr("the metrics are of several clusters, since they have several active controllers; set the "
                         "connection's Prometheus selector to this cluster's brokers, such as instance=~\"a.*\""));
}

} // namespace

QString seriesText(const Source& source, const Selector& selector, const QString& more) {
    QStringList matchers = selector.matchers + QStringList{QLatin1String(source.matcher), more};
    matchers.removeAll(QString());
    return source.metric + u'{' + matchers.join(u',') + u'}';
}

Result<Targets> findTargets(PrometheusClient& client, const Source& source, const series::TimeGrid& grid,
                            Deadline deadline) {
    const auto selector = TRY(client.selector());
    const auto found = TRY(client.query(
        u"count by (%1) (%2)"_s.arg((clusterLabels() + brokerLabels()).join(u','), seriesText(source, selector)), grid,
        deadline));
    if (found.series.isEmpty())
        return Targets();
    const Labels& first = found.series.first().labels;
    QStringList common;
    QStringList differing;
    for (const auto& name : clusterLabels()) {
        const auto isLikeFirst = [&](const auto& each) { return each.labels.value(name) == first.value(name); };
        if (std::ranges::all_of(found.series, isLikeFirst)) {
            if (first.contains(name))
                common.append(name);
        } else if (!selector.labels.contains(name)) { // A selector that allows several values does so on purpose.
            differing.append(name);
        }
    }
    if (!differing.isEmpty())
        return severalClusters(found, differing);

    Targets targets{.count = static_cast<int>(found.series.size()), .cluster = selectorText(first, common)};
    for (const auto& name : brokerLabels())
        if (targets.brokerLabel.isEmpty() &&
            std::ranges::all_of(found.series, [&name](const auto& each) { return each.labels.contains(name); }))
            targets.brokerLabel = name;
    targets.hasStrimziPods = first.contains(u"strimzi_io_cluster"_s) && targets.brokerLabel.contains(u"pod");
    auto counts = presentCounts(found, grid.size());
    if (source.coversCluster) {
        const auto isNamed = [&](const QString& name) {
            return common.contains(name) || selector.labels.contains(name);
        };
        if (isSeveralForLong(counts) && std::ranges::none_of(kafkaClusterLabels() + brokerLabels(), isNamed))
            return severalClusters(found, {targets.brokerLabel.isEmpty() ? u"instance"_s : targets.brokerLabel});
        return targets;
    }
    if (targets.count > 1)
        TRY(checkControllers(client, selector, targets, grid, deadline));
    counts.removeAll(0.0);
    if (!counts.isEmpty() && std::ranges::min(counts) < std::ranges::max(counts))
        targets.missing = Text::tr("not every broker reported all the time");
    return targets;
}

} // namespace models::prometheus
