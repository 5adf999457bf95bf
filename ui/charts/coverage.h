#pragma once
// How each part of a chart's lines is known, and which stretches are hatched. These are plain values and pure
// functions.

#include "ui/charts/chart_points.h"

#include <functional>

namespace ui::charts {

enum class Origin { Unknown, Watched, Outside, Reconstructed, Approximate };
/// The word for programs, such as "reconstructed".
QString nameOf(Origin origin);
/// The value's text, with "about" if it is approximate.
QString valueText(double value, Unit unit, Origin origin);

struct LineCoverage {
    QList<Stretch> drawn = {};
    QList<Stretch> watched = {};
    QList<Stretch> reconstructed = {};
    QList<models::series::Doubt> doubts = {};
    QString unknownLabel = {}; ///< "Reads unknown"
    bool isOthers = false;
    qint64 watchedSinceMs = 0; ///< Where `watched` begins, more exactly than its first column.

    [[nodiscard]] Origin originAt(qint64 timeMs) const;
    /// Why the line is approximate or unknown at that moment, as a clause. It is empty if there is no doubt.
    [[nodiscard]] QString reasonAt(qint64 timeMs) const;
};

/// A stretch in which no line is known.
struct UnknownStretch {
    Stretch time;
    QString label;         ///< Two or three words that are drawn on the stretch.
    QString sentence = {}; ///< It is shown at the cursor if no line has a reason of its own.
    bool operator==(const UnknownStretch&) const = default;
};

/// The stretches of `whole` in which no line is drawn. `explain` words those for which no line has a reason.
/// What is shorter than `stepMs` joins its neighbor.
QList<UnknownStretch> unknownStretches(const QList<LineCoverage>& lines, const Stretch& whole, qint64 stepMs,
                                       const std::function<UnknownStretch(const Stretch&)>& explain);

/// The sentences for the mark on a line's figure: where it is unknown while other lines are drawn, and why it is
/// approximate. `hatched` stretches explain themselves. It is empty if there is no doubt.
QString doubtOfLine(const LineCoverage& line, const Stretch& time, const QList<Stretch>& hatched, qint64 nowMs);
/// The sentences for the dotted part of a time axis.
QString doubtOfAxis(const QList<LineCoverage>& lines, qint64 nowMs);

/// One list of the lines, such as `&LineCoverage::watched`, for all of them together.
QList<Stretch> stretchesOf(const QList<LineCoverage>& lines, QList<Stretch> LineCoverage::* list);

} // namespace ui::charts
