#include "embedded-broker/share/share_manager.h"

#include "embedded-broker/replication/replica_manager.h"

#include <limits>

namespace broker::share {

using protocol::KafkaError;

namespace {

void answerWaitingFetch(const std::shared_ptr<ShareSession>& session) {
    if (const auto fetch = session ? session->waiting.lock() : nullptr)
        fetch->finish();
}

} // namespace

ShareManager::ShareManager(SharePartition::Seams seams, replication::ReplicaManager& replicas, DiskPool& pool,
                           std::size_t sessionsMax)
    : m_seams(seams)
    , m_replicas(replicas)
    , m_pool(pool)
    , m_sessions(sessionsMax) {}

ShareManager::~ShareManager() {
    for (const auto& session : m_sessions.all())
        if (const auto fetch = session->waiting.lock())
            fetch->abandon();
    for (const auto& [key, partition] : m_partitions)
        partition->close();
}

ShareSessions::Found ShareManager::openSession(const ShareSessionKey& key, std::uint64_t connection,
                                               std::span<const TopicIdPartition> partitions) {
    if (m_stopped)
        return std::unexpected(KafkaError::ShareSessionNotFound);
    answerWaitingFetch(m_sessions.find(key));
    auto session = m_sessions.open(key, connection, partitions);
    if (session)
        m_abandoned.erase(key.groupId);
    return session;
}

ShareSessions::Found ShareManager::resumeSession(const ShareSessionKey& key, std::int32_t epoch,
                                                 std::span<const TopicIdPartition> added,
                                                 std::span<const TopicIdPartition> forgotten) {
    auto session = m_sessions.resume(key, epoch, added, forgotten);
    if (!session)
        return session;
    // The lab may close the connection instead of sending that answer, which ends the session.
    answerWaitingFetch(*session);
    return m_sessions.find(key) ? session : std::unexpected(KafkaError::ShareSessionNotFound);
}

void ShareManager::closeSession(const std::shared_ptr<ShareSession>& session, Task done) {
    if (!m_sessions.remove(*session))
        return done();
    answerWaitingFetch(session);
    const auto& [groupId, memberId] = session->key;
    const auto missing = std::make_shared<std::pair<std::size_t, Task>>(1, std::move(done));
    const auto released = [missing](const ShareOutcome&) {
        if (--missing->first == 0)
            missing->second();
    };
    for (const auto& [id, partition] : session->partitions) {
        if (const auto state = stateOf(groupId, id)) {
            ++missing->first;
            state->releaseAll(memberId, released);
        }
    }
    if (!m_sessions.hasGroup(groupId))
        dropUnused(groupId);
    released({});
}

std::shared_ptr<LedPartition> ShareManager::lead(const std::string& groupId, const Uuid& topicId,
                                                 const TopicPartition& tp) {
    // This comes first, because it also applies a change of leader that is still due.
    auto replica = m_replicas.find(tp);
    if (!replica || replica->check(kNoEpoch, topicId) != replication::ReplicaError::None)
        return nullptr;
    StateKey key{groupId, topicId, tp.partition};
    auto& partition = m_partitions[key];
    if (partition && partition->failure().ok()) {
        if (const auto& state = partition->state())
            state->noticeReset();
        return partition;
    }
    if (partition)
        partition->close();
    partition = std::make_shared<LedPartition>(m_seams, m_pool, std::move(key), std::move(replica),
                                               [this](const LedPartition& each) { settled(each); });
    partition->load();
    return partition;
}

void ShareManager::fetch(ShareSession& session, const ShareFetchParams& params, std::vector<PartitionFetch> partitions,
                         ShareFetchDone done) {
    const auto fetch =
        std::make_shared<WaitingFetch>(m_seams, session.key, params, std::move(partitions), std::move(done));
    session.waiting = fetch;
    fetch->start(m_nextTicket++);
}

void ShareManager::acknowledge(const ShareSessionKey& member, const TopicIdPartition& id,
                               std::span<const Acknowledgement> acknowledgements, SharePartition::Done done) {
    const auto found = m_partitions.find({member.groupId, id.topicId, id.partition});
    if (found == m_partitions.end())
        return done({KafkaError::UnknownTopicOrPartition,
                     "The share group has no records of this partition in flight on this broker."});
    const auto partition = found->second;
    if (auto failure = partition->failure(); !failure.ok())
        return done(std::move(failure));
    if (!partition->state())
        return done(
            {KafkaError::InvalidRecordState, "The records were acquired before the partition was loaded again."});
    partition->state()->acknowledge(member.memberId, acknowledgements, std::move(done));
}

std::shared_ptr<SharePartition> ShareManager::stateOf(const std::string& groupId, const TopicIdPartition& id) const {
    const auto found = m_partitions.find({groupId, id.topicId, id.partition});
    return found != m_partitions.end() && found->second->failure().ok() ? found->second->state() : nullptr;
}

ShareManager::Partitions::iterator ShareManager::firstOfGroup(const std::string& groupId) {
    return m_partitions.lower_bound({groupId, Uuid{}, std::numeric_limits<PartitionIndex>::min()});
}

bool ShareManager::hasPartitions(const std::string& groupId) {
    const auto first = firstOfGroup(groupId);
    return first != m_partitions.end() && first->first.groupId == groupId;
}

void ShareManager::connectionClosed(std::uint64_t connection) {
    for (const auto& session : m_sessions.ofConnection(connection))
        closeSession(session, [] {});
}

void ShareManager::dropUnused(const std::string& groupId) {
    for (auto at = firstOfGroup(groupId); at != m_partitions.end() && at->first.groupId == groupId;) {
        if (at->second->isIdle()) {
            at->second->close();
            at = m_partitions.erase(at);
        } else {
            m_abandoned.insert(groupId);
            ++at;
        }
    }
}

void ShareManager::settled(const LedPartition& partition) {
    const auto& groupId = partition.key().groupId;
    if (!m_abandoned.contains(groupId) && partition.failure().ok())
        return;
    // A partition that was replaced is closed, and no longer calls this.
    m_partitions.extract(partition.key()).mapped()->close();
    if (!hasPartitions(groupId))
        m_abandoned.erase(groupId);
}

void ShareManager::settingsChanged() {
    for (const auto& [key, partition] : m_partitions)
        partition->wake();
}

void ShareManager::clear() {
    for (const auto& [key, partition] : std::exchange(m_partitions, {}))
        partition->close();
    for (const auto& session : m_sessions.all()) {
        m_sessions.remove(*session);
        answerWaitingFetch(session);
    }
    m_abandoned.clear();
}

void ShareManager::shutdown() {
    m_stopped = true;
    clear();
}

} // namespace broker::share
