// Joins the parts of a run: RunInput reads, MessageStep handles each message, RunTarget commits, and a RunLedger keeps
// the account.

#include "models/replay/replay_run.h"

#include "models/base/format.h"
#include "models/replay/letters/resend_run.h"
#include "models/replay/replay_ranges.h"
#include "models/replay/run/message_step.h"
#include "models/replay/run/run_input.h"
#include "models/replay/run/run_ledger.h"
#include "models/replay/run/send_window.h"
#include "models/replay/text.h"
#include "models/replay/topic_source.h"
#include "models/sending/batch_gate.h"
#include "models/wire/shared_connections.h"

#include <QDateTime>
#include <algorithm>

namespace models::replay {
namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr auto kOvertimeMax = 4s; ///< A batch that the rate limit holds up may prolong its portion by so much.
constexpr qint64 kScaleMax = 16;  ///< A transaction holds at most so many times kChunkMessages and kChunkBytes.
constexpr qint64 kPortionMessagesMax = (kScaleMax + 1) * kChunkMessages; ///< A whole batch can exceed that.
constexpr int kAttemptsMax = 5;
constexpr int kFencingsMax = 10; ///< In a row, by other runs that send letters of the same topic.

/// The messages between two commits.
struct Portion {
    qint64 messagesMax = 0;
    qint64 bytesMax = 0;
    Clock::duration timeMax{};
    Clock::time_point began = Clock::now();
    qint64 messages = 0;
    qint64 bytes = 0;
    qint64 firstSentMs = 0;
    bool isCut = false; ///< It has ended within a batch, whose rest has to be read again.

    [[nodiscard]] Clock::time_point end() const { return began + timeMax; }
    [[nodiscard]] bool hasRoom() const {
        return !isCut && messages < messagesMax && bytes < bytesMax && Clock::now() < end();
    }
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
        , m_target(plan, context, m_prepared, control, m_progress) {
        const RunLedger::Parts parts{m_prepared, m_target, m_progress, control, m_arrived, m_cursor.positions()};
        m_ledger = m_order.canBeReadAgain() ? storedLedger(parts, store) : oneTimeLedger(parts, context);
        if (m_prepared.resend) {
            m_resend.emplace(plan, m_prepared, store, control, m_progress);
            m_input.letters().setListener([this](const client::Record& letter) { m_resend->noteLetter(letter); });
        }
    }

    Result<Report> operator()() {
        // A long replay keeps its fetches from holding up its other requests.
        const wire::SharedConnections::Use use(m_target.isShort() ? wire::SharedConnections::current() : nullptr);
        auto outcome = m_ledger->close(carryOut());
        if (m_ledger->hasBegun())
            m_progress.setPhase(Progress::Phase::Over);
        return outcome;
    }

private:
    Result<Report> carryOut() {
        m_tally = TRY(m_ledger->open());
        TRY(start());
        if (TRY(m_input.extendIfReleased()))
            TRY(openInput());
        TRY(m_input.letters().findNewerValues(m_prepared, m_cursor.left(), m_control));
        m_input.resetTimeout();
        TRY(sendAll());
        TRY(sendHeldBack());
        m_progress.setPhase(Progress::Phase::Finishing);
        markArrived();
        return makeReport();
    }

    /// Opens both sides, and finds out where to start.
    Result<void> start() {
        // A failure may have left half a portion, as a crash does.
        const bool crashed = m_prepared.earlier && m_prepared.earlier->state != ReplayState::Stopped;
        m_cursor.setPositions(m_prepared.positions);
        markArrived();
        std::future<void> firstRead; // It runs while the transaction starts.
        if (m_target.isShort()) {
            TRY(openSource());
            firstRead = wire::sideBySide([this] { m_input.readFirstBatch(); });
        }
        TRY(openTarget(crashed, crashed));
        m_hasAborted = crashed && m_prepared.transactional;
        if (crashed && !m_prepared.transactional)
            noteInterruption();
        m_sentBefore = m_tally.sent;
        markArrived();
        TRY(m_ledger->begin());
        if (!firstRead.valid())
            return openSource();
        firstRead.get();
        return m_cursor.positions() == m_prepared.positions ? Result<void>() : m_input.restart();
    }

    Result<void> openSource() {
        TRY(m_step.open(m_plan));
        return openInput();
    }

    Result<void> openInput() {
        auto gate = TRY(m_target.batchGate());
        return m_input.open(!m_target.isShort(), std::move(gate));
    }

