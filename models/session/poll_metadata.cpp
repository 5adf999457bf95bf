// Which broker is asked for the cluster's metadata, and what becomes of the answer.
#include "models/base/reason.h"
#include "models/session/poll_thread.h"

#include <QDateTime>
#include <algorithm>

namespace models::session {

using namespace std::chrono_literals;

namespace {

constexpr auto kNextBrokerAfter = 700ms; ///< without metadata from one broker another is asked too

} // namespace

void PollThread::pollMetadata() {
    m_metadata.inFlight = true;
    ++m_metadataTurn;
    m_metadataTried.clear();
    auto& schedule = m_view.schedule();
    m_turnHasTopics = m_state != SessionState::Connected || !m_view.isCalm() || schedule.areTopicsDue(steadyMs());
    if (m_turnHasTopics)
        schedule.noteTopics(steadyMs());
    pollMetadataFromNext();
}

std::optional<int> PollThread::nextForMetadata() const {
    const auto isFree = [this](int broker) {
        return !m_metadataTried.contains(broker) && !m_metadataInFlight.contains(broker);
    };
    // In turn, but whoever has nothing else to do first; one that hangs has more questions open with every round.
    const auto brokers = m_brokers.keys();
    std::optional<int> best;
    for (qsizetype i = 0; i < brokers.size(); ++i) {
        const int broker = brokers[(m_metadataBroker + i) % brokers.size()];
        if (isFree(broker) && (!best || m_open.value(broker) < m_open.value(*best)))
            best = broker;
    }
    // The servers of the connection know a cluster that has moved.
    for (int i = 0; i < m_servers.size() && !best; ++i)
        if (isFree(-1 - i) && std::ranges::find(m_brokers, m_servers[i]) == m_brokers.end())
            best = -1 - i;
    return best;
}

void PollThread::pollMetadataFromNext() {
    if (!m_client) {
        m_metadataNextAt = Clock::time_point::max();
        whenDone(m_handle->metadata(),
                 [turn = m_metadataTurn](PollThread* self, const Result<client::ClusterMetadata>& answer) {
                     self->takeMetadataOf(turn, answer);
                 });
        return;
    }
    const auto next = nextForMetadata();
    if (!next) {
        m_metadataNextAt = Clock::time_point::max();
        if (m_metadataInFlight.isEmpty() && !m_reassignmentsInFlight) // That request holds back a good answer.
            takeMetadataOf(m_metadataTurn, std::unexpected(m_metadataError));
        return;
    }
    const int broker = *next;
    if (broker >= 0)
        m_metadataBroker = static_cast<int>((m_brokers.keys().indexOf(broker) + 1) % m_brokers.size());
    m_metadataTried.insert(broker);
    m_metadataInFlight.insert(broker);
    m_metadataNextAt = Clock::now() + kNextBrokerAfter;
    askBroker(
        broker,
        [hasTopics = m_turnHasTopics](wire::WireClient& client, const wire::Address& address) {
            return hasTopics ? client.metadata(address, 5s) : client.brokers(address, 5s);
        },
        [broker, turn = m_metadataTurn, hasTopics = m_turnHasTopics](PollThread* self,
                                                                     const Result<client::ClusterMetadata>& answer) {
            self->m_metadataInFlight.remove(broker);
            // A broker that does not know the others is not the one to believe: an empty list means that it just
            // starts.
            if (answer && !answer->brokers.isEmpty() && turn > self->m_metadataTaken) {
                if (!hasTopics)
                    self->takeBrokers(turn, *answer);
                else if (!self->pollReassignments(broker, turn, *answer))
                    self->takeMetadataOf(turn, answer);
                return;
            }
            self->m_metadataError = answer ? Error{ErrorCode::Unreachable, Attempt::tr("metadata"),
                                                   Reason::tr("the broker has no cluster metadata yet"), 0}
                                           : answer.error();
            if (self->m_metadata.inFlight)
                self->pollMetadataFromNext();
        });
}

bool PollThread::pollReassignments(int broker, quint64 turn, const client::ClusterMetadata& metadata) {
    const bool isShort = std::ranges::any_of(metadata.topics, [](const auto& topic) {
        return std::ranges::any_of(topic.partitions, [](const auto& partition) {
            return partition.inSync.size() < partition.replicas.size();
        });
    });
    if (!isShort) {
        m_view.setReassignments({});
        return false;
    }
    if (m_reassignmentsInFlight || Clock::now() < m_reassignmentsNotBefore)
        return false;
    if (m_view.hasMetadata() && !m_view.metadataCertainty().isExact())
        return false; // The request would hang until the quorum is back.
    const int asked = m_brokers.contains(m_controller) ? m_controller : broker;
    if (asked >= 0 && !m_brokers.contains(asked))
        return false;
    m_reassignmentsInFlight = true;
    whenDone(m_controllerClient->reassignments(asked < 0 ? m_servers[-1 - asked] : m_brokers[asked], 1s),
             [asked, turn, metadata](PollThread* self, const Result<QList<wire::Reassignment>>& answer) {
                 self->m_reassignmentsInFlight = false;
                 self->m_controller = answer ? asked : -1;
                 if (answer)
                     self->m_view.setReassignments(*answer);
                 else if (answer.error().kafkaCode == wire::kNotController &&
                          !self->m_brokers.isEmpty()) // the next one, with the next metadata
                     self->m_controller =
                         self->m_brokers.keys()[(self->m_brokers.keys().indexOf(asked) + 1) % self->m_brokers.size()];
                 else if (answer.error().code == ErrorCode::Unsupported ||
                          answer.error().code == ErrorCode::NotAuthorized)
                     self->m_reassignmentsNotBefore = Clock::now() + 60s;
                 self->takeMetadataOf(turn, metadata);
                 if (self->m_metadata.inFlight) // A later turn may have run out of brokers meanwhile.
                     self->pollMetadataFromNext();
             });
    return true;
}

void PollThread::takeBrokers(quint64 turn, client::ClusterMetadata metadata) {
    const auto& known = m_view.metadata();
    if (metadata.clusterId == known.clusterId && metadata.brokers == known.brokers) {
        metadata.topics = known.topics;
        takeMetadataOf(turn, metadata);
        return;
    }
    m_view.schedule().doubtTopics();
    pollMetadata();
}

void PollThread::takeMetadataOf(quint64 turn, const Result<client::ClusterMetadata>& answer) {
    if (turn <= m_metadataTaken || (!answer && turn < m_metadataTurn))
        return;
    m_metadataTaken = turn;
    takeMetadata(answer);
}

void PollThread::takeMetadata(Result<client::ClusterMetadata> answer) {
    const int pause = answer ? stretched(m_cadence.metadataMs) : std::min(1000, m_cadence.metadataMs);
    m_metadata = {Clock::now() + std::chrono::milliseconds(pause), false};
    if (!answer) {
        m_view.schedule().doubtTopics();
        fail(answer.error());
        return;
    }
    m_lastAnswer = Clock::now();
    m_lastAnswerWallMs = QDateTime::currentMSecsSinceEpoch();
    m_brokers.clear();
    for (const auto& broker : answer->brokers)
        if (m_client)
            m_brokers.insert(broker.id, {broker.host, broker.port});
    const int answeredBy = answer->answeredBy;
    const bool changed =
        m_view.setMetadata(std::move(*answer), m_lastAnswerWallMs) || m_state != SessionState::Connected;
    if (!m_client) // Our own client's answers are recorded as they arrive.
        m_view.evidence().noteRequest(answeredBy, nullptr, steadyMs());
    if (!changed) {
        // Snapshots of thousands of partitions cost more than all the rest: the next offsets bring new ones anyway.
        auto sign = std::make_shared<ClusterSession::Round>();
        sign->answeredMs = m_lastAnswerWallMs;
        publish(std::move(sign));
        return;
    }
    m_healthAt = {};
    m_view.evidence().update(m_lastAnswerWallMs, steadyMs());
    const bool wasConnected = std::exchange(m_state, SessionState::Connected) == SessionState::Connected;
    auto round = clusterRound(false);
    if (!wasConnected)
        round->state = m_state;
    publish(std::move(round));
}

} // namespace models::session
