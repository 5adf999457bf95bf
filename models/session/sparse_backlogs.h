#pragma once
// Inside models/session: the backlogs that were found to hold fewer messages than offsets, as after compaction. A group
// that passes one has not read more than was there. Pure state.

#include "models/session/group_snapshot.h"

#include <map>

namespace models::session {

class SparseBacklogs {
public:
    /// Takes a reading of the group, at which its commit has passed `offsets` by reading since the previous one.
    /// Returns how many of those may have been messages.
    qint64 messagesRead(const QString& group, const GroupPartition& seen, qint64 offsets);
    void forget(const QString& group);

private:
    /// What is left of a backlog.
    struct Rest {
        qint64 from = 0;
        qint64 to = 0;
        qint64 messages = 0;
    };
    std::map<std::pair<QString, client::TopicPartition>, Rest> m_rests;
};

} // namespace models::session
