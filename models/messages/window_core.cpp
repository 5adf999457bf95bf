#include "models/messages/window_core.h"

#include <algorithm>
#include <tuple>

namespace models::messages {

using client::Record;

namespace {

/// Overdue lanes have this many rows to themselves. Then they share with the others, so that they cannot hide those.
constexpr int kOverdueRowsMax = 300;
/// A window that opens backward begins with up to this many rows that are newer than everything in overdue lanes.
constexpr std::size_t kNewestRowsMax = 10;
/// Late records with old timestamps are common, and a longer look would pull everything before them out of order.
constexpr std::size_t kLookAheadRecords = 16;
/// So many pieces are read to find the start of a run of late records. A lane with a longer run is overdue.
constexpr int kLatePiecesMax = 3;
/// A record is late if an earlier one of its partition is newer by more than this.
constexpr qint64 kLateAfterMs = 2000;

qint64 weightOf(const Record& record) { return record.sizeBytes() + 120; }
auto mergeKey(const Record& record) { return std::tuple(record.timestampMs, record.partition, record.offset); }

} // namespace

void WindowCore::reset(const QMap<int, OffsetSpan>& spans, const Position& position, Order order) {
    m_partitionWindows.clear();
    m_rows.clear();
    m_bytes = 0;
    m_order = order;
    m_currentPartition = -1;
    m_forwardStreak = m_backwardStreak = 0;
    // By partition the reader stands in one partition: the first that the position leaves inside, else the first or last one.
    int anchor = -1;
    if (order == Order::ByPartition && !spans.isEmpty()) {
        for (auto it = spans.cbegin(); it != spans.cend() && anchor < 0; ++it)
            if (position.value(it.key(), it->end) < it->end)
                anchor = it.key();
        if (anchor < 0)
            anchor = spans.lastKey();
        m_currentPartition = anchor;
    }
    for (auto it = spans.cbegin(); it != spans.cend(); ++it) {
        PartitionWindow part;
        part.begin = it->begin;
        part.end = std::max(it->begin, it->end);
        qint64 at = std::clamp(position.value(it.key(), part.end), part.begin, part.end);
        if (anchor >= 0 && it.key() != anchor)
            at = it.key() < anchor ? part.end : part.begin;
        part.lo = part.hi = part.behindFirst = part.aheadNext = at;
        m_partitionWindows.emplace(it.key(), std::move(part));
    }
}

void WindowCore::setSpans(const QMap<int, OffsetSpan>& spans) {
    for (auto it = spans.cbegin(); it != spans.cend(); ++it) {
        const auto found = m_partitionWindows.find(it.key());
        if (found == m_partitionWindows.end()) {
            PartitionWindow part; // a partition that was added: all of it comes after what is shown
            part.begin = part.lo = part.hi = part.behindFirst = part.aheadNext = it->begin;
            part.end = it->end;
            m_partitionWindows.emplace(it.key(), std::move(part));
            continue;
        }
        auto& part = found->second;
        part.begin = it->begin;
        part.end = std::max(part.aheadNext, it->end);
        part.behindFirst = std::max(part.behindFirst, std::min(part.begin, part.lo));
    }
}

QMap<int, OffsetSpan> WindowCore::spans() const {
    QMap<int, OffsetSpan> all;
    for (const auto& [partition, part] : m_partitionWindows)
        all.insert(partition, {part.begin, part.end});
    return all;
}

int WindowCore::rowsPerPartition(int rows) const {
    if (m_order == Order::ByPartition)
        return rows;
    return std::max(50, rows / std::max<int>(1, static_cast<int>(m_partitionWindows.size())) * 3 / 2);
}

bool WindowCore::mustReadFurtherBack(const PartitionWindow& part) const {
    return m_order == Order::Merged && part.moreBehind() && part.latePieces > 0 && part.latePieces < kLatePiecesMax;
}

QList<Range> WindowCore::wantForward(int rows) const {
    QList<Range> ranges;
    const int count = rowsPerPartition(rows);
    for (const auto& [partition, part] : m_partitionWindows) {
        if (m_order == Order::ByPartition && partition < m_currentPartition)
            continue;
        if (part.moreAhead() && static_cast<int>(part.ahead.size()) < count / 2 + 1)
            ranges.append({partition, part.aheadNext, std::min(part.end, part.aheadNext + count)});
        // By partition, the next lane matters once this one is read to its end.
        if (m_order == Order::ByPartition && (part.moreAhead() || static_cast<int>(part.ahead.size()) >= rows))
            break;
    }
    return ranges;
}

QList<Range> WindowCore::wantBackward(int rows) const {
    QList<Range> ranges;
    const int count = rowsPerPartition(rows);
    for (auto it = m_partitionWindows.rbegin(); it != m_partitionWindows.rend(); ++it) {
        const auto& [partition, part] = *it;
        if (mustReadFurtherBack(part) || (part.moreBehind() && static_cast<int>(part.behind.size()) < count / 2 + 1))
            ranges.append({partition, std::max(part.begin, part.behindFirst - std::min<qint64>(count, part.backMax)),
                           part.behindFirst});
        if (m_order == Order::ByPartition && (part.moreBehind() || static_cast<int>(part.behind.size()) >= rows))
            break;
    }
    return ranges;
}

void WindowCore::giveForward(const QList<Piece>& pieces) {
    for (const auto& piece : pieces) {
        const auto it = m_partitionWindows.find(piece.range.partition);
        if (it == m_partitionWindows.end() || it->second.aheadNext != piece.range.from)
            continue; // the window went elsewhere meanwhile
        auto& part = it->second;
        for (const auto& record : piece.records)
            if (record.offset >= part.aheadNext && record.offset < piece.covered)
                part.ahead.push_back(record);
        lookAhead(part);
        part.aheadNext = std::max(part.aheadNext, piece.covered);
        part.failed = part.failed || piece.error.has_value();
    }
}

void WindowCore::giveBackward(const QList<Piece>& pieces) {
    for (const auto& piece : pieces) {
        const auto it = m_partitionWindows.find(piece.range.partition);
        if (it == m_partitionWindows.end() || it->second.behindFirst != piece.range.to)
            continue;
        auto& part = it->second;
        if (piece.error) {
            part.failed = true;
            continue;
        }
        if (piece.covered < piece.range.to) {
            // Only a whole range joins what is already here: fewer offsets next time, and none that cannot be read at all.
            const qint64 size = piece.range.to - piece.range.from;
            part.failed = part.failed || size <= 1;
            part.backMax = std::max<qint64>(1, size / 4);
            continue;
        }
        for (auto record = piece.records.crbegin(); record != piece.records.crend(); ++record)
            if (record->offset < part.behindFirst && record->offset >= piece.range.from)
                part.behind.push_front(*record);
        part.behindFirst = piece.range.from;
        if (!piece.records.isEmpty())
            part.latePieces = piece.startsLate ? std::min(part.latePieces + 1, kLatePiecesMax) : 0;
        part.newestBehindMs.clear();
        qint64 newestMs = -1;
        for (const auto& record : part.behind) {
            if (record.timestampMs <= m_latestPlausibleMs)
                newestMs = std::max(newestMs, record.timestampMs);
            part.newestBehindMs.push_back(newestMs);
        }
    }
}

void WindowCore::lookAhead(PartitionWindow& part) {
    part.oldestAheadMs = std::numeric_limits<qint64>::max();
    for (std::size_t i = 0; i < std::min(part.ahead.size(), kLookAheadRecords); ++i)
        part.oldestAheadMs = std::min(part.oldestAheadMs, part.ahead[i].timestampMs);
}

template <class IsOverdue>
WindowCore::PartitionWindow* WindowCore::takeTurn(PartitionWindow* byTime, int& streak, IsOverdue isOverdue) {
    PartitionWindow* next = nullptr;
    for (auto& [partition, part] : m_partitionWindows)
        if (isOverdue(part) && (next == nullptr || part.lastTurn < next->lastTurn))
            next = &part;
    streak = next == nullptr ? 0 : std::min(streak + 1, kOverdueRowsMax);
    if (next == nullptr || (streak == kOverdueRowsMax && byTime->lastTurn < next->lastTurn))
        next = byTime;
    next->lastTurn = ++m_turn;
    return next;
}

WindowCore::PartitionWindow* WindowCore::nextForward() {
    PartitionWindow* best = nullptr;
    for (auto& [partition, part] : m_partitionWindows) {
        if (m_order == Order::ByPartition && partition < m_currentPartition)
            continue;
        if (part.ahead.empty()) {
            if (part.moreAhead())
                return nullptr;
            continue;
        }
        if (m_order == Order::ByPartition) {
            m_currentPartition = partition;
            return &part;
        }
        if (best == nullptr || mergeKey(part.ahead.front()) < mergeKey(best->ahead.front()))
            best = &part;
    }
    if (best == nullptr)
        return nullptr;
    const qint64 nextMs = best->ahead.front().timestampMs;
    return takeTurn(best, m_forwardStreak, [&](const PartitionWindow& part) {
        return !part.ahead.empty() &&
               (part.oldestAheadMs < nextMs ||
                (part.ahead.front().timestampMs > m_latestPlausibleMs && nextMs <= m_latestPlausibleMs));
    });
}

WindowCore::PartitionWindow* WindowCore::nextBackward() {
    const auto rank = [this](const PartitionWindow& part) {
        return std::pair(part.behind.back().timestampMs <= m_latestPlausibleMs, mergeKey(part.behind.back()));
    };
    PartitionWindow* best = nullptr;
    for (auto it = m_partitionWindows.rbegin(); it != m_partitionWindows.rend(); ++it) {
        auto& part = it->second;
        if (mustReadFurtherBack(part))
            return nullptr;
        if (part.behind.empty()) {
            if (part.moreBehind())
                return nullptr;
            continue;
        }
        if (m_order == Order::ByPartition)
            return &part;
        if (best == nullptr || rank(part) > rank(*best))
            best = &part;
    }
    if (best == nullptr)
        return nullptr;
    const qint64 nextMs = best->behind.back().timestampMs;
    const auto hasNewer = [nextMs](const auto& each) {
        return !each.second.behind.empty() && each.second.newestBehindMs.back() > nextMs;
    };
    if (m_rows.size() < kNewestRowsMax && nextMs <= m_latestPlausibleMs &&
        std::ranges::none_of(m_partitionWindows, hasNewer))
        return best;
    return takeTurn(best, m_backwardStreak, [&](const PartitionWindow& part) {
        return !part.behind.empty() &&
               (part.newestBehindMs.back() > nextMs ||
                part.newestBehindMs.back() - kLateAfterMs > part.behind.back().timestampMs ||
                part.latePieces == kLatePiecesMax ||
                (part.behind.back().timestampMs > m_latestPlausibleMs && nextMs <= m_latestPlausibleMs));
    });
}

int WindowCore::emitForward(int count) {
    int emitted = 0;
    for (; emitted < count; ++emitted) {
        auto* part = nextForward();
        if (part == nullptr)
            break;
        m_bytes += weightOf(part->ahead.front());
        m_rows.push_back(std::move(part->ahead.front()));
        part->ahead.pop_front();
        lookAhead(*part);
        part->hi = m_rows.back().offset + 1;
    }
    return emitted;
}

int WindowCore::emitBackward(int count) {
    int emitted = 0;
    for (; emitted < count; ++emitted) {
        auto* part = nextBackward();
        if (part == nullptr)
            break;
        m_bytes += weightOf(part->behind.back());
        m_rows.push_front(std::move(part->behind.back()));
        part->behind.pop_back();
        part->newestBehindMs.pop_back();
        part->lo = m_rows.front().offset;
    }
    return emitted;
}

void WindowCore::dropFront(int count) {
    for (; count > 0 && !m_rows.empty(); --count) {
        const auto& row = m_rows.front();
        auto& part = m_partitionWindows[row.partition];
        part.lo = row.offset + 1;
        part.behindFirst = part.lo;
        part.behind.clear();
        part.newestBehindMs.clear();
        part.latePieces = 0;
        m_bytes -= weightOf(row);
        m_rows.pop_front();
    }
}

void WindowCore::dropBack(int count) {
    for (; count > 0 && !m_rows.empty(); --count) {
        const auto& row = m_rows.back();
        auto& part = m_partitionWindows[row.partition];
        part.hi = row.offset;
        part.aheadNext = part.hi;
        part.ahead.clear();
        if (m_order == Order::ByPartition)
            m_currentPartition = row.partition;
        m_bytes -= weightOf(row);
        m_rows.pop_back();
    }
}

bool WindowCore::atBeginning() const {
    return std::all_of(m_partitionWindows.begin(), m_partitionWindows.end(),
                       [](const auto& each) { return !each.second.moreBehind() && each.second.behind.empty(); });
}

bool WindowCore::atEnd() const {
    return std::all_of(m_partitionWindows.begin(), m_partitionWindows.end(), [this](const auto& each) {
        return (m_order == Order::ByPartition && each.first < m_currentPartition) ||
               (!each.second.moreAhead() && each.second.ahead.empty());
    });
}

qint64 WindowCore::remaining() const {
    qint64 total = 0;
    for (const auto& [partition, part] : m_partitionWindows)
        total += static_cast<qint64>(part.ahead.size()) + (part.failed ? 0 : part.end - part.aheadNext);
    return total;
}

Position WindowCore::positionAt(int index) const {
    Position position;
    for (const auto& [partition, part] : m_partitionWindows)
        position.insert(partition, part.hi);
    QHash<int, bool> seen;
    for (auto i = static_cast<std::size_t>(std::max(0, index));
         i < m_rows.size() && seen.size() < static_cast<qsizetype>(m_partitionWindows.size()); ++i) {
        if (seen.contains(m_rows[i].partition))
            continue;
        seen.insert(m_rows[i].partition, true);
        position[m_rows[i].partition] = m_rows[i].offset;
    }
    return position;
}

double WindowCore::fractionAt(int index) const {
    const auto position = positionAt(index);
    double before = 0;
    double total = 0;
    for (const auto& [partition, part] : m_partitionWindows) {
        before += static_cast<double>(std::clamp(position.value(partition), part.begin, part.end) - part.begin);
        total += static_cast<double>(part.end - part.begin);
    }
    return total > 0 ? before / total : 0;
}

int WindowCore::indexOf(int partition, qint64 offset) const {
    for (std::size_t i = 0; i < m_rows.size(); ++i)
        if (m_rows[i].partition == partition && m_rows[i].offset == offset)
            return static_cast<int>(i);
    return -1;
}

} // namespace models::messages