    /// Opens or replaces the producer, and goes back to what has arrived. The caller restarts the input.
    Result<void> openTarget(bool crashed, bool mayHaveOpenTransaction) {
        if (m_resend)
            TRY(m_resend->awaitTurn(mayHaveOpenTransaction));
        TRY(m_target.open(m_ledger->hasBegun()));
        if (m_resend)
            TRY(m_resend->readRecord());
        m_cursor.setPositions(m_arrived.positions);
        m_tally = m_arrived.tally;
        if (m_prepared.transactional)
            TRY(takeCommittedPosition(crashed));
        if (m_resend && m_tally.sent > m_arrived.tally.sent)
            TRY(m_resend->finishRecoveredPortion());
        markArrived();
        return {};
    }

    Result<void> takeCommittedPosition(bool crashed) {
        if (const auto found = TRY(m_target.committedPosition())) {
            m_cursor.setPositions(found->positions);
            m_tally.sent = found->tally.sent;
            m_tally.bytes = found->tally.bytes;
            if (m_order.job == 0)
                m_order.job = found->job;
        } else if (m_tally.sent > 0 && offsetsLeft() > 0) {
            // A group's offsets expire after offsets.retention.minutes. This machine is at most one portion behind.
            if (crashed)
                m_tally.repeatedMax += std::min(kPortionMessagesMax, offsetsLeft());
            return m_ledger->noteLostPosition();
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
                return std::unexpected(m_ledger->explain(recovered.error(), mayPortionHaveArrived()));
            }
        }
        return {};
    }

    /// Sends what open transactions release within a few seconds.
    Result<void> sendHeldBack() {
        while (!m_prepared.heldBack.isEmpty() && !m_control.stopping()) {
            m_progress.setWaiting(Text::tr("a transaction is open in %1").arg(m_order.sourceTopic));
            const bool isReleased = TRY(m_input.awaitHeldBack());
            m_progress.endWaiting();
            if (!isReleased)
                break;
            TRY(openInput());
            TRY(sendAll());
        }
        return {};
    }

    /// Prepares another attempt at a portion that has failed, if that cannot repeat a message.
    Result<void> recover(const Error& error, int failures) {
        if (!m_order.canBeReadAgain() && m_arrived.tally.sent > 0) // The source has not kept this portion.
            return std::unexpected(error);
        if (m_resend && failures < kFencingsMax && m_resend->noteFencing(error)) {
            m_hasAborted = m_hasAborted || (m_target.hasOpenPortion() && !m_target.sender().arrivals().isEmpty());
        } else if (!m_target.giveUpIdempotence(error)) {
            // librdkafka takes over from a commit that Samsa's own producer has failed at, whatever the cause.
            const bool ownCommitFailed = m_target.giveUpOwnProducer() && m_tally.sent != m_arrived.tally.sent &&
                                         error.code != ErrorCode::ChangedMeanwhile;
            const bool mayPass = ownCommitFailed || (mayPassByItself(error) && error.code != ErrorCode::Storage);
            if (!m_prepared.transactional || !m_target.hasOpenPortion() || m_step.hasRefused() || !mayPass ||
                failures >= kAttemptsMax) {
                m_target.abort();
                return std::unexpected(error);
            }
            m_hasAborted = true;
            m_scale = 1;
            m_window.noteFailure();
            m_progress.setWaiting(error.toString());
            m_control.waitFor(500ms * failures);
        }
        m_ledger->notePortionRepeated();
        TRY(openTarget(false, true));
        TRY(m_input.letters().findNewerValues(m_prepared, m_cursor.left(), m_control));
        m_progress.endWaiting();
        return m_input.restart();
    }

    /// Part of a portion that has failed may have arrived, unless it was a transaction that never got to its commit.
    [[nodiscard]] bool mayPortionHaveArrived() const {
        return m_target.hasOpenPortion() && (!m_prepared.transactional || m_tally.sent != m_arrived.tally.sent);
    }

    [[nodiscard]] Portion newPortion() const {
        // It fits the producer's queue, so sending never waits. The first one is small, because the source has to keep
        // it until the target has accepted the producer.
        if (!m_order.canBeReadAgain())
            return {m_arrived.tally.sent == 0 ? 2'000 : 160'000, 48 << 20, 250ms};
        return {m_prepared.transactional ? m_scale * kChunkMessages : kPlainChunkMessages, m_scale * kChunkBytes, 1s};
    }

    /// Reads, sends and commits one portion.
    Result<void> sendPortion() {
        m_progress.setPhase(Progress::Phase::Sending);
        Portion portion = newPortion();
        const auto filled = fill(portion);
        if (!filled && m_order.canBeReadAgain()) // Otherwise the messages before the failure still have to arrive.
            return filled;
        if (m_target.hasOpenPortion())
            TRY(commit(portion));
        else
            m_arrived.positions = m_cursor.positions();
        TRY(filled);
        return portion.isCut || m_cursor.shouldJump() ? m_input.restart() : Result<void>();
    }

