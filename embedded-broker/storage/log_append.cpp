// Appends: what is checked, stamped and kept.

#include "embedded-broker/protocol/crc32c.h"
#include "embedded-broker/storage/batch_check.h"
#include "embedded-broker/storage/bytes.h"
#include "embedded-broker/storage/flusher.h"
#include "embedded-broker/storage/log_core.h"
#include "embedded-broker/storage/rewound_log.h"

#include <algorithm>
#include <cstring>
#include <fmt/format.h>
#include <limits>
#include <unordered_map>

namespace broker::storage {
namespace {

/// Up to here a batch is copied whole: it is read from memory for minutes, and would keep alive all that came with it from the socket.
constexpr std::uint64_t kCopyWholeBytes = 16U << 10;
constexpr int kLogAppendTimeBit = 0x08;

using Refused = std::unexpected<AppendFailure>;
Refused refuse(AppendRefusal kind, std::string message) { return Refused(AppendFailure{kind, std::move(message), {}}); }

struct Checked {
    BatchHeader header;
    Slice bytes;
    std::optional<EndMarker> marker;
};

std::expected<Checked, AppendFailure> takeBatch(const Slice& from, std::size_t at) {
    const auto left = from.bytes().subspan(at);
    if (left.size() > 16) {
        const auto magic = static_cast<int>(loadBig<std::int8_t>(left.data() + 16));
        if (magic == 0 || magic == 1)
            return refuse(AppendRefusal::UnsupportedMagic,
                          fmt::format("message format {} is no longer accepted", magic));
    }
    const auto header = parseBatchHeader(left);
    if (!header || header->size() > left.size())
        return refuse(AppendRefusal::CorruptBatch,
                      fmt::format("no complete record batch at byte {} of {}", at, from.size()));
    auto bytes = from.sub(at, header->size());
    if (!batchChecksumHolds(bytes.bytes(), *header))
        return refuse(AppendRefusal::CorruptBatch, fmt::format("the checksum of the batch at byte {} is wrong", at));
    auto marker = parseEndMarker(bytes.bytes(), *header);
    return Checked{*header, std::move(bytes), marker};
}

/// Of batches that this broker made itself.
std::optional<AppendFailure> checkOwn(const BatchHeader& header, const LogConfig& config,
                                      AppendOptions::Origin origin) {
    const auto failure = [](AppendRefusal kind, std::string message) { return AppendFailure{kind, std::move(message), {}}; };
    if (header.recordCount <= 0 || header.lastOffsetDelta != header.recordCount - 1)
        return failure(AppendRefusal::InvalidRecord, fmt::format("a batch of {} records ends at delta {}",
                                                                 header.recordCount, header.lastOffsetDelta));
    if (origin != AppendOptions::Origin::Raft && header.size() > static_cast<std::uint64_t>(config.maxMessageBytes))
        return failure(AppendRefusal::RecordTooLarge, fmt::format("a batch of {} bytes; max.message.bytes is {}",
                                                                  header.size(), config.maxMessageBytes));
    return std::nullopt;
}

/// The batch of a client that begins at `at`, which moves behind it. Its header says then what its records say.
std::expected<Checked, AppendFailure> takeClientBatch(const Slice& from, std::size_t& at, const LogConfig& config,
                                                      WallMs now, const BatchVerdict* verdict) {
    auto bytes = from.sub(at, from.size() - at);
    std::optional<BatchCheck> check;
    if (!verdict) {
        const auto length = bytes.size() > kBatchOverheadBytes ? loadBig<std::int32_t>(bytes.data() + 8) : 0;
        if (length > 0 && static_cast<std::size_t>(length) < bytes.size() - kBatchOverheadBytes)
            bytes = bytes.sub(0, static_cast<std::size_t>(length) + kBatchOverheadBytes);
        check.emplace(bytes, RecordRules::of(config, now));
        while (!check->run(std::numeric_limits<std::size_t>::max())) {
        }
        verdict = &check->verdict();
    }
    at += bytes.size();
    if (verdict->failure)
        return Refused(*verdict->failure);
    if (!verdict->renumbered.empty())
        bytes = verdict->renumbered;
    if (!verdict->repacked.empty())
        bytes = verdict->repacked;
    auto header = parseBatchHeader(bytes.bytes());
    if (!header || header->size() != bytes.size())
        return refuse(AppendRefusal::CorruptBatch, fmt::format("no complete record batch in {} bytes", bytes.size()));
    header->maxTimestamp = verdict->maxTimestamp;
    return Checked{*header, std::move(bytes), std::nullopt};
}

/// The header on a copy, the rest shared. What the batch's header says now may differ from the one that came.
void keep(LogCore& core, Checked& batch, Offset base, LeaderEpoch epoch) {
    const auto size = batch.header.size();
    const auto own = size <= kCopyWholeBytes ? size : kBatchHeaderBytes;
    auto memory = std::make_shared_for_overwrite<std::byte[]>(own);
    const std::span head(memory.get(), own);
    std::memcpy(head.data(), batch.bytes.data(), own);
    stampOffsetAndEpoch(head, base, epoch);
    auto rest = batch.bytes.sub(own, size - own);
    auto& header = batch.header;
    if (header.attributes != loadBig<std::int16_t>(head.data() + 21) ||
        header.maxTimestamp != loadBig<std::int64_t>(head.data() + 35)) {
        storeBig(head.data() + 21, header.attributes);
        storeBig(head.data() + 35, header.maxTimestamp);
        header.crc = protocol::crc32c(rest.bytes(), protocol::crc32c(Bytes(head).subspan(kCrcCoversFrom)));
        storeBig(head.data() + 17, header.crc);
    }
    header.baseOffset = base;
    header.leaderEpoch = epoch;
    core.store(header, Slice(std::move(memory), head), std::move(rest), batch.marker);
}

/// Several batches of one producer in one append are checked one after the other, before any of them is kept.
class StagedProducers {
public:
    explicit StagedProducers(const ProducerStates& states) : m_states(states) {}
    const ProducerEntry* find(ProducerId id) const {
        const auto found = m_staged.find(id);
        return found != m_staged.end() ? &found->second : m_states.find(id);
    }
    void apply(const BatchHeader& header) {
        const auto* known = find(header.producerId);
        ProducerEntry entry = known ? *known : ProducerEntry{};
        if (header.producerEpoch > entry.epoch)
            entry.batches.clear();
        entry.epoch = header.producerEpoch;
        if (header.baseSequence >= 0)
            entry.batches.push_back({header.lastSequence(), header.lastOffset(), header.lastOffsetDelta, header.maxTimestamp});
        m_staged[header.producerId] = std::move(entry);
    }

private:
    const ProducerStates& m_states;
    std::unordered_map<ProducerId, ProducerEntry> m_staged;
};

bool wroteLastBeforeRewind(const LogCore& core, const ProducerEntry& entry) {
    return core.rewindEpoch > 0 && !entry.batches.empty() &&
           core.epochs.epochAt(entry.batches.back().lastOffset) < core.rewindEpoch;
}

/// Whether the batches between the producer's last one in the log and this one may have been taken back by a rewind.
bool continuesAfterRewind(const LogCore& core, const BatchHeader& header) {
    const auto* entry = core.producers.find(header.producerId);
    if (entry == nullptr || header.transactional() || !wroteLastBeforeRewind(core, *entry))
        return false;
    constexpr std::uint32_t kSequences = 1U << 31; // They wrap around to 0.
    const auto ahead =
        (static_cast<std::uint32_t>(header.baseSequence) - static_cast<std::uint32_t>(entry->lastSequence())) %
        kSequences;
    return header.producerEpoch > entry->epoch || (ahead > 0 && ahead < kSequences / 2);
}

} // namespace

void setRewindEpoch(Log& log, LeaderEpoch epoch) {
    log.core()->rewindEpoch = epoch;
}

bool knowsNextSequence(const Log& log, ProducerId producer) {
    const auto* entry = log.core()->producers.find(producer);
    return entry != nullptr && !wroteLastBeforeRewind(*log.core(), *entry);
}

std::expected<AppendInfo, AppendFailure> Log::appendAsLeader(const Slice& batches, LeaderEpoch epoch, const AppendOptions& options) {
    auto& core = *m_core;
    if (storageFailed())
        return refuse(AppendRefusal::StorageFailed,
                      fmt::format("{} cannot accept records: the disk is full or has failed", core.directory));
    const auto now = core.context.scheduler.wallNow();
    const auto& config = core.config;
    AppendInfo info;
    info.logStartOffset = core.logStart;
    std::vector<Checked> checked;
    StagedProducers staged(core.producers);
    std::size_t duplicates = 0;
    const bool fromClient = options.origin == AppendOptions::Origin::Client;
    for (std::size_t at = 0; at < batches.size();) {
        auto batch = fromClient ? takeClientBatch(batches, at, config, now, options.checked) : takeBatch(batches, at);
        if (!batch)
            return Refused(std::move(batch.error()));
        if (!fromClient) {
            at += batch->header.size();
            if (auto refused = checkOwn(batch->header, config, options.origin))
                return Refused(std::move(*refused));
        }
        const auto& header = batch->header;
        if (header.hasProducer()) {
            const auto* entry = staged.find(header.producerId);
            const auto* known = entry && !header.control() && header.baseSequence >= 0
                                    ? entry->find(header.producerEpoch, header.baseSequence, header.lastSequence())
                                    : nullptr;
            if (known && fromClient) {
                ++duplicates;
                if (info.firstOffset < 0) {
                    info.firstOffset = known->firstOffset();
                    info.maxTimestamp = known->timestamp;
                }
                info.lastOffset = known->lastOffset;
                checked.push_back(std::move(*batch));
                continue;
            }
            if (auto refused = ProducerStates::check(entry, header, options, batch->marker))
                if (refused->kind != AppendRefusal::OutOfOrderSequence || !continuesAfterRewind(core, header))
                    return Refused(std::move(*refused));
            if (fromClient && header.transactional())
                if (auto refused = core.producers.checkFirst(header))
                    return Refused(std::move(*refused));
            if (at < batches.size())
                staged.apply(header);
        }
        checked.push_back(std::move(*batch));
    }
    if (checked.empty())
        return refuse(AppendRefusal::InvalidRecord, "no record batch");
    if (duplicates > 0) {
        if (duplicates != checked.size())
            return refuse(AppendRefusal::DuplicateSequence, "some batches in this request are already in the log");
        info.duplicate = true;
        if (config.timestampType == TimestampType::LogAppendTime)
            info.appendTimeMs = info.maxTimestamp;
        return info;
    }
    std::uint64_t bytes = 0;
    Offset end = core.logEnd;
    WallMs maxTimestamp = -1;
    const bool stampTime = config.timestampType == TimestampType::LogAppendTime && fromClient;
    for (auto& batch : checked) {
        auto& header = batch.header;
        if (fromClient)
            header.attributes = static_cast<std::int16_t>(stampTime ? header.attributes | kLogAppendTimeBit
                                                                    : header.attributes & ~kLogAppendTimeBit);
        if (stampTime)
            header.maxTimestamp = now;
        bytes += header.size();
        end += header.lastOffsetDelta + 1;
        maxTimestamp = std::max(maxTimestamp, header.maxTimestamp);
    }
    if (fromClient && bytes > static_cast<std::uint64_t>(config.segmentBytes))
        return refuse(AppendRefusal::RecordListTooLarge, fmt::format("{} bytes; segment.bytes is {}", bytes, config.segmentBytes));
    if (core.mustRoll(bytes, end - 1, maxTimestamp, now))
        core.rollSegment();
    info.firstOffset = core.logEnd;
    info.bytes = bytes;
    info.maxTimestamp = maxTimestamp;
    if (stampTime)
        info.appendTimeMs = now;
    for (auto& batch : checked) {
        info.records += batch.header.recordCount;
        keep(core, batch, core.logEnd, epoch);
    }
    info.lastOffset = core.logEnd - 1;
    core.context.flusher.changed(core);
    return info;
}

std::expected<AppendInfo, AppendFailure> Log::appendAsFollower(const Slice& batches) {
    auto& core = *m_core;
    if (storageFailed())
        return refuse(AppendRefusal::StorageFailed,
                      fmt::format("{} cannot accept records: the disk is full or has failed", core.directory));
    AppendInfo info;
    info.logStartOffset = core.logStart;
    std::vector<Checked> checked;
    Offset expected = core.logEnd;
    auto epoch = core.epochs.latest();
    for (std::size_t at = 0; at < batches.size();) {
        const auto left = batches.bytes().subspan(at);
        // A fetch may cut its last batch anywhere.
        if (left.size() < kBatchOverheadBytes)
            break;
        if (const auto length = loadBig<std::int32_t>(left.data() + 8); length >= 0 && left.size() - kBatchOverheadBytes < static_cast<std::size_t>(length))
            break;
        auto batch = takeBatch(batches, at);
        if (!batch)
            return Refused(std::move(batch.error()));
        const auto& header = batch->header;
        if (header.baseOffset < expected)
            return refuse(AppendRefusal::OffsetsOutOfOrder,
                          fmt::format("got offset {}, expected {}", header.baseOffset, expected));
        if (header.leaderEpoch < epoch && header.leaderEpoch >= 0)
            return refuse(AppendRefusal::OffsetsOutOfOrder, fmt::format("epoch {} after {}", header.leaderEpoch, epoch));
        expected = header.nextOffset();
        epoch = std::max(epoch, header.leaderEpoch);
        at += header.size();
        checked.push_back(std::move(*batch));
    }
    if (checked.empty()) {
        info.firstOffset = core.logEnd;
        info.lastOffset = core.logEnd - 1;
        return info;
    }
    info.firstOffset = checked.front().header.baseOffset;
    const auto now = core.context.scheduler.wallNow();
    for (auto& batch : checked) {
        const auto& header = batch.header;
        if (core.mustRoll(header.size(), header.lastOffset(), header.maxTimestamp, now))
            core.rollSegment();
        if (header.baseOffset > core.logEnd && !core.metadataLog())
            core.expectGap();
        // Compaction of the leader may leave a gap wider than a segment's offsets can say (KAFKA-5413).
        if (header.lastOffset() - core.active().base > std::numeric_limits<std::int32_t>::max())
            core.addSegment(header.baseOffset);
        info.bytes += header.size();
        info.records += header.recordCount;
        info.maxTimestamp = std::max(info.maxTimestamp, header.maxTimestamp);
        keep(core, batch, header.baseOffset, header.leaderEpoch);
    }
    info.lastOffset = core.logEnd - 1;
    core.context.flusher.changed(core);
    return info;
}

std::expected<AppendInfo, AppendFailure> Log::appendAsFollower(const Payload& batches) {
    if (batches.parts().size() == 1 && std::holds_alternative<Slice>(batches.parts().front()))
        return appendAsFollower(std::get<Slice>(batches.parts().front()));
    std::vector<std::byte> joined;
    joined.reserve(batches.size());
    for (const auto& part : batches.parts()) {
        const auto* slice = std::get_if<Slice>(&part);
        if (!slice)
            return refuse(AppendRefusal::CorruptBatch, "a follower appends from memory only");
        joined.insert(joined.end(), slice->bytes().begin(), slice->bytes().end());
    }
    return appendAsFollower(Slice::take(std::move(joined)));
}

} // namespace broker::storage
