#include "models/prometheus/read_measure.h"

#include "models/prometheus/text.h"

namespace models::prometheus {

using namespace Qt::StringLiterals;
using series::Scope;

namespace {

constexpr std::chrono::seconds kMeasureTimeout{30};

/// The PromQL for one question.
struct Expression {
    const Source& source;
    const Selector& selector;
    const Question& question;
    QString label; ///< It tells the lines apart, and is empty for the whole cluster.
    qint64 stepMs;

    /// Without a known scrape interval, only irate() can follow short steps. The `and` ends the line as soon as a
    /// scrape fails, where the rate alone would continue for the length of its window.
    [[nodiscard]] QString rate(const QString& series) const {
        constexpr qint64 kAveragedFromMs = 300'000;
        if (stepMs < kAveragedFromMs)
            return u"irate(%1[5m]) and %1"_s.arg(series);
        return u"rate(%1[%2s]) and %1"_s.arg(series, QString::number(stepMs / 1000));
    }

    [[nodiscard]] QString sum(const QString& more) const {
        const QString series = seriesText(source, selector, more);
        const QString values = source.form == Source::Form::Counter ? rate(series) : series;
        if (!source.coversCluster)
            return u"sum by (%1) (%2)"_s.arg(label, values);
        // Several exporters of one cluster all report the same. kafka_exporter's lag can be negative.
        const QString summed = question.scope == Scope::Topic ? u"partition"_s : u"topic, partition"_s;
        return u"clamp_min(max by (%1) (sum without (%2) (%3)), 0)"_s.arg(label, summed, values);
    }

    [[nodiscard]] QString traffic(const QStringList& names) const {
        const QString topic = QLatin1String(source.topicLabel);
        const QString userTopics = topic + u"!~\"|__.*|_schemas\""_s;
        if (question.scope == Scope::Topic)
            return sum(names.isEmpty() ? userTopics : anyOf(topic, names));
        // This continues the overview's line, which leaves out what the cluster writes about itself.
        if (question.measure == Measure::MessagesIn && question.scope == Scope::Cluster)
            return sum(userTopics);
        // Brokers report each topic and also their total, which has no topic. Some rules keep only one of the two.
        return sum(topic + u"=\"\""_s) + u" or "_s + sum(topic + u"!=\"\""_s);
    }

