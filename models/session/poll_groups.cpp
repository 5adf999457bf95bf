// Asks for groups, their offsets and their unread messages.
#include "models/session/poll_thread.h"

#include "models/session/cluster_health.h"
#include "models/session/event_diff.h"

#include <algorithm>
#include <array>

namespace models::session {

using namespace std::chrono_literals;
using client::OffsetAt;

namespace {

constexpr auto kStableOffsetsInterval = 8s;

/// Whether the broker no longer has one of the groups that it was asked about.
bool contradictsItsList(const wire::CoordinatedGroups& groups) {
    // These are Kafka's codes for a coordinator that is loading, absent or another broker, and for an unknown group.
    constexpr std::array kCodes{14, 15, 16, 69};
    return std::ranges::any_of(groups.descriptions, [&kCodes](const client::GroupDescription& group) {
        return group.state == u"Dead" || (group.error && std::ranges::count(kCodes, group.error->kafkaCode) > 0);
    });
}

} // namespace

void PollThread::pollGroups() {
    if (usesWireClient()) {
        pollGroupsPerBroker();
        return;
    }
    m_groups.inFlight = true;
    whenDone(m_handle->listGroups(), [](PollThread* self, const Result<client::GroupListings>& answer) {
        self->m_groups = {Clock::now() + std::chrono::milliseconds(self->groupsMs()), false};
        const QString part = QStringLiteral("groups");
        if (!answer) {
            if (answer.error().code != ErrorCode::Cancelled)
                self->m_groupErrors.insert(part, answer.error());
            self->publishGroups();
            return;
        }
        self->m_groupErrors.remove(part);
        if (answer->partial)
            self->m_groupErrors.insert(part, *answer->partial);
        self->m_view.setGroups(answer->groups, !answer->partial);
        self->publishGroups();
        self->m_membersInFlight = true;
        self->whenDone(self->m_handle->describeGroups(self->m_view.groupIds()),
                       [](PollThread* again, const Result<QList<client::GroupDescription>>& described) {
                           again->m_membersInFlight = false;
                           if (described)
                               again->m_view.setGroupDescriptions(*described);
                           if (described)
                               again->m_groupErrors.remove(QStringLiteral("members"));
                           else if (described.error().code != ErrorCode::Cancelled)
                               again->m_groupErrors.insert(QStringLiteral("members"), described.error());
                       });
        self->pollCommitted();
    });
}

void PollThread::pollGroupsPerBroker() {
    m_groups.at = Clock::now() + std::chrono::milliseconds(groupsMs());
    const bool isRoundUnfinished = !m_groupsInFlight.isEmpty();
    for (const int broker : m_brokers.keys())
        pollGroupsOf(broker);
    pollBacklogs();
    pollStableOffsets();
    // A broker that hangs must not keep the news of the others: what came is shown one beat later.
    if (isRoundUnfinished && m_groupsReceived)
        publishGroups();
}

void PollThread::pollGroupsOf(int broker) {
    // Groups become due, and later stale, also while their coordinator has not answered the last request.
    const auto selection = m_view.takeGroupSelection(broker, wallMs(), monotonicNs());
    if (m_groupsInFlight.contains(broker))
        return;
    const auto ask = [broker, selection](wire::WireClient& client, const wire::Address& address) {
        return client.groups(address, broker, 3s, selection);
    };
    const auto take = [broker, isListNew = selection.listed.isEmpty(),
                       asked = ClockWatch::now()](PollThread* self, const Result<wire::CoordinatedGroups>& answer) {
        self->m_groupsInFlight.remove(broker);
        noteError(self->m_groupErrors, QStringLiteral("groups of broker %1").arg(broker), answer);
        if (answer && !isListNew && contradictsItsList(*answer)) {
            self->m_view.schedule().doubtLists();
            self->pollGroupsOf(broker);
        } else if (const auto moment = ClockWatch::momentOf(asked); answer && moment) {
            self->m_view.schedule().noteList(broker, answer->listings, isListNew, asked.steadyMs);
            self->m_view.setCoordinatedGroups(broker, *answer, *moment, isListNew);
            self->m_groupsReceived = true;
        }
        if (self->m_groupsInFlight.isEmpty() && self->m_groupsReceived)
            self->publishGroups();
    };
    if (askBroker(broker, ask, take))
        m_groupsInFlight.insert(broker);
}

void PollThread::pollCommitted() {
    const QStringList turn = m_view.schedule().takeGroupTurn(m_view.groupIds(), groupsMs());
    for (const QString& id : turn) {
        if (m_committedInFlight.contains(id))
            continue;
        m_committedInFlight.insert(id);
        whenDone(
            m_handle->committedOffsets(id),
            [id, asked = ClockWatch::now()](PollThread* self, const Result<QList<client::CommittedOffset>>& answer) {
                self->m_committedInFlight.remove(id);
                const auto moment = ClockWatch::momentOf(asked);
                if (moment && (answer || answer.error().code != ErrorCode::Cancelled))
                    self->m_view.setCommitted(id, answer, *moment);
                if (self->m_committedInFlight.isEmpty())
                    self->publishGroups();
            });
    }
}

void PollThread::publishGroups() {
    auto round = std::make_shared<ClusterSession::Round>();
    m_view.setClusterDenied(includesDenial(m_brokerErrors));
    auto groups = std::make_shared<GroupsSnapshot>(m_view.groups(wallMs(), monotonicNs()));
    if (m_state != SessionState::Connected)
        markStale(*groups, unansweredSince(m_lastAnswerWallMs));
    round->events = groupEventsBetween(m_groupsBefore.get(), *groups, wallMs());
    m_groupsBefore = round->groups = std::move(groups);
    round->groupErrors = listed(m_groupErrors);
    publish(std::move(round));
}

void PollThread::pollBacklogs() {
    const auto due = m_view.takeBacklogQueries(m_backlogInFlight, wallMs(), m_view.schedule().fetchBudget(steadyMs()));
    for (auto it = due.cbegin(); it != due.cend(); ++it) {
        const int leader = it.key();
        if (!m_brokers.contains(leader))
            continue;
        m_backlogInFlight.insert(leader);
        whenDone(m_backlogClient->backlog(m_brokers[leader], *it, 5s),
                 [leader](PollThread* self, const Result<QList<wire::BacklogPart>>& answer) {
                     self->m_backlogInFlight.remove(leader);
                     if (!answer)
                         return;
                     self->m_view.setBacklog(*answer, wallMs());
                     for (const auto& part : *answer)
                         self->m_view.schedule().noteFetched(part.bytes, steadyMs());
                 });
    }
}

void PollThread::pollStableOffsets() {
    if (!m_groupsBefore || !m_topicsBefore || m_singleLook || Clock::now() < m_stableOffsetsAt)
        return;
    m_stableOffsetsAt = Clock::now() + kStableOffsetsInterval;
    const auto before = std::exchange(m_waitingAt, {});
    QSet<client::TopicPartition> still;
    const qint64 nowMs = steadyMs();
    for (const auto& group : m_groupsBefore->groups) {
        if (group.lag == 0 || !m_view.schedule().isGroupDue(group.id, nowMs))
            continue;
        for (const auto& each : group.partitions) {
            if (each.lag <= 0)
                continue;
            const std::pair place(each.partition, each.position());
            m_waitingAt.insert(place);
            if (before.contains(place))
                still.insert(each.partition);
        }
    }
    m_view.stableOffsets().removeIf([&still](auto it) { return !still.contains(it.key()); });
    std::map<int, QList<client::OffsetQuery>> byLeader;
    for (const auto& partition : std::as_const(still))
        if (const auto* topic = m_topicsBefore->find(partition.topic))
            byLeader[topic->partitions.value(partition.partition).leader].append({partition, OffsetAt::Latest});
    for (const auto& [leader, queries] : byLeader) {
        const auto ask = [queries](wire::WireClient& client, const wire::Address& address) {
            return client.listOffsets(address, queries, 3s, true);
        };
        // The ends will be read again sooner, and must not make an old answer look like an open transaction.
        QHash<client::TopicPartition, qint64> ends;
        for (const auto& [partition, at, timestampMs] : queries)
            ends.insert(partition, m_topicsBefore->find(partition.topic)->partitions.value(partition.partition).end);
        const auto take = [leader, ends](PollThread* self, const Result<QList<client::OffsetResult>>& answer) {
            self->m_stableInFlight.remove(leader);
            for (const auto& each : answer.value_or(QList<client::OffsetResult>()))
                self->m_view.stableOffsets().insert(each.partition,
                                                    each.offset < ends.value(each.partition) ? each.offset : -1);
        };
        if (leader >= 0 && !m_stableInFlight.contains(leader) && askBroker(leader, ask, take))
            m_stableInFlight.insert(leader);
    }
}

} // namespace models::session
