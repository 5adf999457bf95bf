#pragma once
// What all simulated clients have: a process of their own, connections, metadata, and the history that they write.

#include "embedded-broker/node/peer_channel.h"
#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/record_batch.h"
#include "tests/simulation/swarm/async.h"
#include "tests/simulation/swarm/checker.h"
#include "tests/simulation/swarm/plan.h"
#include "tests/support/simulation/sim_nodes.h"

#include <list>

namespace tests::swarm {

namespace protocol = broker::protocol;
using broker::milliseconds;
using broker::Result;
using broker::seconds;
using protocol::KafkaError;

inline constexpr int kFirstClientProcess = 100;

/// What the parts of one run share.
struct Stage {
    const Plan& plan;
    simulation::SimNodes& nodes;
    bool tracing = false;
    History history = {};
    Id lastId = 0;
    std::set<broker::ProducerId> producerIds = {}; ///< Neither a rewind nor a reset takes them back.
    int restarts = 0;                              ///< How many rewinds and resets there have been.
    bool finishing = false;                        ///< Everything has healed, and each client has to succeed once more.
    /// What each member of each group has owned since then, and the groups whose members have agreed.
    std::map<std::string, std::map<std::string, std::vector<int>>> owners = {};
    std::set<std::string> settledGroups = {};
    /// Reassignments with an unknown outcome, by topic and partition. One without replicas is a cancellation.
    std::multimap<std::pair<std::string, int>, std::optional<std::vector<int>>> openReassignments = {};
    std::optional<Finding> finding = {};

    [[nodiscard]] Instant now() const { return nodes.world().now(); }
    [[nodiscard]] int partitions() const { return plan.cluster.number("partitions", 1); }
    /// Ends the run.
    void fail(std::string rule, const std::string& text);
    void print(int process, std::string_view text) const;
};

/// NetworkException if there was no answer.
template <class Response>
KafkaError errorOf(const Result<Response>& answer) {
    return answer ? static_cast<KafkaError>(answer->errorCode) : KafkaError::NetworkException;
}
/// Kafka's clients send a request again after these errors.
bool isRetriable(KafkaError error);
/// Nothing for a control record.
std::optional<Seen> seenIn(const protocol::RecordBatchView& batch, const protocol::RecordView& record);

class Client {
public:
    Client(Stage& stage, Line spec, int number);
    virtual ~Client() = default;

    void start() { spawn(main()); }
    /// Lets a client without a `pause` take its next action.
    void prompt() { ++m_prompts; }
    /// Closes its connections, and fails the requests that are waiting for one.
    void disconnect();
    /// Everything that was spawned has ended.
    [[nodiscard]] bool done() const;
    void spawn(Async<> work) { m_work.emplace_back(std::move(work)).start(); }
    [[nodiscard]] const Line& spec() const { return m_spec; }
    [[nodiscard]] std::string name() const { return fmt::format("{}-{}", m_spec.word("kind"), m_number); }

protected:
    struct PartitionView {
        int leader = -1;
        std::vector<int> replicas;
        std::vector<int> isr;
    };
    struct TopicView {
        broker::Uuid id;
        std::map<int, PartitionView> partitions;
    };
    struct Route {
        int node = 0;
        Place place;
    };

    virtual Async<> main() = 0;

    /// A call to a node's ID plus this number goes to its controller listener.
    static constexpr int kControllerOf = 1000;
    /// A request that times out closes its connection, and may still be carried out later. No answer arrives after a
    /// rewind or a reset, because it would belong to the abandoned history.
    template <class Response, class Request>
    Pending<Result<Response>> call(int node, const Request& request, int version, Duration extra = {}) {
        const Pending<Result<Response>> pending;
        const auto limit = m_timeout + extra + milliseconds(100);
        channel(node).call<Response>(
            request, static_cast<std::int16_t>(version), limit,
            [this, node, pending, restarts = stage.restarts](Result<Response> answer) {
                m_scheduler.post([this, node, pending, restarts, answer = std::move(answer)]() mutable {
                    if (restarts != stage.restarts)
                        answer = broker::fail(broker::ErrorCode::Unavailable, "the brokers have restarted");
                    if (!answer && answer.error().code == broker::ErrorCode::TimedOut)
                        channel(node).reset("timed out");
                    pending.resolve(std::move(answer));
                });
            });
        return pending;
    }
    Pending<bool> sleep(Duration time);
    /// Waits for the client's pause or prompt, but not once the run is finishing.
    Async<> think();
    /// Waits before a retry, longer after each failure in a row.
    Pending<bool> backOff();
    void succeeded() { m_failures = 0; }

    /// Asks any broker for the metadata of all topics. Returns false if it did not answer.
    Async<> refresh();
    /// Waits until the partition has a leader.
    Async<Route> route(std::string topic, int partition);
    void forgetRoutes() { topics.clear(); }
    Async<int> findCoordinator(std::string key, bool transactional);
    /// One fetch from `from` on, which goes into `read`. Returns the high watermark.
    Async<std::expected<Offset, KafkaError>> fetch(Read& read, Offset from);
    static constexpr int kLatest = -1;
    static constexpr int kEarliest = -2;
    Async<std::optional<Offset>> listOffset(Route to, int which);
    /// Adds the group's committed offsets to the history. Returns false if the coordinator did not give them.
    Async<> fetchOffsets(int coordinator, std::string group, Instant freshAsOf);

    int between(int low, int high) { return static_cast<int>(m_random->between(low, high)); }
    int anyNode() { return between(1, stage.nodes.nodeCount()); }
    int anyPartition() { return between(0, stage.partitions() - 1); }
    [[nodiscard]] int timeoutMs() const { return static_cast<int>(broker::toMs(m_timeout)); }
    template <class... Args>
    void trace(fmt::format_string<Args...> format, Args&&... args) const {
        if (stage.tracing)
            stage.print(kFirstClientProcess + m_number,
                        name() + ": " + fmt::format(format, std::forward<Args>(args)...));
    }

    Stage& stage;
    std::map<std::string, TopicView> topics;

private:
    broker::node::PeerChannel& channel(int node);

    Line m_spec;
    int m_number;
    Duration m_timeout;
    std::unique_ptr<broker::Random> m_random;
    simulation::SimScheduler m_scheduler;
    simulation::SimStack m_stack;
    std::map<int, std::unique_ptr<broker::node::PeerChannel>> m_channels;
    int m_prompts = 0;
    int m_failures = 0;
    std::list<Async<>> m_work;
};

std::unique_ptr<Client> makeProducer(Stage& stage, const Line& spec, int number);
std::unique_ptr<Client> makeReader(Stage& stage, const Line& spec, int number);
std::unique_ptr<Client> makeGroupMember(Stage& stage, const Line& spec, int number);
std::unique_ptr<Client> makeQueueMember(Stage& stage, const Line& spec, int number);

} // namespace tests::swarm
