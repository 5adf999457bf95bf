// `connector create` and `connector delete`, each of which undoes the other.

#include "models/changes/cluster_reads.h"
#include "models/connect/connector_plans.h"
#include "models/connect/responses.h"
#include "models/connect/secret_masking.h"
#include "models/connect/text.h"

namespace models::connect {

using namespace Qt::StringLiterals;
using operations::Plan;
using operations::Verified;

namespace {

State initialStateNamed(const QString& id) {
    return id == u"paused" ? State::Paused : id == u"stopped" ? State::Stopped : State::Running;
}

Config withName(Config config, const QString& name) {
    config.insert(u"name"_s, name);
    return config;
}

Result<operations::Change> creationOf(const operations::Arguments& arguments, operations::Context&) {
    const auto config = TRY(settingsOf(arguments));
    const QString name = arguments.has(u"connector"_s) ? arguments.text(u"connector"_s) : config.value(u"name"_s);
    return CreateConnector{arguments.text(u"connect"_s), name, config, initialStateNamed(arguments.text(u"state"_s))};
}

} // namespace

operations::ChangeType CreateConnector::type() {
    return {{{u"CreateConnector"_s, Text::tr("Create connector")}}, kNeedsConnect};
}

QJsonObject CreateConnector::toJson() const {
    auto json = changeJson(u"CreateConnector"_s, cluster, name);
    json.insert(u"config", jsonOf(maskedConfig(config, passwords)));
    json.insert(u"state", idOf(initialState));
    return json;
}

Result<CreateConnector> CreateConnector::fromJson(const QJsonObject& json) {
    return CreateConnector{json[u"connect"].toString(), json[u"name"].toString(), configOf(json[u"config"].toObject()),
                           initialStateNamed(json[u"state"].toString())};
}

QList<QStringList> CreateConnector::commands() const {
    Config settings = config;
    settings.remove(u"name"_s);
    QStringList options = settingOptions(settings, passwords);
    if (initialState != State::Running)
        options << u"--state"_s << idOf(initialState);
    return {commandWords(u"create"_s, cluster, name, options)};
}

Result<Plan> CreateConnector::plan(operations::Context& context) const {
    if (const QString problem = problemOfName(name); !problem.isEmpty())
        return fail(ErrorCode::Invalid, {}, problem);
    auto* client = TRY(clientOf(context, cluster));
    Plan plan = TRY(startPlan(context, *client, name));
    if (const auto existing = client->clearConfig(name))
        return fail(ErrorCode::AlreadyExists, {},
                    Text::tr("A connector named %1 exists already. Edit it, or choose another name.").arg(name));
    else if (existing.error().code != ErrorCode::NotFound)
        return std::unexpected(existing.error());
    if (initialState != State::Running && client->cluster().isCloud)
        return fail(ErrorCode::Unsupported, {}, Text::tr("Confluent Cloud starts every new connector."));
    if (initialState != State::Running)
        TRY(requireVersion(context, *client, 3, 7, Text::tr("create a connector that does not start")));

    const Config settings = withName(config, name);
    const auto found = TRY(validateForPlan(plan, *client, settings, settings.keys()));
    TRY(withSecretsRestored(settings, {}, found)); // On Confluent Cloud, only validation reveals the passwords.
    const Config masked = maskedConfig(settings, found);
    plan.change = CreateConnector{client->cluster().name, name, settings, initialState, found};
    plan.title = Text::tr("Create connector %1").arg(name);
    plan.action = Text::tr("Create connector");
    plan.doneText = Text::tr("Created connector %1").arg(name);
    plan.headline = Text::tr("The connector %1 will be created.").arg(name);
    for (auto setting = masked.begin(); setting != masked.end(); ++setting)
        plan.lines.append({setting.key(), {}, *setting});
    plan.consequences.append(initialState == State::Running
                                 ? Text::tr("The connector starts at once.")
                                 : Text::tr("The connector moves no data until it is resumed."));
    plan.consequences.append(
        Text::tr("If a connector of this name existed before, the new one continues from its offsets."));
    if (masked != settings && !client->cluster().isCloud)
        plan.warnings.append(
            Text::tr("Kafka Connect stores secrets in clear, and shows them to whoever can reach it. A "
                     "reference such as ${file:PATH:KEY} avoids that."));
    plan.undo = DeleteConnector{client->cluster().name, name};
    plan.undoText = Text::tr("Undo deletes the connector. The data that it has moved stays where it is.");
    plan.expectation = operations::fingerprint({u"no-connector"_s, name});
    QJsonObject body{{u"name"_s, name}, {u"config"_s, jsonOf(masked)}};
    if (initialState != State::Running)
        body.insert(u"initial_state", idOf(initialState).toUpper());
    plan.command =
        curlLine(*client, "POST", {}, u"/connectors"_s, masked == settings ? jsonLine(body) : u"@connector.json"_s);
    return plan;
}

Result<QString> CreateConnector::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* client = TRY(clientOf(context, cluster));
    TRY(client->create(approved, name, withName(config, name), initialState));
    return QString();
}

Result<Verified> CreateConnector::verify(const Plan&, operations::Context& context) const {
    const auto found = TRY(findConnector(context, cluster, name));
    // A connector has no tasks for a moment after its creation, which is no trouble yet.
    return Verified{found.connector.state == State::NoTasks ? titleOf(State::Starting) : stateSummary(found.connector),
                    true};
}

operations::ChangeType DeleteConnector::type() {
    return {{{u"DeleteConnector"_s, Text::tr("Delete connector")}}, kNeedsConnect};
}

