// `connection list` and `connection describe`. Neither reads a secret.

#include "models/client/registry_settings.h"
#include "models/connections/connection_form.h"
#include "models/connections/connection_operations.h"
#include "models/connections/connection_settings.h"
#include "models/connections/stored_connections.h"
#include "models/connections/text.h"
#include "models/localcluster/local_cluster.h"

namespace models::connections {

using namespace Qt::StringLiterals;

namespace {

PlainCell textOrNull(const QString& text) {
    return text.isEmpty() ? operations::nullCell() : PlainCell{text};
}

PlainTable connectionTable(const QList<ConnectionProfile>& profiles) {
    PlainTable table{{{u"name"_s, Text::tr("Name")},
                      {u"id"_s, Text::tr("ID")},
                      {u"servers"_s, Text::tr("Servers")},
                      {u"access"_s, Text::tr("Access")},
                      {u"protocol"_s, Text::tr("Protocol")},
                      {u"secrets"_s, Text::tr("Secrets")}}};
    for (const auto& profile : profiles) {
        const PlainCell secrets = profile.secretNames.isEmpty()
                                      ? operations::nullCell()
                                      : PlainCell{.text = placeText(profile.place), .json = storageText(profile.place)};
        table.rows.append({profile.id,
                           {{profile.name},
                            {profile.id},
                            operations::listCell(profile.config.servers()),
                            {.text = accessText(profile.access()), .json = accessName(profile.access())},
                            {nameOf(formOf(profile.config).protocol)},
                            secrets}});
    }
    return table;
}

PlainTable localClusterTable() {
    PlainTable table{
        {{u"name"_s, Text::tr("Name")}, {u"servers"_s, Text::tr("Servers")}, {u"running"_s, Text::tr("Running")}}};
    for (const auto& name : localcluster::clusterNames()) {
        const auto cluster = localcluster::findCluster(name);
        table.rows.append(
            {name,
             {{name},
              cluster ? operations::listCell(cluster->bootstrapServers.split(u',')) : operations::nullCell(),
              cluster ? operations::flagCell(cluster->up) : operations::nullCell()}});
    }
    return table;
}

Result<operations::Answer> listConnections(const operations::Arguments&, const operations::Context& context) {
    const auto profiles = TRY(savedConnections(context));
    return operations::Answer{{{.id = u"connections"_s,
                                .title = Text::tr("Saved connections"),
                                .table = connectionTable(profiles),
                                .emptyText = Text::tr("No connection is saved.")},
                               {.id = u"localClusters"_s,
                                .title = Text::tr("Local clusters"),
                                .table = localClusterTable(),
                                .emptyText = Text::tr("There is no local cluster.")}}};
}

Result<operations::Answer> describeConnection(const operations::Arguments& arguments,
                                              const operations::Context& context) {
    const auto profiles = TRY(savedConnections(context));
    const auto profile = TRY(findConnection(profiles, arguments.text(u"name"_s)));
    auto record = connectionTable({profile});
    record.columns << Column{u"registry"_s, Text::tr("Schema registry")}
                   << Column{u"clusterId"_s, Text::tr("Cluster ID")};
    record.rows.first().cells << textOrNull(withoutUrlPassword(client::registryOf(profile.config).url))
                              << textOrNull(profile.clusterId);

    PlainTable settings{
        {{u"name"_s, Text::tr("Setting")}, {u"value"_s, Text::tr("Value")}, {u"secret"_s, Text::tr("Secret")}}};
    for (auto it = profile.config.properties.begin(); it != profile.config.properties.end(); ++it) {
        const QString value = withoutUrlPassword(it.value());
        const QString pem = describePem(value);
        settings.rows.append(
            {it.key(),
             {{it.key()}, {.text = pem.isEmpty() ? value : pem, .json = value}, operations::flagCell(false)}});
    }
    for (const auto& name : profile.secretNames)
        settings.rows.append({name, {{name}, operations::nullCell(), operations::flagCell(true)}});

    operations::Answer answer{
        {{.id = u"connection"_s, .title = Text::tr("Connection"), .table = record, .isRecord = true},
         {.id = u"settings"_s,
          .title = Text::tr("Settings"),
          .table = settings,
          .emptyText = Text::tr("It has no further settings.")}}};
    if (const auto usable = checkUsable(profile); !usable)
        answer.notes.append(Text::tr("Commands cannot use this connection, because %1.").arg(usable.error().why));
    return answer;
}

} // namespace

void declareListConnections(operations::Registry& registry) {
    registry.add({.id = u"connection list"_s,
                  .title = Text::tr("List saved connections and local clusters"),
                  .description = Text::tr("These are the names that -c takes."),
                  .needs = {},
                  .examples = {QStringList()},
                  .query = listConnections});
    registry.add({.id = u"connection describe"_s,
                  .title = Text::tr("Show a saved connection"),
                  .description = Text::tr("Secrets are listed by name only."),
                  .parameters = {connectionParameter()},
                  .needs = {},
                  .examples = {{u"staging"_s}},
                  .query = describeConnection});
}

} // namespace models::connections
