#include "models/discovery/connect_with_new_keys.h"

#include "models/connections/add_connection.h"
#include "models/connections/stored_connections.h"
#include "models/discovery/finder_parts.h"
#include "models/operations/operation.h"

namespace models::discovery {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1String kApiKeysPath("/iam/v2/api-keys");

/// Gives the profile a key's ID and secret.
void useCreatedKey(connections::ConnectionProfile& profile, const KeyToCreate& key, const QString& id,
                   const QString& secret) {
    if (key.forRegistry)
        profile.config.set(u"schema.registry.basic.auth.user.info"_s, id + u':' + secret);
    else
        useSasl(profile.config, u"PLAIN"_s, id, secret);
    profile.secretNames = profile.config.secrets.keys();
}

Result<void> createKeys(const client::ApprovedPlan& approved, providers::RestClient& rest, FoundConnection& found,
                        QStringList& created) {
    const QString environment = providers::valueOf(found.profile.config, providers::setting::kProject);
    for (const auto& key : std::as_const(found.keys)) {
        const QJsonObject spec{{u"display_name"_s, u"Samsa"_s},
                               {u"description"_s, u"Created for the connection %1"_s.arg(found.profile.name)},
                               {u"owner"_s, QJsonObject{{u"id"_s, key.owner}}},
                               {u"resource"_s, QJsonObject{{u"id"_s, key.resource}, {u"environment"_s, environment}}}};
        const QString what = Text::tr("create an API key for %1").arg(key.resource);
        const auto response = TRY(rest.call({{approved, "POST"}, kApiKeysPath, QJsonObject{{u"spec"_s, spec}}, what}));
        const QString id = response[u"id"].toString();
        const QString secret = response[u"spec"][u"secret"].toString();
        if (!id.isEmpty())
            created.append(id);
        if (id.isEmpty() || secret.isEmpty())
            return fail(ErrorCode::Corrupt, what, Text::tr("The response contains no key."));
        useCreatedKey(found.profile, key, id, secret);
    }
    return {};
}

/// Deletes keys whose secrets were not saved, and adds what became of them to the error.
Error afterDeletingKeys(const client::ApprovedPlan& approved, providers::RestClient& rest, const QStringList& ids,
                        Error error) {
    for (const auto& id : ids) {
        const auto deleted =
            rest.call({.method = {approved, "DELETE"}, .path = kApiKeysPath + u'/' + encoded(id), .repeatable = true});
        error.why += u' ';
        error.why += deleted || deleted.error().code == ErrorCode::NotFound
                         ? Text::tr("The new API key %1 was deleted again.").arg(id)
                         : Text::tr("The new API key %1 is unused; delete it in Confluent Cloud.").arg(id);
    }
    return error;
}

} // namespace

operations::ChangeType ConnectWithNewKeys::type() {
    return {.kinds = {{u"ConnectWithNewKeys"_s, Text::tr("Create API keys and add connection")}}, .needs = {}};
}

Result<ConnectWithNewKeys> ConnectWithNewKeys::fromJson(const QJsonObject& json) {
    ConnectWithNewKeys read{{connections::profileFromJson(json[u"connection"].toObject())}};
    for (const QJsonValue key : json[u"keys"].toArray())
        read.found.keys.append({key[u"resource"].toString(), key[u"owner"].toString(), key[u"forRegistry"].toBool()});
    if (read.found.keys.isEmpty())
        return fail(ErrorCode::Corrupt, u"ConnectWithNewKeys"_s, Text::tr("the stored change is incomplete"));
    return read;
}

QJsonObject ConnectWithNewKeys::toJson() const {
    QJsonArray keys;
    for (const auto& key : found.keys)
        keys.append(
            QJsonObject{{u"resource"_s, key.resource}, {u"owner"_s, key.owner}, {u"forRegistry"_s, key.forRegistry}});
    return {{u"kind"_s, u"ConnectWithNewKeys"_s},
            {u"connection"_s, connections::profileToJson(found.profile)},
            {u"keys"_s, keys}};
}

QList<QStringList> ConnectWithNewKeys::commands() const {
    const auto key = found.keys.value(0);
    QStringList words{u"provider"_s,      u"connect"_s, u"confluent"_s, key.resource, u"--name"_s,
                      found.profile.name, u"--login"_s, u"new-key"_s,   u"--owner"_s, key.owner};
    if (found.profile.opensReadOnly())
        words << (found.profile.production ? u"--production"_s : u"--read-only"_s);
    if (found.profile.place == connections::SecretStorage::Vault)
        words << u"--secrets"_s << u"vault"_s;
    return {words};
}

Result<operations::Plan> ConnectWithNewKeys::plan(operations::Context& context) const {
    TRY(providers::RestClient::open(found.signIn));
    if (found.profile.place == connections::SecretStorage::Session)
        return fail(
            ErrorCode::Invalid, found.profile.name,
            Text::tr("the secret of a new key is shown only once, so it must be saved in the keychain or the vault"));
    auto shown = found.profile;
    for (const auto& key : found.keys)
        useCreatedKey(shown, key, Text::tr("the new key"), u"-"_s);
    auto plan = TRY(connections::AddConnection{shown, false, found.warnings}.plan(context));
    auto decided = *this;
    decided.found.profile.id = plan.change.as<connections::AddConnection>()->profile.id;
    plan.change = decided;
    plan.title =
        Text::tr("Create %n API key(s) and add the connection %1", nullptr, static_cast<int>(found.keys.size()))
            .arg(found.profile.name);
    plan.action = Text::tr("Create and add");
    plan.headline = Text::tr("%n API key(s) will be created in Confluent Cloud, and saved with the connection %1.",
                             nullptr, static_cast<int>(found.keys.size()))
                        .arg(found.profile.name);
    for (auto key = found.keys.crbegin(); key != found.keys.crend(); ++key)
        plan.lines.prepend(
            {Text::tr("API key for %1").arg(key->resource), {}, Text::tr("owned by %1").arg(key->owner)});
    plan.consequences.prepend(Text::tr(
        "Each key has all the permissions of its owner, and remains valid until it is deleted in Confluent Cloud."));
    plan.consequences.append(Text::tr("Confluent Cloud may take a few minutes to accept a new key."));
    plan.undo = {};
    plan.undoText = Text::tr("Remove the connection, and delete its keys in Confluent Cloud. The history names them.");
    return plan;
}

Result<QString> ConnectWithNewKeys::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    const auto rest = TRY(providers::RestClient::open(found.signIn));
    auto completed = found;
    QStringList created;
    auto done = createKeys(approved, *rest, completed, created);
    if (done)
        if (const auto saved = connections::AddConnection{completed.profile}.apply(approved, context); !saved)
            done = std::unexpected(saved.error());
    if (!done)
        return std::unexpected(afterDeletingKeys(approved, *rest, created, done.error()));
    return Text::tr("API keys: %1").arg(created.join(u", "_s));
}

Result<operations::Verified> ConnectWithNewKeys::verify(const operations::Plan& plan,
                                                        operations::Context& context) const {
    return connections::AddConnection{found.profile}.verify(plan, context);
}

void declareConnectWithNewKeys(operations::Registry& registry) {
    registry.addChange<ConnectWithNewKeys>();
}

} // namespace models::discovery
