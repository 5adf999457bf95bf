#pragma once
// Sets of line or message numbers, written as "5-9,12,40-". Values.

#include "models/base/error.h"

#include <QList>

namespace models::replay {

class NumberRanges {
public:
    static constexpr qint64 kEndless = INT64_MAX;

    /// All numbers from `first` on.
    static NumberRanges from(qint64 first);
    /// Commas and white space separate the ranges, and # begins a comment.
    static Result<NumberRanges> parse(const QString& text);

    /// Adds [first, last]. It is fastest in ascending order.
    void add(qint64 first, qint64 last);
    void add(const NumberRanges& other);
    [[nodiscard]] NumberRanges startingAt(qint64 first) const;

    [[nodiscard]] bool contains(qint64 number) const;
    [[nodiscard]] bool isEmpty() const { return m_ranges.isEmpty(); }
    [[nodiscard]] qsizetype rangeCount() const { return m_ranges.size(); }
    /// The lowest number. The set must not be empty.
    [[nodiscard]] qint64 first() const { return m_ranges.first().first; }
    /// Where the last range begins. The set must not be empty.
    [[nodiscard]] qint64 lastStart() const { return m_ranges.last().first; }
    /// With more than `rangesMax` ranges, the text ends with an ellipsis.
    [[nodiscard]] QString text(qsizetype rangesMax = INT32_MAX) const;

private:
    struct Range {
        qint64 first = 0;
        qint64 last = 0;
    };
    QList<Range> m_ranges; ///< They are sorted, and do not touch.
};

/// What is left of a send that has failed or was stopped. Everything else has arrived.
struct Remainder {
    NumberRanges notSent = {};
    NumberRanges unknown = {}; ///< The brokers have neither acknowledged nor refused these.
    bool hasHoles = false;     ///< A message has arrived that comes after one of these.

    [[nodiscard]] NumberRanges all() const;
};

} // namespace models::replay
