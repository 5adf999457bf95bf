// N.txnindex: which transactions of a segment were aborted. Nothing in it has a checksum, and readers of committed
// records believe it. A short segment is read through instead; of a long one each entry is held against the batches
// that it names.
#include "embedded-broker/base/log.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/storage/log_loader_impl.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <utility>

namespace broker::storage {
namespace {

constexpr std::uint64_t kReadThroughMax = 4U << 20;
constexpr std::uint64_t kReadOnceMax = 64U << 20;

Offset endOfSegment(const LogCore& core, const Segment& segment) {
    const auto next = core.segments.upper_bound(segment.base);
    return next == core.segments.end() ? core.logEnd : next->first;
}

/// Verifies the batches that transactions depend on. It reads each segment at most once.
class IntactSegments {
public:
    explicit IntactSegments(LogCore& core)
        : m_core(core) {}

    bool between(Offset from, Offset to) {
        return std::all_of(m_core.segments.lower_bound(from), m_core.segments.lower_bound(to), [&](const auto& each) {
            const auto [known, isNew] = m_known.try_emplace(each.first);
            if (isNew)
                known->second = verify(*each.second);
            return known->second;
        });
    }

private:
    bool verify(Segment& segment) {
        const Offset end = endOfSegment(m_core, segment);
        bool intact = true;
        Offset next = segment.base;
        const auto scanned = m_core.scan(segment, 0, [&](const BatchHeader& header, std::uint64_t position) {
            intact = header.baseOffset >= next && header.baseOffset < end; // The checksum does not cover it.
            next = intact ? header.nextOffset() : next;
            if (!intact || (!header.hasProducer() && !header.transactional()))
                return intact;
            const auto bytes = m_core.readRange(segment, position, header.size());
            const auto batch =
                bytes ? protocol::RecordBatchView::parse(bytes->bytes()) : std::unexpected(bytes.error());
            intact = batch && batch->crcValid();
            return intact;
        });
        return scanned && intact;
    }

    LogCore& m_core;
    std::map<Offset, bool> m_known;
};

class AbortedOfSegment {
public:
    AbortedOfSegment(LogCore& core, Segment& segment, IntactSegments& intact)
        : m_core(core)
        , m_segment(segment)
        , m_intact(intact)
        , m_from(segment.base)
        , m_end(endOfSegment(core, segment)) {}

    Result<std::vector<AbortedTransaction>> read(bool complete) {
        const auto text = readWholeFile(m_core.context.disk, m_segment.path(m_core.directory, ".txnindex"));
        if (!complete) {
            auto made = fromBatches();
            if (!made) { // damage: whoever reads the segment finds it, and another replica has the records
                log::warning("storage", "{}: {}", m_core.directory, made.error().message);
                return decodeAborted(text.value_or(""));
            }
            return encoded(*made) == text.value_or("") ? made : replace(text.value_or(""), std::move(*made), false);
        }
        if (text) {
            auto all = decodeAborted(*text);
            const bool whole = all.size() * encodeAborted({}).size() == text->size();
            const bool first = m_segment.base == m_core.segments.begin()->first;
            if (m_segment.size <= kReadThroughMax && !m_core.config.compact &&
                (first || m_core.snapshots.contains(m_segment.base))) {
                auto made = fromBatches();
                return !made || encoded(*made) == *text ? made : replace(*text, std::move(*made), true);
            }
            if (whole && std::ranges::is_sorted(all, {}, &AbortedTransaction::lastOffset) &&
                std::ranges::all_of(all, [&](const auto& each) { return fits(each); }))
                return all;
        }
        auto made = fromBatches();
        return made ? replace(text.value_or(""), std::move(*made), text.has_value()) : made;
    }

private:
    static std::string encoded(const std::vector<AbortedTransaction>& all) {
        std::string text;
        for (const auto& each : all)
            text += encodeAborted(each);
        return text;
    }

    /// The batches overrule the file only if they are intact. A damaged marker must not turn its transaction
    /// into a committed one, because the records before the damage are still served.
    std::vector<AbortedTransaction> replace(const std::string& text, std::vector<AbortedTransaction> made,
                                            bool complete) {
        auto stored = decodeAborted(text);
        std::erase_if(stored, [this](const auto& each) { return each.lastOffset >= m_end; });
        const bool onlyBehind = !complete && encoded(made).starts_with(encoded(stored));
        if (!onlyBehind && !m_intact.between(m_from, m_end)) {
            const Offset known = stored.empty() ? kNoOffset : stored.back().lastOffset;
            std::ranges::copy_if(made, std::back_inserter(stored),
                                 [&](const auto& each) { return !complete && each.lastOffset > known; });
            return stored;
        }
        auto path = m_segment.path(m_core.directory, ".txnindex");
        log::info("storage", "{} does not match the records: rebuilding it", path);
        m_core.pending.emplace_back(PutFileOp{std::move(path), encoded(made), true});
        return made;
    }

