#pragma once
// Parts of a topic, by offset. Values.

#include <QList>
#include <QMap>

namespace models::sending {

/// Messages [first, until) of one partition.
struct Range {
    int partition = 0;
    qint64 first = 0;
    qint64 until = 0;
    bool operator==(const Range&) const = default;
    bool operator<(const Range& other) const {
        return partition != other.partition ? partition < other.partition : first < other.first;
    }
};

/// What is left of `ranges` without the offsets before each partition's position.
QList<Range> leftOf(const QList<Range>& ranges, const QMap<int, qint64>& positions);

} // namespace models::sending
