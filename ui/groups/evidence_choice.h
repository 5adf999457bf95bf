#pragma once
// Decides which partition's messages a group's page reads. Messages are read only for a group that is in trouble, and
// again only when its offset has moved.

#include "models/diagnosis/diagnosis.h"
#include "models/session/group_snapshot.h"

namespace ui::groups {

struct EvidenceRequest {
    enum class Kind { None, Message, Keys };
    Kind kind = Kind::None;
    models::client::TopicPartition partition = {};
    qint64 offset = -1; ///< Of a message: where the group continues reading.
    bool operator==(const EvidenceRequest&) const = default;
};

class EvidenceChoice {
public:
    /// Call it for every snapshot of one group. The `selected` partition is preferred if it has something to show.
    EvidenceRequest choose(const models::session::Group& group, const models::diagnosis::Diagnosis& diagnosis,
                           const std::optional<models::client::TopicPartition>& selected);
    /// Notes that the chosen message does not differ from its neighbors. A member that hangs stops in all its
    /// partitions, so the next choice prefers another one. Returns false if that was known, or enough were tried.
    bool passOver();

private:
    struct Wait {
        qint64 offset = -1;
        qint64 sinceMs = 0;
    };
    [[nodiscard]] EvidenceRequest requestFor(const models::session::GroupPartition& partition,
                                             const models::diagnosis::Diagnosis& diagnosis) const;

    QHash<models::client::TopicPartition, Wait> m_waits; ///< Of the partitions that have unread messages.
    EvidenceRequest m_last;
    QList<EvidenceRequest> m_passed;
};

} // namespace ui::groups
