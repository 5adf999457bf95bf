#pragma once
// Our own small client, for everything that is asked of a cluster again and again, and for what librdkafka cannot ask
// (sizes on disk, the quorum). A broker that died or hangs is known soon and costs nobody else anything.
//
// Every call answers by a future that is always completed: by the broker, by its patience, or with Cancelled. Any
// thread may ask; continuations run on the client's own thread and must only post. What cannot be encrypted or logged
// in with (security.h) is Unsupported, with the reason.

#include "models/base/error.h"
#include "models/client/cluster_handle.h"
#include "models/client/kafka_types.h"
#include "models/wire/backlog_scan.h"

#include <QHash>
#include <QList>
#include <QSet>
#include <QString>
#include <chrono>
#include <memory>
#include <string_view>

namespace models::wire {

struct Address {
    QString host;
    int port = 0;
    bool operator==(const Address&) const = default;
};

/// One replica on one broker's disk.
struct ReplicaSize {
    QString topic;
    int partition = 0;
    qint64 bytes = 0;
};
struct LogDirs {
    QList<ReplicaSize> replicas;
    qint64 totalBytes = -1;  ///< of the volumes, -1 = the broker does not say
    qint64 usableBytes = -1;
    QList<QString> failedDirectories;
};

/// Redpanda reports tiered storage as a log directory named remote://BUCKET. It is not a disk of the broker, and its
/// partitions are not further replicas.
inline bool isRemoteDirectory(std::string_view path) {
    return path.starts_with("remote://");
}

struct QuorumNode {
    int id = -1;
    qint64 logEndOffset = -1;
    qint64 lag = -1; ///< behind the leader, in metadata records
    qint64 silentMs = -1; ///< The time since its last fetch, by the leader's clock; -1 if the leader does not say.
};
struct Quorum {
    int leader = -1;
    int epoch = -1;
    qint64 highWatermark = -1;
    QList<QuorumNode> voters;
    QList<QuorumNode> observers;
};

/// The groups that one broker coordinates, all of it from three requests.
struct CoordinatedGroups {
    QList<client::GroupListing> listings;
    QList<client::GroupDescription> descriptions;
    QHash<QString, Result<QList<client::CommittedOffset>>> committed;
};

/// Saves requests for groups that rarely change. The default asks about everything.
struct GroupSelection {
    /// The states of groups, by ID. A group is not described, nor are its offsets read, while it is listed in that
    /// state.
    QHash<QString, QString> skipped = {};
    /// An earlier list of this broker, which is used instead of a new one. If all its groups are skipped, a new list is
    /// requested anyway, so that an answer always comes from the broker.
    QList<client::GroupListing> listed = {};
};

/// A partition whose replicas are being moved.
struct Reassignment {
    client::TopicPartition partition;
    QList<int> adding; ///< brokers that are to have it and may still be copying
    QList<int> removing;
};

/// The settings of each resource that was asked for, or why they may not be seen.
using ConfigsByName = QHash<QString, Result<QList<client::ConfigEntry>>>;

/// Kafka's code where only the controller can answer, and this broker is not it.
inline constexpr int kNotController = 41;

class ClientRuntime;

class WireClient {
public:
    using RequestTimeout = std::chrono::milliseconds; ///< for a near broker, once it is connected
    template <class T>
    using Answer = client::Answer<T>;

    explicit WireClient(const client::ClientConfig& config);
    /// Whether it can reach such a cluster.
    static bool supportsConfig(const client::ClientConfig& config);
    ~WireClient(); ///< what is open is Cancelled
    WireClient(const WireClient&) = delete;
    WireClient& operator=(const WireClient&) = delete;

    /// All replicas of one broker.
    Answer<LogDirs> logDirs(const Address& broker, RequestTimeout patience);
    /// Asked of any broker, which forwards it to the leader.
    Answer<Quorum> quorum(const Address& broker, RequestTimeout patience);
    /// All topics with ids, brokers with racks: what librdkafka needs three requests for.
    Answer<client::ClusterMetadata> metadata(const Address& broker, RequestTimeout patience);
    /// The same without any topics, so the response is small on every cluster.
    Answer<client::ClusterMetadata> brokers(const Address& broker, RequestTimeout patience);
    /// Of partitions that this broker leads.
    Answer<QList<client::OffsetResult>> listOffsets(const Address& broker, const QList<client::OffsetQuery>& queries,
                                                    RequestTimeout patience, bool committed = false);
    /// Consumer groups, classic and new.
    Answer<CoordinatedGroups> groups(const Address& broker, int brokerId, RequestTimeout patience,
                                     const GroupSelection& selection = {});
    /// All that are under way. Of any broker with KRaft; with ZooKeeper all but the controller fail with
    /// kNotController.
    Answer<QList<Reassignment>> reassignments(const Address& broker, RequestTimeout patience);
    /// Of several resources of a kind; only the entries of these names, none = all. A broker's own settings are known
    /// to itself alone.
    Answer<ConfigsByName> configs(const Address& broker, client::ResourceKind kind, const QStringList& resources,
                                  const QStringList& names, RequestTimeout patience);
    /// Counts messages with one fetch. The broker must lead each partition, and each may be named only once.
    Answer<QList<BacklogPart>> backlog(const Address& leader, const QList<BacklogQuery>& queries,
                                       RequestTimeout patience);
    /// Sends the cheapest request there is, which needs no permission, to learn whether the broker answers.
    Answer<void> ping(const Address& broker, RequestTimeout patience);
    /// Returns those of the named topics or groups that this login may not describe. Any broker can answer.
    Answer<QSet<QString>> denied(const Address& broker, client::ResourceKind kind, const QStringList& names,
                                 RequestTimeout patience);
    /// Ends what waits now, and lets every later call fail; any thread.
    void cancel();

private:
    const std::shared_ptr<ClientRuntime> m_runtime;
};

/// Those of bootstrap.servers, in their order.
QList<Address> bootstrapAddresses(const client::ClientConfig& config);

} // namespace models::wire
