#pragma once
// Strimzi's custom resources as JSON: how Kafka's topics, ACLs, quotas and connectors are written in them, and read
// back. The export and the operator guard share it. Pure; any thread.

#include "models/client/access_types.h"
#include "models/connect/connect_types.h"
#include "models/yaml/node.h"

#include <QJsonObject>

namespace models::kubernetes::strimzi {

inline constexpr QLatin1String kApiVersion("kafka.strimzi.io/v1");

/// Where new resources go.
struct Place {
    QString apiVersion = kApiVersion;
    QString nameSpace = {}; ///< If it is empty, the resources name none.
    QString cluster = {};   ///< The name of the Kafka or KafkaConnect resource that they belong to.
};

/// Whether it is a DNS subdomain, which the API server requires of a resource's name.
bool isResourceName(const QString& name);
/// Returns a valid name unchanged. Another one gets a digest, so that "Orders" and "ORDERS" stay apart.
QString derivedName(const QString& name);

/// The value at a path such as "spec/config". It is undefined if there is none.
QJsonValue valueAt(const QJsonObject& object, const QString& path);
/// Creates the objects along the path. An undefined value removes the key, and the object that this leaves empty.
void setValueAt(QJsonObject& object, const QString& path, const QJsonValue& value);
QString nameOf(const QJsonObject& resource);
QString annotationOf(const QJsonObject& resource, const QString& name);
/// A setting as Kafka spells it. A resource may have it as a number, a boolean or a list.
QString settingText(const QJsonValue& value);
/// The namespace in which the Kafka resource's "topicOperator" or "userOperator" looks for resources.
QString watchedNamespace(const QJsonObject& kafka, const QString& entityOperator, const QString& otherwise);

QJsonObject newResource(const QString& kind, const QString& name, const Place& place, const QJsonObject& spec = {});
/// Without its status and whatever the API server and kubectl added.
QJsonObject declaredPart(const QJsonObject& resource);
/// The keys come in the order in which people write them.
yaml::Node toNode(const QJsonObject& resource);

QString topicNameOf(const QJsonObject& kafkaTopic);

/// A Kafka user as a KafkaUser names it: "CN=shop" is the resource shop, with a certificate.
struct UserName {
    QString resource = {}; ///< It may be invalid as a name.
    bool hasCertificate = false;
};
/// None for a distinguished name with other attributes than CN, which the User Operator neither manages nor deletes.
std::optional<UserName> userNameOf(const QString& kafkaUser);
bool usesCertificate(const QJsonObject& kafkaUser);
/// SCRAM-SHA-512, with the password from the key "password" of the Secret that passwordSecret() names.
QJsonObject scramAuthentication(const QString& user);
QString passwordSecret(const QString& user);

/// A KafkaUser has no ACLs for delegation tokens, for users, or for two-phase commits.
bool canExpress(const client::AclRule& rule);
bool hasAcl(const QJsonObject& kafkaUser, const client::AclRule& rule);
/// The rules must be expressible. Their principals are ignored.
void addAcls(QJsonObject& kafkaUser, const QList<client::AclRule>& rules);
void removeAcl(QJsonObject& kafkaUser, const client::AclRule& rule);
/// "producerByteRate" for "producer_byte_rate". Empty if Strimzi has no such quota.
QString quotaField(const QString& limit);
/// Most quotas must be whole numbers of 32 bits.
bool canExpress(const QString& limit, double value);

/// The KafkaConnect or KafkaMirrorMaker2 resource behind one of Strimzi's services.
struct ConnectName {
    QString name = {};
    QString nameSpace = {}; ///< Empty if the URL has none.
    bool isMirrorMaker = false;
};
std::optional<ConnectName> connectNameOf(const QStringList& urls);
/// The value of a connector's setting. It is undefined if the resource lacks it.
QJsonValue connectorSetting(const QJsonObject& kafkaConnector, const QString& name);
/// A value with a mask becomes a reference to the Secret that connectorSecret() names. None removes the setting.
void setConnectorSetting(QJsonObject& kafkaConnector, const QString& name, const std::optional<QString>& value);
QString connectorSecret(const QString& connector);
connect::State connectorState(const QJsonObject& kafkaConnector);
void setConnectorState(QJsonObject& kafkaConnector, connect::State state);
/// `masked` must have masks in place of its secrets.
QJsonObject newConnector(const QString& name, const Place& place, const connect::Config& masked, connect::State state);

} // namespace models::kubernetes::strimzi
