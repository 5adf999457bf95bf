#pragma once
// Keeps the record of resent dead letters during a run: it says which letters others have sent meanwhile, and adds the
// run's own to each transaction. The calls block.
//
//     awaitTurn();  open the producer;  readRecord();
//     for each portion:  { noteLetter();  wasSent();  send;  noteSent(); } x N;  write();  commit;  finishPortion();

#include "models/deadletters/resend_storage.h"
#include "models/replay/letters/resend_turn.h"
#include "models/sending/sender.h"

namespace models::replay {

class ResendRun {
public:
    /// `prepared` has a ResendPlan. All arguments must outlive it.
    ResendRun(const client::ApprovedPlan& plan, const Prepared& prepared, ReplayStore& store, ReplayControl& control,
              RunProgress& progress);

    /// Creates the record's topic if that is needed, and does ResendTurn::await().
    Result<void> awaitTurn(bool mayBeOwn);
    bool noteFencing(const Error& error) { return m_turn.noteFencing(error); }
    /// Call it each time after the producer has fenced all others. It drops a portion that was not committed.
    Result<void> readRecord();

    /// Takes a letter as the dead-letter topic has it. It may be called beside awaitTurn() and readRecord().
    void noteLetter(const client::Record& letter);
    /// Whether the letter has been sent since the plan, so that the run passes over it. notes() then says by whom.
    bool wasSent(int partition, qint64 offset);
    /// Call it once for each message that the sender has taken.
    void noteSent(int partition, qint64 offset, bool isRepaired);
    /// Waits for the offsets of the portion's messages, and adds their entries to it.
    Result<void> write(sending::Sender& sender);
    /// Call it when the portion is committed.
    Result<void> finishPortion();
    /// Call it when the target's position shows that the last portion was committed, although its commit has failed.
    Result<void> finishRecoveredPortion();

    /// Whether the shared record and fencing have kept others from sending the same letters.
    [[nodiscard]] bool isExclusive() const { return m_keeping.isShared && m_prepared.transactional; }
    [[nodiscard]] QStringList notes() const;

private:
    using Place = std::pair<int, qint64>;
    struct NotedLetter {
        deadletters::LetterIdentity identity;
        QString group;
        bool isRepaired = false;
    };

    Result<void> createRecordTopic();
    Result<deadletters::SharedEntries> readToEnd();
    Result<void> readExtents();
    Result<void> takeEditedLetter();
    [[nodiscard]] QList<deadletters::ResendEntry> entriesAt(const QList<client::StoredAt>& places) const;

    const client::ApprovedPlan& m_plan;
    const Prepared& m_prepared;
    ReplayControl& m_control;
    RunProgress& m_progress;
    ResendTurn m_turn;
    ResendPlan m_keeping;
    const deadletters::LetterTopic m_topic;
    deadletters::ResendRecord m_record;
    QList<qint64> m_firsts, m_ends; ///< Of each partition of the dead-letter topic.
    QByteArrayList m_expired;       ///< The next portion deletes these entries.
    QHash<Place, NotedLetter> m_noted;
    QList<NotedLetter> m_portion;
    QList<deadletters::ResendEntry> m_written; ///< The entries of the portion.
    QMap<QString, QSet<Place>> m_sentByOthers; ///< By their sender.
    QStringList m_notes;
};

} // namespace models::replay
