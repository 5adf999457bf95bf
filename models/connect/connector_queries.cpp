// The queries about connectors: list, describe, offsets and diagnose.

#include "models/connect/config_text.h"
#include "models/connect/connect_queries.h"
#include "models/connect/connector_plans.h"
#include "models/connect/secret_masking.h"
#include "models/connect/text.h"
#include "models/session/cluster_health.h"
#include "models/session/observer.h"

#include <QDateTime>
#include <future>

namespace models::connect {

using namespace Qt::StringLiterals;
using operations::Answer;
using operations::Arguments;
using operations::Context;

namespace {

PlainCell connectorStateCell(State state) {
    return {.text = titleOf(state), .state = cellStateOf(state), .json = idOf(state)};
}

PlainCell typeCell(ConnectorType type) {
    return {.text = titleOf(type), .json = idOf(type)};
}

PlainCell textOrNullCell(const QString& text) {
    return text.isEmpty() ? operations::nullCell() : PlainCell{text};
}

/// People get the root cause, and programs the whole trace.
PlainCell traceCell(const QString& trace) {
    return trace.isEmpty() ? operations::nullCell() : PlainCell{.text = causeOf(trace), .json = trace};
}

Answer listAnswer(const ConnectorList& list) {
    PlainTable table{{{u"name"_s, Text::tr("Connector")},
                      {u"state"_s, Text::tr("State")},
                      {u"tasks"_s, Text::tr("Tasks"), true},
                      {u"failedTasks"_s, Text::tr("Failed"), true},
                      {u"type"_s, Text::tr("Type")},
                      {u"class"_s, Text::tr("Plugin")},
                      {u"connect"_s, Text::tr("Connect cluster")},
                      {u"cause"_s, Text::tr("Cause")}}};
    for (const auto& each : list.connectors)
        table.rows.append({each.cluster + u'\n' + each.name,
                           {{each.name},
                            connectorStateCell(each.state),
                            countCell(each.tasks.size()),
                            countCell(each.countTasks(State::Failed)),
                            typeCell(each.type),
                            {.text = shortClassName(each.connectorClass), .json = each.connectorClass},
                            {each.cluster},
                            textOrNullCell(causeOf(each.firstTrace()))}});
    Answer answer{{{.id = u"connectors"_s,
                    .title = Text::tr("Connectors"),
                    .table = table,
                    .certainty = list.certainty,
                    .emptyText = list.certainty.isExact() ? Text::tr("There are no connectors.")
                                                          : Text::tr("No connector is known.")}}};
    for (const auto& report : list.clusters)
        if (report.error)
            answer.notes.append(u"%1: %2"_s.arg(report.cluster.name, report.error->why));
    answer.detail = list;
    return answer;
}

Certainty certaintyOfStates(const client::ClientConfig& config) {
    if (config.bootstrapServers.isEmpty())
        return {};
    const auto seen = session::Observer(config, std::chrono::seconds(3)).observeHealth();
    if (seen)
        return session::certaintyOfService(session::assessCluster(seen->brokers.get(), seen->topics.get()));
    const bool isSilent = seen.error().code == ErrorCode::Unreachable || seen.error().code == ErrorCode::TimedOut;
    return isSilent ? session::certaintyOfService(std::nullopt) : Certainty();
}

Answer detailsAnswer(const ConnectorDetails& details) {
    const auto& connector = details.connector;
    PlainTable record{{{u"name"_s, Text::tr("Connector")},
                       {u"connect"_s, Text::tr("Connect cluster")},
                       {u"state"_s, Text::tr("State")},
                       {u"type"_s, Text::tr("Type")},
                       {u"class"_s, Text::tr("Plugin")},
                       {u"version"_s, Text::tr("Version")},
                       {u"worker"_s, Text::tr("Worker")},
                       {u"topics"_s, Text::tr("Topics")},
                       {u"group"_s, Text::tr("Group")},
                       {u"deadLetterTopic"_s, Text::tr("Dead letters")},
                       {u"trace"_s, Text::tr("Cause")}}};
    record.rows.append({connector.name,
                        {{connector.name},
                         {connector.cluster},
                         connectorStateCell(connector.state),
                         typeCell(connector.type),
                         {connector.connectorClass},
                         textOrNullCell(connector.version),
                         textOrNullCell(connector.worker),
                         operations::listCell(details.topics.topics),
                         textOrNullCell(connector.group()),
                         textOrNullCell(details.topics.deadLetterTopic),
                         traceCell(connector.firstTrace())}});
    PlainTable tasks{{{u"id"_s, Text::tr("Task"), true},
                      {u"state"_s, Text::tr("State")},
                      {u"worker"_s, Text::tr("Worker")},
                      {u"trace"_s, Text::tr("Cause")}}};
    for (const auto& task : connector.tasks)
        tasks.rows.append(
            {QString::number(task.id),
             {idCell(task.id), connectorStateCell(task.state), textOrNullCell(task.worker), traceCell(task.trace)}});
    PlainTable settings{{{u"name"_s, Text::tr("Setting")}, {u"value"_s, Text::tr("Value")}}};
    for (auto setting = connector.config.begin(); setting != connector.config.end(); ++setting)
        settings.rows.append({setting.key(), {{setting.key()}, {*setting}}});
    Answer answer{
        {{.id = u"connector"_s, .title = Text::tr("Connector"), .table = record, .isRecord = true},
         {.id = u"tasks"_s, .title = Text::tr("Tasks"), .table = tasks, .emptyText = Text::tr("It has no tasks.")},
         {.id = u"settings"_s, .title = Text::tr("Settings"), .table = settings}},
        details.warnings};
    if (!details.topics.certainty.isExact())
        answer.notes.append(Text::tr("It may use more topics, because %1.").arg(details.topics.certainty.reason));
    answer.detail = details;
    return answer;
}

Answer diagnosisAnswer(const Diagnosis& diagnosis) {
    PlainTable record{{{u"name"_s, Text::tr("Connector")},
                       {u"state"_s, Text::tr("State")},
                       {u"task"_s, Text::tr("Failed task")},
                       {u"cause"_s, Text::tr("Cause")},
                       {u"summary"_s, Text::tr("Diagnosis")},
                       {u"deadLetterTopic"_s, Text::tr("Dead-letter topic")},
                       {u"deadLetters"_s, Text::tr("Dead letters")}}};
    const Figure deadLetters{diagnosis.deadLetterCount, diagnosis.deadLetterCount == 0
                                                            ? Certainty()
                                                            : Certainty::atMost(Text::tr("offsets may have gaps"))};
    record.rows.append({diagnosis.connector.name,
                        {{diagnosis.connector.name},
                         connectorStateCell(diagnosis.connector.state),
                         diagnosis.task < 0 ? operations::nullCell() : idCell(diagnosis.task),
                         textOrNullCell(diagnosis.cause),
                         {diagnosis.summary},
                         textOrNullCell(diagnosis.deadLetterTopic),
                         deadLetters.value < 0 ? operations::nullCell() : operations::figureCell(deadLetters)}});
    PlainTable suspects{{{u"topic"_s, Text::tr("Topic")},
                         {u"partition"_s, Text::tr("Partition"), true},
                         {u"offset"_s, Text::tr("Offset"), true},
                         {u"confidence"_s, Text::tr("Confidence")},
                         {u"earlier"_s, Text::tr("Uncommitted before it"), true},
                         {u"reason"_s, Text::tr("Reason")}}};
    for (const auto& each : diagnosis.suspects)
        suspects.rows.append({u"%1-%2"_s.arg(each.topic, QString::number(each.partition)),
                              {{each.topic},
                               idCell(each.partition),
                               idCell(each.offset),
                               {.text = titleOf(each.confidence), .json = idOf(each.confidence)},
                               countCell(each.earlierCount),
                               {each.reason}}});
    return {{{.id = u"diagnosis"_s, .title = Text::tr("Diagnosis"), .table = record, .isRecord = true},
             {.id = u"suspects"_s,
              .title = Text::tr("Suspected messages"),
              .table = suspects,
              .certainty = diagnosis.notes.isEmpty() ? Certainty()
                                                     : Certainty::atLeast(Text::tr("not every message was examined")),
              .emptyText = Text::tr("No message is suspected.")}},
            diagnosis.notes + diagnosis.advice,
            !diagnosis.hasFailed,
            diagnosis};
}

Result<Answer> describeOrExport(const Arguments& arguments, Context& context) {
    const QString cluster = arguments.text(u"connect"_s);
    const QString name = arguments.text(u"connector"_s);
    if (!arguments.flag(u"export"_s))
        return describeQuery(cluster, name)({}, context);
    const auto found = TRY(findConnector(context, cluster, name));
    PlainTable text{{{u"text"_s, {}}}};
    text.rows.append({name, {{configJson(found.connector.config).trimmed()}}});
    return Answer{{{.id = u"export"_s, .title = Text::tr("Settings"), .table = text, .isRecord = true}}};
}

} // namespace

Result<ConnectorList> readConnectors(Context& context, const QString& cluster) {
    auto* clusters = TRY(context.backend<ConnectClusters>());
    QList<ConnectClient*> clients;
    if (!cluster.isEmpty() || clusters->clusters().isEmpty())
        clients.append(TRY(clusters->client(cluster)));
    else
        for (const auto& each : clusters->clusters())
            clients.append(TRY(clusters->client(each.name)));
    std::vector<std::future<Result<QList<Connector>>>> answers;
    answers.reserve(clients.size());
    for (auto* client : std::as_const(clients))
        answers.push_back(std::async(answers.empty() ? std::launch::deferred : std::launch::async,
                                     [client] { return client->connectors(); }));

    ConnectorList list;
    QStringList silent;
    qint64 oldestMs = std::numeric_limits<qint64>::max();
    for (qsizetype i = 0; i < clients.size(); ++i) {
        const auto answer = answers[i].get();
        const auto connectors = answer ? *answer : clients[i]->lastConnectors();
        ClusterReport report{clients[i]->cluster(), {}, QDateTime::currentMSecsSinceEpoch()};
        if (!answer) {
            report.error = answer.error();
            report.answeredMs = connectors.isEmpty() ? 0 : connectors.first().staleSinceMs;
            oldestMs = std::min(oldestMs, report.answeredMs);
            silent.append(report.cluster.name);
        }
        list.connectors += connectors;
        list.clusters.append(report);
    }
    if (silent.size() == clients.size() && list.connectors.isEmpty())
        return std::unexpected(*list.clusters.first().error);
    if (!silent.isEmpty()) {
        const QString reason = Text::tr("Kafka Connect does not answer for %1").arg(silent.join(u", "));
        list.certainty = oldestMs > 0 ? Certainty::stale(oldestMs, reason) : Certainty::atLeast(reason);
    }
    // Paused and stopped connectors are no trouble, so they are sorted in among the running ones.
    std::ranges::stable_sort(list.connectors, [](const Connector& first, const Connector& second) {
        const auto rank = [](const Connector& each) { return std::min(each.state, State::Restarting); };
        return rank(first) != rank(second) ? rank(first) < rank(second) : first.name < second.name;
    });
    return list;
}

ConnectorTopics readTopics(Context& context, const Connector& connector) {
    ConnectorTopics topics{connector.configuredTopics(), {}, connector.topicsRegex(), connector.deadLetterTopic(), {}};
    const auto active = [&]() -> Result<QStringList> {
        auto* client = TRY(clientOf(context, connector.cluster));
        return client->activeTopics(connector.name);
    }();
    if (!active)
        topics.certainty = Certainty::atLeast(Text::tr("the worker does not say which ones it has used"));
    topics.active = active.value_or(QStringList());
    topics.topics += topics.active;
    topics.topics.removeDuplicates();
    topics.topics.sort();
    return topics;
}

QString outageNote(const Certainty& doubt) {
    return Text::tr("The states may be old, because %1. Kafka Connect keeps them there.").arg(doubt.reason);
}

operations::Query listQuery(const QString& cluster) {
    return [cluster](const Arguments&, Context& context) -> Result<Answer> {
        const auto list = TRY(readConnectors(context, cluster));
        return listAnswer(list);
    };
}

operations::Query describeQuery(const QString& cluster, const QString& name) {
    return [cluster, name](const Arguments&, Context& context) -> Result<Answer> {
        const auto [client, connector] = TRY(findConnector(context, cluster, name));
        ConnectorDetails details{connector, readTopics(context, connector)};
        for (auto setting = connector.config.begin(); setting != connector.config.end(); ++setting)
            if (hasMask(*setting))
                details.secretNames.append(setting.key());
        const auto worker = workerOf(context, *client).value_or(WorkerInfo());
        if (const QString warning = foreignClusterWarning(context, client->cluster(), worker); !warning.isEmpty())
            details.warnings.append(warning);
        return detailsAnswer(details);
    };
}

operations::Query offsetsQuery(const QString& cluster, const QString& name) {
    return [cluster, name](const Arguments&, Context& context) -> Result<Answer> {
        auto* client = TRY(clientOf(context, cluster));
        const auto offsets = TRY(client->offsets(name));
        PlainTable table{{{u"partition"_s, Text::tr("Partition")}, {u"offset"_s, Text::tr("Offset")}}};
        for (const auto& each : offsets)
            table.rows.append({each.partitionText(),
                               {{.text = each.partitionText(), .json = each.partition},
                                {.text = each.offsetText(), .json = *each.offset}}});
        return Answer{{{.id = u"offsets"_s,
                        .title = Text::tr("Offsets"),
                        .table = table,
                        .emptyText = Text::tr("The connector has not committed any offset.")}},
                      {},
                      true,
                      offsets};
    };
}

operations::Query diagnoseQuery(const QString& cluster, const QString& name) {
    return [cluster, name](const Arguments&, Context& context) -> Result<Answer> {
        const auto diagnosis = TRY(diagnose(context, cluster, name));
        return diagnosisAnswer(diagnosis);
    };
}

void declareConnectorQueries(operations::Registry& registry) {
    const auto ofConnector = [](operations::Query (*query)(const QString&, const QString&)) -> operations::Query {
        return [query](const Arguments& arguments, Context& context) {
            return query(arguments.text(u"connect"_s), arguments.text(u"connector"_s))({}, context);
        };
    };
    registry.add({.id = u"connector list"_s,
                  .title = Text::tr("List the connectors of Kafka Connect, failed ones first"),
                  .description = Text::tr("A connector's state is derived from its tasks."),
                  .parameters = {connectParameter()},
                  .needs = kNeedsConnect,
                  .examples = {{}, {u"--connect"_s, u"http://localhost:8083"_s}},
                  .query = [](const Arguments& arguments, Context& context) {
                      auto kafka = std::async(std::launch::async, certaintyOfStates, context.cluster().config);
                      auto answer = listQuery(arguments.text(u"connect"_s))({}, context);
                      if (const auto doubt = kafka.get(); answer && !doubt.isExact())
                          answer->notes.append(outageNote(doubt));
                      return answer;
                  }});
    registry.add({.id = u"connector describe"_s,
                  .title = Text::tr("Show a connector's tasks, topics and settings"),
                  .description = Text::tr("Secrets are masked. The JSON has the whole trace of each failed task."),
                  .parameters = {connectorParameter(),
                                 {.name = u"export"_s,
                                  .type = operations::Parameter::Type::Flag,
                                  .help = Text::tr("Print only the settings, as a file for 'connector edit'.")},
                                 connectParameter()},
                  .needs = kNeedsConnect,
                  .examples = {{u"orders-archive"_s}, {u"orders-archive"_s, u"--export"_s}},
                  .query = describeOrExport});
    registry.add({.id = u"connector diagnose"_s,
                  .title = Text::tr("Find why a connector has failed, and on which message"),
                  .description = Text::tr("It reads the messages that a sink has not committed, so it needs the Kafka "
                                          "cluster, too. The exit code is 3 if the connector has failed."),
                  .parameters = {connectorParameter(), connectParameter()},
                  .needs = kNeedsConnect,
                  .examples = {{u"orders-search"_s}},
                  .query = ofConnector(diagnoseQuery)});
    registry.add({.id = u"connector offsets"_s,
                  .title = Text::tr("Show a connector's offsets"),
                  .parameters = {connectorParameter(), connectParameter()},
                  .needs = kNeedsConnect,
                  .examples = {{u"orders-archive"_s}},
                  .query = ofConnector(offsetsQuery)});
}

} // namespace models::connect
