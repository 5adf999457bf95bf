// The queries about a Connect cluster's workers: their plugins, their validation and their loggers.

#include "models/connect/connect_queries.h"
#include "models/connect/connector_plans.h"
#include "models/connect/text.h"

#include <future>

namespace models::connect {

using namespace Qt::StringLiterals;
using operations::Answer;
using operations::Arguments;
using operations::Context;

namespace {

Result<Answer> pluginSettingsAnswer(Context& context, const QString& cluster, const QString& className) {
    auto* client = TRY(clientOf(context, cluster));
    const auto settings = TRY(client->pluginSettings(className));
    PlainTable table{{{u"name"_s, Text::tr("Setting")},
                      {u"type"_s, Text::tr("Type")},
                      {u"required"_s, Text::tr("Required")},
                      {u"default"_s, Text::tr("Default")},
                      {u"documentation"_s, Text::tr("Description")}}};
    for (const auto& each : settings)
        table.rows.append(
            {each.name,
             {{each.name},
              {each.type},
              operations::flagCell(each.required),
              {each.defaultValue},
              {.text = each.documentation.simplified().section(u". "_s, 0, 0), .json = each.documentation}}});
    return Answer{{{.id = u"settings"_s,
                    .title = Text::tr("Settings"),
                    .table = table,
                    .emptyText = Text::tr("The plugin declares no settings.")}}};
}

Result<Answer> validateArguments(const Arguments& arguments, Context& context) {
    const QString cluster = arguments.text(u"connect"_s);
    const QString name = arguments.text(u"connector"_s);
    Config config;
    if (!name.isEmpty() && !arguments.has(u"file"_s))
        config = TRY(findConnector(context, cluster, name)).connector.config;
    const auto given = TRY(settingsOf(arguments));
    config.insert(given);
    return validateQuery(cluster, config, name)({}, context);
}

} // namespace

operations::Query workersQuery(const QString& cluster) {
    return [cluster](const Arguments&, Context& context) -> Result<Answer> {
        auto* clusters = TRY(context.backend<ConnectClusters>());
        const auto wanted =
            cluster.isEmpty() ? clusters->clusters() : QList<ConnectCluster>{TRY(clusters->client(cluster))->cluster()};
        std::vector<std::future<Result<WorkerInfo>>> answers;
        answers.reserve(wanted.size());
        for (const auto& each : wanted) {
            auto* client = TRY(clusters->client(each.name));
            answers.push_back(std::async(std::launch::async, [client] { return client->worker(); }));
        }
        PlainTable table{{{u"name"_s, Text::tr("Connect cluster")},
                          {u"urls"_s, Text::tr("Address")},
                          {u"version"_s, Text::tr("Version")},
                          {u"kafkaClusterId"_s, Text::tr("Kafka cluster")},
                          {u"problem"_s, Text::tr("Problem")}}};
        QList<WorkerReport> reports;
        bool ok = true;
        for (qsizetype i = 0; i < wanted.size(); ++i) {
            const auto info = answers[i].get();
            WorkerReport report{wanted[i], info.value_or(WorkerInfo())};
            if (info)
                report.warning = foreignClusterWarning(context, report.cluster, report.info);
            else
                report.error = info.error();
            const QString problem = info ? report.warning : info.error().why;
            const auto cell = [](const QString& text) {
                return text.isEmpty() ? operations::nullCell() : PlainCell{text};
            };
            table.rows.append({report.cluster.name,
                               {{report.cluster.name},
                                operations::listCell(report.cluster.urls),
                                cell(report.info.version),
                                cell(report.info.kafkaClusterId),
                                cell(problem)}});
            ok = ok && problem.isEmpty();
            reports.append(report);
        }
        return Answer{{{.id = u"clusters"_s,
                        .title = Text::tr("Connect clusters"),
                        .table = table,
                        .emptyText = Text::tr("This connection has no Connect cluster.")}},
                      {},
                      ok,
                      reports};
    };
}

operations::Query pluginsQuery(const QString& cluster) {
    return [cluster](const Arguments&, Context& context) -> Result<Answer> {
        auto* client = TRY(clientOf(context, cluster));
        const auto plugins = TRY(client->plugins());
        PlainTable table{
            {{u"class"_s, Text::tr("Class")}, {u"type"_s, Text::tr("Type")}, {u"version"_s, Text::tr("Version")}}};
        for (const auto& each : plugins)
            table.rows.append({QStringList{each.className, each.type, each.version}.join(u'\n'),
                               {{each.className},
                                {each.type},
                                each.version.isEmpty() ? operations::nullCell() : PlainCell{each.version}}});
        return Answer{{{.id = u"plugins"_s,
                        .title = Text::tr("Plugins"),
                        .table = table,
                        .emptyText = Text::tr("The worker has no plugins.")}},
                      {},
                      true,
                      plugins};
    };
}

operations::Query loggersQuery(const QString& cluster) {
    return [cluster](const Arguments&, Context& context) -> Result<Answer> {
        auto* client = TRY(clientOf(context, cluster));
        const auto loggers = TRY(client->loggers());
        PlainTable table{
            {{u"name"_s, Text::tr("Logger")}, {u"level"_s, Text::tr("Level")}, {u"modified"_s, Text::tr("Changed")}}};
        for (const auto& each : loggers)
            table.rows.append({each.name, {{each.name}, {each.level}, operations::timeCell(each.modifiedMs)}});
        return Answer{{{.id = u"loggers"_s, .title = Text::tr("Loggers"), .table = table}},
                      {Text::tr("These are the levels of the worker that answered.")},
                      true,
                      loggers};
    };
}

operations::Query validateQuery(const QString& cluster, const Config& config, const QString& existing) {
    return [cluster, config, existing](const Arguments&, Context& context) -> Result<Answer> {
        auto* client = TRY(clientOf(context, cluster));
        const auto validation = TRY(client->validate(config, existing));
        PlainTable errors{{{u"setting"_s, Text::tr("Setting")}, {u"error"_s, Text::tr("Error")}}};
        for (const auto& setting : validation.settings)
            for (const auto& error : setting.errors)
                errors.rows.append({setting.name + u'\n' + error, {{setting.name}, {error}}});
        PlainTable unknown{{{u"setting"_s, Text::tr("Setting")}, {u"similar"_s, Text::tr("Similar setting")}}};
        for (auto each = validation.unknown.begin(); each != validation.unknown.end(); ++each)
            unknown.rows.append(
                {each.key(), {{each.key()}, each->isEmpty() ? operations::nullCell() : PlainCell{*each}}});
        return Answer{{{.id = u"errors"_s,
                        .title = Text::tr("Errors"),
                        .table = errors,
                        .emptyText = Text::tr("The worker finds no error.")},
                       {.id = u"unknown"_s,
                        .title = Text::tr("Settings that the plugin does not declare"),
                        .table = unknown,
                        .emptyText = Text::tr("The plugin declares every setting.")}},
                      {},
                      errors.rows.isEmpty(),
                      validation};
    };
}

void declareWorkerQueries(operations::Registry& registry) {
    using operations::Parameter;
    const auto ofCluster = [](operations::Query (*query)(const QString&)) -> operations::Query {
        return [query](const Arguments& arguments, Context& context) {
            return query(arguments.text(u"connect"_s))({}, context);
        };
    };
    Parameter existing = connectorParameter();
    existing.required = false;
    existing.help =
        Text::tr("An existing connector. Without --file, its settings are validated; masks stand for its secrets.");
    registry.add({.id = u"connector validate"_s,
                  .title = Text::tr("Have a worker check a connector's settings"),
                  .description = Text::tr(
                      "Some connectors log in to their database for this. The exit code is 3 if there is an error."),
                  .parameters = QList<Parameter>{existing} + settingParameters() << connectParameter(),
                  .needs = kNeedsConnect,
                  .examples = {{u"orders-archive"_s, u"--set"_s, u"tasks.max=2"_s}, {u"--file"_s, u"connector.json"_s}},
                  .query = validateArguments,
                  // The worker connects to whatever host the settings name, with an existing connector's secrets.
                  .forAssistants = false});
    registry.add({.id = u"connector plugins"_s,
                  .title = Text::tr("List a worker's plugins, or the settings of one"),
                  .parameters = {{.name = u"class"_s,
                                  .help = Text::tr("The plugin whose settings are listed."),
                                  .positional = true},
                                 connectParameter()},
                  .needs = kNeedsConnect,
                  .examples = {{}, {u"FileStreamSinkConnector"_s}},
                  .query = [](const Arguments& arguments, Context& context) {
                      const QString cluster = arguments.text(u"connect"_s);
                      const QString className = arguments.text(u"class"_s);
                      return className.isEmpty() ? pluginsQuery(cluster)({}, context)
                                                 : pluginSettingsAnswer(context, cluster, className);
                  }});
    registry.add(
        {.id = u"connector clusters"_s,
         .title = Text::tr("Check a connection's Connect clusters"),
         .description = Text::tr("The exit code is 3 if one does not answer, or works for another Kafka cluster."),
         .parameters = {connectParameter()},
         .needs = kNeedsConnect,
         .examples = {{}},
         .query = ofCluster(workersQuery)});
    registry.add({.id = u"connector loggers"_s,
                  .title = Text::tr("List a worker's log levels"),
                  .parameters = {connectParameter()},
                  .needs = kNeedsConnect,
                  .examples = {{}},
                  .query = ofCluster(loggersQuery)});
}

} // namespace models::connect
