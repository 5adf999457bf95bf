// Joins the parts of a run: RunInput reads, MessageStep handles each message, and RunTarget commits.

#include "models/replay/replay_run.h"

#include "models/base/format.h"
#include "models/base/reason.h"
#include "models/replay/arrival_log.h"
#include "models/replay/message_step.h"
#include "models/replay/replay_ranges.h"
#include "models/replay/run_input.h"
#include "models/replay/run_target.h"
#include "models/replay/text.h"
#include "models/replay/topic_source.h"
#include "models/wire/shared_connections.h"

#include <QDateTime>
#include <QLockFile>
#include <algorithm>
#include <cerrno>

namespace models::replay {
namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr auto kChunkTime = 1s;
constexpr auto kSlowChunkTime = 4s; ///< A batch that the rate limit holds up may take so much longer.
constexpr qint64 kScaleMax = 16;    ///< A transaction holds at most so many times kChunkMessages and kChunkBytes.
constexpr int kAttemptsMax = 5;

/// The messages between two commits.
struct Portion {
    qint64 messages = 0;
    qint64 bytes = 0;
    Clock::time_point began = Clock::now();
    qint64 firstSentMs = 0;
    bool isCut = false; ///< It has ended within a batch, whose rest has to be read again.
};

/// Sends the messages of one topic.
class Run {
public:
    Run(const client::ApprovedPlan& plan, operations::Context& context, Prepared prepared, ReplayStore& store,
        ReplayControl& control, Progress others)
        : m_plan(plan)
        , m_prepared(std::move(prepared))
        , m_store(store)
        , m_control(control)
        , m_progress(control, m_order, std::move(others))
        , m_target(plan, context, m_prepared, control, m_progress) {}

    Result<Report> operator()() {
        // A long replay keeps its fetches from holding up its other requests.
        const wire::SharedConnections::Use use(m_target.isShort() ? wire::SharedConnections::current() : nullptr);
        auto outcome = carryOut();
        if (m_hasBegun) {
            if (!outcome)
                (void)m_store.setState(m_order.id, ReplayState::Failed, Reason::inEnglish(outcome.error().toString()));
            m_progress.setPhase(Progress::Phase::Over);
        }
        return outcome;
    }

private:
    Result<Report> carryOut() {
        QLockFile lock(m_store.lockPath(m_order.id));
        TRY(takeLock(lock));
        if (m_prepared.earlier)
            TRY(resume());
        TRY(start());
        TRY(sendAll());
        TRY(sendHeldBack());
        return finish();
    }

    Result<void> takeLock(QLockFile& lock) const {
        lock.setStaleLockTime(0); // It is held as long as its process lives.
        if (lock.tryLock(0))
            return {};
        const int reason = errno;
        const QString what = Text::tr("replay %1").arg(m_order.id);
        if (lock.error() == QLockFile::LockFailedError)
            return fail(ErrorCode::Busy, what, Text::tr("another process is running it"));
        return fail(ErrorCode::Storage, what,
                    Text::tr("cannot write %1: %2").arg(m_store.lockPath(m_order.id), qt_error_string(reason)));
    }

    Result<void> resume() {
        // Between the plan and the lock, another process may have continued it.
        const auto stored = TRY(m_store.find(m_order.id));
        if (!stored || stored->state == ReplayState::Done)
            return fail(ErrorCode::ChangedMeanwhile, Text::tr("replay %1").arg(m_order.id),
                        Text::tr("another process has already finished it"));
        m_prepared.earlier = stored;
        m_prepared.positions = stored->positions;
        m_tally = stored->tally;
        TRY(m_store.setState(m_order.id, ReplayState::Running));
        TRY(m_store.setRate(m_order.id, m_order.messagesPerSecond));
        TRY(m_store.setOptions(m_order));
        m_hasBegun = true;
        return {};
    }

    /// Opens both sides, and finds out where to start.
    Result<void> start() {
        // A failure may have left half a portion, as a crash does.
        const bool crashed = m_prepared.earlier && m_prepared.earlier->state != ReplayState::Stopped;
        m_cursor.setPositions(m_prepared.positions);
        markArrived();
        std::future<void> firstRead; // It goes on while the transaction starts.
        if (m_target.isShort()) {
            TRY(openSource());
            firstRead = wire::sideBySide([this] { m_input.readFirstBatch(); });
        }
        TRY(openTarget(crashed));
        // A refused replay must not take the name, and one whose target has no transactions can still do without.
        if (!m_hasBegun)
            TRY(m_store.begin(m_order, m_order.request, m_prepared.transactional));
        m_hasBegun = true;
        m_hasAborted = crashed && m_prepared.transactional;
        if (crashed && !m_prepared.transactional)
            noteInterruption();
        m_sentBefore = m_tally.sent;
        markArrived();
        if (!firstRead.valid())
            return openSource();
        firstRead.get();
        return m_cursor.positions() == m_prepared.positions ? Result<void>() : m_input.restart();
    }

