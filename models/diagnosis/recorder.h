#pragma once
// Keeps the history of every group from a session's snapshots. It has no clock and sends nothing. Groups that read
// the same partition share its log, an offset that does not move takes no more memory, and every list is bounded.

#include "models/diagnosis/inquiry.h"
#include "models/session/snapshots.h"

#include <memory>

namespace models::diagnosis {

/// A sentence, or nothing if the lag is known in full.
QString whyLagIsUnknown(const session::Group& group);

class Recorder {
public:
    /// `topics` may be null. If the clock goes back, all histories start again.
    void record(const session::GroupsSnapshot& groups, const std::shared_ptr<const session::TopicsSnapshot>& topics,
                qint64 nowMs);
    void setSeesTransactions(bool sees) { m_seesTransactions = sees; }

    [[nodiscard]] History historyOf(const QString& group) const;
    /// Changes when something has happened to the group that should not wait for its next diagnosis.
    [[nodiscard]] quint64 revisionOf(const QString& group) const;
    [[nodiscard]] qint64 nowMs() const { return m_nowMs; }

    /// Returns what is due to be asked about this group, which somebody looks at, and counts it as asked.
    Inquiry takeInquiry(const QString& group);
    /// The same for all groups that are behind although somebody reads for them.
    Inquiry takeInquiry();
    void apply(const Replies& replies);

private:
    struct SharedLog {
        Log log;
        qint64 notedMs = 0;
        qint64 bytes = -1;
        qint64 retentionAskedMs = 0;
        qint64 transactionAskedMs = 0;
        bool earlierEndsAsked = false;
    };
    struct Entry {
        History history;                        ///< Its partitions have no logs.
        QList<std::shared_ptr<SharedLog>> logs; ///< One for each partition.
        QList<client::GroupMember> members;
        qint64 membersChangedMs = 0;
        session::GroupHealth health = session::GroupHealth::Unknown;
        quint64 revision = 0;
    };

    void recordGroup(Entry& entry, const session::Group& group);
    void recordMembers(Entry& entry, const session::Group& group);
    void recordCoordinator(History& history) const;
    void alignPartitions(Entry& entry, const session::Group& group);
    void recordLog(SharedLog& shared, const session::GroupPartition& seen) const;
    void recordProgress(PartitionHistory& partition, const session::GroupPartition& seen, bool isShare) const;
    void addQuestions(const Entry& entry, bool isLookedAt, Inquiry& inquiry);

    QHash<QString, Entry> m_groups;
    QHash<client::TopicPartition, std::weak_ptr<SharedLog>> m_logs;
    std::shared_ptr<const session::TopicsSnapshot> m_topics;
    const session::Topic* m_offsetsTopic = nullptr; ///< Within `m_topics`.
    std::optional<QList<client::Quota>> m_quotas;
    qint64 m_quotasAskedMs = 0;
    qint64 m_earlierEndsAskedMs = 0;
    qint64 m_nowMs = 0;
    qint64 m_offsetsDownSinceMs = 0; ///< Since when some partition of __consumer_offsets has had no leader.
    qsizetype m_pointsMax = 0;
    quint64 m_revision = 0;
    bool m_seesTransactions = true;
};

} // namespace models::diagnosis
