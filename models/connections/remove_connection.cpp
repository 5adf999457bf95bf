#include "models/connections/remove_connection.h"

#include "models/alerts/alert_rows.h"
#include "models/connections/add_connection.h"
#include "models/connections/connection_operations.h"
#include "models/connections/connection_settings.h"
#include "models/connections/stored_connections.h"
#include "models/connections/text.h"
#include "models/secrets/secret_client.h"

#include <QJsonDocument>

namespace models::connections {

using namespace Qt::StringLiterals;

namespace {

bool hasSavedSecrets(const ConnectionProfile& profile) {
    return !profile.secretNames.isEmpty() && profile.place != SecretStorage::Session;
}

Result<void> forgetAlertsAndReview(const operations::Context& context, const QString& id) {
    const auto takeAll = [id](store::Connection& connection) -> Result<alerts::StoredAlerts> {
        auto stored = TRY(alerts::readAlerts(connection, id));
        TRY(alerts::deleteAlerts(connection, id));
        TRY(connection.execute("DELETE FROM review WHERE cluster_key=?", {id}));
        return stored;
    };
    auto* database = TRY(context.backend<store::Database>());
    const auto webhook = TRY(database->run<alerts::StoredAlerts>(takeAll).result()).webhook;
    if (!webhook || webhook->storage == SecretStorage::Session)
        return {};
    return TRY(context.backend<secrets::SecretClient>())->forget(webhook->storage, alerts::webhookOwner(id));
}

Result<operations::Change> connectionToRemove(const operations::Arguments& arguments,
                                              const operations::Context& context) {
    const auto profiles = TRY(savedConnections(context));
    const auto profile = TRY(findConnection(profiles, arguments.text(u"name"_s)));
    const bool confirmed = TRY(isConfirmed(arguments, profile));
    return operations::Change(RemoveConnection{profile.id, commandNameOf(profiles, profile), confirmed});
}

} // namespace

operations::ChangeType RemoveConnection::type() {
    return {.kinds = {{u"RemoveConnection"_s, Text::tr("Remove connection")}}, .needs = {}};
}

Result<RemoveConnection> RemoveConnection::fromJson(const QJsonObject& json) {
    RemoveConnection read{json[u"id"].toString(), json[u"name"].toString()};
    if (read.id.isEmpty())
        return fail(ErrorCode::Corrupt, u"RemoveConnection"_s, Text::tr("the stored change is incomplete"));
    return read;
}

QJsonObject RemoveConnection::toJson() const {
    return {{u"kind"_s, u"RemoveConnection"_s}, {u"id"_s, id}, {u"name"_s, name}};
}

QList<QStringList> RemoveConnection::commands() const {
    QStringList words{u"connection"_s, u"remove"_s, name};
    if (confirmed)
        words << u"--confirm"_s << name;
    return {words};
}

Result<operations::Plan> RemoveConnection::plan(operations::Context& context) const {
    const auto profiles = TRY(savedConnections(context));
    const auto profile = TRY(findConnection(profiles, id));
    if (profile.opensReadOnly() && !confirmed)
        return std::unexpected(confirmationNeeded(profile));

    operations::Plan plan;
    plan.change = RemoveConnection{id, commandNameOf(profiles, profile), profile.opensReadOnly()};
    plan.title = Text::tr("Remove the connection %1").arg(profile.name);
    plan.action = Text::tr("Remove");
    plan.doneText = Text::tr("Removed the connection %1").arg(profile.name);
    plan.headline = Text::tr("The connection %1 will be removed from this computer.").arg(profile.name);
    plan.target = plan.subject = profile.name;
    plan.lines = planLinesOf(profile, true);
    plan.consequences = {
        Text::tr("The cluster itself is not changed."),
        Text::tr("Its alert rules and its webhook are deleted. An open window also forgets its chart history.")};
    if (hasSavedSecrets(profile))
        plan.losses.append(Text::tr("Its passwords and keys %1 are deleted.").arg(placeText(profile.place)));
    if (profile.opensReadOnly())
        plan.warnings.append(Text::tr("It is marked %1. Without it, this lock no longer protects the cluster.")
                                 .arg(accessText(profile.access())));
    if (!plan.losses.isEmpty() || profile.opensReadOnly()) // Giving up a lock is confirmed like a loss.
        plan.safety = operations::Safety::Destructive;

    auto edited = profile;
    edited.clusterId.clear(); // Samsa learns this by itself, so it is not an edit.
    plan.expectation = operations::fingerprint(
        {u"connection"_s, QString::fromUtf8(QJsonDocument(profileToJson(edited)).toJson(QJsonDocument::Compact))});

    if (std::ranges::any_of(profile.config.properties,
                            [](const QString& value) { return withoutUrlPassword(value) != value; })) {
        plan.undoText = Text::tr("Cannot be undone, because an address in its settings contains a password.");
        return plan;
    }
    auto restored = profile;
    restored.place = SecretStorage::Session;
    plan.undo = AddConnection{restored, true};
    plan.undoText = hasSavedSecrets(profile)
                        ? Text::tr("Undo adds the connection again. Its passwords and keys must then be entered again.")
                        : Text::tr("Undo adds the connection again.");
    return plan;
}

Result<QString> RemoveConnection::apply(const client::ApprovedPlan&, operations::Context& context) const {
    const auto profiles = TRY(savedConnections(context));
    const auto profile = TRY(findConnection(profiles, id));
    auto* database = TRY(context.backend<store::Database>());
    auto* secrets = hasSavedSecrets(profile) ? TRY(context.backend<secrets::SecretClient>()) : nullptr;
    TRY(deleteProfile(*database, id).result());
    QStringList left;
    if (const auto forgotten = forgetAlertsAndReview(context, id); !forgotten)
        left.append(
            Text::tr("its alerts or their webhook could not be deleted, because %1").arg(forgotten.error().why));
    if (secrets != nullptr)
        if (const auto forgotten = secrets->forget(profile.place, id); !forgotten)
            left.append(
                Text::tr("its secrets are still %1, because %2").arg(placeText(profile.place), forgotten.error().why));
    return left.join(u"; "_s);
}

Result<operations::Verified> RemoveConnection::verify(const operations::Plan&, operations::Context& context) const {
    const auto profiles = TRY(savedConnections(context));
    const bool gone = connectionsNamed(profiles, id).isEmpty();
    return operations::Verified{gone ? Text::tr("it is no longer saved") : Text::tr("it is still saved"), gone};
}

void declareRemoveConnection(operations::Registry& registry) {
    registry.addChange<RemoveConnection>();
    registry.add({.id = u"connection remove"_s,
                  .title = Text::tr("Remove a saved connection"),
                  .description = Text::tr("Its saved passwords and keys are deleted. The cluster is not changed."),
                  .parameters = {connectionParameter(), confirmParameter()},
                  .needs = {},
                  .examples = {{u"staging"_s}, {u"prod"_s, u"--confirm"_s, u"prod"_s}},
                  .change = connectionToRemove,
                  .forAssistants = false});
}

} // namespace models::connections
