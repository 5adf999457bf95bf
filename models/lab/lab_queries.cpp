// The lab's queries. Each shows the result of a call as tables, with the call's field names as column IDs.
#include "models/lab/engine_sentences.h"
#include "models/lab/lab_access.h"
#include "models/lab/lab_plans.h"
#include "models/lab/lab_text.h"
#include "models/masking/masks.h"

#include <QDeadlineTimer>
#include <QJsonArray>
#include <QThread>

namespace models::lab {

using namespace Qt::StringLiterals;

namespace {

using operations::Answer;
using operations::Arguments;
using operations::Context;
using operations::Section;

constexpr qint64 kLabWatchMsMax = 3'600'000;
constexpr qint64 kLabPollMs = 250;
constexpr qsizetype kLabExchangesMax = 100'000;

struct LabColumn {
    enum Kind { Text, Number, Count, Bytes, Time, Clock, Duration, Rate, Flag, List, Size };
    const char* id;
    QString title;
    Kind kind = Text;
};

PlainCell labCell(const QJsonValue& value, LabColumn::Kind kind) {
    if (kind == LabColumn::Flag)
        return operations::flagCell(value.toBool());
    if (value.isUndefined() || value.isNull())
        return operations::nullCell();
    PlainCell cell{value.toVariant().toString()};
    switch (kind) {
    case LabColumn::Count:
        return countCell(value.toInteger());
    case LabColumn::Bytes:
        return bytesCell(value.toInteger());
    case LabColumn::Time:
        cell.text = format::dayAndClock(value.toInteger());
        break;
    case LabColumn::Clock:
        cell.text = format::clock(value.toInteger());
        break;
    case LabColumn::Duration:
        cell.text = value.toDouble() < 1000 ? LabText::tr("%1 ms").arg(value.toDouble(), 0, 'g', 3)
                                            : format::duration(static_cast<qint64>(value.toDouble()));
        break;
    case LabColumn::Rate:
        cell.text = format::rate(value.toDouble());
        break;
    case LabColumn::List:
        cell.text = value.toVariant().toStringList().join(u", ");
        break;
    case LabColumn::Size:
        cell.text = format::count(value.toArray().size());
        break;
    default:
        break;
    }
    cell.json = value;
    return cell;
}

Section labSection(const QString& id, const QString& title, const QJsonValue& rows, const QList<LabColumn>& columns,
                   const QString& emptyText = {}) {
    Section section{.id = id, .title = title, .table = {}, .isRecord = rows.isObject(), .emptyText = emptyText};
    for (const auto& column : columns) {
        const bool isNumeric = column.kind != LabColumn::Text && column.kind != LabColumn::List &&
                               column.kind != LabColumn::Flag && column.kind != LabColumn::Time &&
                               column.kind != LabColumn::Clock;
        section.table.columns.append({QLatin1String(column.id), column.title, isNumeric});
    }
    for (const QJsonValue row : rows.isObject() ? QJsonArray{rows} : rows.toArray()) {
        section.table.rows.append({QString::number(section.table.rows.size()), {}});
        for (const auto& column : columns)
            section.table.rows.last().cells.append(labCell(row[QLatin1String(column.id)], column.kind));
    }
    return section;
}

/// Marks every table as partial if the lab says that it missed something.
Answer labAnswer(const QJsonObject& result, QList<Section> sections) {
    Certainty certainty;
    if (!result[u"unheard"].toArray().isEmpty())
        certainty = Certainty::atLeast(LabText::tr("%1 did not answer").arg(brokerListText(result[u"unheard"])));
    else if (result[u"dropped"].toInteger() > 0)
        certainty = Certainty::atLeast(LabText::tr("the lab could not keep everything"));
    else if (result[u"partial"].isString())
        certainty = Certainty::atLeast(translated(Phrase::LogGaps, result[u"partial"].toString()));
    for (auto& section : sections)
        section.certainty = certainty;
    return {sections};
}

/// Passes on the arguments that were given, as numbers where they are.
Result<QJsonObject> labArguments(const Arguments& arguments, const QStringList& texts, const QStringList& numbers) {
    QJsonObject json;
    for (const auto& name : arguments.names()) {
        bool isNumber = false;
        const qint64 number = arguments.text(name).toLongLong(&isNumber);
        if (numbers.contains(name) && (!isNumber || number < 0))
            return fail(ErrorCode::Invalid, name, LabText::tr("'%1' is not a whole number").arg(arguments.text(name)));
        if (numbers.contains(name))
            json.insert(name, number);
        else if (texts.contains(name))
            json.insert(name, arguments.text(name));
    }
    return json;
}

Result<qint64> watchTimeOf(const Arguments& arguments) {
    const qint64 ms = arguments.has(u"for"_s) ? TRY(millisecondsOf(arguments.text(u"for"_s))) : 0;
    if (ms > kLabWatchMsMax)
        return fail(ErrorCode::Invalid, u"--for"_s, LabText::tr("it can be at most 1h"));
    return ms;
}

Result<Answer> queryFaults(const Arguments&, const Context& context) {
    const auto cluster = TRY(labClusterOf(context));
    auto state = TRY(callLab(cluster, u"faults"_s));
    state.insert(u"aheadMs"_s, TRY(callLab(cluster, u"clock"_s)).value(u"aheadMs"));
    state.insert(u"seed"_s, state.value(u"script")[u"seed"]);
    return labAnswer(state, {labSection(u"faults"_s, LabText::tr("Faults"), state.value(u"faults"),
                                        {{"id", LabText::tr("ID"), LabColumn::Number},
                                         {"title", LabText::tr("Fault")},
                                         {"detail", LabText::tr("Details")},
                                         {"hits", LabText::tr("Hits"), LabColumn::Count},
                                         {"ended", LabText::tr("Ended"), LabColumn::Flag}},
                                        LabText::tr("The cluster has no faults.")),
                             labSection(u"lab"_s, LabText::tr("Lab"), state,
                                        {{"likeKafka", LabText::tr("Fails like Apache Kafka"), LabColumn::Flag},
                                         {"seed", LabText::tr("Seed of the running script"), LabColumn::Number},
                                         {"aheadMs", LabText::tr("Data aged by"), LabColumn::Duration}})});
}

Result<Answer> queryTimeline(const Arguments& arguments, const Context& context) {
    const auto result = TRY(
        callLab(TRY(labClusterOf(context)), u"timeline"_s, TRY(labArguments(arguments, {}, {u"after"_s, u"limit"_s}))));
    const QJsonArray entries = result[u"entries"].toArray();
    auto section = labSection(u"entries"_s, LabText::tr("Timeline"), entries,
                              {{"id", LabText::tr("ID"), LabColumn::Number},
                               {"atMs", LabText::tr("Time"), LabColumn::Clock},
                               {"kind", LabText::tr("Kind")},
                               {"text", LabText::tr("What happened")}},
                              LabText::tr("Nothing has happened."));
    if (entries.size() == arguments.integer(u"limit"_s))
        section.certainty = Certainty::atLeast(LabText::tr("--limit was reached"));
    return section.certainty.isExact() ? labAnswer(result, {section}) : Answer{{section}};
}

Result<Answer> queryClients(const Arguments&, const Context& context) {
    const auto result = TRY(callLab(TRY(labClusterOf(context)), u"clients"_s));
    return labAnswer(result, {labSection(u"clients"_s, LabText::tr("Clients"), result[u"clients"],
                                         {{"name", LabText::tr("Client")},
                                          {"software", LabText::tr("Library")},
                                          {"version", LabText::tr("Version")},
                                          {"program", LabText::tr("Program")},
                                          {"pid", LabText::tr("Process"), LabColumn::Number},
                                          {"user", LabText::tr("User")},
                                          {"connections", LabText::tr("Connections"), LabColumn::Size},
                                          {"groups", LabText::tr("Groups"), LabColumn::List},
                                          {"writesPerSecond", LabText::tr("Writes"), LabColumn::Rate},
                                          {"readsPerSecond", LabText::tr("Reads"), LabColumn::Rate}},
                                         LabText::tr("No client is connected."))});
}

Result<Answer> queryCheckup(const Arguments& arguments, const Context& context) {
    const auto cluster = TRY(labClusterOf(context));
    const qint64 watchMs = TRY(watchTimeOf(arguments));
    TRY(callLab(cluster, u"observe"_s, {{u"on"_s, true}, {u"reset"_s, arguments.flag(u"reset"_s)}}));
    QThread::msleep(static_cast<unsigned long>(watchMs));
    const auto result = TRY(callLab(cluster, u"checkup"_s));
    if (arguments.flag(u"stop"_s))
        TRY(callLab(cluster, u"observe"_s, {{u"on"_s, false}}));

    QJsonArray evidence;
    bool ok = true;
    for (const QJsonValue finding : result[u"findings"].toArray()) {
        ok = ok && finding[u"level"].toString() != u"error";
        evidence.append(QJsonObject{{u"rule"_s, finding[u"rule"]}, {u"text"_s, finding[u"detail"]}});
        for (const QJsonValue piece : finding[u"evidence"].toArray()) {
            QJsonObject row = piece.toObject();
            row.insert(u"rule"_s, finding[u"rule"]);
            evidence.append(row);
        }
    }
    auto answer = labAnswer(result, {labSection(u"findings"_s, LabText::tr("Check-up"), result[u"findings"],
                                                {{"level", LabText::tr("Level")},
                                                 {"rule", LabText::tr("Rule")},
                                                 {"title", LabText::tr("Finding")},
                                                 {"fix", LabText::tr("What to change")}},
                                                LabText::tr("The check-up has not seen enough to say anything."))});
    answer.sections.append(labSection(
        u"evidence"_s, LabText::tr("Evidence"), evidence,
        {{"rule", LabText::tr("Rule")}, {"atMs", LabText::tr("Time"), LabColumn::Clock}, {"text", LabText::tr("Seen")}},
        LabText::tr("There is none yet.")));
    answer.notes = {
        LabText::tr("The check-up has watched since %1.").arg(format::dayAndClock(result[u"sinceMs"].toInteger()))};
    answer.ok = ok;
    return answer;
}

/// Lists a tree of fields with their paths, such as "topic_data[0].name".
void flattenFields(const QJsonValue& fields, const QString& parent, QJsonArray& rows) {
    for (const QJsonValue field : fields.toArray()) {
        QJsonObject row = field.toObject();
        const QString path = parent + field[u"name"].toString();
        row.insert(u"name"_s, path);
        rows.append(row);
        flattenFields(field[u"fields"], path + u'.', rows);
    }
}

Result<Answer> queryExchange(const QString& cluster, const Arguments& arguments) {
    const auto exchange = TRY(callLab(cluster, u"exchange"_s, TRY(labArguments(arguments, {}, {u"id"_s}))));
    Answer answer;
    for (const auto& [id, title] :
         {std::pair(u"request"_s, LabText::tr("Request")), std::pair(u"response"_s, LabText::tr("Response"))}) {
        QJsonArray rows;
        flattenFields(exchange[id][u"fields"], {}, rows);
        answer.sections.append(
            labSection(id, title, rows,
                       {{"name", LabText::tr("Field")}, {"value", LabText::tr("Value")}, {"note", LabText::tr("Note")}},
                       LabText::tr("None was captured.")));
    }
    if (exchange[u"note"].isString())
        answer.notes.append(exchange[u"note"].toString());
    return answer;
}

Result<Answer> queryTraffic(const Arguments& arguments, const Context& context) {
    const auto cluster = TRY(labClusterOf(context));
    const bool payloads = arguments.flag(u"payloads"_s);
    if (const auto* masks = payloads ? TRY(context.backend<masking::Masks>()) : nullptr;
        masks != nullptr && (!masks->rules.isEmpty() || !masks->problem.isEmpty()))
        return fail(ErrorCode::Refused, u"--payloads"_s,
                    LabText::tr("this cluster has masking rules, which cannot be applied to traffic"));
    if (arguments.has(u"id"_s))
        return queryExchange(cluster, arguments);
    auto call = TRY(labArguments(arguments, {u"client"_s}, {}));
    call.insert(u"payloads"_s, payloads);
    const QDeadlineTimer end(TRY(watchTimeOf(arguments)));
    QMap<qint64, QJsonValue> exchanges; // One that changes is returned again.
    QJsonObject result;
    for (bool isLast = false; !isLast;) {
        isLast = end.hasExpired();
        result = TRY(callLab(cluster, u"traffic"_s, call));
        call.insert(u"after"_s, result.value(u"next"));
        for (const QJsonValue exchange : result.value(u"exchanges").toArray())
            exchanges.insert(exchange[u"id"].toInteger(), exchange);
        for (; exchanges.size() > kLabExchangesMax; result.insert(u"dropped"_s, 1))
            exchanges.erase(exchanges.begin());
        QThread::msleep(static_cast<unsigned long>(std::min(kLabPollMs, end.remainingTime())));
    }
    QJsonArray rows;
    for (const auto& exchange : std::as_const(exchanges))
        rows.append(exchange);
    return labAnswer(result, {labSection(u"exchanges"_s, LabText::tr("Requests"), rows,
                                         {{"id", LabText::tr("ID"), LabColumn::Number},
                                          {"atMs", LabText::tr("Time"), LabColumn::Clock},
                                          {"clientName", LabText::tr("Client")},
                                          {"broker", LabText::tr("Broker"), LabColumn::Number},
                                          {"api", LabText::tr("Request")},
                                          {"summary", LabText::tr("Summary")},
                                          {"result", LabText::tr("Result")},
                                          {"bytes", LabText::tr("Size"), LabColumn::Bytes},
                                          {"latencyMs", LabText::tr("Latency"), LabColumn::Duration}},
                                         LabText::tr("No request was captured."))});
}

/// For a list that the lab returns page by page.
Answer labPage(const QJsonObject& result, const QList<Section>& sections) {
    auto answer = labAnswer(result, sections);
    if (result[u"next"].isDouble())
        answer.sections.last().certainty =
            Certainty::atLeast(LabText::tr("more follow with --from %1").arg(result[u"next"].toInteger()));
    return answer;
}

Result<Answer> querySegments(const Arguments& arguments, const Context& context) {
    const auto cluster = TRY(labClusterOf(context));
    auto call = TRY(labArguments(arguments, {u"topic"_s}, {u"partition"_s, u"broker"_s, u"from"_s, u"limit"_s}));
    const auto segments = TRY(callLab(cluster, u"segments"_s, call));
    call.insert(u"broker"_s, segments[u"broker"]);
    const auto batches = TRY(callLab(cluster, u"batches"_s, call));
    return labPage(batches,
                   {labSection(u"segments"_s, LabText::tr("Segments on broker %1").arg(segments[u"broker"].toInteger()),
                               segments[u"segments"],
                               {{"baseOffset", LabText::tr("First offset"), LabColumn::Number},
                                {"bytes", LabText::tr("Size"), LabColumn::Bytes},
                                {"modifiedMs", LabText::tr("Modified"), LabColumn::Time},
                                {"file", LabText::tr("File")}}),
                    labSection(u"batches"_s, LabText::tr("Batches"), batches[u"batches"],
                               {{"baseOffset", LabText::tr("First offset"), LabColumn::Number},
                                {"count", LabText::tr("Records"), LabColumn::Count},
                                {"bytes", LabText::tr("Size"), LabColumn::Bytes},
                                {"leaderEpoch", LabText::tr("Leader epoch"), LabColumn::Number},
                                {"producerId", LabText::tr("Producer"), LabColumn::Number},
                                {"baseSequence", LabText::tr("Sequence"), LabColumn::Number},
                                {"compression", LabText::tr("Compression")},
                                {"transactional", LabText::tr("Transactional"), LabColumn::Flag},
                                {"control", LabText::tr("Marker")},
                                {"valid", LabText::tr("Valid"), LabColumn::Flag}},
                               LabText::tr("The segments have no batches."))});
}

Result<Answer> queryMetadataLog(const Arguments& arguments, const Context& context) {
    const auto result = TRY(callLab(TRY(labClusterOf(context)), u"metadata-log"_s,
                                    TRY(labArguments(arguments, {}, {u"broker"_s, u"from"_s, u"limit"_s}))));
    return labPage(result, {labSection(u"records"_s, LabText::tr("Metadata records"), result[u"records"],
                                       {{"offset", LabText::tr("Offset"), LabColumn::Number},
                                        {"atMs", LabText::tr("Time"), LabColumn::Time},
                                        {"type", LabText::tr("Type")},
                                        {"text", LabText::tr("Record")}})});
}

Result<Answer> querySnapshots(const Arguments&, const Context& context) {
    const auto result = TRY(callLab(TRY(labClusterOf(context)), u"snapshots"_s));
    return Answer{{labSection(u"snapshots"_s, LabText::tr("Snapshots"), result[u"snapshots"],
                              {{"tag", LabText::tr("Tag")},
                               {"atMs", LabText::tr("Taken"), LabColumn::Time},
                               {"bytes", LabText::tr("Size"), LabColumn::Bytes},
                               {"damaged", LabText::tr("Unreadable"), LabColumn::Flag}},
                              LabText::tr("The cluster has no snapshots."))}};
}

} // namespace

void declareLabQueries(operations::Registry& registry) {
    using operations::Parameter;
    using Type = Parameter::Type;
    const auto add = [&registry](const QString& verb, const QString& title, const QList<Parameter>& parameters,
                                 const QList<QStringList>& examples, const operations::Query& query) {
        registry.add({.id = u"cluster "_s + verb,
                      .title = title,
                      .parameters = parameters,
                      .needs = {.localCluster = true},
                      .examples = examples,
                      .query = query,
                      .forAssistants = verb != u"traffic"}); // A capture may hold messages.
    };
    const Parameter limit{
        .name = u"limit"_s, .type = Type::Integer, .help = LabText::tr("At most this many."), .defaultValue = u"100"_s};
    const Parameter from{.name = u"from"_s, .help = LabText::tr("The first offset to show.")};
    const Parameter broker{.name = u"broker"_s,
                           .type = Type::Integer,
                           .help = LabText::tr("The broker whose files are read."),
                           .completion = Parameter::Names::Brokers};
    const QList<QStringList> plain{QStringList()};

    add(u"faults"_s, LabText::tr("List the faults of a local cluster, with their hits"), {}, plain, queryFaults);
    add(u"timeline"_s, LabText::tr("Show faults, elections, in-sync changes, repairs and rebalances"),
        {{.name = u"after"_s, .help = LabText::tr("Show the entries after this ID, instead of the newest.")}, limit},
        plain, queryTimeline);
    add(u"clients"_s, LabText::tr("List the clients that are connected to a local cluster"), {}, plain, queryClients);
    add(u"checkup"_s, LabText::tr("Report the mistakes of a local cluster's clients"),
        {{.name = u"for"_s,
          .help =
              LabText::tr("Watch for this long first, such as 30s. Watching begins with the first check-up or fault.")},
         {u"reset"_s, Type::Flag, LabText::tr("Forget what was seen so far.")},
         {u"stop"_s, Type::Flag, LabText::tr("Stop watching afterwards.")}},
        {{}, {u"--reset"_s, u"--for"_s, u"30s"_s}}, queryCheckup);
    add(u"traffic"_s, LabText::tr("Capture the requests of a local cluster's clients"),
        {{.name = u"client"_s, .help = LabText::tr("Only this client ID.")},
         {.name = u"for"_s, .help = LabText::tr("How long to capture."), .defaultValue = u"3s"_s},
         {u"payloads"_s, Type::Flag, LabText::tr("Capture keys, values and headers too.")},
         {.name = u"id"_s, .help = LabText::tr("Show the fields of this captured request and of its response.")}},
        {u"--client checkout --for 1s"_s.split(u' '), {u"--id"_s, u"12"_s}}, queryTraffic);
    add(u"segments"_s, LabText::tr("Show a partition's segments and batches"),
        {{.name = u"topic"_s,
          .help = LabText::tr("The topic."),
          .positional = true,
          .required = true,
          .completion = Parameter::Names::Topics},
         {.name = u"partition"_s,
          .type = Type::Integer,
          .help = LabText::tr("The partition."),
          .positional = true,
          .defaultValue = u"0"_s},
         broker,
         from,
         limit},
        {{u"orders"_s, u"0"_s}}, querySegments);
    add(u"metadata-log"_s, LabText::tr("Show the records of the metadata log"), {broker, from, limit}, plain,
        queryMetadataLog);
    add(u"snapshots"_s, LabText::tr("List the snapshots of a local cluster"), {}, plain, querySnapshots);
}

} // namespace models::lab
