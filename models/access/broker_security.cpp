#include "models/access/broker_security.h"

#include "embedded-broker/security/authorizer.h"
#include "embedded-broker/security/host_range.h"
#include "models/changes/cluster_reads.h"
#include "models/providers/provider_admin.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

#include <QVersionNumber>

namespace models::access {

using namespace Qt::StringLiterals;
using client::ScramMechanism;

namespace {

constexpr qsizetype kBootstrapServersMax = 3;

/// Returns nothing if the broker does not report the setting, or hides its value.
std::optional<QString> reportedValue(const QList<client::ConfigEntry>& settings, const QString& name) {
    const auto entry = std::ranges::find(settings, name, &client::ConfigEntry::name);
    return entry == settings.end() ? std::nullopt : entry->value;
}

bool listsSetting(const QList<client::ConfigEntry>& settings, const QString& name) {
    return std::ranges::count(settings, name, &client::ConfigEntry::name) > 0;
}

QStringList listItems(const std::optional<QString>& value) {
    return value.value_or(QString()).remove(u' ').split(u',', Qt::SkipEmptyParts);
}

/// Apache Kafka lists super.users, but hides its value.
std::optional<QStringList> superUsersIn(const QList<client::ConfigEntry>& settings) {
    const auto value = reportedValue(settings, u"super.users"_s);
    if (!value)
        return std::nullopt;
    const auto parsed = broker::security::Authorizer::parseSuperUsers(value->toStdString());
    if (!parsed)
        return std::nullopt;
    QStringList principals;
    for (const auto& principal : *parsed)
        principals.append(QString::fromStdString(principal));
    return principals;
}

bool hasOnlyUsersIn(const QList<client::ConfigEntry>& settings) {
    const QString authorizer = reportedValue(settings, u"authorizer.class.name"_s).value_or(QString());
    const QString builder = reportedValue(settings, u"principal.builder.class"_s).value_or(QString());
    return (authorizer.startsWith(u"org.apache.kafka.") || authorizer.startsWith(u"kafka.security.")) &&
           (builder.isEmpty() || builder.startsWith(u"org.apache.kafka."));
}

/// A listener can have mapping rules of its own, or a plug-in that takes the names of its logins from LDAP.
bool givesOtherNames(const client::ConfigEntry& setting) {
    return (setting.name.endsWith(u"ssl.principal.mapping.rules") && setting.value != u"DEFAULT"_s) ||
           setting.name.endsWith(u".sasl.server.callback.handler.class");
}

QList<ScramMechanism> scramAmong(const QStringList& names) {
    QList<ScramMechanism> found{ScramMechanism::Sha512, ScramMechanism::Sha256};
    found.removeIf([&names](ScramMechanism each) { return !names.contains(nameOf(each), Qt::CaseInsensitive); });
    return found;
}

LoginListener loginListenerIn(const QList<client::ConfigEntry>& settings, const client::Node& broker,
                              client::ClientConfig connection) {
    connection.secrets.clear();
    const auto items = [&settings](const QString& name) { return listItems(reportedValue(settings, name)); };
    QStringList listeners = items(u"advertised.listeners"_s);
    if (listeners.isEmpty())
        listeners = items(u"listeners"_s);
    QHash<QString, QString> protocols;
    for (const auto& pair : items(u"listener.security.protocol.map"_s))
        protocols.insert(pair.section(u':', 0, 0).toUpper(), pair.section(u':', 1).toUpper());

    bool isKnown = !listeners.isEmpty() && !protocols.isEmpty();
    std::optional<LoginListener> other;
    for (const auto& listener : std::as_const(listeners)) {
        const QString name = listener.section(u"://"_s, 0, 0).toUpper();
        const QString protocol = protocols.value(name, name);
        if (!protocol.startsWith(u"SASL_") || items(u"controller.listener.names"_s).contains(name, Qt::CaseInsensitive))
            continue;
        const QString own = u"listener.name.%1.sasl.enabled.mechanisms"_s.arg(name.toLower());
        const QStringList enabled = items(listsSetting(settings, own) ? own : u"sasl.enabled.mechanisms"_s);
        isKnown = isKnown && !enabled.isEmpty();
        const auto mechanisms = scramAmong(enabled);
        if (mechanisms.isEmpty())
            continue;
        QString address = listener.section(u"://"_s, 1);
        if (address.startsWith(u':') || address.startsWith(u"0.0.0.0:"))
            address = broker.host + address.sliced(address.indexOf(u':'));
        if (address == broker.host + u':' + QString::number(broker.port))
            return {connection, mechanisms, true};
        if (other && items(u"inter.broker.listener.name"_s).contains(name, Qt::CaseInsensitive))
            continue;
        other = LoginListener{connection, mechanisms, true};
        other->connection.bootstrapServers = address;
        other->connection.set(u"security.protocol"_s, protocol);
    }
    const auto& properties = connection.properties;
    const auto used = scramAmong({properties.value(u"sasl.mechanism"_s), properties.value(u"sasl.mechanisms"_s)});
    if (!used.isEmpty())
        return {connection, used, true};
    if (other)
        return *other;
    if (isKnown)
        return {connection, {}, true};
    return {connection, {ScramMechanism::Sha512, ScramMechanism::Sha256}, false};
}

} // namespace

BrokerSecurity brokerSecurityIn(const QList<client::ConfigEntry>& settings, const client::Node& broker,
                                const client::ClientConfig& connection) {
    BrokerSecurity security;
    security.superUsers = superUsersIn(settings);
    security.hasOnlyUsers = hasOnlyUsersIn(settings);
    security.keepsCertificateNames = security.hasOnlyUsers && std::ranges::none_of(settings, givesOtherNames);
    const QString allowEveryone = u"allow.everyone.if.no.acl.found"_s;
    // Brokers list the authorizer's settings only if they are set. One that lists super.users leaves none out.
    if (const auto value = reportedValue(settings, allowEveryone))
        security.allowsEveryone = value->trimmed().compare(u"true", Qt::CaseInsensitive) == 0;
    else if (listsSetting(settings, u"super.users"_s) && !listsSetting(settings, allowEveryone))
        security.allowsEveryone = false;
    const auto version =
        QVersionNumber::fromString(reportedValue(settings, u"inter.broker.protocol.version"_s).value_or(QString()));
    security.needsIdempotentWrite = !version.isNull() && version < QVersionNumber(2, 8);
    security.login = loginListenerIn(settings, broker, connection);
    return security;
}

BrokerSecurity readBrokerSecurity(operations::Context& context) {
    return context.once(u"access/broker-security"_s, [&context] {
        const auto& connection = context.cluster().config;
        const auto brokers = changes::metadataOf(context).value_or(client::ClusterMetadata()).brokers;
        if (brokers.isEmpty())
            return brokerSecurityIn({}, {}, connection);
        const auto ask = [&](const client::Node& broker) {
            const auto settings =
                changes::settingsOf(context, {client::ResourceKind::Broker, QString::number(broker.id)});
            return brokerSecurityIn(settings.value_or(QList<client::ConfigEntry>()), broker, connection);
        };
        BrokerSecurity security = ask(brokers.first());
        QString& servers = security.login.connection.bootstrapServers;
        if (servers != connection.bootstrapServers) // Each broker knows only its own address on another listener.
            for (const auto& broker : brokers.mid(1, kBootstrapServersMax - 1))
                if (const QString more = ask(broker).login.connection.bootstrapServers;
                    more != connection.bootstrapServers)
                    servers += u',' + more;
        return security;
    });
}

bool hasSubnets(const QList<client::AclRule>& rules) {
    return std::ranges::any_of(
        rules, [](const client::AclRule& rule) { return broker::security::isHostRange(rule.host.toStdString()); });
}

Result<bool> readHonorsSubnets(wire::AdminClient& admin, const QList<client::AclRule>& rules) {
    if (!hasSubnets(rules))
        return false;
    const auto metadata = TRY(admin.metadata());
    Result<bool> honors = false;
    for (const auto& features : admin.maintenance().features(metadata.brokers)) {
        if (features)
            return features->value(u"metadata.version"_s).finalized >= kSubnetAclLevel;
        if (features.error().code != ErrorCode::Unsupported)
            honors = std::unexpected(features.error());
    }
    return honors;
}

Result<AuthorizerSettings> readAuthorizerSettings(operations::Context& context, const QList<client::AclRule>& rules) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const bool honorsSubnets = TRY(readHonorsSubnets(*admin, rules));
    if (!providers::providerOf(context).name().isEmpty()) // A provider denies by default.
        return AuthorizerSettings{{}, false, honorsSubnets};
    const BrokerSecurity security = readBrokerSecurity(context);
    return AuthorizerSettings{security.superUsers.value_or(QStringList()), security.allowsEveryone, honorsSubnets};
}

Result<AclDialect> readAclDialect(operations::Context& context, const QList<client::AclRule>& rules) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const bool honorsSubnets = TRY(readHonorsSubnets(*admin, rules));
    if (!providers::providerOf(context).name().isEmpty())
        return AclDialect{.honorsSubnets = honorsSubnets, .hasGlobs = true};
    const BrokerSecurity security = readBrokerSecurity(context);
    return AclDialect{honorsSubnets, false, security.hasOnlyUsers, security.keepsCertificateNames};
}

} // namespace models::access
