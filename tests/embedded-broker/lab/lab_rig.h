#pragma once
// A real cluster under a real supervisor, its lab, and a blocking Kafka client. Nothing here throws.
//
//     tests::LabRig rig;
//     LAB_OK(rig.start());
//     auto client = rig.client("checkout");
//     LAB_OK(client.createTopic("orders"));
//     LAB_OK(rig.fault("delay 20ms --client checkout"));
//     QCOMPARE(LAB_VALUE(client.produce({"orders", 0}, {.values = {"a"}})), 0);

#include "embedded-broker/cluster/lab_client.h"
#include "embedded-broker/protocol/api_table.h"
#include "embedded-broker/protocol/kafka_error.h"

#include <functional>
#include <map>
#include <nlohmann/json.hpp>

namespace scenarios {
class KafkaLink;
} // namespace scenarios

/// The value of a Result. If there is none, the test function fails with the error's message.
#define LAB_VALUE(...)                                                                                                 \
    __extension__({                                                                                                    \
        auto&& labResult = (__VA_ARGS__);                                                                              \
        if (!labResult)                                                                                                \
            QFAIL((#__VA_ARGS__ ": " + labResult.error().message).c_str());                                            \
        *std::move(labResult);                                                                                         \
    })
#define LAB_OK(...)                                                                                                    \
    do {                                                                                                               \
        if (const auto labOutcome = (__VA_ARGS__); !labOutcome)                                                        \
            QFAIL((#__VA_ARGS__ ": " + labOutcome.error().message).c_str());                                           \
    } while (false)

namespace tests {

class ClusterHome;

using LabSettings = std::vector<std::pair<std::string, std::string>>;
inline constexpr broker::Duration kLabTimeout = broker::seconds(30);

/// Asks every few milliseconds until the condition holds. Returns false if the time runs out.
bool labWaitFor(const std::function<bool()>& condition, broker::Duration timeout = kLabTimeout);

/// One connection to one broker. It retries nothing. Unavailable means that the connection has closed.
class RawConnection {
public:
    RawConnection(std::shared_ptr<scenarios::KafkaLink> link, std::string clientId);

    /// Does not wait for the response. Returns the correlation ID. A closed connection shows in receive().
    template <class Request>
    std::int32_t send(const Request& request, std::int16_t version) {
        write(broker::protocol::encodeRequest(request, version, ++m_correlationId, m_clientId));
        return m_correlationId;
    }
    /// The next response. After TimedOut it can be called again.
    template <class Response>
    broker::Result<Response> receive(std::int16_t version, broker::Duration timeout = kLabTimeout) {
        auto reader = TRY(nextBody(Response::kApiKey, version, timeout));
        return Response::decode(reader, version);
    }
    template <class Response, class Request>
    broker::Result<Response> ask(const Request& request, std::int16_t version, broker::Duration timeout = kLabTimeout) {
        send(request, version);
        return receive<Response>(version, timeout);
    }
    /// Whether the broker closes the connection in that time without sending another response.
    bool waitForClose(broker::Duration timeout = kLabTimeout);
    /// Whether the connection stays open and nothing arrives for that long.
    bool isSilentFor(broker::Duration time);
    void close() { m_link.reset(); }

private:
    void write(const broker::Payload& frame);
    broker::Result<broker::protocol::Reader> nextBody(std::int16_t api, std::int16_t version, broker::Duration timeout);

    std::shared_ptr<scenarios::KafkaLink> m_link;
    std::string m_clientId;
    std::int32_t m_correlationId = 0;
};

struct RawProducer {
    broker::ProducerId id = broker::kNoProducerId;
    broker::ProducerEpoch epoch = -1;
    std::optional<std::string> transactionalId = {};
    std::map<broker::TopicPartition, std::int32_t> nextSequence = {}; ///< Kept by RawClient::produceInTransaction.
};

/// One batch, with a record for each value.
struct RawBatch {
    std::vector<std::optional<std::string>> values = {}; ///< std::nullopt is a tombstone.
    std::optional<std::string> key = {};
    std::int16_t acks = -1;
    std::optional<broker::WallMs> timestamp = {}; ///< By default, the current time.
    RawProducer producer = {};                    ///< With a transactional ID, the batch is transactional.
    std::int32_t sequence = -1;
    std::int32_t timeoutMs = 20'000;
};

struct RawProduced {
    broker::protocol::KafkaError error{};
    broker::Offset offset = broker::kNoOffset;
};

/// Sends a Produce request of version 9 without waiting.
void sendProduce(RawConnection& connection, const broker::TopicPartition& partition, const RawBatch& batch);
broker::Result<RawProduced> receiveProduce(RawConnection& connection, broker::Duration timeout = kLabTimeout);

struct RawRecord {
    broker::Offset offset = 0;
    broker::WallMs timestamp = 0;
    std::optional<std::string> key = {};
    std::optional<std::string> value = {};
};

struct RawPartition {
    broker::NodeId leader = broker::kNoNode;
    broker::LeaderEpoch leaderEpoch = broker::kNoEpoch;
    std::vector<broker::NodeId> replicas = {};
    std::vector<broker::NodeId> isr = {};
};

struct RawTopic {
    std::int32_t partitions = 1;
    std::int16_t replicationFactor = -1; ///< The cluster's default.
    LabSettings settings = {};
    std::vector<broker::NodeId> replicas = {}; ///< If given, every partition has these, and the first one leads.
};

/// A member of a classic group. Without an ID it commits as a consumer that assigns partitions itself.
struct RawMember {
    std::string group = {};
    std::string id = {};
    std::int32_t generation = -1;
    std::vector<std::string> topics = {};
    std::int32_t sessionTimeoutMs = 30'000;
    std::int32_t rebalanceTimeoutMs = 30'000;
    std::optional<std::string> reason = {};
};

/// A client with one client ID and a connection per broker. Like a real client, it retries after closed connections
/// and retriable errors, for at most kLabTimeout. Any other Kafka error fails with its name as the message:
/// "PRODUCER_FENCED". To see single responses, use connect(). Each thread needs its own client.
class RawClient {
public:
    /// `user` counts only on a secure cluster, where the default is its super user.
    RawClient(std::string cluster, std::string clientId, std::string user = {});

    /// A new connection that belongs to the caller.
    broker::Result<RawConnection> connect(broker::NodeId node);
    broker::Result<RawConnection> connectToLeader(const broker::TopicPartition& partition);
    void closeConnections() { m_connections.clear(); }
    /// Metadata comes from the first broker that answers. This makes it come from one broker, such as a majority's.
    void askOnly(broker::NodeId node) { m_onlyNode = node; }

    /// Returns when every partition has a leader that serves.
    broker::Result<void> createTopic(const std::string& name, const RawTopic& topic = {});
    /// These wait until there is a leader or coordinator.
    broker::Result<RawPartition> describe(const broker::TopicPartition& partition);
    broker::Result<broker::NodeId> leaderOf(const broker::TopicPartition& partition);
    broker::Result<broker::NodeId> groupCoordinator(const std::string& group);
    broker::Result<broker::NodeId> transactionCoordinator(const std::string& transactionalId);

    /// Returns the offset of the first record, or kNoOffset with acks=0.
    broker::Result<broker::Offset> produce(const broker::TopicPartition& partition, const RawBatch& batch);
    broker::Result<broker::Offset> startOffset(const broker::TopicPartition& partition);
    broker::Result<broker::Offset> endOffset(const broker::TopicPartition& partition, bool readCommitted = false);
    /// Reads to the end, from `from` or the log's start. Markers are left out, and with `readCommitted` aborted
    /// records.
    broker::Result<std::vector<RawRecord>> readAll(const broker::TopicPartition& partition, bool readCommitted = false,
                                                   broker::Offset from = broker::kNoOffset);
    /// The values of readAll(), separated by commas: "a,b,c".
    broker::Result<std::string> readValues(const broker::TopicPartition& partition, bool readCommitted = false);

    /// Joins, or joins again, and synchronizes: `joinGroup({.group = "g", .topics = {"orders"}})`. It waits for the
    /// other members. A leader assigns all partitions of its topics to the members in turn.
    broker::Result<RawMember> joinGroup(RawMember member);
    /// Returns what the coordinator says, such as None or RebalanceInProgress.
    broker::Result<broker::protocol::KafkaError> heartbeat(const RawMember& member);
    broker::Result<void> leaveGroup(const RawMember& member);
    broker::Result<void> commit(const RawMember& member, const broker::TopicPartition& partition,
                                broker::Offset offset);
    /// Returns kNoOffset if the group has none.
    broker::Result<broker::Offset> committed(const std::string& group, const broker::TopicPartition& partition);

    broker::Result<RawProducer> initProducer(const std::optional<std::string>& transactionalId = {},
                                             std::int32_t transactionTimeoutMs = 60'000);
    /// Adds the partition to the producer's transaction, which begins if necessary, and writes one batch.
    broker::Result<broker::Offset> produceInTransaction(RawProducer& producer, const broker::TopicPartition& partition,
                                                        const std::vector<std::optional<std::string>>& values);
    /// The markers are written after this returns.
    broker::Result<void> endTransaction(const RawProducer& producer, bool commit);
    /// One whole transaction. Returns when its marker is in the partition.
    broker::Result<void> runTransaction(RawProducer& producer, const broker::TopicPartition& partition,
                                        const std::vector<std::optional<std::string>>& values, bool commit = true);

private:
    template <class Response, class Request>
    broker::Result<Response> ask(broker::NodeId node, const Request& request, std::int16_t version,
                                 broker::Duration timeout = kLabTimeout);
    template <class Response, class Request>
    broker::Result<Response> askAny(const Request& request, std::int16_t version);
    broker::Result<RawConnection*> connectionTo(broker::NodeId node);
    broker::Result<std::vector<RawPartition>> partitionsOf(const std::string& topic);
    broker::Result<broker::NodeId> coordinator(const std::string& key, std::int8_t type);
    broker::Result<broker::Offset> listOffset(const broker::TopicPartition& partition, std::int64_t timestamp,
                                              bool readCommitted);

    std::string m_cluster;
    std::string m_clientId;
    std::string m_user;
    broker::NodeId m_onlyNode = broker::kNoNode;
    std::map<broker::NodeId, RawConnection> m_connections;
};

struct LabOptions {
    std::string name = "lab";
    int brokers = 3;
    LabSettings settings = {}; ///< Over the rig's own: internal topics have 3 partitions, and sessions may be short.
    bool secure = false;
    bool registry = false;
    std::string from = {}; ///< "NAME@TAG" starts a fork; `brokers` and `settings` are then ignored.
};

/// All rigs that exist at the same time share one SAMSA_HOME. The last one stops every cluster in it.
class LabRig {
public:
    explicit LabRig(LabOptions options = {});
    ~LabRig();
    LabRig(const LabRig&) = delete;
    LabRig& operator=(const LabRig&) = delete;

    /// Creates the cluster or starts it again, and returns when all brokers serve. It ends with this process.
    broker::Result<void> start();
    broker::Result<void> stop();
    /// Another cluster of the same home that is already running, such as a fork.
    [[nodiscard]] static std::unique_ptr<LabRig> attach(const std::string& name);

    [[nodiscard]] const std::string& name() const { return m_options.name; }
    [[nodiscard]] broker::Result<broker::cluster::ClusterStatus> status() const;
    /// Kills, pauses, resumes or starts a broker without the lab.
    broker::Result<broker::cluster::ClusterStatus> act(broker::cluster::Action action, broker::NodeId node) const;

    broker::cluster::LabClient& lab() { return *m_lab; }
    broker::Result<nlohmann::json> call(std::string_view name,
                                        const nlohmann::json& arguments = nlohmann::json::object());
    /// `words` are separated by spaces: "cut 1 2,3". Returns the fault.
    broker::Result<nlohmann::json> fault(std::string_view words);
    /// Heals all faults.
    broker::Result<nlohmann::json> heal();

    [[nodiscard]] RawClient client(std::string clientId = "rig", std::string user = {}) const;

private:
    std::shared_ptr<ClusterHome> m_home;
    LabOptions m_options;
    std::optional<broker::cluster::ClusterClient> m_lease;
    std::unique_ptr<broker::cluster::LabClient> m_lab;
};

} // namespace tests
