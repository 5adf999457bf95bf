#pragma once
// Inside models/session: asks a cluster again and again on a thread of its own and publishes what changed. An actor: answers come back as messages
// to its queue, at most one request of a kind is under way per broker, and nothing here waits for a single answer, so one broker that
// hangs costs only its own numbers.

#include "models/base/future_then.h"
#include "models/client/cluster_handle.h"
#include "models/session/clock_watch.h"
#include "models/session/cluster_session.h"
#include "models/session/cluster_view.h"
#include "models/wire/wire_client.h"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

namespace models::session {

/// What one publication brings to the interface thread; parts that did not change stay empty.
struct ClusterSession::Round {
    std::optional<SessionState> state;
    Error stateError;
    qint64 answeredMs = 0;
    std::shared_ptr<const BrokersSnapshot> brokers;
    std::shared_ptr<const TopicsSnapshot> topics;
    std::shared_ptr<const GroupsSnapshot> groups;
    QList<PartError> brokerErrors, topicErrors, groupErrors;
    QList<Event> events;
    /// With `brokers`: a request is under way that no snapshot marks as pending, such as the one for log directories.
    bool awaitsDetails = false;
    std::optional<Recording> recording; ///< It comes with every snapshot.
};

class PollThread : public std::enable_shared_from_this<PollThread> {
public:
    using Round = ClusterSession::Round;
    using Publish = std::function<void(std::shared_ptr<ClusterSession::Round>)>; ///< called on the poll thread; must only post

