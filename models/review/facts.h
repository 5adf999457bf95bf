#pragma once
// What one reading of a cluster found, as plain values. A part that is a Result says why it could not be read, and a
// check that needs it passes the error on with TRY, so that it is reported as not checked. -1 means "not known".

#include "models/base/certainty.h"
#include "models/client/access_types.h"
#include "models/client/admin_types.h"
#include "models/maintenance/throttle_moves.h"
#include "models/review/storage_facts.h"
#include "models/topics/topic_use.h"

namespace models::review {

/// The error of a part that nobody has read yet.
std::unexpected<Error> notRead();

/// The settings of a topic or a broker as they apply, including inherited ones and defaults.
struct Settings {
    QHash<QString, client::ConfigEntry> entries = {}; ///< By name, without synonyms.

    /// It is empty if the cluster did not report the setting.
    [[nodiscard]] QString text(const QString& name) const;
    [[nodiscard]] std::optional<qint64> number(const QString& name) const;
    /// Whether it is set on this topic or broker itself.
    [[nodiscard]] bool isOwn(const QString& name) const;
};
Settings settingsFrom(const QList<client::ConfigEntry>& entries);

/// What the leader and the log directories say about one partition.
struct PartitionLog {
    qint64 start = -1;    ///< The first offset.
    qint64 end = -1;      ///< The high watermark.
    qint64 oldestMs = -1; ///< The timestamp of the first message. It is -1 if the partition is empty.
    qint64 newestMs = -1; ///< The highest timestamp.
    qint64 bytes = -1;    ///< The size of its largest replica.
};

/// The old messages at a group's position in a partition.
struct OldUnread {
    qint64 timeMs = 0;    ///< The timestamp of the first one.
    bool isExact = false; ///< If this is false, the message was not read, and may be older.
    qint64 offsets = 0;
};

struct GroupFacts {
    client::GroupListing listing = {};
    QList<client::GroupMember> members = {};
    QMap<client::TopicPartition, qint64> commits = {}; ///< The next offset to read.
    /// The partitions in which its next message is older than a limit in consumer_limits.h.
    QMap<client::TopicPartition, OldUnread> oldUnread = {};

    // These come from the end of __consumer_offsets, which is read for groups that have no members or are far behind.
    qint64 lastActiveMs = -1;  ///< When it last committed or had a member, by the coordinator's clock.
    bool isCommitting = false; ///< Whether it keeps committing, as a Flink job does without members.
    QMap<client::TopicPartition, double> readRates = {}; ///< Offsets a second, where its commits keep advancing.
};

struct Facts {
    qint64 nowMs = 0;
    bool isLocal = false;            ///< Whether Samsa runs the cluster on this computer.
    bool hasFixedRights = false;     ///< Whether the provider gives every login the same rights, as Heroku does.
    bool mayDescribeCluster = false; ///< Whether the brokers have shown that the login has Describe on the cluster.

    /// The brokers that are up, with their racks, and the topics that the login sees. No review is made without it.
    client::ClusterMetadata metadata = {};
    /// AtLeast if the login may not see all topics. Nothing may then be called missing because it is not listed.
    Certainty topicVisibility = {};
    /// All brokers, including those that are down. Kafka reports them from 4.0 on.
    Result<QList<client::Node>> registeredBrokers = notRead();
    Result<QList<client::QuorumMember>> quorum = notRead();
    /// All settings, by broker. A broker that did not report them is missing; if none did, this is an error.
    Result<QMap<int, Settings>> brokerSettings = notRead();
    /// By broker, like `brokerSettings`.
    Result<QMap<int, QList<client::LogDirectory>>> directories = notRead();
    Result<client::OngoingMoves> moves = notRead();
    QList<maintenance::ThrottleSetting> ownThrottle = {}; ///< What is still set of the throttles that Samsa wrote.

    /// By topic, like `brokerSettings`. It has the settings that topicSettingNames() lists.
    Result<QHash<QString, Settings>> topicSettings = notRead();
    std::optional<Error> topicSettingsError = {}; ///< Why some topics are missing from `topicSettings`.
    /// It has an entry for each partition in `metadata`.
    QHash<client::TopicPartition, PartitionLog> logs = {};
    /// Why a lookup by timestamp failed. Old messages may then look absent.
    std::optional<Error> lookupError = {};
    QHash<QString, topics::TopicUse> uses = {}; ///< By topic, without formats.
    StorageFacts storage = {};
    bool describesProducers = true; ///< Before Kafka 3.0, nobody can tell whether a transaction hangs.

    /// Consumer groups, by ID.
    Result<QList<GroupFacts>> groups = notRead();
    /// AtLeast if groups or their commits may be missing. It is then unknown whether no group reads a topic.
    Certainty groupVisibility = {};
    /// Why __consumer_offsets could not be read, so that it is not known when some groups were last active.
    std::optional<Error> activityError = {};

    /// False if the cluster said that it has no authorizer. `acls` is then an empty list.
    bool hasAuthorizer = true;
    Result<QList<client::AclRule>> acls = notRead();
    bool honorsSubnets = false; ///< Whether the host of an ACL may be a subnet. It is read only if one is.
    Result<QList<client::ScramUser>> users = notRead();
    QString login = {}; ///< The name under which the review has logged in, or an empty text.

    /// Returns null if the topic's settings could not be read.
    [[nodiscard]] const Settings* settingsOf(const QString& topic) const;
    /// A setting of the first broker that reported it, or an empty text.
    [[nodiscard]] QString brokerSetting(const QString& name) const;
};

/// The settings that are read of every topic.
QStringList topicSettingNames();

} // namespace models::review