    /// `names` are topics or groups.
    [[nodiscard]] QString text(const QStringList& names) const {
        const QString series = seriesText(source, selector);
        switch (source.form) {
        case Source::Form::Counter:
            return traffic(names);
        case Source::Form::Gauge:
            return sum(names.isEmpty() ? QString() : anyOf(label, names));
        case Source::Form::Quantile:
            return u"max by (%1) (%2)"_s.arg(label, series);
        case Source::Form::Histogram:
            return u"1000 * max by (%1) (histogram_quantile(0.99, %2))"_s.arg(label, rate(series));
        case Source::Form::IdleShare: // Rules use the same names for the share and for the counter.
            return u"100 * min by (%1) (clamp_max((%2 <= 2) or (%3) / 1e9, 1))"_s.arg(label, series, rate(series));
        }
        std::unreachable();
    }
};

QString lineLabel(const Question& question, const Source& source, const Targets& targets) {
    switch (question.scope) {
    case Scope::Cluster:
        return {};
    case Scope::Broker:
        return targets.brokerLabel.isEmpty() ? u"instance"_s : targets.brokerLabel;
    case Scope::Topic:
        return QLatin1String(source.topicLabel);
    case Scope::Group:
    case Scope::GroupTopic:
        return u"consumergroup"_s;
    }
    std::unreachable();
}

/// The topics or groups with the highest sum over the period. The server ranks them, because it may have thousands.
Result<QStringList> highestNames(PrometheusClient& client, const Expression& expression, int count,
                                 const series::TimeGrid& grid, Deadline deadline) {
    const QString ranking = u"topk(%1, sum_over_time((%2)[%3s:%4s]))"_s.arg(
        QString::number(count), expression.text({}), QString::number((grid.toMs - grid.fromMs + grid.stepMs) / 1000),
        QString::number(grid.stepMs / 1000));
    QStringList names;
    const auto highest = TRY(client.query(ranking, {grid.toMs, grid.toMs, grid.stepMs}, deadline));
    for (const auto& series : highest.series)
        names.append(series.labels.value(expression.label));
    return names;
}

void rankLines(series::Traces& traces, const Question& question) {
    const bool lowestFirst = question.measure == Measure::IdleHandlers;
    traces.lines.removeIf([&question](const series::Trace& line) {
        return std::isnan(meanOf(line.values)) || (!question.names.isEmpty() && !question.names.contains(line.name));
    });
    std::ranges::stable_sort(traces.lines, {}, [lowestFirst](const series::Trace& line) {
        return lowestFirst ? meanOf(line.values) : -meanOf(line.values);
    });
    traces.hasMoreLines = question.names.isEmpty() && traces.lines.size() > question.linesMax;
    if (traces.hasMoreLines)
        traces.lines.resize(question.linesMax);
}

} // namespace

double meanOf(const QList<double>& values) {
    double sum = 0;
    int count = 0;
    for (const double value : values) {
        if (!std::isnan(value)) {
            sum += value;
            ++count;
        }
    }
    return count == 0 ? series::kGap : sum / count;
}

Result<QStringList> knownMetrics(PrometheusClient& client, const series::TimeGrid& grid, Deadline deadline) {
    const QStringList matchers = TRY(client.selector()).matchers + QStringList{knownNamesMatcher()};
    return client.metricNames(u'{' + matchers.join(u',') + u'}', grid, deadline);
}

Result<UsedSource> findSource(PrometheusClient& client, const Question& question, QStringList metricNames,
                              const series::TimeGrid& grid, Deadline deadline) {
    // A server lists names by blocks of hours, so it may name a metric that has no value in the period.
    while (const auto source = sourceOf(question.measure, question.scope, metricNames)) {
        const auto targets = TRY(findTargets(client, *source, grid, deadline));
        if (targets.count > 0)
            return UsedSource{*source, targets};
        metricNames.removeAll(source->metric);
    }
    const QString selector = TRY(client.selector()).matchers.join(u',');
    return fail(ErrorCode::NotFound, u"Prometheus"_s,
                selector.isEmpty() ? Text::tr("the server has no metric for this in the period")
                                   : Text::tr("the server has no metric for this with %1 in the period").arg(selector));
}

Result<series::Traces> readMeasure(PrometheusClient& client, const Question& question, const series::TimeGrid& grid) {
    const Deadline deadline = std::chrono::steady_clock::now() + kMeasureTimeout;
    const auto selector = TRY(client.selector());
    const QStringList metricNames = TRY(knownMetrics(client, grid, deadline));
    const auto [source, targets] = TRY(findSource(client, question, metricNames, grid, deadline));
    const Expression expression{source, selector, question, lineLabel(question, source, targets), grid.stepMs};
    const QString exporter = QLatin1String(source.exporter);
    series::Traces traces{
        .grid = grid,
        .source = u"Prometheus (%1)"_s.arg(targets.cluster.isEmpty() ? exporter : exporter + u", "_s + targets.cluster),
        .missing = question.scope == Scope::Broker ? QString() : targets.missing};
    QStringList names = question.names;
    if (names.isEmpty() && (question.scope == Scope::Topic || question.scope == Scope::Group)) {
        names = TRY(highestNames(client, expression, question.linesMax + 1, grid, deadline));
        if (names.isEmpty())
            return traces;
    }
    traces.query = expression.text(names);
    const auto matrix = TRY(client.query(traces.query, grid, deadline));
    if (!matrix.warning.isEmpty())
        traces.missing = Text::tr("Prometheus warns: %1").arg(matrix.warning);
    for (const auto& series : matrix.series) {
        const QString name = series.labels.value(expression.label);
        const bool endsWithId = question.scope == Scope::Broker && targets.hasStrimziPods;
        traces.lines.append({endsWithId ? name.section(u'-', -1) : name, series.values});
    }
    rankLines(traces, question);
    return traces;
}

series::TraceReader readerOf(const client::ClientConfig& config, const Question& question) {
    const auto client = std::make_shared<PrometheusClient>(config);
    return {u"Prometheus"_s,
            [client, question](const series::TimeGrid& grid) { return readMeasure(*client, question, grid); },
            [client] { client->cancel(); }};
}

} // namespace models::prometheus
