#include "models/replay/replay_run.h"

#include "models/base/format.h"
#include "models/base/reason.h"
#include "models/replay/arrival_log.h"
#include "models/replay/copy_checks.h"
#include "models/replay/edit_preview.h"
#include "models/replay/replay_position.h"
#include "models/replay/replay_ranges.h"
#include "models/replay/target_topic.h"
#include "models/replay/text.h"
#include "models/replay/topic_source.h"
#include "models/sending/sender.h"
#include "models/wire/admin_client.h"
#include "models/wire/fetch_reader.h"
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
constexpr auto kSlowChunkTime = 4s; ///< more, for a batch that the rate holds up
constexpr qint64 kScaleMax = 16;    ///< A transaction holds at most so many times kChunkMessages and kChunkBytes.
constexpr auto kCommitTimeout = 60s;
constexpr auto kStartWaitMax = 60s;
constexpr auto kStartSlice = 2s; ///< of it, between two looks at whether it is still wished
constexpr auto kReadWaitMax = 120s;    ///< without a message although there are some
constexpr qint64 kJumpOffsets = 5'000; ///< a gap between ranges that is not read through
constexpr int kAttemptsMax = 5;
constexpr qint64 kShortMessagesMax = 100, kShortBytesMax = 256 << 10, kRecordOverheadBytes = 32;

/// Whether the replay is so small that connecting and starting a transaction take most of its time.
bool isShortReplay(const Prepared& prepared) {
    const Order& order = prepared.order;
    return prepared.transactional && !prepared.earlier && order.file.isEmpty() && order.messagesPerSecond == 0 &&
           order.offsetCount() <= kShortMessagesMax && prepared.messagesLeft &&
           prepared.source.sample.bytes <= kShortBytesMax;
}

/// A run: everything that one call of run() holds.
class Run {
public:
    Run(const client::ApprovedPlan& plan, operations::Context& context, Prepared prepared, ReplayStore& store,
        ReplayControl& control, Progress others)
        : m_prepared(std::move(prepared))
        , m_store(store)
        , m_control(control)
        , m_order(m_prepared.order)
        , m_others(std::move(others))
        , m_sender(plan, context, m_prepared.admissions) {}

    Result<Report> operator()(const client::ApprovedPlan& plan) {
        // A long replay keeps its fetches from holding up its other requests.
        const wire::SharedConnections::Use use(m_isShort ? wire::SharedConnections::current() : nullptr);
        auto outcome = carryOut(plan);
        if (m_begun) {
            if (!outcome)
                (void)m_store.setState(m_order.id, ReplayState::Failed, Reason::inEnglish(outcome.error().toString()));
            m_progress.phase = Progress::Phase::Over;
            tell();
        }
        return outcome;
    }

private:
    Result<Report> carryOut(const client::ApprovedPlan& plan) {
        m_started = Clock::now();
        m_storedRate = m_order.messagesPerSecond;
        QLockFile lock(m_store.lockPath(m_order.id));
        lock.setStaleLockTime(0); // held as long as its process lives
        if (!lock.tryLock(0)) {
            const int reason = errno;
            const QString what = Text::tr("replay %1").arg(m_order.id);
            if (lock.error() == QLockFile::LockFailedError)
                return fail(ErrorCode::Busy, what, Text::tr("another process is running it"));
            return fail(ErrorCode::Storage, what,
                        Text::tr("cannot write %1: %2").arg(m_store.lockPath(m_order.id), qt_error_string(reason)));
        }
        if (m_prepared.earlier) {
            // Between the plan and the lock another program may have gone on with it.
            auto now = TRY(m_store.find(m_order.id));
            if (!now || now->state == ReplayState::Done)
                return fail(ErrorCode::ChangedMeanwhile, Text::tr("replay %1").arg(m_order.id),
                            Text::tr("another process has already finished it"));
            m_prepared.earlier = now;
            m_prepared.positions = now->positions;
        }
        // What failed may have left half a portion, as a crash does.
        const bool crashed = m_prepared.earlier && m_prepared.earlier->state != ReplayState::Stopped;
        m_positions = m_prepared.positions;
        setHeldBack(m_prepared.heldBack);
        if (m_prepared.earlier) {
            m_tally = m_prepared.earlier->tally;
            TRY(m_store.setState(m_order.id, ReplayState::Running));
            TRY(m_store.setRate(m_order.id, m_order.messagesPerSecond));
            TRY(m_store.setOptions(m_order));
            m_begun = true;
        }
        m_committed = {m_positions, m_tally};
        m_progress.replayId = m_order.id;
        m_progress.offsetsTotal = m_others.offsetsTotal;
        tell();

        std::future<Result<Source::Batch>> firstRead; // It goes on while the transaction starts.
        if (m_isShort) {
            TRY(openSource(plan));
            firstRead = wire::sideBySide([this] { return readFirstBatch(); });
        }
        TRY(openTarget());
        if (m_prepared.transactional) // Before it is begun, so that a refused replay does not take the name.
            TRY(positionFromTarget(crashed));
        // How it was begun decides how it goes on, so it is begun when its target is open: one that has no transactions can still be asked to do without.
        if (!m_begun)
            TRY(m_store.begin(m_order, m_order.request, m_prepared.transactional));
        m_begun = true;
        if (m_prepared.transactional) {
            m_aborted = crashed;
        } else if (crashed) {
            m_tally.repeatedMax += std::min<qint64>(kPlainChunkMessages, offsetsLeft(m_positions));
            m_notes.append((m_tally.repeatedMax == 1
                                ? Text::tr("It was interrupted before: up to %1 message may have arrived twice.")
                                : Text::tr("It was interrupted before: up to %1 messages may have arrived twice."))
                               .arg(format::count(m_tally.repeatedMax)));
        }
        m_sentBefore = m_tally.sent;
        m_committed = {m_positions, m_tally};
        if (!firstRead.valid())
            TRY(openSource(plan));
        else if (auto batch = firstRead.get(); m_positions == m_prepared.positions)
            m_firstBatch = std::move(batch);
        else // The target knows of an earlier run.
            TRY(restartReader());
        TRY(sendAll());
        TRY(sendHeldBack());
        return finish(plan);
    }

