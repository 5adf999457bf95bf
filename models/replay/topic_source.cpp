#include "models/replay/topic_source.h"

#include "embedded-broker/platform/thread.h"
#include "models/replay/replay_store.h"
#include "models/replay/same_topic.h"
#include "models/sending/batch_gate.h"
#include "models/wire/fetch_reader.h"
#include "models/wire/record_copy.h"
#include "models/wire/topic_scan.h"

#include <array>

namespace models::replay {

/// Runs a scan into a bounded queue. Nothing that comes after a problem is queued.
class TopicSource::ReadAhead final : private wire::ScanSink {
public:
    enum class State { Reading, Finished, Broken };

    ReadAhead(const TopicSource& owner, std::unique_ptr<wire::TopicScan> scan, const QList<wire::ScanRange>& ranges)
        : m_owner(owner)
        , m_scan(std::move(scan))
        , m_thread([this, topic = owner.m_topic, ranges] {
            platform::nameThread("replay-read");
            const auto end = m_scan->run(
                topic, ranges,
                {.readCommitted = true, .checkCrc = true, .fetchBytesMax = kFetchBytesMax, .patience = kScanTimeout},
                *this);
            finish(end && *end == wire::ScanEnd::Finished ? State::Finished : State::Broken);
        }) {}
    ~ReadAhead() override {
        finish(State::Broken);
        m_scan->cancel();
        m_thread.join();
    }

    /// Messages of one partition. The state is Reading for as long as any are queued.
    State next(Batch& batch, int recordsMax, std::chrono::milliseconds timeout) {
        std::unique_lock lock(m_mutex);
        m_changed.wait_for(lock, timeout, [this] { return !m_queue.empty() || m_state != State::Reading; });
        if (m_queue.empty())
            return m_state;
        Piece& front = m_queue.front();
        batch.whole = std::move(front.whole);
        if (front.records.size() <= recordsMax) {
            batch.records = std::exchange(front.records, {});
        } else {
            batch.records = front.records.first(recordsMax);
            front.records.remove(0, recordsMax);
        }
        if (front.records.isEmpty()) {
            m_bytes -= front.bytes;
            m_queue.pop_front();
            m_changed.notify_all();
        }
        return State::Reading;
    }

private:
    static constexpr std::chrono::seconds kScanTimeout{5};
    /// librdkafka sends one batch of a partition at a time, so the partitions must take turns in small pieces.
    static constexpr int kFetchBytesMax = 1536 << 10;
    static constexpr std::size_t kQueuedBytesMax = 8 << 20;
    static constexpr int kPieceRecords = 1000; ///< The replay asks for so many, and then gets them without a copy.

    /// It has either records or a whole batch.
    struct Piece {
        QList<client::Record> records;
        std::shared_ptr<const sending::PassedBatch> whole;
        std::size_t bytes = 0;
    };

    std::vector<Piece> piecesOf(int worker, const wire::ScanBatch& batch) {
        if (const auto whole = m_owner.passWhole(batch))
            return {{{}, whole, batch.wire.size() + whole->keys().size() * sizeof(client::Record)}};
        std::vector<Piece> pieces;
        wire::RecordCursor cursor(batch);
        bool isIntact = true;
        for (wire::RawRecord record; cursor.next(record);) {
            if (pieces.empty() || pieces.back().records.size() == kPieceRecords)
                pieces.emplace_back().records.reserve(std::min(batch.recordCount, kPieceRecords));
            const auto& copy = pieces.back().records.emplace_back(wire::recordOf(batch, record));
            isIntact = isIntact && copy.headers.size() == record.headerCount;
            pieces.back().bytes += record.body.size() + sizeof(client::Record);
        }
        if (cursor.broken() || !isIntact)
            finish(State::Broken);
        for (auto& piece : pieces) // Meanwhile the replay's thread sends.
            m_owner.mask(piece.records, m_maskers.at(static_cast<std::size_t>(worker)));
        return pieces;
    }

    Result<void> take(int worker, const wire::ScanBatch& batch) override {
        auto pieces = piecesOf(worker, batch);
        std::unique_lock lock(m_mutex);
        m_changed.wait(lock, [this] { return m_bytes < kQueuedBytesMax || m_state != State::Reading; });
        if (m_state == State::Broken) {
            lock.unlock();
            m_scan->cancel();
            return {};
        }
        for (auto& piece : pieces)
            m_bytes += m_queue.emplace_back(std::move(piece)).bytes;
        m_changed.notify_all();
        return {};
    }
    void problem(const wire::ScanProblem&) override { finish(State::Broken); }
    void finish(State state) {
        const std::lock_guard lock(m_mutex);
        if (m_state == State::Reading)
            m_state = state;
        m_changed.notify_all();
    }