    Result<void> fill(Portion& portion) {
        while (portion.hasRoom() && m_cursor.isReading() && !m_cursor.shouldJump() && !m_control.stopping() &&
               !m_control.paused()) {
            const int recordsMax = awaitNextBatch(portion);
            if (recordsMax == 0)
                continue;
            // A pause in lines that come as they are written ends the portion, so that they are sent at once.
            const bool endsAtPause = !m_order.canBeReadAgain() && portion.messages > 0;
            const auto batch = TRY(m_input.poll(recordsMax, endsAtPause ? 5ms : 100ms));
            portion.isCut = !batch;
            if (batch)
                TRY(sendBatch(*batch, portion));
            if (batch && endsAtPause && batch->records.isEmpty())
                break;
        }
        return {};
    }

    /// Returns how many messages to read now. New messages carry the time at which they are made, so under a rate
    /// limit they are read only when they are due.
    int awaitNextBatch(const Portion& portion) {
        const qint64 room = std::min<qint64>(1000, portion.messagesMax - portion.messages);
        const qint64 rate = m_control.rate();
        if (rate == 0 || m_order.canBeReadAgain())
            return static_cast<int>(room);
        const auto now = Clock::now();
        if (m_throttle.due() <= now)
            return static_cast<int>(std::clamp<qint64>(rate / 100, 1, room));
        m_control.waitFor(
            std::chrono::ceil<std::chrono::milliseconds>(std::min(m_throttle.due(), portion.end()) - now));
        return 0;
    }

    Result<void> sendBatch(const Source::Batch& batch, Portion& portion) {
        if (batch.whole)
            return forward(*batch.whole, portion);
        for (const auto& record : batch.records) {
            portion.isCut = TRY(isTargetSlow(portion)) || mustCut(portion);
            if (portion.isCut)
                return {};
            if (!m_cursor.isReading(record.partition))
                continue;
            if (m_cursor.wants(record.partition, record.offset) && !passesOver(record))
                TRY(sendMessage(record, portion));
            m_cursor.moveTo(record.partition, record.offset + 1);
        }
        for (const auto& [partition, end] : batch.endOffset.asKeyValueRange())
            m_cursor.reachEnd(partition, end);
        return {};
    }

    /// A colleague's resend also looks like a newer value, so the record of resends is checked first.
    bool passesOver(const client::Record& record) {
        return m_resend && (m_resend->wasSent(record.partition, record.offset) || m_input.letters().passesOver(record));
    }

    /// Waits for the target if the portion has filled the window. If that takes long, the portion has to end.
    Result<bool> isTargetSlow(const Portion& portion) {
        if (!m_window.isFull(portion.bytes) || !m_order.canBeReadAgain())
            return false;
        const auto before = Clock::now();
        TRY(m_target.sender().flush(m_prepared.transactional ? 60s : 320s));
        return m_window.noteAcknowledged(portion.bytes, Clock::now() - before);
    }

    /// At a slow rate a batch takes long, and a transaction must end long before its coordinator aborts it.
    [[nodiscard]] bool mustCut(const Portion& portion) {
        if (m_control.stopping() || m_control.paused())
            return true;
        constexpr qint64 kMessagesPerLook = 64; // Reading the clock for each message would slow a fast run.
        const bool isLimited = m_control.rate() > 0;
        if (portion.messages == 0 || (!isLimited && portion.messages % kMessagesPerLook != 0))
            return false;
        return Clock::now() >= portion.end() + kOvertimeMax || (isLimited && m_target.sender().isLocked());
    }

    Result<void> beginIfEmpty(Portion& portion) {
        if (portion.messages > 0)
            return {};
        portion.firstSentMs = QDateTime::currentMSecsSinceEpoch();
        return m_target.begin();
    }

    Result<void> forward(const sending::PassedBatch& passed, Portion& portion) {
        // A rate limit counts single messages, and those are what the input has after its restart.
        portion.isCut = m_control.rate() > 0;
        if (portion.isCut)
            return {};
        TRY(beginIfEmpty(portion));
        TRY(m_target.sender().forward(passed));
        portion.messages += passed.batch().count;
        portion.bytes += passed.contentBytes();
        m_cursor.moveTo(passed.batch().partition, passed.batch().next());
        TRY(isTargetSlow(portion)); // A long wait has used up the portion's time.
        return {};
    }