QJsonObject DeleteConnector::toJson() const {
    return changeJson(u"DeleteConnector"_s, cluster, name);
}

Result<DeleteConnector> DeleteConnector::fromJson(const QJsonObject& json) {
    return DeleteConnector{json[u"connect"].toString(), json[u"name"].toString()};
}

QList<QStringList> DeleteConnector::commands() const {
    return {commandWords(u"delete"_s, cluster, name)};
}

Result<Plan> DeleteConnector::plan(operations::Context& context) const {
    const auto [client, connector] = TRY(findConnector(context, cluster, name));
    Plan plan = TRY(startPlan(context, *client, name));
    plan.change = DeleteConnector{connector.cluster, name};
    plan.title = Text::tr("Delete connector %1").arg(name);
    plan.action = Text::tr("Delete connector");
    plan.doneText = Text::tr("Deleted connector %1").arg(name);
    plan.headline = Text::tr("The connector %1 will be deleted.").arg(name);
    plan.headlineOfMany = [](int count) { return Text::tr("%n connector(s) will be deleted.", nullptr, count); };
    plan.result = {};
    plan.titleOfMany = [](int count) { return Text::tr("Delete %n connector(s)", nullptr, count); };
    const Config clear = TRY(client->clearConfig(name));
    QStringList secrets;
    for (auto setting = connector.config.begin(); setting != connector.config.end(); ++setting) {
        plan.lines.append({setting.key(), *setting, {}});
        if (hasMask(*setting) && (client->cluster().isCloud || clear.value(setting.key()) != *setting))
            secrets.append(setting.key());
    }
    plan.consequences.append(Text::tr("The connector stops moving data. Its topics are kept."));
    plan.consequences.append(client->cluster().isCloud
                                 ? Text::tr("A new connector of this name starts without offsets.")
                                 : Text::tr("Its offsets are kept, too, and a new connector of this name continues "
                                            "from them. To start over instead, reset the offsets first."));
    if (connector.connectorClass.contains(u"Postgres") && connector.type == ConnectorType::Source)
        plan.warnings.append(Text::tr("Its replication slot may stay in PostgreSQL, which then keeps its log until "
                                      "the slot is dropped."));
    plan.safety = operations::Safety::Disruptive;
    if (secrets.isEmpty()) {
        const bool isIdle = connector.ownState == State::Paused || connector.ownState == State::Stopped;
        const auto worker = TRY(workerOf(context, *client));
        const bool keepsState = isIdle && !client->cluster().isCloud && isAtLeast(worker.version, 3, 7);
        plan.undo = CreateConnector{connector.cluster, name, connector.config,
                                    keepsState ? connector.ownState : State::Running};
        plan.undoText = isIdle && !keepsState
                            ? Text::tr("Undo creates the connector again, and it then starts at once.")
                            : Text::tr("Undo creates the connector again with the same settings.");
    } else {
        plan.safety = operations::Safety::Destructive;
        plan.losses.append(Text::tr("Samsa keeps no copy of these secrets: %1.").arg(changes::someOf(secrets)));
        plan.undoText =
            Text::tr("This cannot be undone, because the secrets are gone. The history keeps the other settings.");
    }
    plan.expectation = operations::fingerprint(settingFacts(connector.config) << u"connector"_s << name);
    plan.command = curlLine(*client, "DELETE", name, {});
    return plan;
}

Result<QString> DeleteConnector::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* client = TRY(clientOf(context, cluster));
    TRY(client->remove(approved, name));
    return QString();
}

Result<Verified> DeleteConnector::verify(const Plan&, operations::Context& context) const {
    auto* client = TRY(clientOf(context, cluster));
    const auto config = client->clearConfig(name);
    if (!config && config.error().code != ErrorCode::NotFound)
        return std::unexpected(config.error());
    return Verified{config ? Text::tr("%1 is still listed").arg(name) : Text::tr("%1 is gone").arg(name), !config};
}

void declareCreateConnector(operations::Registry& registry) {
    registry.addChange<CreateConnector>();
    registry.addChange<DeleteConnector>();
    const operations::Parameter name{.name = u"connector"_s,
                                     .help =
                                         Text::tr("The name of the connector. The default is the name in the file."),
                                     .positional = true};
    const operations::Parameter state{.name = u"state"_s,
                                      .help = Text::tr("The state in which the connector starts."),
                                      .choices = {u"running"_s, u"paused"_s, u"stopped"_s},
                                      .defaultValue = u"running"_s};
    registry.add({.id = u"connector create"_s,
                  .title = Text::tr("Create a connector"),
                  .description = Text::tr("The worker validates the settings first."),
                  .parameters = QList<operations::Parameter>{name} + settingParameters() << state << connectParameter(),
                  .needs = kNeedsConnect,
                  .examples = {{u"payments-archive"_s, u"--set"_s,
                                u"connector.class=org.apache.kafka.connect.file.FileStreamSinkConnector"_s, u"--set"_s,
                                u"topics=payments"_s, u"--set"_s, u"file=payments.txt"_s},
                               {u"--file"_s, u"connector.json"_s}},
                  .change = creationOf});
    registry.add({.id = u"connector delete"_s,
                  .title = Text::tr("Delete connectors"),
                  .parameters = {connectorParameter(true), connectParameter()},
                  .needs = kNeedsConnect,
                  .examples = {{u"orders-archive"_s}},
                  .change = forEachConnector([](const QString& cluster, const QString& connector,
                                                const operations::Arguments&) -> operations::Change {
                      return DeleteConnector{cluster, connector};
                  })});
}

} // namespace models::connect