    /// The transaction's end, its beginning, and what was the oldest open one behind it.
    bool fits(const AbortedTransaction& each) {
        if (each.firstOffset < 0 || each.firstOffset >= each.lastOffset || each.lastOffset < m_segment.base ||
            each.lastOffset >= m_end || each.lastStableOffset < 0 || each.lastStableOffset > each.lastOffset + 1)
            return false;
        if (m_core.config.compact)
            return true; // the batches may be gone
        return aborts(each.lastOffset, each.producerId) && begins(each.firstOffset, each.producerId) &&
               (each.lastStableOffset == each.lastOffset + 1 || begins(each.lastStableOffset, kNoProducerId));
    }

    bool aborts(Offset offset, ProducerId producer) {
        const auto batch = m_core.locate(m_segment, offset).value_or(std::nullopt);
        if (!batch || !batch->header.control() || batch->header.producerId != producer ||
            batch->header.lastOffset() != offset)
            return false;
        const auto bytes = m_core.readRange(m_segment, batch->position, batch->header.size());
        const auto marker = bytes ? parseEndMarker(bytes->bytes(), batch->header) : std::nullopt;
        return marker && !marker->commit;
    }

    bool begins(Offset offset, ProducerId producer) {
        if (offset < m_core.segments.begin()->first)
            return true; // deleted since
        const auto batch = batchAt(offset);
        return batch && batch->baseOffset == offset && batch->transactional() && !batch->control() &&
               (producer == kNoProducerId || batch->producerId == producer);
    }

    std::optional<BatchHeader> batchAt(Offset offset) {
        auto* segment = m_core.segmentOf(offset);
        const auto located = segment ? m_core.locate(*segment, offset) : std::nullopt;
        return located && *located ? std::optional((*located)->header) : std::nullopt;
    }

    /// Who had a transaction open when the segment began stands in the snapshot of that moment; without one all batches
    /// before it say so.
    Result<std::vector<AbortedTransaction>> fromBatches() {
        ProducerStates states;
        const auto snapshot = readWholeFile(m_core.context.disk, m_segment.path(m_core.directory, ".snapshot"));
        if (!snapshot || !states.decode(*snapshot, {})) {
            states.clear();
            m_from = m_core.segments.begin()->first;
        }
        TRY(m_core.applyBatches(states, m_from, m_end));
        auto all = states.aborted();
        std::erase_if(all, [&](const auto& each) { return each.lastOffset < m_segment.base; });
        return all;
    }

    LogCore& m_core;
    Segment& m_segment;
    IntactSegments& m_intact;
    Offset m_from; ///< The first offset that fromBatches() has read.
    Offset m_end;
};

/// Whether anything says that transactions ended in this log, or began. Most logs never had one.
bool hadTransactions(const LogCore& core, const std::set<Offset>& indexes) {
    return !indexes.empty() || std::ranges::any_of(core.snapshots, [&core](Offset offset) {
        ProducerStates states;
        const auto snapshot =
            readWholeFile(core.context.disk, fmt::format("{}/{}.snapshot", core.directory, offsetFileName(offset)));
        return !snapshot || !states.decode(*snapshot, {}) || std::ranges::any_of(states.all(), [](const auto& each) {
            return each.second.coordinatorEpoch >= 0 || each.second.currentTxnFirstOffset >= 0;
        });
    });
}

} // namespace

Result<void> readAborted(LogCore& core, const std::set<Offset>& indexes, bool complete) {
    std::optional<bool> had;
    const auto mayHave = [&](Offset base, const Segment& segment) {
        if (complete || core.metadataLog() || segment.size == 0)
            return indexes.contains(base);
        if (segment.size <= kReadOnceMax)
            return true;
        if (!had) // gigabytes are not read where nothing speaks of transactions
            had = hadTransactions(core, indexes);
        return *had;
    };
    IntactSegments intact(core);
    for (const auto& [base, segment] : core.segments) {
        if (!mayHave(base, *segment))
            continue;
        const auto all = TRY(AbortedOfSegment(core, *segment, intact).read(complete));
        for (const auto& each : all)
            core.producers.addAborted(each);
    }
    return {};
}

} // namespace broker::storage
