#pragma once
// Inside models/session: the unread messages of one group in one partition. Offsets give an upper bound, and fetches
// from the group's position refine it and find the timestamp of the first unread message. This class decides which
// fetches are worth their cost; it has no clock and sends nothing itself.
//
//   - Every backlog is sampled once, to learn whether the partition has offsets that are not messages.
//   - A backlog of up to 4 MB is counted completely once the group has stayed at its position for a few seconds.
//   - A backlog that is moving or longer is measured in offsets. That counts as exact only if no sample had a gap.

#include "models/base/certainty.h"
#include "models/wire/backlog_scan.h"

#include <optional>

namespace models::session {

class Backlog {
public:
    /// Records the offset that the group reads next.
    void moveTo(qint64 position, qint64 nowMs);

    /// Returns the fetch that is due, if any. `needsTimestamp` says that nothing else tells the backlog's age.
    [[nodiscard]] std::optional<wire::BacklogQuery> nextQuery(const client::TopicPartition& partition, qint64 end,
                                                              bool needsTimestamp, qint64 nowMs) const;
    void markAsked(qint64 from, qint64 nowMs);
    /// Takes the result of a fetch, which another group may have asked for. A part that does not fit is ignored.
    void apply(const wire::BacklogPart& part, qint64 nowMs);

    [[nodiscard]] Figure messages(const client::TopicPartition& partition, qint64 end) const;
    /// The timestamp of the first unread message, or -1. With `allowRecent`, a timestamp that was read a few seconds
    /// ago at an earlier position will do.
    [[nodiscard]] qint64 firstTimestampMs(bool allowRecent, qint64 nowMs) const;
    /// Whether the first fetches, which may lower the figure, are still to come.
    [[nodiscard]] bool isBeingCounted(qint64 end) const;
    /// Whether a fetch has shown that the backlog holds a message, and not only markers or gaps.
    [[nodiscard]] bool holdsMessages() const { return isGapless() || (isCurrent() && m_counted.messages > 0); }
    /// Whether the partition was sampled, and every offset was a message.
    [[nodiscard]] bool isGapless() const { return m_sampled && !m_hasGaps; }
    [[nodiscard]] qint64 position() const { return m_position; }
    [[nodiscard]] qint64 askedMs() const { return m_askedMs; }

private:
    [[nodiscard]] bool isCurrent() const { return m_sampled && m_counted.from == m_position; }
    [[nodiscard]] bool isWorthContinuing(qint64 end) const;

    qint64 m_position = -1;
    qint64 m_movedMs = 0;
    wire::BacklogPart m_counted; ///< The sum of consecutive fetches from one position.
    qint64 m_countedMs = 0;      ///< When the first of those fetches was answered.
    qint64 m_askedFrom = -1;
    qint64 m_askedMs = 0;
    bool m_sampled = false;
    bool m_hasGaps = false;
    bool m_madeProgress = false; ///< The last fetch was answered and contained a whole batch.
    bool m_hasLargeBatches = false;
    bool m_needsLargerSample = false; ///< The last sample was smaller than a batch, so the next one need not wait.
    std::optional<Error> m_error;
};

/// "orders-3"
QString partitionName(const client::TopicPartition& partition);

} // namespace models::session
