// The ledger of a source that can be read again. It keeps the run's position and state in samsa.db, and compares them
// with the target.

#include "models/base/format.h"
#include "models/base/reason.h"
#include "models/replay/arrival_log.h"
#include "models/replay/earlier_imports.h"
#include "models/replay/run/run_ledger.h"
#include "models/replay/run/target_watch.h"
#include "models/replay/text.h"
#include "models/wire/shared_connections.h"

#include <QDateTime>
#include <QLockFile>
#include <cerrno>

namespace models::replay {
namespace {

class StoredLedger final : public RunLedger {
public:
    StoredLedger(const Parts& parts, ReplayStore& store)
        : m_run(parts)
        , m_store(store) {}

    Result<Tally> open() override {
        TRY(takeLock());
        m_watch.askForStart();
        if (!m_prepared.earlier)
            return Tally();
        // Between the plan and the lock, another process may have continued it.
        const auto stored = TRY(m_store.find(m_order.id));
        if (!stored || stored->state == ReplayState::Done)
            return fail(ErrorCode::ChangedMeanwhile, Text::tr("replay %1").arg(m_order.id),
                        Text::tr("another process has already finished it"));
        m_prepared.earlier = stored;
        m_prepared.positions = stored->positions;
        TRY(m_store.setState(m_order.id, ReplayState::Running));
        TRY(m_store.setRate(m_order.id, m_order.messagesPerSecond));
        TRY(m_store.setOptions(m_order));
        m_hasBegun = true;
        return stored->tally;
    }

    /// A new run is stored only now. A refused one must not take the name, and one whose target has no transactions
    /// can still be asked to do without.
    Result<void> begin() override {
        m_watch.start(m_run.arrived.tally.sent);
        // The next crash must lose neither the position that the target has named nor the count of repeats.
        TRY(m_hasBegun ? checkpoint() : m_store.begin(m_order, m_order.request, m_prepared.transactional));
        m_hasBegun = m_isSending = true;
        if (m_order.file.isEmpty())
            return {};
        return adoptInput(m_prepared, m_run.arrived.positions.value(0, 1) - 1, m_store);
    }

    Result<void> noteLostPosition() override {
        constexpr qint64 kPositionKeptMs = 24LL * 3'600'000; // No cluster is expected to drop it sooner.
        TRY(m_watch.compare(m_run.arrived.tally.sent));
        const bool mayHaveExpired =
            !m_isSending && m_prepared.earlier &&
            m_prepared.earlier->updatedMs + kPositionKeptMs < QDateTime::currentMSecsSinceEpoch();
        if (mayHaveExpired)
            m_expiryNote =
                Text::tr("The position saved on the target has expired, so the one saved on this machine was used.");
        else
            m_doubt = Text::tr("The target has lost the position of this run. If it was rewound, it may also have "
                               "lost the messages that arrived before that (%1).")
                          .arg(format::count(m_run.arrived.tally.sent));
        return {};
    }

    Result<void> checkTarget() override { return m_watch.compareIfDue(m_run.arrived.tally.sent); }

    [[nodiscard]] bool hasBegun() const override { return m_hasBegun; }

    Result<void> noteArrived(const client::Arrivals& arrivals, qint64 firstSentMs) override {
        TRY(checkpoint());
        logForTraces(arrivals, firstSentMs);
        return {};
    }

    [[nodiscard]] Error explain(Error error, bool mayHaveArrived) const override {
        if (m_watch.hasFoundLoss())
            return error;
        const qint64 sent = m_run.arrived.tally.sent + m_run.progress.sentToOtherTopics();
        const QString arrivals =
            sent == 0 ? (mayHaveArrived ? Text::tr("Some messages may have arrived.") : Text::tr("No message arrived."))
            : mayHaveArrived ? Text::tr("Messages that arrived before that: at least %1.").arg(format::count(sent))
                             : Text::tr("Messages that arrived before that: %1.").arg(format::count(sent));
        error.why += QLatin1String(error.why.endsWith(u'.') || error.why.endsWith(u'。') ? " " : ". ") + arrivals;
        return error;
    }

