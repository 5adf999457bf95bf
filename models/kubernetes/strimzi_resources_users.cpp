// The parts of a KafkaUser: its name, authentication, ACLs and quotas.
#include "models/access/names.h"
#include "models/kubernetes/strimzi_resources.h"

#include <QJsonArray>
#include <algorithm>
#include <cmath>
#include <limits>

namespace models::kubernetes::strimzi {
namespace {

using namespace Qt::StringLiterals;
using client::AclResource;
using client::AclRule;

constexpr QLatin1String kAclsPath("spec/authorization/acls");

QString aclResourceType(AclResource resource) {
    switch (resource) {
    case AclResource::Topic:
        return u"topic"_s;
    case AclResource::Group:
        return u"group"_s;
    case AclResource::Cluster:
        return u"cluster"_s;
    case AclResource::TransactionalId:
        return u"transactionalId"_s;
    default:
        return {};
    }
}

/// An entry of a KafkaUser's ACLs, without operations. Default values are left out.
QJsonObject aclEntry(const AclRule& rule) {
    QJsonObject resource{{u"type"_s, aclResourceType(rule.resource)}};
    if (rule.resource != AclResource::Cluster) {
        resource.insert(u"name", rule.name);
        resource.insert(u"patternType", rule.pattern == client::AclPattern::Prefixed ? u"prefix"_s : u"literal"_s);
    }
    QJsonObject entry{{u"resource"_s, resource}};
    if (rule.host != access::kWildcard)
        entry.insert(u"host", rule.host);
    if (rule.permission == client::AclPermission::Deny)
        entry.insert(u"type", u"deny"_s);
    return entry;
}

/// Entries with the same key differ only in their operations.
QString aclEntryKey(const QJsonObject& entry) {
    const QJsonValue resource = entry[u"resource"];
    QStringList parts{resource[u"type"].toString(), entry[u"host"].toString(access::kWildcard),
                      entry[u"type"].toString(u"allow"_s)};
    if (parts.first() != u"cluster")
        parts << resource[u"patternType"].toString(u"literal"_s) << resource[u"name"].toString();
    return parts.join(u'\n');
}

QStringList aclOperations(const QJsonObject& entry) {
    QStringList operations = entry[u"operations"].toVariant().toStringList();
    if (entry[u"operation"].isString()) // Only v1beta2 has this field.
        operations.append(entry[u"operation"].toString());
    return operations;
}

QJsonObject withAclOperations(QJsonObject entry, QStringList operations) {
    operations.removeDuplicates();
    entry.remove(u"operation");
    entry.insert(u"operations", QJsonArray::fromStringList(operations));
    return entry;
}

} // namespace

std::optional<UserName> userNameOf(const QString& kafkaUser) {
    if (!kafkaUser.contains(u"CN="))
        return UserName{kafkaUser, false};
    if (!kafkaUser.startsWith(u"CN=") || kafkaUser.count(u'=') > 1)
        return std::nullopt;
    return UserName{kafkaUser.sliced(3), true};
}

bool usesCertificate(const QJsonObject& kafkaUser) {
    return valueAt(kafkaUser, u"spec/authentication/type"_s).toString().startsWith(u"tls");
}

QJsonObject scramAuthentication(const QString& user) {
    QJsonObject authentication{{u"type"_s, u"scram-sha-512"_s}};
    setValueAt(authentication, u"password/valueFrom/secretKeyRef"_s,
               QJsonObject{{u"name"_s, passwordSecret(user)}, {u"key"_s, u"password"_s}});
    return authentication;
}

QString passwordSecret(const QString& user) {
    return derivedName(user + u"-password"_s);
}

bool canExpress(const AclRule& rule) {
    const bool isLiteral = rule.pattern == client::AclPattern::Literal;
    if (rule.resource == AclResource::Cluster && (!isLiteral || rule.name != access::kClusterName))
        return false;
    return !aclResourceType(rule.resource).isEmpty() && (isLiteral || rule.pattern == client::AclPattern::Prefixed) &&
           rule.operation >= client::AclOperation::All && rule.operation <= client::AclOperation::IdempotentWrite;
}

bool hasAcl(const QJsonObject& kafkaUser, const AclRule& rule) {
    if (!canExpress(rule))
        return false;
    const QString key = aclEntryKey(aclEntry(rule));
    const QJsonArray entries = valueAt(kafkaUser, kAclsPath).toArray();
    return std::any_of(entries.begin(), entries.end(), [&](const QJsonValue& entry) {
        return aclEntryKey(entry.toObject()) == key &&
               aclOperations(entry.toObject()).contains(access::nameOf(rule.operation));
    });
}

void addAcls(QJsonObject& kafkaUser, const QList<AclRule>& rules) {
    QJsonArray entries = valueAt(kafkaUser, kAclsPath).toArray();
    QHash<QString, qsizetype> places;
    for (qsizetype i = 0; i < entries.size(); ++i)
        places.insert(aclEntryKey(entries.at(i).toObject()), i);
    for (const auto& rule : rules) {
        const QJsonObject wanted = aclEntry(rule);
        const QString key = aclEntryKey(wanted);
        if (!places.contains(key)) {
            places.insert(key, entries.size());
            entries.append(wanted);
        }
        const QJsonObject entry = entries.at(places[key]).toObject();
        entries.replace(places[key], withAclOperations(entry, aclOperations(entry) << access::nameOf(rule.operation)));
    }
    setValueAt(kafkaUser, u"spec/authorization"_s, QJsonObject{{u"type"_s, u"simple"_s}, {u"acls"_s, entries}});
}

void removeAcl(QJsonObject& kafkaUser, const AclRule& rule) {
    const QString key = aclEntryKey(aclEntry(rule));
    QJsonArray kept;
    for (const QJsonValue entry : valueAt(kafkaUser, kAclsPath).toArray()) {
        QStringList operations = aclOperations(entry.toObject());
        if (aclEntryKey(entry.toObject()) != key || operations.removeAll(access::nameOf(rule.operation)) == 0)
            kept.append(entry);
        else if (!operations.isEmpty())
            kept.append(withAclOperations(entry.toObject(), operations));
    }
    setValueAt(kafkaUser, kAclsPath, kept);
}

QString quotaField(const QString& limit) {
    static const QHash<QString, QString> fields{{u"producer_byte_rate"_s, u"producerByteRate"_s},
                                                {u"consumer_byte_rate"_s, u"consumerByteRate"_s},
                                                {u"request_percentage"_s, u"requestPercentage"_s},
                                                {u"controller_mutation_rate"_s, u"controllerMutationRate"_s}};
    return fields.value(limit);
}

bool canExpress(const QString& limit, double value) {
    return limit == u"controller_mutation_rate" ||
           (!quotaField(limit).isEmpty() && value == std::floor(value) && value <= std::numeric_limits<qint32>::max());
}

} // namespace models::kubernetes::strimzi