    PollThread(std::shared_ptr<client::ClusterHandle> handle, const client::ClientConfig& config, Cadence cadence, Publish publish);
    /// Call it before start(). Every answer is then followed up and published at once, instead of with the next round.
    /// If `only` names a group, the unread messages of the others are not counted.
    void prepareSingleLook(bool withGroups, const QString& only);
    /// Call it before start(). Nothing then rests, and the unread messages of other groups are not counted.
    void prepareCommand(const QString& group);
    void start();
    void stop();    ///< any thread; returns at once, nothing is published afterwards
    void refresh(); ///< any thread: everything is due now
    void lookAtTopic(const QString& topic);                 ///< any thread
    void lookAtGroup(const QString& group);                 ///< any thread
    void noteClientEvent(const client::ClientEvent& event); ///< any thread
    /// Call it before start(). Nothing is then recorded until resumeFrom() is called.
    void awaitPast() { m_view.recorder().awaitPast(); }
    /// Continues what an earlier run or connection has recorded. Any thread.
    void resumeFrom(std::shared_ptr<const timeline::Timeline> past);
    void takePast(std::shared_ptr<const timeline::GroupRecord> past); ///< any thread
    void noteRetention(
        const QHash<QString, TopicRetention>& retention); ///< any thread; topics are published with it at once
    /// The settings of resources of a kind; `names` as WireClient::configs takes them. Any thread; `brokers` are those
    /// that are known there.
    client::Answer<wire::ConfigsByName> configs(client::ResourceKind kind, const QStringList& resources,
                                                const QStringList& names, const BrokersSnapshot& brokers);

private:
    using Clock = std::chrono::steady_clock;
    /// One kind of request: when it is due, whether it is under way.
    struct Due {
        Clock::time_point at{};
        bool inFlight = false;
        [[nodiscard]] bool ready(Clock::time_point now) const { return !inFlight && now >= at; }
    };
    void post(std::function<void()> message);
    void run();
    void pollDue(Clock::time_point now);
    [[nodiscard]] Clock::time_point nextDue() const;
    void pollMetadata();
    /// Asks the next broker that is not busy, also when the last one only takes its time. When nobody is left who could
    /// answer, the turn has failed.
    void pollMetadataFromNext();
    [[nodiscard]] std::optional<int> nextForMetadata() const;
    /// Takes an answer without topics. They are asked for at once if the brokers have changed.
    void takeBrokers(quint64 turn, client::ClusterMetadata metadata);
    void takeMetadataOf(quint64 turn, const Result<client::ClusterMetadata>& answer);
    /// Asks `broker` first whether replicas are missing, or on their way to another one; false: that cannot be known
    /// now.
    bool pollReassignments(int broker, quint64 turn, const client::ClusterMetadata& metadata);
    void pollDetails();
    void pollOffsets(Clock::time_point now);
    void pollOffsetsFrom(int leader, const QList<client::OffsetQuery>& latest,
                         const QList<client::OffsetQuery>& earliest);
    void takeOffsets(int leader, const ClockWatch::Stamp& asked, const Result<QList<client::OffsetResult>>& answer);
    void pollGroups();
    void pollGroupsPerBroker();
    void pollGroupsOf(int broker);
    void pollCommitted();
    void pollStableOffsets(); ///< of partitions where a group stands still
    void pollBacklogs();
    void pollSizes();
    void pollHealth(Clock::time_point now);
    void publishHealthSoon();
    void pingBrokers(Clock::time_point now);
    [[nodiscard]] std::optional<int> answeringBroker() const;
    void pollQuorum(Clock::time_point now);
    void takeQuorum(int broker, qint64 askedMs, const Result<wire::Quorum>& answer);
    void pollMinIsr();
    void pollVisibility(client::ResourceKind kind);
    static qint64 steadyMs();
    static qint64 wallMs();
    static qint64 monotonicNs();
    static QList<PartError> listed(const QMap<QString, Error>& errors);
    static bool includesDenial(const QMap<QString, Error>& errors);
    template <class T>
    void noteRequest(int broker, const Result<T>& answer) {
        m_view.evidence().noteRequest(broker, answer ? nullptr : &answer.error(), steadyMs());
    }
    void takeMetadata(Result<client::ClusterMetadata> answer);
    void sample();
    void followUpSingleLook();
    void publishGroups();
    /// Keeps or clears the error of a part; a question that was only called off says nothing.
    template <class T>
    static void noteError(QMap<QString, Error>& errors, const QString& part, const Result<T>& answer) {
        if (answer)
            errors.remove(part);
        else if (answer.error().code != ErrorCode::Cancelled)
            errors.insert(part, answer.error());
    }
    void fail(const Error& error);
    void publish(std::shared_ptr<ClusterSession::Round> round);
    [[nodiscard]] std::shared_ptr<ClusterSession::Round> clusterRound(bool withSamples);
    [[nodiscard]] int stretched(int ms) const;
    [[nodiscard]] int offsetsMs() const;
    [[nodiscard]] int groupsMs() const;
    [[nodiscard]] int sizesMs() const;

    /// Whether our own client can be asked; else librdkafka is, for all that it can.
    [[nodiscard]] bool usesWireClient() const { return m_client != nullptr && !m_brokers.isEmpty(); }
    /// `ask` gives a future of our own client's; its answer arrives here. False when there is no such broker now.
    template <class Ask, class ResponseHandler>
    bool askBroker(int broker, const Ask& ask, const ResponseHandler& take) {
        if (m_client == nullptr || (broker >= 0 && !m_brokers.contains(broker)))
            return false;
        ++m_open[broker];
        whenDone(ask(*m_client, broker < 0 ? m_servers[-1 - broker] : m_brokers[broker]),
                 [broker, take](PollThread* self, const auto& answer) {
                     if (--self->m_open[broker] == 0)
                         self->m_open.remove(broker);
                     self->noteRequest(broker, answer);
                     take(self, answer);
                 });
        return true;
    }

    /// Sends the answer of a future to the queue as a message.
    template <class T, class ResponseHandler>
    void whenDone(const client::Answer<T>& answer, ResponseHandler take) {
        task::then(answer, [weak = weak_from_this(), take = std::move(take)](const Result<T>& result) {
            if (const auto self = weak.lock())
                self->post([raw = self.get(), take, result] { take(raw, result); });
        });
    }