    /// A reader of committed messages takes an open transaction for the end, so it is never asked for more.
    void setHeldBack(const QList<Range>& heldBack) {
        m_prepared.heldBack = heldBack;
        m_readable = without(m_order.ranges, heldBack);
        m_rangesOf.clear();
        for (const auto& range : std::as_const(m_readable))
            m_rangesOf[range.partition].append(range);
    }

    /// Sends what open transactions release within a few seconds.
    Result<void> sendHeldBack() {
        while (!m_prepared.heldBack.isEmpty() && !m_control.stopping()) {
            m_progress.phase = Progress::Phase::Waiting;
            m_progress.waitingFor = Text::tr("a transaction is open in %1").arg(m_order.sourceTopic);
            tell();
            const auto reader = TRY(wire::openReader(m_order.source, m_order.sourceTopic, true, true));
            const auto rest = TRY(awaitTransactions(*reader, m_order.sourceTopic, m_prepared.heldBack, m_control));
            m_progress.waitingFor.clear();
            if (rest == m_prepared.heldBack)
                break;
            setHeldBack(rest);
            TRY(openReader());
            TRY(sendAll());
        }
        return {};
    }

    /// Moves past the messages that the source has deleted since the plan, and remembers their offsets. It returns
    /// false if there are none.
    Result<bool> passExpired() {
        const auto reader = TRY(wire::openReader(m_order.source, m_order.sourceTopic, true, true));
        const auto expired =
            TRY(findUnavailable(*reader, m_order.sourceTopic, leftOf(m_readable, m_positions))).expired;
        if (expired.isEmpty())
            return false;
        for (const auto& range : expired)
            m_positions[range.partition] = range.until;
        QString& stored = m_order.decided.expired;
        stored = offsetsText(joined(parseOffsets(stored).value_or(QList<Range>()) + expired));
        TRY(m_store.setOptions(m_order));
        return true;
    }

    Result<void> openSource(const client::ApprovedPlan& plan) {
        m_rewriter = TRY(Rewriter::open(m_order));
        if (m_order.options.schemaIds == SchemaIds::Copy)
            m_schemas.emplace(m_order, &plan);
        return openReader();
    }

    Result<void> openReader() {
        const auto makeMasker = TRY(maskersFor(m_order, appliedMasks(m_order)));
        Order reading = m_order;
        reading.ranges = m_readable;
        m_reader = TRY(m_order.file.isEmpty() ? TopicSource::open(reading, makeMasker, !m_isShort)
                                              : FileSource::open(m_order.file, m_prepared.source.file));
        return restartReader();
    }

