#include "models/replay/run/run_input.h"

#include "models/replay/one_time_source.h"
#include "models/replay/replay_ranges.h"
#include "models/replay/rewriter.h"
#include "models/replay/text.h"
#include "models/replay/topic_source.h"
#include "models/wire/fetch_reader.h"

#include <algorithm>

namespace models::replay {
namespace {

constexpr qint64 kPollBytes = 4 << 20;

} // namespace

RunInput::RunInput(Prepared& prepared, ReplayStore& store, ReplayControl& control)
    : m_prepared(prepared)
    , m_order(prepared.order)
    , m_store(store)
    , m_control(control) {
    // A reader of committed messages takes an open transaction for the end, so it is never asked for more.
    m_cursor.setRanges(without(m_order.ranges, prepared.heldBack));
}

Result<std::unique_ptr<Source>> RunInput::openSource(bool readsAhead, std::shared_ptr<const sending::BatchGate> gate) {
    const auto makeMasker = TRY(maskersFor(m_order, appliedMasks(m_order)));
    if (!m_order.file.isEmpty())
        return FileSource::open(m_order.file, m_prepared.source.file);
    Order reading = m_order;
    reading.ranges = m_cursor.ranges();
    if (m_prepared.goesBack())
        return m_letters.openSource(reading, makeMasker, readsAhead);
    return TopicSource::open(reading, makeMasker, readsAhead, std::move(gate));
}

Result<void> RunInput::open(bool readsAhead, std::shared_ptr<const sending::BatchGate> gate) {
    if (const auto& source = m_order.oneTimeSource) {
        source->open(m_control);
        m_source = source;
    } else {
        m_source = TRY(openSource(readsAhead, std::move(gate)));
    }
    return restart();
}

Result<void> RunInput::restart() {
    m_firstBatch.reset();
    resetTimeout();
    const auto starts = m_cursor.restart();
    return starts.isEmpty() ? Result<void>() : m_source->assign(starts);
}

void RunInput::readFirstBatch() {
    const auto until = Clock::now() + std::chrono::seconds(2);
    const auto isEmpty = [](const Result<Source::Batch>& batch) {
        return batch && batch->records.isEmpty() && batch->endReached.isEmpty() && batch->failed.isEmpty();
    };
    while (!m_firstBatch || (isEmpty(*m_firstBatch) && Clock::now() < until))
        m_firstBatch = m_source->poll(1000, kPollBytes, std::chrono::milliseconds(100));
}

Result<std::optional<Source::Batch>> RunInput::poll(int recordsMax, std::chrono::milliseconds timeout) {
    auto batch = TRY(m_firstBatch ? *std::exchange(m_firstBatch, {}) : m_source->poll(recordsMax, kPollBytes, timeout));
    if (std::ranges::any_of(batch.failed, client::RecordReader::isGone) && TRY(passExpired()))
        return std::nullopt;
    TRY(checkErrors(batch));
    return batch;
}

Result<bool> RunInput::awaitHeldBack() {
    const auto reader = TRY(wire::openReader(m_order.source, m_order.sourceTopic, true, true));
    const auto rest = TRY(awaitTransactions(*reader, m_order.sourceTopic, m_prepared.heldBack, m_control));
    if (rest == m_prepared.heldBack)
        return false;
    m_prepared.heldBack = rest;
    m_cursor.setRanges(without(m_order.ranges, rest));
    TRY(extendIfReleased());
    return true;
}

Result<bool> RunInput::extendIfReleased() {
    if (m_order.decided.openEnds.isEmpty() || !m_prepared.heldBack.isEmpty())
        return false;
    const auto reader = TRY(wire::openReader(m_order.source, m_order.sourceTopic, true, true));
    TRY(extendPastTransactions(m_order, *reader));
    TRY(m_store.setInput(m_order)); // The ranges come first, so that a crash cannot lose them.
    TRY(m_store.setOptions(m_order));
    m_cursor.setRanges(m_order.ranges);
    return true;
}

/// Moves past the messages that the source has deleted since the plan, and remembers their offsets. It returns false
/// if there are none.
Result<bool> RunInput::passExpired() {
    const auto reader = TRY(wire::openReader(m_order.source, m_order.sourceTopic, true, true));
    const auto expired = TRY(findUnavailable(*reader, m_order.sourceTopic, m_cursor.left())).expired;
    if (expired.isEmpty())
        return false;
    for (const auto& range : expired)
        m_cursor.moveTo(range.partition, range.until);
    QString& stored = m_order.decided.expired;
    stored = offsetsText(joined(parseOffsets(stored).value_or(QList<Range>()) + expired));
    TRY(m_store.setOptions(m_order));
    return true;
}

/// Some errors of partitions end the run at once, and others only when they last.
Result<void> RunInput::checkErrors(const Source::Batch& batch) {
    constexpr std::chrono::minutes kSilenceMax{2};
    if (batch.hasMessages() || !m_order.canBeReadAgain()) // Lines may pause for any time.
        resetTimeout();
    const auto what = [this] { return Text::tr("read %1").arg(m_order.sourceTopic); };
    for (const auto& [partition, error] : batch.failed.asKeyValueRange()) {
        if (partition >= 0 && !m_cursor.isReading(partition))
            continue;
        m_lastError = error;
        if (error.code != ErrorCode::Unreachable && error.code != ErrorCode::TimedOut && error.code != ErrorCode::Busy)
            return fail(error.code, what(),
                        Text::tr("partition %1 at offset %2: %3")
                            .arg(partition)
                            .arg(m_cursor.positions().value(partition, 0))
                            .arg(error.why));
    }
    if (Clock::now() <= m_lastRead + kSilenceMax)
        return {};
    if (m_lastError)
        return fail(m_lastError->code, what(), m_lastError->why);
    return fail(ErrorCode::TimedOut, what(),
                Text::tr("the source returned no messages for two minutes, although more are expected"));
}

} // namespace models::replay