    Result<void> openSource() {
        TRY(m_step.open(m_plan));
        return m_input.open(!m_target.isShort());
    }

    /// Opens or replaces the producer, and goes back to what has arrived. The caller restarts the input.
    Result<void> openTarget(bool crashed) {
        TRY(m_target.open(m_hasBegun));
        m_cursor.setPositions(m_arrived.positions);
        m_tally = m_arrived.tally;
        if (m_prepared.transactional)
            TRY(takeCommittedPosition(crashed));
        markArrived();
        return {};
    }

    Result<void> takeCommittedPosition(bool crashed) {
        if (const auto found = TRY(m_target.committedPosition())) {
            auto positions = m_cursor.positions();
            positions.insert(found->positions);
            m_cursor.setPositions(positions);
            m_tally.sent = found->tally.sent;
            m_tally.bytes = found->tally.bytes;
            if (m_order.job == 0)
                m_order.job = found->job;
        } else if (m_tally.sent > 0 && offsetsLeft() > 0) {
            // A group's offsets expire after offsets.retention.minutes. This machine is at most one portion behind.
            if (crashed)
                m_tally.repeatedMax += std::min(kScaleMax * kChunkMessages, offsetsLeft());
            m_notes.append(
                crashed
                    ? Text::tr("The position saved on the target has expired, so the one saved on this machine was "
                               "used. The last batch may have arrived twice.")
                    : Text::tr(
                          "The position saved on the target has expired, so the one saved on this machine was used."));
        }
        return {};
    }

    void noteInterruption() {
        m_tally.repeatedMax += std::min(kPlainChunkMessages, offsetsLeft());
        m_notes.append((m_tally.repeatedMax == 1
                            ? Text::tr("It was interrupted before: up to %1 message may have arrived twice.")
                            : Text::tr("It was interrupted before: up to %1 messages may have arrived twice."))
                           .arg(format::count(m_tally.repeatedMax)));
    }

    Result<void> sendAll() {
        int failures = 0;
        while (!m_cursor.left().isEmpty() && !m_control.stopping()) {
            if (m_control.paused()) {
                m_progress.setPhase(Progress::Phase::Paused);
                m_control.waitWhilePaused();
                m_input.resetTimeout();
            } else if (const auto sent = sendPortion()) {
                failures = 0;
            } else if (const auto recovered = recover(sent.error(), ++failures); !recovered) {
                return std::unexpected(withArrivals(recovered.error()));
            }
        }
        return {};
    }

    /// Sends what open transactions release within a few seconds.
    Result<void> sendHeldBack() {
        while (!m_prepared.heldBack.isEmpty() && !m_control.stopping()) {
            m_progress.setWaiting(Text::tr("a transaction is open in %1").arg(m_order.sourceTopic));
            const bool isReleased = TRY(m_input.awaitHeldBack(m_control));
            m_progress.endWaiting();
            if (!isReleased)
                break;
            TRY(m_input.open(!m_target.isShort()));
            TRY(sendAll());
        }
        return {};
    }

    /// Prepares another attempt at a portion that has failed, if that cannot repeat a message.
    Result<void> recover(const Error& error, int failures) {
        if (!m_target.giveUpIdempotence(error)) {
            const bool shortCommitFailed = m_target.giveUpShortTransaction() && m_tally.sent != m_arrived.tally.sent;
            const bool mayPass = shortCommitFailed || error.code == ErrorCode::TimedOut ||
                                 error.code == ErrorCode::Unreachable || error.code == ErrorCode::Internal ||
                                 error.code == ErrorCode::Refused;
            if (!m_prepared.transactional || !m_target.hasOpenPortion() || m_step.hasRefused() || !mayPass ||
                failures >= kAttemptsMax) {
                m_target.abort();
                return std::unexpected(error);
            }
            m_hasAborted = true;
            m_scale = 1;
            m_progress.setWaiting(error.toString());
            m_control.waitFor(500ms * failures);
        }
        TRY(openTarget(false));
        m_progress.endWaiting();
        return m_input.restart();
    }

    /// Adds how many messages arrived before the failure.
    [[nodiscard]] Error withArrivals(Error error) const {
        const qint64 sent = m_arrived.tally.sent + m_progress.sentToOtherTopics();
        // Part of the last portion may have arrived, unless it was a transaction that never got to its commit.
        const bool isExact =
            !m_target.hasOpenPortion() || (m_prepared.transactional && m_tally.sent == m_arrived.tally.sent);
        const QString arrivals =
            sent == 0 ? (isExact ? Text::tr("No message arrived.") : Text::tr("Some messages may have arrived."))
            : isExact ? Text::tr("Messages that arrived before that: %1.").arg(format::count(sent))
                      : Text::tr("Messages that arrived before that: at least %1.").arg(format::count(sent));
        error.why += QLatin1String(error.why.endsWith(u'.') || error.why.endsWith(u'。') ? " " : ". ") + arrivals;
        return error;
    }