    Result<Source::Batch> readFirstBatch() {
        for (const auto until = Clock::now() + kStartSlice;;) {
            auto batch = TRY(m_reader->poll(1000, 4 << 20, 100ms));
            if (!batch.records.isEmpty() || !batch.endReached.isEmpty() || !batch.failed.isEmpty() ||
                Clock::now() >= until)
                return batch;
        }
    }

    Result<void> openTarget() {
        const QString transactionalId = m_prepared.transactional ? groupOf(m_order.id) : QString();
        // A short transaction sends one batch to each partition, and has no way to wait for a cluster that is not
        // ready.
        const auto& sample = m_prepared.source.sample;
        const qint64 batchBytes = 2 * sample.bytes + kRecordOverheadBytes * sample.count; // with a margin
        m_isShort = m_isShort && m_sender.openShort(m_order.targetTopic, transactionalId, batchBytes) &&
                    m_sender.initTransactions(kStartSlice);
        if (m_isShort)
            return {};
        TRY(m_sender.open({.topic = m_order.targetTopic,
                           .transactionalId = transactionalId,
                           .idempotent = m_idempotent,
                           .fillsBatches = m_prepared.transactional,
                           .reportsArrivals = m_order.offsetCount() <= kChunkMessages}));
        if (!m_prepared.transactional)
            return {};
        const auto until = Clock::now() + kStartWaitMax;
        for (;;) {
            auto ready = m_sender.initTransactions(kStartSlice);
            if (ready) {
                m_progress.noTransactions = false;
                m_progress.waitingFor.clear();
                return {};
            }
            m_progress.noTransactions = !m_begun;
            m_progress.phase = Progress::Phase::Waiting;
            m_progress.waitingFor = Text::tr("the target cannot start a transaction (%1)").arg(ready.error().why);
            tell();
            if (m_control.stopping())
                return fail(ErrorCode::Cancelled, ready.error().what,
                            m_begun ? Text::tr("stopped") : Text::tr("it was stopped before anything was sent"));
            const bool givesUp = ready.error().code != ErrorCode::TimedOut || Clock::now() >= until;
            if (givesUp && m_begun) // Sending without transactions could double what has been committed.
                return ready;
            if (givesUp)
                return fail(ready.error().code, ready.error().what,
                            Text::tr("%1. If the target or this login cannot use transactions, send without them "
                                     "(--without-transactions).")
                                .arg(ready.error().why),
                            ready.error().kafkaCode);
        }
    }

    /// After initTransactions nothing of ours is open any more, so what is committed is final.
    Result<void> positionFromTarget(bool crashed) {
        wire::AdminClient cluster(m_order.target);
        QList<client::TopicPartition> keepers; // of the position: see replay_position.h
        for (int partition = 0; partition < std::max(1, m_prepared.target.partitions); ++partition)
            keepers.append({m_order.targetTopic, partition});
        // A cluster that begins its first transaction still makes what its groups are kept in.
        const auto until = Clock::now() + kStartWaitMax;
        auto offsets = cluster.stableCommitted(groupOf(m_order.id), keepers);
        while (!offsets && offsets.error().code == ErrorCode::Busy && Clock::now() < until && !m_control.stopping()) {
            m_progress.phase = Progress::Phase::Waiting;
            m_progress.waitingFor =
                Text::tr("the target has not returned the saved position yet (%1)").arg(offsets.error().why);
            tell();
            offsets = cluster.stableCommitted(groupOf(m_order.id), keepers);
        }
        m_progress.waitingFor.clear();
        if (!offsets)
            return std::unexpected(offsets.error());
        auto found = TRY(fromCommitted(*offsets, m_order.targetTopic));
        if (found && found->job != 0 && m_order.job != 0 && found->job != m_order.job)
            return fail(ErrorCode::Invalid, Text::tr("replay %1").arg(m_order.id),
                        Text::tr("another command has used this name for %1, perhaps on another computer: run that "
                                 "command to continue it, or choose a new name to start from the beginning")
                            .arg(m_order.targetTopic));
        if (found) {
            for (auto it = found->positions.cbegin(); it != found->positions.cend(); ++it)
                m_positions[it.key()] = it.value();
            m_tally.sent = found->tally.sent;
            m_tally.bytes = found->tally.bytes;
            if (m_order.job == 0)
                m_order.job = found->job;
        } else if (m_tally.sent > 0 && offsetsLeft(m_positions) > 0) {
            // Offsets of a group go after offsets.retention.minutes. What this machine remembers is at most one portion behind.
            if (crashed)
                m_tally.repeatedMax += std::min(kScaleMax * kChunkMessages, offsetsLeft(m_positions));
            m_notes.append(
                crashed
                    ? Text::tr("The position saved on the target has expired, so the one saved on this machine was "
                               "used. The last batch may have arrived twice.")
                    : Text::tr(
                          "The position saved on the target has expired, so the one saved on this machine was used."));
        }
        return {};
    }

