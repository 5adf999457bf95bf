#pragma once
// What Samsa last saw of a cluster. An inventory consists of parts, each of which is read as a whole and maps keys to
// texts. Pure.
//
//     part        key                   value
//     topics      a topic's name        its ID, partitions and replicas
//     topic/NAME  a setting's name      its value, if it is set on the topic
//     broker/ID   the same              the same for dynamic settings; "broker/" has those of all brokers
//     acls        an ACL                nothing
//     quotas      an entity and a limit the limit's value

#include "models/client/access_types.h"
#include "models/client/admin_types.h"
#include "models/timeline/cluster_change.h"

namespace models::inventory {

using timeline::ClusterChange;
using Values = QMap<QString, QString>;

struct Part {
    qint64 seenMs = 0; ///< When all of its values were last known to be true.
    Values values = {};
};

inline const QString kTopicsPart = QStringLiteral("topics");
inline const QString kAclsPart = QStringLiteral("acls");
inline const QString kQuotasPart = QStringLiteral("quotas");
inline const QString kTopicPartPrefix = QStringLiteral("topic/");
inline const QString kBrokerPartPrefix = QStringLiteral("broker/");
/// It stands for a sensitive value, which is never kept, and for a topic that the login may no longer describe.
inline const QString kHiddenValue = QStringLiteral("\x1fhidden");

/// The name of a part, and a key in it.
using Place = std::pair<QString, QString>;

struct Difference {
    Place place;
    std::optional<QString> before = {};
    std::optional<QString> after = {};
};
QList<Difference> differencesOf(const QString& part, const Values& before, const Values& after);
/// Returns a change with one item and no times. It returns nothing for a difference that is no change, such as that
/// of an internal topic, a moving replica or a value's spelling.
std::optional<ClusterChange> changeOf(const Difference& difference);
Place placeOf(ClusterChange::Kind kind, const ClusterChange::Item& item);
/// Sets the change's times to the earliest and the latest of its items.
void spanItems(ClusterChange& change);

std::optional<QString> valueIn(const Values& values, const QString& key);
void setValue(Values& values, const QString& key, const std::optional<QString>& value);
/// Brokers report a value in their own spelling, such as "0.5" for "0.50".
bool isSameValue(const std::optional<QString>& one, const std::optional<QString>& other);

struct TopicShape {
    QString id = {}; ///< It is empty if the cluster does not tell it.
    int partitions = 0;
    int replicas = 0;
};
QString textOf(const client::TopicState& topic);
TopicShape shapeIn(const QString& text);

QString keyOf(const client::AclRule& rule);
client::AclRule aclIn(const QString& key);

/// The subject of a quota's item.
QString subjectOf(const client::QuotaEntity& entity);
client::QuotaEntity entityIn(const QString& subject);
QString quotaKey(const client::QuotaEntity& entity, const QString& limit);
QString quotaValue(double limit);
Values valuesOf(const QList<client::Quota>& quotas);

QString partOf(const client::ConfigResource& resource);
/// The settings that are set on the resource itself. Replication throttles are left out, because moves set them.
Values valuesOf(const client::ConfigResource& resource, const QList<client::ConfigEntry>& entries);

} // namespace models::inventory
