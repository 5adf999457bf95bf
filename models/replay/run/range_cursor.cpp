#include "models/replay/run/range_cursor.h"

#include "models/replay/topic_source.h"

#include <algorithm>

namespace models::replay {

void RangeCursor::setRanges(const QList<Range>& ranges) {
    m_ranges = ranges;
    m_rangesOf.clear();
    for (const auto& range : ranges)
        m_rangesOf[range.partition].append(range);
}

QList<Source::Start> RangeCursor::restart() {
    QList<Source::Start> starts;
    m_reading.clear();
    m_shouldJump = false;
    for (const auto& range : left()) {
        if (m_reading.contains(range.partition))
            continue;
        starts.append({range.partition, range.first});
        m_reading.insert(range.partition);
    }
    return starts;
}

bool RangeCursor::wants(int partition, qint64 offset) const {
    const auto* range = rangeAt(partition, offset);
    return range != nullptr && offset >= range->first && offset >= m_positions.value(partition, range->first);
}

void RangeCursor::moveTo(int partition, qint64 next) {
    constexpr qint64 kJumpOffsets = 5'000;
    qint64& position = m_positions[partition];
    position = std::max(position, next);
    if (const auto* range = rangeAt(partition, next))
        m_shouldJump = m_shouldJump || range->first > next + kJumpOffsets;
    else
        m_reading.remove(partition);
}

void RangeCursor::reachEnd(int partition, qint64 endOffset) {
    if (!isReading(partition))
        return;
    if (const qint64 until = m_rangesOf.value(partition).constLast().until; endOffset >= until)
        moveTo(partition, until);
}

QList<Range> RangeCursor::left() const {
    return leftOf(m_ranges, m_positions);
}

const Range* RangeCursor::rangeAt(int partition, qint64 offset) const {
    const auto found = m_rangesOf.constFind(partition);
    if (found == m_rangesOf.cend())
        return nullptr;
    const auto at = std::partition_point(found->begin(), found->end(),
                                         [offset](const Range& range) { return range.until <= offset; });
    return at == found->end() ? nullptr : &*at;
}

} // namespace models::replay