    Result<void> sendAll() {
        int failures = 0;
        while (!leftOf(m_readable, m_positions).isEmpty() && !m_control.stopping()) {
            if (m_control.paused()) {
                m_progress.phase = Progress::Phase::Paused;
                tell();
                m_control.waitWhilePaused();
                m_lastRead = Clock::now();
                continue;
            }
            auto sent = portion();
            if (sent) {
                failures = 0;
                continue;
            }
            // Only a transaction can be done again without repeating anything; the rest is for whoever starts it again.
            const auto& error = sent.error();
            if (!m_prepared.transactional && m_idempotent && client::mayNotBeIdempotent(error)) {
                m_idempotent = false; // nothing of the portion has left: it is sent by a plain producer
                TRY(openTarget());
                m_positions = m_committed.positions;
                m_tally = m_committed.tally;
                m_inTransaction = false;
                TRY(restartReader());
                continue;
            }
            const bool shortCommitFailed = std::exchange(m_isShort, false) && m_tally.sent != m_committed.tally.sent;
            const bool again =
                m_inTransaction && !m_sender.hasRefused() && !m_hasRefused &&
                (shortCommitFailed || error.code == ErrorCode::TimedOut || error.code == ErrorCode::Unreachable ||
                 error.code == ErrorCode::Internal || error.code == ErrorCode::Refused);
            if (!again || ++failures >= kAttemptsMax || !m_prepared.transactional) {
                if (m_inTransaction)
                    (void)m_sender.abort(10s);
                return std::unexpected(withArrivals(error));
            }
            m_aborted = true;
            m_scale = 1;
            m_progress.phase = Progress::Phase::Waiting;
            m_progress.waitingFor = error.toString();
            tell();
            m_control.waitFor(500ms * failures);
            // A new producer fences the old one and ends its transaction, committed or not: the group says which.
            if (const auto opened = openTarget(); !opened)
                return std::unexpected(withArrivals(opened.error()));
            m_positions = m_committed.positions;
            m_tally = m_committed.tally;
            TRY(positionFromTarget(false));
            m_committed = {m_positions, m_tally};
            m_inTransaction = false;
            m_progress.waitingFor.clear();
            TRY(restartReader());
        }
        return {};
    }

    /// Adds how many messages arrived before the failure.
    [[nodiscard]] Error withArrivals(Error error) const {
        const qint64 sent = m_committed.tally.sent + m_others.tally.sent;
        // Part of the last portion may have arrived, unless it was a transaction that never got to its commit.
        const bool isExact = !m_inTransaction || (m_prepared.transactional && m_tally.sent == m_committed.tally.sent);
        const QString arrivals =
            sent == 0 ? (isExact ? Text::tr("No message arrived.") : Text::tr("Some messages may have arrived."))
            : isExact ? Text::tr("Messages that arrived before that: %1.").arg(format::count(sent))
                      : Text::tr("Messages that arrived before that: at least %1.").arg(format::count(sent));
        error.why += QLatin1String(error.why.endsWith(u'.') || error.why.endsWith(u'。') ? " " : ". ") + arrivals;
        return error;
    }

    /// Starts each partition at its first message that is left.
    Result<void> restartReader() {
        QList<Source::Start> starts;
        QSet<int> seen;
        m_reading.clear();
        m_firstBatch.reset();
        for (const auto& range : leftOf(m_readable, m_positions)) {
            if (seen.contains(range.partition))
                continue;
            seen.insert(range.partition);
            starts.append({range.partition, range.first});
            m_reading.insert(range.partition);
        }
        m_lastRead = Clock::now();
        return starts.isEmpty() ? Result<void>() : m_reader->assign(starts);
    }

