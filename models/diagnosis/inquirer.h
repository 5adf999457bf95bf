#pragma once
// Assembles a group's history from the timeline, and from the replies to its inquiries. It decides what is due to be
// asked, but it has no clock and sends nothing.

#include "models/diagnosis/inquiry.h"
#include "models/session/group_snapshot.h"

namespace models::diagnosis {

/// A sentence, or nothing if the lag is known in full.
QString whyLagIsUnknown(const session::Group& group);
/// The same for a group that the cluster does not list to a login from which it may hide groups.
QString whyGroupMayBeHidden();

class Inquirer {
public:
    void setSeesTransactions(bool sees) { m_seesTransactions = sees; }

    /// `group` is from the newest snapshot, and is null if the cluster does not list it.
    [[nodiscard]] History historyOf(const timeline::Timeline& timeline, const QString& id,
                                    const session::Group* group) const;

    /// Returns what is due to be asked about a group that is on screen, and counts it as asked.
    Inquiry takeInquiry(const timeline::Timeline& timeline, const QString& group);
    /// The same for all groups that are behind although they have consumers.
    Inquiry takeInquiry(const timeline::Timeline& timeline);
    void apply(const Replies& replies);

private:
    /// What was asked about one partition, and when.
    struct Asked {
        Trail earlierEnds;
        OpenTransaction transaction;
        qint64 transactionMs = 0;
        qint64 earlierEndsMs = 0;
    };

    void addQuestions(const timeline::Timeline& timeline, const timeline::GroupRecord& group, bool isLookedAt,
                      Inquiry& inquiry);

    QHash<client::TopicPartition, Asked> m_partitions;
    QHash<QString, Retention> m_retention;
    QHash<QString, qint64> m_retentionAskedMs;
    std::optional<QList<client::Quota>> m_quotas;
    qint64 m_offsetsRetentionMs = 0;
    qint64 m_quotasAskedMs = 0;
    qint64 m_earlierEndsAskedMs = 0;
    bool m_seesTransactions = true;
};

} // namespace models::diagnosis
