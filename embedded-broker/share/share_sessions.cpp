#include "embedded-broker/share/share_sessions.h"

#include <algorithm>
#include <limits>

namespace broker::share {

using protocol::KafkaError;

ShareSessions::Found ShareSessions::open(const ShareSessionKey& key, std::uint64_t connection,
                                         std::span<const TopicIdPartition> partitions) {
    const auto old = find(key);
    const std::size_t others = m_partitions - (old ? old->partitions.size() : 0);
    if ((!old && m_sessions.size() >= m_sessionsMax) || others + partitions.size() > m_partitionsMax)
        return std::unexpected(KafkaError::ShareSessionLimitReached);
    if (old)
        remove(*old);
    auto session = std::make_shared<ShareSession>(ShareSession{.key = key, .connection = connection});
    for (const auto& each : partitions)
        session->partitions.try_emplace(each);
    m_partitions += session->partitions.size();
    m_sessions.emplace(key, session);
    m_byConnection.emplace(connection, key);
    return session;
}

ShareSessions::Found ShareSessions::resume(const ShareSessionKey& key, std::int32_t epoch,
                                           std::span<const TopicIdPartition> added,
                                           std::span<const TopicIdPartition> forgotten) {
    auto session = find(key);
    if (!session)
        return std::unexpected(KafkaError::ShareSessionNotFound);
    if (epoch == kClosingEpoch)
        return session;
    if (epoch != session->nextEpoch)
        return std::unexpected(KafkaError::InvalidShareSessionEpoch);
    auto& partitions = session->partitions;
    const auto more = std::ranges::count_if(added, [&](const auto& each) { return !partitions.contains(each); });
    if (m_partitions + static_cast<std::size_t>(more) > m_partitionsMax)
        return std::unexpected(KafkaError::ShareSessionLimitReached);
    m_partitions -= partitions.size();
    for (const auto& each : added)
        partitions.try_emplace(each, ShareSession::Partition{.mustReport = true});
    for (const auto& each : forgotten)
        partitions.erase(each);
    m_partitions += partitions.size();
    session->nextEpoch = epoch == std::numeric_limits<std::int32_t>::max() ? 1 : epoch + 1;
    return session;
}

bool ShareSessions::remove(const ShareSession& session) {
    const auto found = m_sessions.find(session.key);
    if (found == m_sessions.end() || found->second.get() != &session)
        return false;
    m_partitions -= session.partitions.size();
    m_byConnection.erase({session.connection, session.key});
    m_sessions.erase(found);
    return true;
}

std::shared_ptr<ShareSession> ShareSessions::find(const ShareSessionKey& key) const {
    const auto found = m_sessions.find(key);
    return found == m_sessions.end() ? nullptr : found->second;
}

std::vector<std::shared_ptr<ShareSession>> ShareSessions::ofConnection(std::uint64_t connection) const {
    std::vector<std::shared_ptr<ShareSession>> sessions;
    for (auto at = m_byConnection.lower_bound({connection, {}}); at != m_byConnection.end() && at->first == connection;
         ++at)
        sessions.push_back(find(at->second));
    return sessions;
}

std::vector<std::shared_ptr<ShareSession>> ShareSessions::all() const {
    std::vector<std::shared_ptr<ShareSession>> sessions;
    sessions.reserve(m_sessions.size());
    for (const auto& [key, session] : m_sessions)
        sessions.push_back(session);
    return sessions;
}

bool ShareSessions::hasGroup(const std::string& groupId) const {
    const auto first = m_sessions.lower_bound({groupId, {}});
    return first != m_sessions.end() && first->first.groupId == groupId;
}

} // namespace broker::share