    /// One portion, from reading to the checkpoint.
    Result<void> portion() {
        if (std::exchange(m_progress.phase, Progress::Phase::Sending) != Progress::Phase::Sending)
            tell();
        qint64 messages = 0, bytes = 0;
        const qint64 messagesMax = m_prepared.transactional ? m_scale * kChunkMessages : kPlainChunkMessages;
        const auto began = Clock::now(), until = began + kChunkTime;
        bool jump = false;
        while (messages < messagesMax && bytes < m_scale * kChunkBytes && Clock::now() < until &&
               !m_reading.isEmpty() && !jump && !m_control.stopping() && !m_control.paused()) {
            const auto recordsMax = static_cast<int>(std::min<qint64>(1000, messagesMax - messages));
            auto batch =
                TRY(m_firstBatch ? *std::exchange(m_firstBatch, {}) : m_reader->poll(recordsMax, 4 << 20, 100ms));
            if (std::ranges::any_of(batch.failed, client::RecordReader::isGone))
                jump = TRY(passExpired());
            if (jump)
                break; // The rest of the batch is read again.
            TRY(checkReadErrors(batch));
            bool cut = false;
            for (const auto& record : batch.records) {
                // At a slow rate a batch takes long: what is left of it is read again, if at all. A transaction must end long before its coordinator aborts it.
                cut = m_control.stopping() || m_control.paused() ||
                      (messages > 0 &&
                       (Clock::now() >= until + kSlowChunkTime || (m_control.rate() > 0 && m_sender.isLocked())));
                if (cut)
                    break;
                if (!m_reading.contains(record.partition))
                    continue; // beyond what is wanted, or after a jump
                const auto place = placeOf(record);
                if (place == Place::Wanted) {
                    bytes += TRY(sendOne(record));
                    ++messages;
                }
                m_positions[record.partition] = std::max(m_positions.value(record.partition), record.offset + 1);
                if (!hasMore(record.partition, record.offset + 1, jump))
                    m_reading.remove(record.partition);
            }
            if (cut) {
                jump = true;
                break;
            }
            for (auto it = batch.endOffset.cbegin(); it != batch.endOffset.cend(); ++it) {
                // Only markers of transactions, or nothing after a compaction, between the last message and the end.
                if (m_reading.contains(it.key()) && it.value() >= lastUntil(it.key())) {
                    m_positions[it.key()] = lastUntil(it.key());
                    m_reading.remove(it.key());
                }
            }
        }
        if (messages > 0 || m_inTransaction) {
            m_tally.sent += messages;
            m_tally.bytes += bytes;
            if (!m_sender.idempotent())
                noteUnseenRetries(messages);
            TRY(commit(messages));
            // Nothing is sent during a commit, so the next transaction grows to two seconds' worth of data at
            // the speed of this one.
            const auto tookMs = std::max<qint64>(1, (Clock::now() - began) / 1ms);
            if (m_prepared.transactional)
                m_scale = std::clamp<qint64>(bytes * 2000 / tookMs / kChunkBytes, 1, kScaleMax);
        } else {
            m_committed.positions = m_positions;
        }
        if (jump)
            return restartReader();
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

    /// Stores the position, and the rate limit if the user has changed it.
    Result<void> checkpoint() {
        if (const qint64 rate = m_control.rate(); std::exchange(m_storedRate, rate) != rate)
            TRY(m_store.setRate(m_order.id, rate));
        return m_store.checkpoint(m_order.id, m_positions, m_tally);
    }

    /// Messages from a file or another cluster repeat nothing here, and their own timestamps tell their story.
    void logForTraces(const client::Arrivals& arrivals) {
        if (!m_prepared.withinCluster || !m_order.file.isEmpty())
            return;
        const bool goesBack = m_prepared.goesBack();
        QList<LoggedArrival> logged;
        for (const auto& [place, offsets] : arrivals.asKeyValueRange())
            logged.append({place, offsets, m_order.sourceTopic, goesBack, m_portionBeganMs,
                           QDateTime::currentMSecsSinceEpoch(),
                           (goesBack ? m_prepared.originals.value(place.topic) : m_prepared.target).topicId});
        (void)logArrivals(m_store.database(), m_prepared.target.clusterId, logged); // The messages have arrived anyway.
    }

    Result<void> commit(qint64 messages) {
        auto offsets =
            TRY(toCommitted({m_positions, m_tally, m_order.job}, m_order.targetTopic, m_prepared.target.partitions));
        TRY(m_sender.commit(groupOf(m_order.id), offsets,
                            m_prepared.transactional ? kCommitTimeout : std::chrono::seconds(320)));
        m_inTransaction = false;
        m_committed = {m_positions, m_tally};
        const auto arrivals = m_sender.arrivals();
        for (const auto& [partition, arrival] : arrivals.asKeyValueRange())
            m_arrivals[partition].add(arrival);
        TRY(checkpoint());
        logForTraces(arrivals);
        const auto now = Clock::now();
        const double seconds = std::chrono::duration<double>(now - m_lastCommit).count();
        if (seconds > 0)
            m_progress.perSecond = m_progress.perSecond * 0.5 + 0.5 * static_cast<double>(messages) / seconds;
        m_lastCommit = m_lastRead = now; // Waiting for the target does not count against the source.
        tell();
        return {};
    }

    Result<void> checkMasked(const client::Record& record) {
        const bool isUnexpected = m_order.maskedLetters == Order::MaskedLetters::Unexpected;
        if (!isUnexpected && record.mask->withheld.isEmpty())
            return {};
        m_hasRefused = true;
        const QString partition = QString::number(record.partition), offset = QString::number(record.offset);
        if (isUnexpected)
            return fail(ErrorCode::Refused, Text::tr("copy %1").arg(m_order.sourceTopic),
                        Text::tr("the message at partition %1, offset %2 is a dead letter of a masked topic, and the "
                                 "plan did not announce masked messages. If you continue the copy, it masks them")
                            .arg(partition, offset));
        return fail(ErrorCode::Refused, Text::tr("replay %1").arg(m_order.sourceTopic),
                    Text::tr("The message at partition %1, offset %2 cannot be masked. %3")
                        .arg(partition, offset, record.mask->withheld));
    }

    /// Returns the size of the message as it was sent, after any edits.
    Result<qint64> sendOne(const client::Record& record) {
        if (record.mask)
            TRY(checkMasked(record));
        if (!m_inTransaction) {
            TRY(m_sender.begin());
            m_inTransaction = true;
            m_portionBeganMs = QDateTime::currentMSecsSinceEpoch();
        }
        while (m_control.rate() > 0) {
            const auto wait = m_throttle.take(m_control.rate(), Clock::now());
            if (wait == Clock::duration::zero())
                break;
            if (!m_control.waitFor(std::chrono::ceil<std::chrono::milliseconds>(wait)))
                break; // stopping: this one still goes, so that the portion is whole
        }
        std::optional<Clock::time_point> fullSince;
        const auto patient = [&fullSince] {
            fullSince = fullSince.value_or(Clock::now());
            return Clock::now() < *fullSince + kCommitTimeout;
        };
        if (m_rewriter->isIdle() && !m_schemas) {
            TRY(namingRefused(record, m_sender.send(record, partitionFor(record), patient, {})));
            return record.sizeBytes();
        }
        auto made = m_rewriter->rewrite(record);
        if (!made) // The editor's reason may quote values, and this error goes to the audit log.
            return fail(ErrorCode::Invalid, Text::tr("replay %1").arg(m_order.sourceTopic),
                        Text::tr("The message at partition %1, offset %2 cannot be changed. A plan for it alone "
                                 "(--offsets %1:%2 --plan) says why.")
                            .arg(record.partition)
                            .arg(record.offset));
        if (m_schemas)
            TRY(m_schemas->rewrite(made->record));
        int partition = partitionFor(made->record);
        if (!made->topic.isEmpty()) {
            const int partitions = TRY(partitionsOf(made->topic));
            partition = made->partition < partitions ? made->partition : -1;
        }
        TRY(namingRefused(record, m_sender.send(made->record, partition, patient, made->topic)));
        return made->record.sizeBytes();
    }

    /// The sender's refusal does not say which message it is about.
    [[nodiscard]] Result<void> namingRefused(const client::Record& record, Result<void> sent) {
        if (sent || !m_sender.hasRefused())
            return sent;
        m_order.decided.refusedAt = offsetsText({{record.partition, record.offset, record.offset + 1}});
        TRY(m_store.setOptions(m_order));
        const QString offset = QString::number(record.offset);
        const QString& why = sent.error().why;
        return fail(sent.error().code, Text::tr("replay %1").arg(m_order.sourceTopic),
                    m_order.file.isEmpty() ? Text::tr("The message at partition %1, offset %2 was not sent: %3")
                                                 .arg(QString::number(record.partition), offset, why)
                                           : Text::tr("Line %1 was not sent: %2").arg(offset, why));
    }

    /// Returns -1 if the partitioner chooses. Messages without a key keep their order where the target allows it.
    [[nodiscard]] int partitionFor(const client::Record& record) const {
        const bool keeps = m_order.placement == Placement::Keep || m_order.decided.keepsPartitions ||
                           (!record.key && m_prepared.source.partitions == m_prepared.target.partitions);
        return keeps ? m_reader->placeOf(record) : -1;
    }

    /// Of an original topic; asked once.
    Result<int> partitionsOf(const QString& topic) {
        if (const auto known = m_partitionsOf.constFind(topic); known != m_partitionsOf.cend())
            return *known;
        if (const auto planned = m_prepared.originals.constFind(topic); planned != m_prepared.originals.cend())
            return planned->partitions;
        const auto metadata = TRY(wire::AdminClient(m_order.target).metadata());
        int count = 0;
        for (const auto& each : metadata.topics)
            if (each.name == topic)
                count = static_cast<int>(each.partitions.size());
        m_partitionsOf.insert(topic, count);
        return count;
    }

    /// Errors of partitions: some end the replay at once, others only when they last.
    Result<void> checkReadErrors(const Source::Batch& batch) {
        if (!batch.records.isEmpty() || !batch.endReached.isEmpty())
            m_lastRead = batch.records.isEmpty() ? m_lastRead : Clock::now();
        for (auto it = batch.failed.cbegin(); it != batch.failed.cend(); ++it) {
            if (!m_reading.contains(it.key()) && it.key() >= 0)
                continue;
            m_lastError = it.value();
            switch (it.value().code) {
            case ErrorCode::Unreachable:
            case ErrorCode::TimedOut:
            case ErrorCode::Busy: break;
            default:
                return fail(it.value().code, Text::tr("read %1").arg(m_order.sourceTopic),
                            Text::tr("partition %1 at offset %2: %3")
                                .arg(it.key())
                                .arg(m_positions.value(it.key(), 0))
                                .arg(it.value().why));
            }
        }
        if (m_lastRead + kReadWaitMax < Clock::now())
            return fail(
                m_lastError ? m_lastError->code : ErrorCode::TimedOut, Text::tr("read %1").arg(m_order.sourceTopic),
                m_lastError ? m_lastError->why
                            : Text::tr("the source returned no messages for two minutes, although more are expected"));
        return {};
    }

    enum class Place { Wanted, Between };
    /// The first range of the partition that ends after `offset`.
    [[nodiscard]] const Range* rangeAt(int partition, qint64 offset) const {
        const auto found = m_rangesOf.constFind(partition);
        if (found == m_rangesOf.cend())
            return nullptr;
        const auto at = std::partition_point(found->begin(), found->end(), [offset](const Range& range) { return range.until <= offset; });
        return at == found->end() ? nullptr : &*at;
    }
    [[nodiscard]] Place placeOf(const client::Record& record) const {
        const auto* range = rangeAt(record.partition, record.offset);
        return range != nullptr && record.offset >= range->first && record.offset >= m_positions.value(record.partition, range->first) ? Place::Wanted : Place::Between;
    }
    [[nodiscard]] qint64 lastUntil(int partition) const {
        const auto found = m_rangesOf.constFind(partition);
        return found == m_rangesOf.cend() || found->isEmpty() ? 0 : found->last().until;
    }
    /// Whether a range of the partition reaches beyond `next`; `jump` when the next one is far.
    [[nodiscard]] bool hasMore(int partition, qint64 next, bool& jump) const {
        const auto* range = rangeAt(partition, next);
        if (range == nullptr)
            return false;
        jump = jump || range->first > next + kJumpOffsets;
        return true;
    }
    [[nodiscard]] qint64 offsetsLeft(const QMap<int, qint64>& positions) const {
        return offsetCountOf(leftOf(m_order.ranges, positions));
    }

    Result<Report> finish(const client::ApprovedPlan& plan) {
        Report report;
        report.replayId = m_order.id;
        report.finished = leftOf(m_order.ranges, m_positions).isEmpty();
        report.leftOut = m_prepared.leftOut();
        if (!m_prepared.heldBack.isEmpty() && !m_control.stopping())
            report.leftOut.append(heldBackText(m_order.sourceTopic, m_prepared.heldBack) + u' ' +
                                  Text::tr("When the transaction has ended, the same request sends the rest."));
        report.tally = m_tally;
        report.arrivals = m_arrivals;
        report.sentNow = m_tally.sent - m_sentBefore;
        report.transactional = m_prepared.transactional;
        report.elapsedMs = std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - m_started).count();
        report.notes =
            m_notes + m_sender.notes() + m_sender.keyNotes() + (m_schemas ? m_schemas->warnings() : QStringList());
        if (m_aborted)
            report.notes.append(
                Text::tr("Sending was interrupted. Consumers with isolation.level=read_uncommitted, the default in "
                         "Java clients, also read the aborted transaction, so they may see some messages twice."));
        m_progress.phase = Progress::Phase::Finishing;
        tell();
        m_committed = {m_positions, m_tally};
        TRY(checkpoint());
        if (report.finished && m_prepared.transactional && !m_order.named) {
            // Its position is of no use any more. Under a name of the user's it stays: another machine may do the same
            // again.
            if (const auto gone = wire::AdminClient(m_order.target).deleteGroup(plan, groupOf(m_order.id));
                !gone && gone.error().code != ErrorCode::NotFound)
                report.notes.append(
                    Text::tr("The group %1, which stored how far sending had come, could not be deleted. "
                             "It disappears when its offsets expire.")
                        .arg(groupOf(m_order.id)));
        }
        // Last of all: whoever starts the same again before this goes on with it and finds nothing left; afterwards it
        // would be a new one.
        const bool isDone = report.finished && m_order.decided.group.isEmpty(); // run() ends a group as a whole.
        TRY(m_store.setState(m_order.id, isDone ? ReplayState::Done : ReplayState::Stopped));
        return report;
    }