    const std::shared_ptr<client::ClusterHandle> m_handle;
    const Cadence m_cadence;
    const Publish m_publish;

    const std::unique_ptr<wire::WireClient> m_client; ///< null: only librdkafka speaks this kind of connection
    /// For requests that brokers forward to the controller. Without a quorum they hang, and on the same connection they
    /// would make a healthy broker look dead.
    const std::unique_ptr<wire::WireClient> m_controllerClient;
    /// For fetches. A broker mutes a connection that exceeds its fetch quota, which would look like a dead broker.
    const std::unique_ptr<wire::WireClient> m_backlogClient;
    std::atomic<unsigned> m_configsTurn{0};

    std::mutex m_mutex; ///< guards the three below
    std::condition_variable m_changed;
    std::deque<std::function<void()>> m_messages;
    bool m_stopped = false;

    // ---- only on the poll thread ------------------------------------------------------------------------------------------------
    const QList<wire::Address> m_servers; ///< of the connection; asked for the metadata only, as "brokers" -1, -2, -3
    QMap<int, wire::Address> m_brokers;   ///< those that the cluster lists now
    QHash<int, int> m_open;               ///< questions without an answer, by broker
    ClusterView m_view;
    ClockWatch m_clocks;
    int m_metadataBroker = 0; ///< the turn goes round
    quint64 m_metadataTurn = 0;
    bool m_turnHasTopics = true;
    quint64 m_metadataTaken = 0;          ///< an answer of an older turn is old news
    Clock::time_point m_metadataNextAt{}; ///< when the next one is asked too
    QSet<int> m_metadataTried;            ///< in this turn
    QSet<int> m_metadataInFlight;         ///< brokers that have not answered yet, in whichever turn they were asked
    Error m_metadataError;                ///< the last one
    int m_controller = -1;                ///< who knows of reassignments; -1 = whoever answers
    bool m_reassignmentsInFlight = false;
    Clock::time_point m_reassignmentsNotBefore{};
    QSet<int> m_groupsInFlight, m_sizesInFlight, m_backlogInFlight; ///< brokers
    bool m_groupsReceived = false;                                  ///< from any broker
    QSet<QString> m_committedInFlight;                              ///< groups, when librdkafka asks
    SessionState m_state = SessionState::Connecting;
    Clock::time_point m_lastAnswer{};
    Due m_metadata, m_description, m_details, m_groups, m_sizes, m_begins;
    Clock::time_point m_healthAt{};
    Clock::time_point m_hiddenRecheckAt{};
    QHash<int, Due> m_pings; ///< By broker.
    Due m_quorum;
    int m_preferredBroker = 0; ///< The first answering broker from this ID on takes requests that any broker can.
    bool m_minIsrInFlight = false;
    bool m_topicCheckInFlight = false;
    bool m_groupCheckInFlight = false;
    bool m_healthChanged = false;
    bool m_singleLook = false;
    bool m_membersInFlight = false; ///< Only librdkafka asks for them separately.
    qint64 m_lastAnswerWallMs = 0;
    Clock::time_point m_offsetsAt{};
    QSet<int> m_offsetsInFlight; ///< brokers that have not answered yet
    bool m_samplePending = false;
    Clock::time_point m_sampleDeadline{};
    QSet<int> m_stableInFlight;
    Clock::time_point m_stableOffsetsAt{};
    QSet<std::pair<client::TopicPartition, qint64>> m_waitingAt; ///< The positions of groups with lag, at that time.
    std::shared_ptr<const BrokersSnapshot> m_brokersBefore;
    std::shared_ptr<const TopicsSnapshot> m_topicsBefore;
    std::shared_ptr<const GroupsSnapshot> m_groupsBefore;
    QMap<QString, Error> m_topicErrors, m_brokerErrors, m_groupErrors;
};

} // namespace models::session
