// One connection to one leader.
#include "models/base/engine_errors.h"
#include "models/base/reason.h"
#include "models/wire/batch_view.h"
#include "models/wire/fetch.h"
#include "models/wire/kafka_error.h"
#include "models/wire/scan_worker.h"
#include "models/wire/unpack_limit.h"

#include <algorithm>

namespace models::wire {
namespace {

using namespace std::chrono_literals;

constexpr auto kFetchAnswerTimeout = 30s;
constexpr auto kThrottledMax = 5min; ///< of nothing but waiting for a quota
constexpr int kFetchBytesMin = 64 << 10;

Error damaged(const QString& topic, int partition, qint64 offset, const QString& why) {
    return {ErrorCode::Corrupt, Attempt::tr("%1-%2 at offset %3").arg(topic).arg(partition).arg(offset), why, 0};
}

} // namespace

NativeScan::Worker::Worker(int itsLeader, Address itsAddress, const Security& security)
    : leader(itsLeader)
    , address(std::move(itsAddress)) {
    around.loop = std::make_shared<Loop>();
    around.dial = dialOver(security.route);
    around.security = security;
    connection = std::make_shared<BrokerConnection>(around, address);
}

NativeScan::Worker::~Worker() {
    around.cancelled->raise(); // a helper may still be dialling
    connection->end({ErrorCode::Cancelled, {}, Reason::tr("cancelled"), 0});
}

/// One fetch of a lane.
class NativeScan::Fetch final : public Question {
public:
    Fetch(NativeScan& scan, Worker& worker, PartitionScan* part)
        : m_scan(scan)
        , m_worker(worker)
        , m_partitionScan(part) {
        patience = kFetchAnswerTimeout;
        ++worker.inFlight;
    }
    Result<std::vector<std::byte>> frame(const BrokerVersions& versions, std::int32_t correlation) override;
    Result<std::chrono::milliseconds> answer(const broker::Slice& frame, const BrokerVersions& versions,
                                             std::int32_t correlation) override;
    void afterwards() override;
    void fail(const Error& error) override;
    FrameBuffer* buffer() override { return &m_worker.frame; }

private:
    NativeScan& m_scan;
    Worker& m_worker;
    PartitionScan* m_partitionScan;
    std::int16_t m_version = 4;
    qint64 m_bytes = 0;
    bool m_readable = false;
    bool m_more = false; ///< of the lane
    bool m_kept = false; ///< its next fetch is on its way
};

std::unique_ptr<NativeScan::Worker> NativeScan::workerFor(int leader, const Address& address) {
    auto& resting = m_idleWorkers[leader];
    while (!resting.empty()) {
        auto worker = std::move(resting.back());
        resting.pop_back();
        if (worker->address == address)
            return worker;
    }
    return std::make_unique<Worker>(leader, address, m_security);
}

void NativeScan::work(Worker& worker) {
    const std::size_t inFlight = inFlightOf(worker.leader);
    while (!m_stopping) {
        while (!worker.failed && worker.inFlight < inFlight + worker.moreInFlight) {
            auto* part = takeReady(worker.leader);
            if (part == nullptr)
                break;
            worker.connection->ask(std::make_unique<Fetch>(*this, worker, part));
        }
        if (worker.inFlight == 0)
            break;
        worker.around.loop->turn();
    }
    if (worker.inFlight > 0) // stopped: what is on its way is asked for again by whoever goes on
        worker.connection->end({ErrorCode::Cancelled, {}, Reason::tr("cancelled"), 0});
    if (const auto failed = std::exchange(worker.failed, std::nullopt))
        while (auto* part = takeReady(
                   worker.leader)) // whoever is led there needs another leader, or at least another connection
            unassign(part, *failed);
}

NativeScan::PartitionScan* NativeScan::takeReady(int leader) {
    const std::lock_guard lock(m_mutex);
    auto& partitionScans = m_ready[leader];
    if (partitionScans.empty())
        return nullptr;
    auto* part = partitionScans.front();
    partitionScans.pop_front();
    return part;
}

void NativeScan::putBack(PartitionScan* part, int leader) {
    const std::lock_guard lock(m_mutex);
    m_ready[leader].push_back(part);
    m_changed.notify_all();
}

void NativeScan::unassign(PartitionScan* part, const Error& error) {
    const std::lock_guard lock(m_mutex);
    part->lastError = error;
    part->fetchNext = part->scanned.load();
    m_unassigned.push_back(part);
    m_changed.notify_all();
}

void NativeScan::finishPartition(PartitionScan* part) {
    const std::lock_guard lock(m_mutex);
    if (std::exchange(part->over, true))
        return;
    --m_open;
    m_changed.notify_all();
}

void NativeScan::giveUp(PartitionScan* part, qint64 to, const Error& error) {
    if (!m_stopping)
        m_sink->problem({part->partition, part->scanned.load(), to, error});
    finishPartition(part);
}

void NativeScan::strike(PartitionScan* part, const Error& error) {
    if (++part->strikes >= kStrikesMax)
        giveUp(part, -1, error);
    else
        unassign(part, error);
}

Result<std::vector<std::byte>> NativeScan::Fetch::frame(const BrokerVersions& versions, std::int32_t correlation) {
    const auto version = TRY(versions.of<protocol::FetchRequest>(Attempt::tr("fetch"), kFetchVersions));
    m_version = version;
    const bool asksForAborted = m_scan.m_options.marksTransactions && m_partitionScan->stage == Stage::Stable;
    const FetchPosition position{
        {m_scan.m_topic, m_partitionScan->partition}, m_partitionScan->fetchNext, m_partitionScan->fetchBytes};
    const auto request = fetchRequest({position}, {.readCommitted = m_scan.m_options.readCommitted || asksForAborted,
                                                   .waitMs = m_partitionScan->waitMs});
    m_partitionScan->sentAt = Clock::now();
    return frameOf(request, m_version, correlation, clientId);
}

void NativeScan::adapt(Worker& worker, PartitionScan* part) const {
    const auto roundTrip = m_roundTrip.load();
    const auto took = Clock::now() - part->sentAt - roundTrip;
    // A caller that limits its reading must not get more than it asked for.
    const bool isDistant = roundTrip >= kDistantFrom && m_options.bytesMax <= 0 && m_options.bytesPerSecond <= 0;
    const bool mayExceed = isDistant && m_options.fetchBytesMax >= ScanOptions().fetchBytesMax;
    if (took > 1000ms) {
        part->fetchBytes = std::max(kFetchBytesMin, part->fetchBytes / 2);
        worker.moreInFlight /= 2;
    } else if (took < 150ms) {
        const qint64 grown = qint64{part->fetchBytes} * (isDistant ? 8 : 2);
        const qint64 most = mayExceed ? kDistantFetchBytesMax : m_options.fetchBytesMax;
        part->fetchBytes = std::max(part->fetchBytes, static_cast<int>(std::min(grown, most)));
        if (isDistant)
            worker.moreInFlight = std::min(worker.moreInFlight + 3, kDistantInFlightMax);
    }
}

/// With a cap on the rate: waits until the bytes that came are paid for.
void NativeScan::pace(qint64 bytes) {
    if (m_options.bytesPerSecond <= 0)
        return;
    Clock::time_point until;
    {
        const std::lock_guard lock(m_mutex);
        m_paceUntil = std::max(m_paceUntil, Clock::now()) +
                      std::chrono::nanoseconds(static_cast<std::int64_t>(
                          static_cast<double>(bytes) * 1e9 / static_cast<double>(m_options.bytesPerSecond)));
        until = m_paceUntil;
    }
    restUntil(until);
}

void NativeScan::restUntil(Clock::time_point until) {
    if (until <= Clock::now())
        return;
    std::unique_lock lock(m_mutex);
    m_changed.wait_until(lock, until, [this] { return m_stopping.load(); });
}

void NativeScan::throttled(Worker& worker, PartitionScan* part, std::chrono::milliseconds quiet) {
    const auto now = Clock::now();
    if (!part->throttledSince)
        part->throttledSince = now;
    if (now - *part->throttledSince > kThrottledMax) {
        giveUp(part, -1,
               Error{ErrorCode::TimedOut, QStringLiteral("%1-%2").arg(m_topic).arg(part->partition),
                     Reason::tr("a quota on the cluster blocks all reads"), 0});
        return;
    }
    part->lastProgress = now + quiet;
    putBack(part, worker.leader);
}

Result<std::chrono::milliseconds> NativeScan::Fetch::answer(const broker::Slice& frame, const BrokerVersions& versions,
                                                            std::int32_t correlation) {
    --m_worker.inFlight;
    m_bytes = static_cast<qint64>(frame.size());
    m_scan.m_bytesRead += m_bytes;
    protocol::Reader reader(frame);
    const auto head = protocol::decodeResponseHead(reader, protocol::FetchRequest::kApiKey, m_version);
    if (!head || *head != correlation) {
        const Error error{ErrorCode::Corrupt,
                          QStringLiteral("%1:%2").arg(m_worker.address.host).arg(m_worker.address.port),
                          Reason::tr("a response that does not match the request"), 0};
        m_scan.strike(m_partitionScan, error);
        return std::unexpected(error);
    }
    m_scan.adapt(m_worker, m_partitionScan);

    auto decoded = protocol::FetchResponse::decode(reader, m_version);
    const auto response = decoded
                              ? Result<protocol::FetchResponse>(std::move(*decoded))
                              : models::fail(ErrorCode::Corrupt, {}, translatedLibraryMessage(decoded.error().message));
    const auto quiet = response ? versions.quietAfter(*response) : std::chrono::milliseconds(0);
    m_readable = m_scan.readHeads(m_worker, m_partitionScan, response, quiet);
    if (!m_readable)
        return quiet; // the lane needs a leader, waits for one, or is over
    // The broker prepares the next answer while this one is scanned. Lanes that wait come first, so that all partitions
    // move on together.
    m_more = m_partitionScan->fetchNext < m_partitionScan->to;
    auto* next = m_scan.takeReady(m_worker.leader);
    m_kept = next == nullptr && m_more;
    if (m_kept)
        next = m_partitionScan;
    m_worker.scanning = m_partitionScan;
    if (next != nullptr)
        m_worker.connection->ask(std::make_unique<Fetch>(m_scan, m_worker, next));
    return quiet;
}

void NativeScan::Fetch::afterwards() {
    if (m_readable) {
        const auto began = Clock::now();
        m_scan.scanBatches(m_worker, m_partitionScan);
        if (const auto now = Clock::now(); now - began > 1s)
            m_scan.m_resumedAt = now;
        m_worker.scanning = nullptr;
        const auto lost = std::exchange(m_worker.lost, std::nullopt);
        if (!m_more)
            m_scan.finishPartition(m_partitionScan);
        else if (!m_kept)
            m_scan.putBack(m_partitionScan, m_worker.leader);
        else if (lost)
            m_scan.unassign(m_partitionScan, *lost);
    }
    m_worker.frame.shrink();
    if (!m_readable)
        return;
    if (m_scan.m_options.bytesMax > 0 && m_scan.m_bytesRead >= m_scan.m_options.bytesMax)
        m_scan.stop(ScanEnd::Budget);
    m_scan.pace(m_bytes);
}

void NativeScan::Fetch::fail(const Error& error) {
    --m_worker.inFlight;
    m_worker.failed = error;
    if (m_worker.scanning == m_partitionScan)
        m_worker.lost = error; // not before what has arrived is scanned
    else
        m_scan.unassign(m_partitionScan, error);
}

bool NativeScan::readHeads(Worker& worker, PartitionScan* part, const Result<protocol::FetchResponse>& response,
                           std::chrono::milliseconds quiet) {
    worker.batches.clear();
    worker.aborted = AbortedTransactions();
    worker.hole.reset();
    const QString what = QStringLiteral("%1-%2").arg(m_topic).arg(part->partition);
    const FetchedData* data = nullptr;
    if (response)
        for (const auto& [partition, fetched] : partitionsIn(*response))
            if (partition.topic == m_topic && partition.partition == part->partition)
                data = fetched;
    const std::int16_t code = !response ? 0 : response->errorCode != 0 ? response->errorCode : data != nullptr ? data->errorCode : 0;
    if (response && response->throttleTimeMs > 0 && data == nullptr && code == 0) {
        throttled(worker, part, quiet);
        return false;
    }
    part->throttledSince.reset();
    if (!response || (data == nullptr && code == 0)) {
        strike(part,
               damaged(m_topic, part->partition, part->fetchNext,
                       response ? Reason::tr("the partition is missing from the response") : response.error().why));
        return false;
    }
    if (code == 1) { // OFFSET_OUT_OF_RANGE; Kafka does not say here where the log begins
        part->lost = true;
        unassign(part, kafkaError(what, code));
        return false;
    }
    if (code != 0) {
        const auto error = kafkaError(what, code);
        if (error.code == ErrorCode::NotAuthorized)
            giveUp(part, -1, error);
        else if (code == 3 || code == 5 || code == 6 || code == 9 || code == 56 || code == 74 || code == 75 || code == 76 || code == 100)
            unassign(part, error); // the leader moved, or is about to
        else
            strike(part, error);
        return false;
    }
    if (m_options.readCommitted || m_options.marksTransactions)
        worker.aborted = AbortedTransactions(*data);

    // The bytes live in worker.frame; `response` may go.
    const broker::Slice records = data->records.slice();
    const broker::Bytes bytes = records.bytes();
    qint64 next = part->fetchNext;
    std::size_t at = 0;
    bool fatal = false;
    Error why;
    while (at < bytes.size() && next < part->to) {
        auto batch = protocol::RecordBatchView::parse(bytes.subspan(at));
        if (batch) {
            at += batch->sizeInBytes();
            const bool lies = batch->recordCount() > static_cast<std::int64_t>(batch->lastOffsetDelta()) + 1 || batch->baseOffset() < 0
                || batch->baseOffset() > std::numeric_limits<std::int64_t>::max() - (std::int64_t{1} << 32);
            if (!lies) {
                if (batch->nextOffset() > next) { // else before what was asked for
                    worker.batches.push_back(*batch);
                    next = batch->nextOffset();
                }
                continue;
            }
            why = damaged(m_topic, part->partition, next, Reason::tr("a batch with invalid offsets or counts"));
        } else if (batch.error().code == broker::ErrorCode::OutOfRange) {
            if (worker.batches.empty() && next == part->fetchNext) {
                if (part->fetchBytes >= static_cast<int>(BrokerConnection::kFrameBytesMax) / 2) {
                    why = damaged(m_topic, part->partition, next,
                                  Reason::tr("a batch of more than %1 MiB").arg(part->fetchBytes >> 20));
                    fatal = true;
                } else {
                    part->fetchBytes *= 2; // brokers of before 0.10.1 cut even the first batch
                }
            }
            break;
        } else {
            why = damaged(m_topic, part->partition, next, translatedLibraryMessage(batch.error().message));
            const auto size = protocol::RecordBatchView::claimedSize(bytes.subspan(at));
            at = size && *size <= bytes.size() - at ? at + *size : bytes.size();
        }
        // A batch that cannot be read: go on with the one after it, if there is one that says where it begins.
        const auto after = at < bytes.size() ? protocol::RecordBatchView::parse(bytes.subspan(at)) : std::unexpected(broker::Error{});
        if (after && after->baseOffset() > next && !worker.hole) {
            worker.hole = ScanProblem{part->partition, next, std::min<qint64>(after->baseOffset(), part->to), why};
            next = after->baseOffset();
            continue;
        }
        fatal = worker.batches.empty(); // after good ones: it is met again as the first of the next answer
        break;
    }
    if (fatal) {
        giveUp(part, -1, why);
        return false;
    }
    if (next == part->fetchNext) {
        part->waitMs = std::min(part->waitMs * 2, kWaitMsMax);
        if (isOverdue(part)) {
            giveUp(part, -1,
                   Error{ErrorCode::TimedOut, what,
                         Reason::tr("the broker returns no more messages, although it reported offsets up to %1")
                             .arg(part->to),
                         0});
            return false;
        }
    } else {
        part->lastProgress = Clock::now();
        part->strikes = 0;
        part->waitMs = kWaitMsMin;
    }
    part->fetchNext = next;
    worker.isUnstable = part->stage != Stage::Stable;
    if (m_options.marksTransactions && !m_options.readCommitted) {
        const qint64 stableEnd = data->lastStableOffset;
        followTransactions(worker, part, stableEnd >= 0 && stableEnd <= next && stableEnd < data->highWatermark);
    }
    return true;
}

void NativeScan::followTransactions(Worker& worker, PartitionScan* part, bool isAtStableEnd) const {
    if (part->stage == Stage::Stable) {
        if (isAtStableEnd)
            part->stage = m_options.bytesMax > 0 ? Stage::Unstable : Stage::Surveying;
        return;
    }
    for (const auto& batch : worker.batches)
        if (batch.isControl())
            part->markers[{batch.producerId(), batch.baseOffset()}] =
                isAbortMarker(batch) ? TransactionState::Aborted : TransactionState::Settled;
    if (part->stage != Stage::Surveying)
        return;
    worker.batches.clear();
    worker.hole.reset();
    if (part->fetchNext >= part->to) {
        part->stage = Stage::Unstable;
        part->fetchNext = part->scanned.load();
    }
}

TransactionState NativeScan::transactionOf(const Worker& worker, const PartitionScan& part,
                                           const protocol::RecordBatchView& batch) {
    if (!batch.isTransactional())
        return TransactionState::Settled;
    if (!worker.isUnstable)
        return worker.aborted.contains(batch) ? TransactionState::Aborted : TransactionState::Settled;
    const auto marker = part.markers.lower_bound({batch.producerId(), batch.baseOffset()});
    const bool hasEnded = marker != part.markers.end() && marker->first.first == batch.producerId();
    return hasEnded ? marker->second : TransactionState::Open;
}

void NativeScan::scanBatches(Worker& worker, PartitionScan* part) {
    for (const auto& batch : worker.batches) {
        if (m_stopping)
            return; // positions() says where to go on
        if (worker.hole && batch.baseOffset() >= worker.hole->to) {
            m_sink->problem(*worker.hole);
            worker.hole.reset();
        }
        scanBatch(worker, part, batch);
        if (worker.unpacked.capacity() > (8U << 20))
            std::vector<std::byte>().swap(worker.unpacked); // a bomb's memory is not kept
        part->scanned.store(std::min<qint64>(batch.nextOffset(), part->to), std::memory_order_relaxed);
    }
    if (worker.hole)
        m_sink->problem(*worker.hole);
    if (!worker.batches.empty())
        part->scanned.store(std::min(part->fetchNext, part->to), std::memory_order_relaxed);
}

void NativeScan::scanBatch(Worker& worker, PartitionScan* part, const protocol::RecordBatchView& batch) {
    worker.aborted.advanceTo(batch);
    if (batch.isControl()) {
        m_sink->marker(worker.id, part->partition, batch.baseOffset(), batch.lastOffset());
        if (!m_options.takesMarkers)
            return;
    }
    const TransactionState transaction = transactionOf(worker, *part, batch);
    if (transaction == TransactionState::Aborted && m_options.readCommitted) {
        // Like a marker, an aborted batch takes offsets that hold no message and that compaction has not removed.
        m_sink->marker(worker.id, part->partition, batch.baseOffset(), batch.lastOffset());
        return;
    }
    auto piece = scanBatchOf(batch, part->partition, part->scanned.load(std::memory_order_relaxed), part->to);
    piece.transaction = transaction;
    const qint64 from = std::max(piece.first, piece.baseOffset);
    const auto problem = [&](const QString& why) {
        m_sink->problem({part->partition, from, std::min<qint64>(batch.nextOffset(), part->to),
                         damaged(m_topic, part->partition, from, why)});
    };
    if (m_options.checkCrc && !crcValid(piece))
        return problem(Reason::tr("the checksum of a batch is wrong"));
    const auto compressed = batch.compressedRecords();
    if (batch.codec() != protocol::Codec::None && !m_options.leavesCompressed) {
        const std::size_t limit =
            std::min(unpackLimitOf(compressed.size()), static_cast<std::size_t>(m_options.unpackedBytesMax));
        worker.unpacked.clear();
        if (auto done = protocol::decompress(batch.codec(), compressed, limit, worker.unpacked); !done)
            return problem(translatedLibraryMessage(done.error().message));
        const std::size_t size = worker.unpacked.size();
        worker.unpacked.resize(size + FrameBuffer::kPaddingBytes);
        piece.records = {reinterpret_cast<const char*>(worker.unpacked.data()), size};
    }
    if (auto taken = m_sink->take(worker.id, piece); !taken)
        m_sink->problem({part->partition, from, std::min<qint64>(batch.nextOffset(), part->to), taken.error()});
}

bool crcValid(const ScanBatch& batch) {
    if (batch.wire.empty())
        return true;
    const auto view = protocol::RecordBatchView::parse(broker::asBytes(batch.wire));
    return view && view->crcValid();
}

} // namespace models::wire
