#include "models/ksql/catalog.h"

#include "models/ksql/ksql_client.h"
#include "models/ksql/text.h"

namespace models::ksql {

using namespace Qt::StringLiterals;

namespace {

Result<QJsonArray> show(KsqlClient& client, const QString& what, QStringView member) {
    const auto entities = TRY(client.read({Statement::Kind::Read, u"SHOW %1;"_s.arg(what)}));
    if (!entities.at(0)[member].isArray())
        return fail(ErrorCode::Corrupt, u"ksqlDB"_s, Text::tr("the answer to SHOW %1 has no list").arg(what));
    return entities.at(0)[member].toArray();
}

QStringList namesIn(const QJsonValue& array) {
    QStringList names;
    for (const auto& name : array.toArray())
        names.append(name.toString());
    return names;
}

/// The query's own `state` says RUNNING even if a server does not respond.
QString stateOf(const QJsonValue& query) {
    QStringList states{query[u"state"].toString()};
    for (const auto& state : query[u"ksqlHostQueryStatus"].toObject())
        states.append(state.toString());
    for (const auto& state : {u"ERROR"_s, u"UNRESPONSIVE"_s, u"PAUSED"_s})
        if (states.contains(state))
            return state;
    return states.last();
}

RunningQuery queryOf(const QJsonValue& json) {
    const QJsonArray errors = json[u"queryErrors"].toArray();
    return {.id = json[u"id"].toString(),
            .state = stateOf(json),
            .isPersistent = json[u"queryType"].toString(u"PERSISTENT"_s) == u"PERSISTENT",
            .statement = json[u"statementText"].toString(),
            .sources = namesIn(json[u"sources"]),
            .sinks = namesIn(json[u"sinks"]),
            .group = json[u"consumerGroupId"].toString(),
            .error = errors.at(errors.size() - 1)[u"errorMessage"].toString().section(u'\n', 0, 0)};
}

PlainCell queryStateCell(const QString& state) {
    if (state == u"RUNNING")
        return {.text = Text::tr("running"), .json = state};
    if (state == u"PAUSED")
        return {.text = Text::tr("paused"), .state = CellState::Quiet, .json = state};
    if (state == u"ERROR")
        return {.text = Text::tr("failed"), .state = CellState::Error, .json = state};
    return {.text = state.isEmpty() ? Text::tr("unknown") : state.toLower(),
            .state = CellState::Warning,
            .json = state.isEmpty() ? QJsonValue() : state};
}

} // namespace

const Source* Catalog::find(const QString& name) const {
    const auto found = std::ranges::find(sources, name, &Source::name);
    return found != sources.end() ? &*found : nullptr;
}

Result<Catalog> readCatalog(operations::Context& context) {
    auto* client = TRY(clientOf(context));
    const QJsonObject info = TRY(client->info());
    Catalog catalog{info[u"version"].toString(), info[u"kafkaClusterId"].toString(), {}, {}};
    for (const auto& kind : {u"streams"_s, u"tables"_s})
        for (const auto& source : TRY(show(*client, kind.toUpper(), kind)))
            catalog.sources.append({source[u"name"].toString(), source[u"topic"].toString(),
                                    source[u"keyFormat"].toString(),
                                    source[u"valueFormat"].toString(source[u"format"].toString()), kind == u"tables"});
    for (const auto& query : TRY(show(*client, u"QUERIES EXTENDED"_s, u"queryDescriptions")))
        catalog.queries.append(queryOf(query));
    std::ranges::sort(catalog.sources, {}, &Source::name);
    std::ranges::sort(catalog.queries, {},
                      [](const RunningQuery& query) { return std::pair(query.state == u"RUNNING", query.id); });
    return catalog;
}

QList<operations::Section> sectionsOf(const Catalog& catalog) {
    const QList<Column> sourceColumns{{u"name"_s, Text::tr("Name")},
                                      {u"topic"_s, Text::tr("Topic")},
                                      {u"keyFormat"_s, Text::tr("Key format")},
                                      {u"valueFormat"_s, Text::tr("Value format")}};
    QList<operations::Section> sections{{u"streams"_s, Text::tr("Streams"), {sourceColumns}},
                                        {u"tables"_s, Text::tr("Tables"), {sourceColumns}},
                                        {u"queries"_s,
                                         Text::tr("Queries"),
                                         {{{u"id"_s, Text::tr("Query")},
                                           {u"state"_s, Text::tr("State")},
                                           {u"sources"_s, Text::tr("Reads")},
                                           {u"sinks"_s, Text::tr("Writes")},
                                           {u"error"_s, Text::tr("Latest error")},
                                           {.id = u"group"_s, .title = Text::tr("Group"), .shownAtFirst = false}}}}};
    sections[0].emptyText = Text::tr("The server has no streams.");
    sections[1].emptyText = Text::tr("The server has no tables.");
    sections[2].emptyText = Text::tr("No query is running.");
    for (const auto& source : catalog.sources)
        sections[source.isTable ? 1 : 0].table.rows.append(
            {source.name, {{source.name}, {source.topic}, {source.keyFormat}, {source.valueFormat}}});
    for (const auto& query : catalog.queries)
        sections[2].table.rows.append({query.id,
                                       {{query.id},
                                        queryStateCell(query.state),
                                        operations::listCell(query.sources),
                                        operations::listCell(query.sinks),
                                        {query.error},
                                        {query.group}}});
    return sections;
}

Result<operations::Answer> listCatalog(const operations::Arguments&, operations::Context& context) {
    const auto catalog = TRY(readCatalog(context));
    return operations::Answer{.sections = sectionsOf(catalog), .detail = catalog};
}

void declareCatalog(operations::Registry& registry) {
    registry.add({.id = u"ksql list"_s,
                  .title = Text::tr("List ksqlDB's streams, tables and queries"),
                  .description = Text::tr("The server is the connection's setting ksql.url."),
                  .needs = {.service = true},
                  .examples = {{}},
                  .query = listCatalog});
}

} // namespace models::ksql