    const TopicSource& m_owner;
    const std::unique_ptr<wire::TopicScan> m_scan;
    std::array<std::unique_ptr<masking::Masker>, wire::TopicScan::kWorkersMax> m_maskers; ///< By the scan's worker.
    std::condition_variable m_changed;
    std::mutex m_mutex; ///< guards the three below
    std::deque<Piece> m_queue;
    std::size_t m_bytes = 0;
    State m_state = State::Reading;
    std::thread m_thread;
};

TopicSource::TopicSource(const Order& order, MakeMasker makeMasker, bool scans,
                         std::shared_ptr<const sending::BatchGate> gate)
    : m_config(order.source)
    , m_topic(order.sourceTopic)
    , m_ranges(order.ranges)
    , m_makeMasker(std::move(makeMasker))
    , m_scans(scans)
    , m_gate(std::move(gate)) {
    for (const auto& range : order.ranges)
        m_ends[range.partition] = std::max(m_ends.value(range.partition), range.until);
}

TopicSource::~TopicSource() = default;

Result<std::unique_ptr<Source>> TopicSource::open(const Order& order, const MakeMasker& makeMasker, bool scans,
                                                  std::shared_ptr<const sending::BatchGate> gate) {
    return ofSameTopic(order, std::unique_ptr<Source>(new TopicSource(order, makeMasker, scans, std::move(gate))));
}

std::shared_ptr<const sending::PassedBatch> TopicSource::passWhole(const wire::ScanBatch& batch) const {
    if (!m_gate || m_makeMasker || batch.recordCount > kChunkMessages)
        return nullptr;
    const auto range = std::ranges::partition_point(m_ranges, [&batch](const Range& each) {
        return std::pair(each.partition, each.until) <= std::pair(batch.partition, batch.lastOffset);
    });
    const bool isWanted =
        range != m_ranges.end() && range->partition == batch.partition && range->first <= batch.baseOffset;
    return isWanted ? m_gate->pass(batch) : nullptr;
}

void TopicSource::mask(QList<client::Record>& records, std::unique_ptr<masking::Masker>& masker) const {
    if (!m_makeMasker)
        return;
    if (!masker)
        masker = m_makeMasker();
    for (auto& record : records) {
        if (covers(m_ranges, record.partition, record.offset)) {
            record = masker->maskOrWithhold(record);
        } else {
            record.key = record.value = std::nullopt;
            record.headers.clear();
        }
    }
}

Result<void> TopicSource::assign(const QList<Start>& starts) {
    if (m_scans && !m_scan && !m_reader) {
        auto scan = TRY(wire::TopicScan::open(m_config));
        if (scan->route() == wire::TopicScan::Route::Native) {
            QList<wire::ScanRange> ranges;
            for (const auto& start : starts) {
                ranges.append({start.partition, start.offset, m_ends.value(start.partition)});
                m_next.insert(start.partition, start.offset);
            }
            m_scan = std::make_unique<ReadAhead>(*this, std::move(scan), ranges);
            return {};
        }
    }
    m_scan.reset();
    if (!m_reader)
        m_reader = TRY(wire::openReader(m_config, m_topic, true, true));
    return m_reader->assign(starts);
}

Result<Source::Batch> TopicSource::poll(int recordsMax, qint64 bytesMax, std::chrono::milliseconds timeout) {
    if (!m_scan) {
        auto read = m_reader->poll(recordsMax, bytesMax, timeout);
        if (read)
            mask(read->records, m_masker);
        return read;
    }
    Batch batch;
    const auto state = m_scan->next(batch, recordsMax, timeout);
    if (batch.whole)
        m_next[batch.whole->batch().partition] = batch.whole->batch().next();
    if (!batch.records.isEmpty())
        m_next[batch.records.last().partition] = batch.records.last().offset + 1;
    if (state == ReadAhead::State::Finished) {
        batch.endReached = m_ends.keys();
        batch.endOffset = m_ends;
    } else if (state == ReadAhead::State::Broken) {
        QList<Start> starts;
        for (auto it = m_next.cbegin(); it != m_next.cend(); ++it)
            if (it.value() < m_ends.value(it.key()))
                starts.append({it.key(), it.value()});
        TRY(assign(starts));
    }
    return batch;
}

} // namespace models::replay