    Result<Report> close(Result<Report> report) override {
        if (report)
            if (const auto stored = storeEnd(*report); !stored)
                report = std::unexpected(stored.error());
        if (!report && m_hasBegun)
            (void)m_store.setState(m_order.id, ReplayState::Failed, Reason::inEnglish(report.error().toString()));
        m_lock.unlock();
        return report;
    }

private:
    Result<void> takeLock() {
        m_lock.setStaleLockTime(0); // It is held as long as its process lives.
        if (m_lock.tryLock(0))
            return {};
        const int reason = errno;
        const QString what = Text::tr("replay %1").arg(m_order.id);
        if (m_lock.error() == QLockFile::LockFailedError)
            return fail(ErrorCode::Busy, what, Text::tr("another process is running it"));
        return fail(ErrorCode::Storage, what,
                    Text::tr("cannot write %1: %2").arg(m_store.lockPath(m_order.id), qt_error_string(reason)));
    }

    /// Stores what has arrived, and the rate limit if the user has changed it.
    Result<void> checkpoint() {
        if (const qint64 rate = m_run.control.rate(); std::exchange(m_storedRate, rate) != rate)
            TRY(m_store.setRate(m_order.id, rate));
        TRY(m_store.checkpoint(m_order.id, m_run.arrived.positions, m_run.arrived.tally));
        if (std::exchange(m_storedMarks, m_order.decided.targetMarks) != m_order.decided.targetMarks)
            TRY(m_store.setOptions(m_order));
        return {};
    }

    /// Messages from a file or another cluster repeat nothing here, so a trace can go by their own timestamps.
    void logForTraces(const client::Arrivals& arrivals, qint64 firstSentMs) {
        if (!m_prepared.withinCluster || !m_order.file.isEmpty())
            return;
        const bool goesBack = m_prepared.goesBack();
        QList<LoggedArrival> logged;
        for (const auto& [place, offsets] : arrivals.asKeyValueRange())
            logged.append({place, offsets, m_order.sourceTopic, goesBack, firstSentMs,
                           QDateTime::currentMSecsSinceEpoch(),
                           (goesBack ? m_prepared.originals.value(place.topic) : m_prepared.target).topicId});
        (void)logArrivals(m_store.database(), m_prepared.target.clusterId, logged); // The messages have arrived anyway.
    }

    /// It fails if the target lacks what it has acknowledged.
    Result<void> compareWithTarget(Report& report) {
        auto position = wire::sideBySide([this, tally = report.tally] { return m_run.target.holdsPosition(tally); });
        auto firsts = wire::sideBySide(
            [this] { return m_prepared.goesBack() ? EndOffsets() : startOffsetsOfTarget(m_prepared); });
        const bool hasMessages = TRY(m_watch.compare(report.tally.sent, report.arrivals));
        const bool hasPosition = TRY(position.get());
        const bool hasDeleted = TargetMarks::fromText(m_order.decided.targetMarks).showDeletion(firsts.get());
        report.isConfirmed = hasMessages && hasPosition && !hasDeleted && m_expiryNote.isEmpty() && m_doubt.isEmpty();
        if (hasDeleted)
            report.notes.append(Text::tr("A purge or retention has deleted messages that arrived in %1 after sending "
                                         "began. They are not sent again.")
                                    .arg(m_order.targetTopic));
        if (!m_expiryNote.isEmpty())
            report.notes.append(m_expiryNote);
        if (!m_doubt.isEmpty())
            report.leftOut.append(m_doubt);
        return {};
    }

    Result<void> storeEnd(Report& report) {
        TRY(compareWithTarget(report));
        TRY(checkpoint());
        // The position of a named replay stays, because another computer may repeat the command.
        if (report.finished && m_prepared.transactional && !m_order.named && m_order.id.startsWith(u"r-"))
            if (const QString problem = m_run.target.forgetPosition(); !problem.isEmpty())
                report.notes.append(problem);
        // This comes last. Until then the same request continues this replay, and afterwards it starts a new one.
        const bool isDone = report.finished && m_order.decided.group.isEmpty(); // run() ends a group as a whole.
        return m_store.setState(m_order.id, isDone ? ReplayState::Done : ReplayState::Stopped);
    }

    const Parts m_run;
    ReplayStore& m_store;
    Prepared& m_prepared = m_run.prepared;
    const Order& m_order = m_prepared.order;
    QLockFile m_lock{m_store.lockPath(m_order.id)};
    qint64 m_storedRate = m_order.messagesPerSecond;
    TargetWatch m_watch{m_prepared};
    QString m_storedMarks = m_order.decided.targetMarks;
    QString m_expiryNote;
    QString m_doubt; ///< Says why messages that had arrived may be missing.
    bool m_hasBegun = false;
    bool m_isSending = false; ///< This run is past its start.
};

} // namespace

std::unique_ptr<RunLedger> storedLedger(const RunLedger::Parts& parts, ReplayStore& store) {
    return std::make_unique<StoredLedger>(parts, store);
}

} // namespace models::replay
