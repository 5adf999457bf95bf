#pragma once
// Which offsets of a run are left to read. It does no I/O.

#include "models/replay/order.h"
#include "models/replay/source.h"

#include <QMap>
#include <QSet>

namespace models::replay {

class RangeCursor {
public:
    /// Sets the offsets that can be read now, and keeps the positions.
    void setRanges(const QList<Range>& ranges);
    void setPositions(const QMap<int, qint64>& positions) { m_positions = positions; }
    /// Returns the first offset that is left in each partition. The source has to start there.
    QList<Source::Start> restart();

    /// Whether the message at this offset is to be sent.
    [[nodiscard]] bool wants(int partition, qint64 offset) const;
    /// Notes that everything before `next` has been handled.
    void moveTo(int partition, qint64 next);
    /// Notes that the source has reached its end. Only transaction markers or compacted offsets can be left before it.
    void reachEnd(int partition, qint64 endOffset);

    [[nodiscard]] bool isReading() const { return !m_reading.isEmpty(); }
    [[nodiscard]] bool isReading(int partition) const { return m_reading.contains(partition); }
    /// Whether the next range is so far away that a restart is quicker than reading up to it.
    [[nodiscard]] bool shouldJump() const { return m_shouldJump; }
    [[nodiscard]] const QList<Range>& ranges() const { return m_ranges; }
    /// The next offset by partition.
    [[nodiscard]] const QMap<int, qint64>& positions() const { return m_positions; }
    [[nodiscard]] QList<Range> left() const;

private:
    /// The first range of the partition that ends after `offset`.
    [[nodiscard]] const Range* rangeAt(int partition, qint64 offset) const;

    QList<Range> m_ranges;
    QHash<int, QList<Range>> m_rangesOf; ///< The same by partition, because a search may have found very many.
    QMap<int, qint64> m_positions;
    QSet<int> m_reading; ///< The partitions with something left to read.
    bool m_shouldJump = false;
};

} // namespace models::replay