    void tell() {
        m_progress.tally = m_committed.tally;
        m_progress.tally.sent += m_others.tally.sent;
        m_progress.tally.bytes += m_others.tally.bytes;
        m_progress.offsetsDone = m_others.offsetsDone + m_order.offsetCount() - offsetsLeft(m_committed.positions);
        m_progress.elapsedMs = std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - m_started).count();
        m_control.tell(m_progress);
    }

    Prepared m_prepared;
    ReplayStore& m_store;
    ReplayControl& m_control;
    Order& m_order;
    const Progress m_others;
    sending::Sender m_sender;
    bool m_isShort = isShortReplay(m_prepared); ///< It ends with the first failure of its short transaction.
    bool m_begun = false;
    bool m_hasRefused = false;    ///< The run itself has refused a message, so another attempt is of no use.
    bool m_idempotent = true;     ///< where that is allowed
    bool m_inTransaction = false; ///< a portion was begun and has not arrived
    bool m_aborted = false;       ///< a transaction with messages may have been aborted, by a crash or a failure
    std::unique_ptr<Source> m_reader;
    std::optional<Result<Source::Batch>> m_firstBatch; ///< It was read ahead.
    std::unique_ptr<Rewriter> m_rewriter;
    std::optional<SchemaCopier> m_schemas; ///< Empty if the IDs stay.
    QHash<QString, int> m_partitionsOf;
    QList<Range> m_readable;             ///< The ranges, without what an open transaction holds back.
    QHash<int, QList<Range>> m_rangesOf; ///< The same by partition, because a search may have found very many.
    client::Arrivals m_arrivals;
    QMap<int, qint64> m_positions; ///< of what was sent
    Tally m_tally;
    TargetPosition m_committed; ///< of what has arrived
    QSet<int> m_reading;           ///< partitions with something left to read
    Throttle m_throttle;
    qint64 m_storedRate = 0;
    Progress m_progress;
    QStringList m_notes;
    std::optional<Error> m_lastError;
    qint64 m_sentBefore = 0;
    qint64 m_portionBeganMs = 0;
    qint64 m_scale = 1; ///< of the next transaction
    Clock::time_point m_started, m_lastRead, m_lastCommit = Clock::now();
};

} // namespace

Result<Report> runTopic(const client::ApprovedPlan& plan, operations::Context& context, Prepared prepared,
                        ReplayStore& store, ReplayControl& control, const Progress& others) {
    return Run(plan, context, std::move(prepared), store, control, others)(plan);
}

} // namespace models::replay
