#include "models/session/sparse_backlogs.h"

namespace models::session {

qint64 SparseBacklogs::messagesRead(const QString& group, const GroupPartition& seen, qint64 offsets) {
    const std::pair key(group, seen.partition);
    const qint64 position = seen.position();
    qint64 messages = offsets;
    if (const auto known = m_rests.find(key); known != m_rests.end()) {
        Rest& rest = known->second;
        const qint64 inside =
            std::max<qint64>(0, std::min(position, rest.to) - std::max(position - offsets, rest.from));
        const qint64 taken = std::min(inside, rest.messages);
        messages -= inside - taken;
        if (position < rest.from || position >= rest.to || seen.end < rest.to)
            m_rests.erase(known);
        else
            rest = {position, rest.to, rest.messages - taken};
    }
    if (seen.lag < seen.end - position)
        m_rests[key] = {position, seen.end, seen.lag};
    return messages;
}

void SparseBacklogs::forget(const QString& group) {
    std::erase_if(m_rests, [&group](const auto& each) { return each.first.first == group; });
}

} // namespace models::session
