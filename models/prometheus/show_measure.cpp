// `metrics show`

#include "models/base/moment.h"
#include "models/operations/operation.h"
#include "models/prometheus/read_measure.h"
#include "models/prometheus/text.h"

#include <QDateTime>

namespace models::prometheus {

using namespace Qt::StringLiterals;

namespace {

constexpr int kSummaryPoints = 240;
constexpr int kListedPoints = 60;
constexpr int kShownLinesMax = 100;

Result<Question> questionOf(const operations::Arguments& arguments) {
    Question question{.names = arguments.texts(u"name"_s), .linesMax = arguments.integer(u"top"_s)};
    for (const Measure measure : kMeasures)
        if (nameOf(measure) == arguments.text(u"measure"_s))
            question.measure = measure;
    const auto scopes = scopesOf(question.measure);
    QStringList scopeNames;
    for (const auto scope : scopes)
        scopeNames.append(nameOf(scope));
    const qsizetype chosen = arguments.has(u"by"_s) ? scopeNames.indexOf(arguments.text(u"by"_s)) : 0;
    if (chosen < 0)
        return fail(ErrorCode::Invalid, u"--by"_s,
                    Text::tr("%1 can be shown by: %2").arg(nameOf(question.measure), scopeNames.join(u", "_s)));
    question.scope = scopes[chosen];
    if (question.scope == series::Scope::Cluster && !question.names.isEmpty())
        return fail(ErrorCode::Invalid, u"NAME"_s, Text::tr("say what it names with --by topic or --by broker"));
    if (question.linesMax < 1 || question.linesMax > kShownLinesMax)
        return fail(ErrorCode::Invalid, u"--top"_s, Text::tr("expected a number from 1 to %1").arg(kShownLinesMax));
    return question;
}

Result<series::TimeGrid> gridOf(const operations::Arguments& arguments) {
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    const auto moment = [&](const QString& name) -> Result<qint64> {
        const auto parsed = parseMoment(arguments.text(name), nowMs);
        return parsed ? parsed : fail(ErrorCode::Invalid, u"--"_s + name, parsed.error().why);
    };
    const qint64 fromMs = std::max<qint64>(0, TRY(moment(u"since"_s)));
    const qint64 toMs = std::min(nowMs, TRY(moment(u"until"_s))) / 1000 * 1000;
    if (fromMs >= toMs)
        return fail(ErrorCode::Invalid, u"--since"_s,
                    Text::tr("the period must begin in the past, and before its end"));
    const qint64 stepMs =
        series::roundStepMs(toMs - fromMs, arguments.flag(u"points"_s) ? kListedPoints : kSummaryPoints);
    return series::TimeGrid{toMs - (toMs - fromMs) / stepMs * stepMs, toMs, stepMs};
}

PlainCell valueCell(Measure measure, double value) {
    if (std::isnan(value))
        return operations::nullCell();
    const QString unit = unitOf(measure);
    const QString text = unit == u"bytes/s"      ? format::byteRate(value)
                         : unit == u"messages/s" ? format::rate(value)
                         : unit == u"percent"    ? format::percent(value / 100)
                         : unit == u"ms"         ? Text::tr("%1 ms").arg(QLocale().toString(value, 'f', 1))
                                                 : format::count(std::llround(value));
    return {text, value};
}

PlainCell lineCell(const series::Trace& line, const operations::Context& context) {
    return {line.name.isEmpty() ? context.cluster().name : line.name};
}

PlainTable summaryOf(const series::Traces& traces, Measure measure, const operations::Context& context) {
    PlainTable table{{{u"name"_s, Text::tr("Name")},
                      {u"last"_s, Text::tr("At the end"), true},
                      {u"mean"_s, Text::tr("Mean"), true},
                      {u"min"_s, Text::tr("Lowest"), true},
                      {u"max"_s, Text::tr("Highest"), true},
                      {u"coverage"_s, Text::tr("Period covered"), true}}};
    for (const auto& line : traces.lines) {
        QList<double> known = line.values;
        known.removeIf([](double value) { return std::isnan(value); });
        table.rows.append(
            {line.name,
             {lineCell(line, context), valueCell(measure, line.values.last()), valueCell(measure, meanOf(known)),
              valueCell(measure, std::ranges::min(known)), valueCell(measure, std::ranges::max(known)),
              shareCell(static_cast<double>(known.size()) / static_cast<double>(line.values.size()))}});
    }
    return table;
}

PlainTable pointsOf(const series::Traces& traces, Measure measure, const operations::Context& context) {
    PlainTable table{
        {{u"name"_s, Text::tr("Name")}, {u"time"_s, Text::tr("Time")}, {u"value"_s, Text::tr("Value"), true}}};
    for (const auto& line : traces.lines)
        for (qsizetype i = 0; i < line.values.size(); ++i)
            table.rows.append({QString::number(table.rows.size()),
                               {lineCell(line, context), operations::timeCell(traces.grid.timeAt(i)),
                                valueCell(measure, line.values[i])}});
    return table;
}

PlainTable originOf(const series::Traces& traces, const Question& question) {
    return {{{u"measure"_s, Text::tr("Measure")},
             {u"by"_s, Text::tr("By")},
             {u"unit"_s, Text::tr("Unit")},
             {u"since"_s, Text::tr("Since")},
             {u"until"_s, Text::tr("Until")},
             {u"stepMs"_s, Text::tr("Step")},
             {u"source"_s, Text::tr("Source")},
             {u"query"_s, Text::tr("Query")}},
            {{u"origin"_s,
              {{nameOf(question.measure)},
               {nameOf(question.scope)},
               {unitOf(question.measure)},
               operations::timeCell(traces.grid.fromMs),
               operations::timeCell(traces.grid.toMs),
               durationCell(traces.grid.stepMs),
               {traces.source},
               {traces.query}}}}};
}

Result<operations::Answer> showMeasure(const operations::Arguments& arguments, const operations::Context& context) {
    const auto question = TRY(questionOf(arguments));
    const auto grid = TRY(gridOf(arguments));
    const auto traces = TRY(readMeasure(*TRY(clientOf(context)), question, grid));
    Certainty certainty;
    if (!traces.missing.isEmpty())
        certainty = Certainty::atLeast(traces.missing);
    else if (traces.hasMoreLines)
        certainty = Certainty::atLeast(Text::tr("--top limits the list"));
    operations::Answer answer{{{.id = u"lines"_s,
                                .title = titleOf(question.measure),
                                .table = summaryOf(traces, question.measure, context),
                                .certainty = certainty,
                                .emptyText = Text::tr("Prometheus has no values for this period.")}}};
    if (arguments.flag(u"points"_s))
        answer.sections.append({.id = u"points"_s,
                                .title = Text::tr("Points"),
                                .table = pointsOf(traces, question.measure, context),
                                .certainty = certainty});
    answer.sections.append(
        {.id = u"origin"_s, .title = Text::tr("Origin"), .table = originOf(traces, question), .isRecord = true});
    for (const auto& name : question.names)
        if (traces.find(name) == nullptr)
            answer.notes.append(Text::tr("Prometheus has no values of %1 for this period.").arg(name));
    return answer;
}

} // namespace

void declareShowMeasure(operations::Registry& registry) {
    using Type = operations::Parameter::Type;
    QStringList measures;
    for (const Measure measure : kMeasures)
        measures.append(nameOf(measure));
    registry.add(
        {.id = u"metrics show"_s,
         .title = Text::tr("Show traffic, latency, idle handlers or lag over time, from Prometheus"),
         .description = Text::tr("The connection needs a Prometheus URL. Latency is the 99th percentile, and that of "
                                 "fetches includes the time that consumers wait for messages. By cluster, latency and "
                                 "idle handlers are those of the worst broker. Gaps are null."),
         .parameters =
             {{.name = u"measure"_s,
               .help = Text::tr("What to show."),
               .positional = true,
               .required = true,
               .choices = measures},
              {.name = u"name"_s,
               .help = Text::tr("Only these brokers, topics or groups."),
               .positional = true,
               .repeated = true},
              {.name = u"by"_s,
               .help =
                   Text::tr("How to split it. By default traffic is by cluster, lag by group, and the rest by broker."),
               .choices = {u"cluster"_s, u"broker"_s, u"topic"_s, u"group"_s}},
              {.name = u"since"_s,
               .help = Text::tr("The start of the period, such as 6h or 'yesterday 14:00'."),
               .defaultValue = u"1h"_s},
              {.name = u"until"_s, .help = Text::tr("The end of the period."), .defaultValue = u"now"_s},
              {.name = u"top"_s,
               .type = Type::Integer,
               .help = Text::tr("How many of the busiest to show."),
               .defaultValue = u"10"_s},
              {.name = u"points"_s, .type = Type::Flag, .help = Text::tr("Also list about 60 values of each line.")}},
         .needs = {.service = true},
         .examples = {{u"bytes-in"_s, u"--by"_s, u"topic"_s},
                      {u"produce-latency"_s, u"--since"_s, u"1d"_s},
                      {u"lag"_s, u"billing"_s, u"--since"_s, u"7d"_s, u"--points"_s}},
         .query = showMeasure});
}

} // namespace models::prometheus