    /// Reads, sends and commits one portion.
    Result<void> sendPortion() {
        m_progress.setPhase(Progress::Phase::Sending);
        Portion portion;
        const qint64 messagesMax = m_prepared.transactional ? m_scale * kChunkMessages : kPlainChunkMessages;
        while (portion.messages < messagesMax && portion.bytes < m_scale * kChunkBytes &&
               Clock::now() < portion.began + kChunkTime && m_cursor.isReading() && !m_cursor.shouldJump() &&
               !portion.isCut && !m_control.stopping() && !m_control.paused()) {
            const auto recordsMax = static_cast<int>(std::min<qint64>(1000, messagesMax - portion.messages));
            if (const auto batch = TRY(m_input.poll(recordsMax)))
                TRY(sendBatch(*batch, portion));
            else
                portion.isCut = true;
        }
        if (m_target.hasOpenPortion())
            TRY(commit(portion));
        else
            m_arrived.positions = m_cursor.positions();
        return portion.isCut || m_cursor.shouldJump() ? m_input.restart() : Result<void>();
    }

    Result<void> sendBatch(const Source::Batch& batch, Portion& portion) {
        for (const auto& record : batch.records) {
            portion.isCut = mustCut(portion);
            if (portion.isCut)
                return {};
            if (!m_cursor.isReading(record.partition))
                continue;
            if (m_cursor.wants(record.partition, record.offset))
                TRY(sendMessage(record, portion));
            m_cursor.moveTo(record.partition, record.offset + 1);
        }
        for (const auto& [partition, end] : batch.endOffset.asKeyValueRange())
            m_cursor.reachEnd(partition, end);
        return {};
    }

    /// At a slow rate a batch takes long, and a transaction must end long before its coordinator aborts it.
    [[nodiscard]] bool mustCut(const Portion& portion) {
        if (m_control.stopping() || m_control.paused())
            return true;
        return portion.messages > 0 && (Clock::now() >= portion.began + kChunkTime + kSlowChunkTime ||
                                        (m_control.rate() > 0 && m_target.sender().isLocked()));
    }

    Result<void> sendMessage(const client::Record& record, Portion& portion) {
        TRY(m_step.checkMask(record));
        if (portion.messages == 0) {
            TRY(m_target.begin());
            portion.firstSentMs = QDateTime::currentMSecsSinceEpoch();
        }
        awaitTurn();
        portion.bytes += TRY(m_step.send(record, m_input.source().placeOf(record)));
        ++portion.messages;
        return {};
    }

    /// Waits until the rate limit allows another message, or the run is stopped.
    void awaitTurn() {
        while (m_control.rate() > 0) {
            const auto wait = m_throttle.take(m_control.rate(), Clock::now());
            if (wait == Clock::duration::zero() ||
                !m_control.waitFor(std::chrono::ceil<std::chrono::milliseconds>(wait)))
                return;
        }
    }

    Result<void> commit(const Portion& portion) {
        m_tally.sent += portion.messages;
        m_tally.bytes += portion.bytes;
        if (!m_target.sender().idempotent())
            noteUnseenRetries(portion.messages);
        const auto arrivals = TRY(m_target.commit({m_cursor.positions(), m_tally, m_order.job}));
        for (const auto& [partition, arrival] : arrivals.asKeyValueRange())
            m_arrivals[partition].add(arrival);
        m_progress.countPortion(portion.messages);
        TRY(checkpoint());
        logForTraces(arrivals, portion);
        m_input.resetTimeout();
        // Nothing is sent during a commit, so the next transaction grows to two seconds' worth of data at the speed of
        // this one.
        const auto tookMs = std::max<qint64>(1, (Clock::now() - portion.began) / 1ms);
        if (m_prepared.transactional)
            m_scale = std::clamp<qint64>(portion.bytes * 2000 / tookMs / kChunkBytes, 1, kScaleMax);
        return {};
    }

    /// The count is stored with the position, so a later run of this replay reports it too.
    void noteUnseenRetries(qint64 messages) {
        // A crash may have counted these messages already.
        m_tally.repeatedMax += std::clamp<qint64>(m_order.offsetCount() - m_tally.repeatedMax, 0, messages);
        const QString note =
            Text::tr("Idempotence was turned off or refused by the target, so a retry may have repeated messages.");
        if (!m_notes.contains(note))
            m_notes.append(note);
    }

