#pragma once
// What a managed service knows about a cluster, and what it allows, as plain values.

#include "models/client/access_types.h"
#include "models/client/kafka_types.h"

#include <QMap>

namespace models::providers {

/// The parts of a cluster that a provider may manage.
enum class Area { Topics, Groups, Acls, Users };

/// The ACL of Aiven and OVHcloud. It grants several Kafka operations at once, also on groups and transactional IDs.
struct SimpleAcl {
    QString user;       ///< Without "User:". It may contain the wildcards * and ?.
    QString topic;      ///< It may contain the same wildcards.
    QString permission; ///< "read", "write", "readwrite" or "admin"
    bool operator==(const SimpleAcl&) const = default;
};

/// ACLs in the form in which they are stored.
struct AclSet {
    QList<client::AclRule> native = {};
    QList<SimpleAcl> simple = {};
    [[nodiscard]] bool isEmpty() const { return native.isEmpty() && simple.isEmpty(); }
};

/// The IDs by which a provider's API, and therefore Terraform, knows things. Where the API uses names, the ID is the
/// name.
struct ResourceIds {
    QMap<QString, QString> topics = {}; ///< By name.
    QMap<QString, QString> users = {};  ///< By name.
    QList<std::pair<SimpleAcl, QString>> simpleAcls = {};
    QList<std::pair<client::AclRule, QString>> nativeAcls = {};
};

/// What a provider allows for topics. The default values are Kafka's, which allow everything.
struct TopicRules {
    QString provider = {};     ///< "Heroku"; empty for Kafka.
    QString prefix = {};       ///< Every topic and group name begins with it.
    QStringList settings = {}; ///< The settings that can be chosen. Empty if all can.
    /// The values of settings that the provider needs for each new topic.
    QMap<QString, QString> defaults = {};
    int defaultPartitions = -1;
    int defaultReplicas = -1;
    int replicasMin = 1;
    bool addsPartitions = true;
    qint64 retentionMinMs = 0;
    qint64 retentionMaxMs = -1; ///< -1 if there is no maximum.
    qint64 retentionStepMs = 1;
    /// The provider derives cleanup.policy from a compaction flag and a retention time, of which a topic needs one.
    bool derivesPolicy = false;
    bool mixedPolicy = true;     ///< A topic can have both compaction and a retention time.
    bool needsRetention = false; ///< Compacted topics, too, have a retention time.
};

/// One limit of the plan that the cluster was bought with.
struct PlanLimit {
    enum class Unit { Count, Bytes, BytesPerSecond, Milliseconds };
    QString id; ///< Stable: "topics", "partitionReplicas", "dataSize", ...
    QString title;
    Unit unit = Unit::Count;
    qint64 limit = client::kUnknown;
    qint64 used = client::kUnknown; ///< Unknown also for limits that have no use, such as a minimum.
};

} // namespace models::providers
