#include "models/connections/stored_connections.h"

#include "models/client/route_settings.h"
#include "models/connections/text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRandomGenerator>

namespace models::connections {

using namespace Qt::StringLiterals;

namespace {

// A row keeps a few facts of Samsa's own among librdkafka's properties, and they never reach a client. The route
// (samsa.proxy) is the exception: it has the same prefix, but clients need it.
constexpr auto kOwn = QLatin1String("samsa.");
constexpr auto kPlace = QLatin1String("samsa.secrets.place");
constexpr auto kNames = QLatin1String("samsa.secrets.names");
constexpr auto kReadable = QLatin1String("samsa.password.readable");
constexpr auto kService = QLatin1String("samsa.service");
constexpr auto kAnyCertificate = QLatin1String("samsa.certificate.any");
constexpr auto kClusterId = QLatin1String("samsa.cluster.id");

SecretStorage placeOf(const QString& text) {
    if (text == QLatin1String("keychain"))
        return SecretStorage::Keychain;
    return text == QLatin1String("vault") ? SecretStorage::Vault : SecretStorage::Session;
}

QJsonObject propertiesOf(const ConnectionProfile& profile) {
    QJsonObject object;
    for (auto it = profile.config.properties.cbegin(); it != profile.config.properties.cend(); ++it)
        object.insert(it.key(), it.value());
    if (!profile.secretNames.isEmpty()) {
        object.insert(kPlace, storageText(profile.place));
        object.insert(kNames, QJsonArray::fromStringList(profile.secretNames));
    }
    if (!profile.service.isEmpty())
        object.insert(kService, profile.service);
    if (profile.readablePassword)
        object.insert(kReadable, true);
    if (profile.anyCertificate)
        object.insert(kAnyCertificate, true);
    if (!profile.clusterId.isEmpty())
        object.insert(kClusterId, profile.clusterId);
    return object;
}

/// Returns whether the properties contained the value of a secret.
bool readStoredProperties(const QJsonObject& object, ConnectionProfile& profile) {
    bool found = false;
    for (auto it = object.begin(); it != object.end(); ++it) {
        if (it.key().startsWith(kOwn) && it.key() != client::kRouteSetting)
            continue;
        if (client::ClientConfig::isSecretName(it.key())) {
            found = true;
            profile.secretNames.append(it.key());
        }
        profile.config.set(it.key(), it.value().toString());
    }
    profile.place = placeOf(object.value(kPlace).toString());
    for (const auto& name : object.value(kNames).toArray())
        if (const QString text = name.toString(); !text.isEmpty() && !profile.secretNames.contains(text))
            profile.secretNames.append(text);
    profile.service = object.value(kService).toString();
    profile.readablePassword = object.value(kReadable).toBool();
    profile.anyCertificate = object.value(kAnyCertificate).toBool();
    profile.clusterId = object.value(kClusterId).toString();
    return found;
}

constexpr const char* kStoreProfile =
    "INSERT INTO connection(id, position, name, servers, properties, colour, production, read_only)"
    " VALUES(?1,coalesce(?2,(SELECT position FROM connection WHERE id=?1),"
    "(SELECT max(position)+1 FROM connection),0),?3,?4,?5,?6,?7,?8)"
    " ON CONFLICT(id) DO UPDATE SET position=excluded.position, name=excluded.name,"
    " servers=excluded.servers, properties=excluded.properties, colour=excluded.colour,"
    " production=excluded.production, read_only=excluded.read_only";

/// The values of kStoreProfile.
QList<QVariant> rowOf(const ConnectionProfile& profile, std::optional<int> position) {
    const QString properties = QString::fromUtf8(QJsonDocument(propertiesOf(profile)).toJson(QJsonDocument::Compact));
    return {profile.id,         position ? QVariant(*position) : QVariant(),
            profile.name,       profile.config.bootstrapServers,
            properties,         profile.colour,
            profile.production, profile.readOnly};
}

QFuture<Result<void*>> execute(store::Database& database, const char* sql, const QList<QVariant>& values) {
    return database.run<void*>([sql, values](store::Connection& connection) -> Result<void*> {
        TRY(connection.execute(sql, values));
        return nullptr;
    });
}

} // namespace

QString newConnectionId() {
    QString id = u"c-"_s;
    for (int i = 0; i < 8; ++i)
        id += QChar(static_cast<char16_t>(u'a' + QRandomGenerator::system()->bounded(26)));
    return id;
}

QString storageText(SecretStorage place) {
    switch (place) {
    case SecretStorage::Session:
        break;
    case SecretStorage::Keychain:
        return QStringLiteral("keychain");
    case SecretStorage::Vault:
        return QStringLiteral("vault");
    }
    return QStringLiteral("session");
}

Result<QList<store::Row>> selectProfiles(store::Connection& connection) {
    return connection.query(
        "SELECT id, name, servers, properties, colour, production, read_only FROM connection ORDER BY position, id");
}

bool readProfile(const store::Row& row, ConnectionProfile& profile) {
    profile.id = row[0].toString();
    profile.name = row[1].toString();
    profile.config.bootstrapServers = row[2].toString();
    profile.colour = row[4].toString();
    profile.production = row[5].toBool();
    profile.readOnly = row[6].toBool();
    return readStoredProperties(QJsonDocument::fromJson(row[3].toString().toUtf8()).object(), profile);
}

Result<QList<ConnectionProfile>> storedProfiles(store::Database& database) {
    const auto rows = TRY(database.run<QList<store::Row>>(selectProfiles).result());
    QList<ConnectionProfile> profiles;
    for (const auto& row : rows) {
        ConnectionProfile profile;
        (void)readProfile(row, profile);
        profile.config.secrets.clear();
        profiles.append(profile);
    }
    return profiles;
}

QFuture<Result<void*>> storeProfile(store::Database& database, const ConnectionProfile& profile,
                                    std::optional<int> position) {
    return execute(database, kStoreProfile, rowOf(profile, position));
}

QFuture<Result<void*>> storeNewProfile(store::Database& database, const ConnectionProfile& profile) {
    const auto add = [name = profile.name, row = rowOf(profile, {})](store::Connection& connection) -> Result<void> {
        if (!TRY(connection.query("SELECT 1 FROM connection WHERE name=?", {name})).isEmpty())
            return std::unexpected(
                Error{ErrorCode::AlreadyExists, name, Text::tr("a connection with this name already exists"), 0, true});
        return connection.execute(kStoreProfile, row);
    };
    return database.run<void*>([add](store::Connection& connection) -> Result<void*> {
        TRY(connection.transaction(add));
        return nullptr;
    });
}

QFuture<Result<void*>> storeSettings(store::Database& database, const ConnectionProfile& profile) {
    const QString properties = QString::fromUtf8(QJsonDocument(propertiesOf(profile)).toJson(QJsonDocument::Compact));
    return execute(database, "UPDATE connection SET properties=? WHERE id=?", {properties, profile.id});
}

QFuture<Result<void*>> storeAccess(store::Database& database, const QString& id, Access access) {
    return execute(database, "UPDATE connection SET production=?, read_only=? WHERE id=?",
                   {access == Access::Production, access == Access::ReadOnly, id});
}

QFuture<Result<void*>> storeClusterId(store::Database& database, const QString& id, const QString& clusterId) {
    return execute(database, "UPDATE connection SET properties=json_set(properties,?,?) WHERE id=?",
                   {u"$.\"%1\""_s.arg(kClusterId), clusterId, id});
}

QFuture<Result<void*>> deleteProfile(store::Database& database, const QString& id) {
    return execute(database, "DELETE FROM connection WHERE id=?", {id});
}

QJsonObject profileToJson(const ConnectionProfile& profile) {
    return {{u"id"_s, profile.id},
            {u"name"_s, profile.name},
            {u"servers"_s, profile.config.bootstrapServers},
            {u"properties"_s, propertiesOf(profile)},
            {u"colour"_s, profile.colour},
            {u"production"_s, profile.production},
            {u"readOnly"_s, profile.readOnly}};
}

ConnectionProfile profileFromJson(const QJsonObject& json) {
    ConnectionProfile profile;
    profile.id = json[u"id"].toString();
    profile.name = json[u"name"].toString();
    profile.config.bootstrapServers = json[u"servers"].toString();
    profile.colour = json[u"colour"].toString();
    profile.production = json[u"production"].toBool();
    profile.readOnly = json[u"readOnly"].toBool();
    (void)readStoredProperties(json[u"properties"].toObject(), profile);
    return profile;
}

} // namespace models::connections