    /// Notes that everything up to the cursor has arrived.
    void markArrived() {
        m_arrived = {m_cursor.positions(), m_tally};
        m_progress.setArrived(m_arrived);
    }

    /// Stores what has arrived, and the rate limit if the user has changed it.
    Result<void> checkpoint() {
        const auto stored = m_store.checkpoint(m_order.id, m_cursor.positions(), m_tally);
        markArrived();
        if (const qint64 rate = m_control.rate(); std::exchange(m_storedRate, rate) != rate)
            TRY(m_store.setRate(m_order.id, rate));
        return stored;
    }

    /// Messages from a file or another cluster repeat nothing here, so a trace can go by their own timestamps.
    void logForTraces(const client::Arrivals& arrivals, const Portion& portion) {
        if (!m_prepared.withinCluster || !m_order.file.isEmpty())
            return;
        const bool goesBack = m_prepared.goesBack();
        QList<LoggedArrival> logged;
        for (const auto& [place, offsets] : arrivals.asKeyValueRange())
            logged.append({place, offsets, m_order.sourceTopic, goesBack, portion.firstSentMs,
                           QDateTime::currentMSecsSinceEpoch(),
                           (goesBack ? m_prepared.originals.value(place.topic) : m_prepared.target).topicId});
        (void)logArrivals(m_store.database(), m_prepared.target.clusterId, logged); // The messages have arrived anyway.
    }

    [[nodiscard]] qint64 offsetsLeft() const { return offsetCountOf(leftOf(m_order.ranges, m_cursor.positions())); }

    Report makeReport() {
        Report report;
        report.replayId = m_order.id;
        report.finished = offsetsLeft() == 0;
        report.leftOut = m_prepared.leftOut();
        if (!m_prepared.heldBack.isEmpty() && !m_control.stopping())
            report.leftOut.append(heldBackText(m_order.sourceTopic, m_prepared.heldBack) + u' ' +
                                  Text::tr("When the transaction has ended, the same request sends the rest."));
        report.tally = m_tally;
        report.arrivals = m_arrivals;
        report.sentNow = m_tally.sent - m_sentBefore;
        report.transactional = m_prepared.transactional;
        report.elapsedMs = m_progress.elapsedMs();
        report.notes = m_notes + m_target.sender().notes() + m_target.sender().keyNotes() + m_step.notes();
        if (m_hasAborted)
            report.notes.append(
                Text::tr("Sending was interrupted. Consumers with isolation.level=read_uncommitted, the default in "
                         "Java clients, also read the aborted transaction, so they may see some messages twice."));
        return report;
    }

    Result<Report> finish() {
        Report report = makeReport();
        m_progress.setPhase(Progress::Phase::Finishing);
        TRY(checkpoint());
        // The position of a named replay stays, because another computer may repeat the command.
        if (report.finished && m_prepared.transactional && !m_order.named)
            if (const QString problem = m_target.forgetPosition(); !problem.isEmpty())
                report.notes.append(problem);
        // This comes last. Until then the same request continues this replay, and afterwards it starts a new one.
        const bool isDone = report.finished && m_order.decided.group.isEmpty(); // run() ends a group as a whole.
        TRY(m_store.setState(m_order.id, isDone ? ReplayState::Done : ReplayState::Stopped));
        return report;
    }

    const client::ApprovedPlan& m_plan;
    Prepared m_prepared;
    Order& m_order = m_prepared.order;
    ReplayStore& m_store;
    ReplayControl& m_control;
    RunProgress m_progress;
    RunTarget m_target;
    RunInput m_input{m_prepared, m_store};
    RangeCursor& m_cursor = m_input.cursor(); ///< It is past what has been handed to the producer.
    MessageStep m_step{m_prepared, m_store, m_target.sender()};
    Throttle m_throttle;
    Tally m_tally;            ///< It includes the portion that is being committed.
    TargetPosition m_arrived; ///< What the target has acknowledged.
    client::Arrivals m_arrivals;
    QStringList m_notes;
    qint64 m_storedRate = m_order.messagesPerSecond;
    qint64 m_sentBefore = 0;
    qint64 m_scale = 1;        ///< The size of the next transaction, in units of kChunkMessages and kChunkBytes.
    bool m_hasBegun = false;   ///< The replay is stored.
    bool m_hasAborted = false; ///< A crash or a failure may have aborted a transaction with messages.
};

} // namespace

Result<Report> runTopic(const client::ApprovedPlan& plan, operations::Context& context, Prepared prepared,
                        ReplayStore& store, ReplayControl& control, const Progress& others) {
    return Run(plan, context, std::move(prepared), store, control, others)();
}

} // namespace models::replay