    Result<void> sendMessage(const client::Record& record, Portion& portion) {
        TRY(m_step.checkMask(record));
        awaitTurn();
        if (m_resend && TRY(m_input.letters().passesOverNow(record)))
            return {};
        TRY(beginIfEmpty(portion));
        const auto bytes = m_step.send(record, m_input.source().placeOf(record));
        if (!bytes) {
            m_cursor.moveTo(record.partition, record.offset); // The account then begins with this very message.
            return std::unexpected(bytes.error());
        }
        m_ledger->noteSent(record.offset);
        if (m_resend)
            m_resend->noteSent(record.partition, record.offset, m_step.wasEdited());
        portion.bytes += *bytes;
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
        TRY(m_ledger->checkTarget());
        m_tally.sent += portion.messages;
        m_tally.bytes += portion.bytes;
        if (!m_target.sender().idempotent())
            noteUnseenRetries(portion.messages);
        if (m_resend)
            TRY(m_resend->write(m_target.sender()));
        const auto before = Clock::now();
        const auto arrivals = TRY(m_target.commit({m_cursor.positions(), m_tally, m_order.job}));
        m_window.noteAcknowledged(portion.bytes, Clock::now() - before);
        if (m_resend)
            TRY(m_resend->finishPortion());
        for (const auto& [partition, arrival] : arrivals.asKeyValueRange())
            m_arrivals[partition].add(arrival);
        m_progress.countPortion(portion.messages);
        m_arrived = {m_cursor.positions(), m_tally};
        TRY(m_ledger->noteArrived(arrivals, portion.firstSentMs));
        m_progress.setArrived(m_arrived);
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

    [[nodiscard]] qint64 offsetsLeft() const { return offsetCountOf(leftOf(m_order.ranges, m_cursor.positions())); }

    Report makeReport() {
        Report report;
        report.replayId = m_order.id;
        report.finished = offsetsLeft() == 0;
        report.leftOut = m_prepared.leftOut() + m_input.letters().leftOut();
        if (!m_prepared.heldBack.isEmpty() && !m_control.stopping())
            report.leftOut.append(heldBackText(m_order.sourceTopic, m_prepared.heldBack) + u' ' +
                                  Text::tr("When the transaction has ended, the same request sends the rest."));
        report.tally = m_tally;
        report.arrivals = m_arrivals;
        report.sentNow = m_tally.sent - m_sentBefore;
        report.transactional = m_prepared.transactional;
        report.mayRepeatOthers = m_resend && !m_resend->isExclusive();
        report.elapsedMs = m_progress.elapsedMs();
        report.notes = m_notes + m_target.sender().notes() + m_target.sender().keyNotes() + m_step.notes() +
                       m_input.letters().notes();
        if (m_resend)
            report.notes += m_resend->notes();
        if (m_hasAborted)
            report.notes.append(
                Text::tr("Sending was interrupted. Consumers with isolation.level=read_uncommitted, the default in "
                         "Java clients, also read the aborted transaction, so they may see some messages twice."));
        return report;
    }

    const client::ApprovedPlan& m_plan;
    Prepared m_prepared;
    Order& m_order = m_prepared.order;
    ReplayStore& m_store;
    ReplayControl& m_control;
    RunProgress m_progress;
    RunTarget m_target;
    RunInput m_input{m_prepared, m_store, m_control};
    RangeCursor& m_cursor = m_input.cursor(); ///< It is past what has been handed to the producer.
    MessageStep m_step{m_prepared, m_store, m_target.sender()};
    std::unique_ptr<RunLedger> m_ledger;
    std::optional<ResendRun> m_resend;
    Throttle m_throttle;
    SendWindow m_window;
    Tally m_tally;            ///< It includes the portion that is being committed.
    TargetPosition m_arrived; ///< What the target has acknowledged.
    client::Arrivals m_arrivals;
    QStringList m_notes;
    qint64 m_sentBefore = 0;
    qint64 m_scale = 1;        ///< The size of the next transaction, in units of kChunkMessages and kChunkBytes.
    bool m_hasAborted = false; ///< A crash or a failure may have aborted a transaction with messages.
};

} // namespace

bool mayPassByItself(const Error& error) {
    // The brokers will judge the same batch alike next time.
    constexpr int kRecordListTooLarge = 18, kInvalidTimestamp = 32, kPolicyViolation = 44;
    const auto isIn = [](auto value, std::initializer_list<decltype(value)> all) {
        return std::ranges::count(all, value) > 0;
    };
    using enum ErrorCode;
    return isIn(error.code, {TimedOut, Unreachable, Busy, Storage, Internal, Refused}) &&
           !isIn(error.kafkaCode, {kRecordListTooLarge, kInvalidTimestamp, kPolicyViolation});
}

Result<Report> runTopic(const client::ApprovedPlan& plan, operations::Context& context, Prepared prepared,
                        ReplayStore& store, ReplayControl& control, const Progress& others) {
    return Run(plan, context, std::move(prepared), store, control, others)();
}

} // namespace models::replay
