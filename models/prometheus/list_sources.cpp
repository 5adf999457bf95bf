// `metrics sources`, and the same as a part of a connection's test.

#include "models/operations/operation.h"
#include "models/prometheus/prometheus_settings.h"
#include "models/prometheus/read_measure.h"
#include "models/prometheus/text.h"

#include <QDateTime>

namespace models::prometheus {

using namespace Qt::StringLiterals;

namespace {

struct FoundSource {
    Measure measure;
    std::optional<Source> source = {};
    Targets targets = {};
    QString problem = {}; ///< Why the source cannot be used.
};

/// Looks at the last five minutes.
Result<QList<FoundSource>> findSources(PrometheusClient& client) {
    const Deadline deadline = std::chrono::steady_clock::now() + std::chrono::seconds(10);
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    const series::TimeGrid grid{nowMs - 300'000, nowMs, 30'000};
    const QStringList names = TRY(knownMetrics(client, grid, deadline));
    QList<FoundSource> all;
    for (const Measure measure : kMeasures) {
        const auto found = findSource(client, {measure, scopesOf(measure).first()}, names, grid, deadline);
        if (found)
            all.append({measure, found->source, found->targets});
        else if (found.error().code == ErrorCode::NotFound)
            all.append({measure});
        else if (found.error().code == ErrorCode::Refused)
            all.append({.measure = measure, .problem = found.error().why});
        else
            return std::unexpected(found.error());
    }
    return all;
}

QString nothingFoundAdvice() {
    return Text::tr(
        "Check the selector, and that Prometheus scrapes the brokers or Samsa's own metrics (samsa watch --metrics).");
}

Result<operations::Answer> listSources(const operations::Arguments&, const operations::Context& context) {
    const auto found = TRY(findSources(*TRY(clientOf(context))));
    PlainTable table{{{u"measure"_s, Text::tr("Measure")},
                      {u"exporter"_s, Text::tr("Exporter")},
                      {u"metric"_s, Text::tr("Metric")},
                      {u"targets"_s, Text::tr("Targets"), true},
                      {u"labels"_s, Text::tr("Labels")}}};
    QStringList notes;
    for (const auto& each : found) {
        const PlainCell none = operations::nullCell();
        const PlainCell name{nameOf(each.measure)};
        table.rows.append({name.text, {name, none, none, none, none}});
        if (each.source)
            table.rows.last().cells = {name,
                                       {QLatin1String(each.source->exporter)},
                                       {each.source->metric},
                                       countCell(each.targets.count),
                                       {each.targets.cluster}};
        if (!each.problem.isEmpty())
            notes.append(Text::tr("Samsa cannot use %1 because %2").arg(name.text, each.problem));
    }
    if (notes.isEmpty() && std::ranges::none_of(found, [](const auto& each) { return each.source.has_value(); }))
        notes.append(nothingFoundAdvice());
    return operations::Answer{
        {{.id = u"sources"_s, .title = Text::tr("Sources"), .table = table}}, notes, notes.isEmpty()};
}

} // namespace

Result<ServerReport> testServer(const client::ClientConfig& config) {
    PrometheusClient client(config);
    const auto found = TRY(findSources(client));
    QStringList titles;
    for (const auto& each : found) {
        if (!each.problem.isEmpty())
            return ServerReport{false, Text::tr("It answers, but its metrics cannot be used."),
                                Text::tr("Samsa does not read them because %1").arg(each.problem)};
        if (each.source)
            titles.append(titleOf(each.measure));
    }
    if (titles.isEmpty())
        return ServerReport{false, Text::tr("It answers, but has no recent metrics of Kafka."), nothingFoundAdvice()};
    return ServerReport{true, Text::tr("It has: %1.").arg(titles.join(u", "_s))};
}

void declareListSources(operations::Registry& registry) {
    registry.add(
        {.id = u"metrics sources"_s,
         .title = Text::tr("List what Prometheus has about the cluster"),
         .description = Text::tr("It looks at the last five minutes. The exit code is 3 if there is nothing, or "
                                 "if the connection's selector matches several clusters."),
         .needs = {.service = true},
         .examples = {{}},
         .query = listSources});
}

} // namespace models::prometheus
