#pragma once
// How one offset has moved over time. An offset that stays where it is takes two points, the first and the last time
// that it was seen there. So a change always lies between two neighbouring points, however late a poll was.

#include <QList>

namespace models::timeline {

struct Trail {
    struct Point {
        qint64 timeMs = 0;
        qint64 offset = 0;
        bool operator==(const Point&) const = default;
    };
    QList<Point> points = {}; ///< Oldest first. Neither times nor offsets go back.
    /// Points from this time on were observed. Earlier ones were thinned: their offsets were true, but a step between
    /// two of them is not one commit, and a long step is not a pause.
    qint64 observedFromMs = 0;
    bool operator==(const Trail&) const = default;

    /// An offset that goes back starts the trail again.
    void note(qint64 timeMs, qint64 offset);
    /// Keeps the newest `observedMax` points, and replaces older ones by the offsets at round times, which lie further
    /// apart the older they are. The offset at a round time never changes, so no message moves across one.
    void thin(qsizetype observedMax);
    void shift(qint64 byMs);

    [[nodiscard]] bool isEmpty() const { return points.isEmpty(); }
    /// The remaining functions return 0 for an empty trail.
    [[nodiscard]] qint64 firstMs() const { return isEmpty() ? 0 : points.first().timeMs; }
    [[nodiscard]] qint64 lastMs() const { return isEmpty() ? 0 : points.last().timeMs; }
    [[nodiscard]] qint64 last() const { return isEmpty() ? 0 : points.last().offset; }
    /// When the offset was first seen where it is now.
    [[nodiscard]] qint64 stillSinceMs() const;
    /// Interpolates between points, and takes the nearest one outside them.
    [[nodiscard]] double at(qint64 timeMs) const;
    /// When the trail reached `offset`: 0 if that was before its first point, and its last time if it has not yet.
    [[nodiscard]] qint64 timeOf(qint64 offset) const;
};

} // namespace models::timeline
