#pragma once
// Measurements that another system, such as Prometheus, has taken. Values; any thread.

#include "models/base/error.h"
#include "models/series/series.h"

#include <functional>

namespace models::series {

/// The moments `fromMs`, `fromMs + stepMs` and so on, up to and including `toMs`.
struct TimeGrid {
    qint64 fromMs = 0;
    qint64 toMs = 0;
    qint64 stepMs = 0;

    [[nodiscard]] qsizetype size() const { return stepMs > 0 && toMs >= fromMs ? (toMs - fromMs) / stepMs + 1 : 0; }
    [[nodiscard]] qint64 timeAt(qsizetype index) const { return fromMs + index * stepMs; }
};

/// A round step of at least five seconds that divides the span into at most `points` parts.
qint64 roundStepMs(qint64 spanMs, int points);

struct Trace {
    QString name;         ///< A broker, topic or group. It is empty for the whole cluster.
    QList<double> values; ///< One for each moment of the grid; kGap where nothing was measured.
};

struct Traces {
    TimeGrid grid = {};
    QList<Trace> lines = {};
    QString source = {};  ///< "Prometheus (JMX exporter)", translated.
    QString query = {};   ///< What the source was asked.
    QString missing = {}; ///< If some values may be too low or too few, a clause that can follow "because".
    bool hasMoreLines = false;

    [[nodiscard]] const Trace* find(const QString& name) const;
    /// Columns of equal width that begin at `fromMs`, with gaps as in cutOf().
    [[nodiscard]] QList<Bucket> cut(const QString& name, qint64 fromMs, qint64 toMs, int columns) const;
    /// The value of the nearest moment, or kGap if that is more than a step away.
    [[nodiscard]] double valueAt(const QString& name, qint64 timeMs) const;
};

/// Returns `own` with the buckets of `other` in its holes before `untilMs`. Both lists are cuts of the same columns,
/// and `otherStepMs` is the distance of the measurements behind `other`.
QList<Bucket> withHolesFilled(const QList<Bucket>& own, const QList<Bucket>& other, qint64 otherStepMs, qint64 untilMs);

struct TraceReader {
    QString name = {}; ///< "Prometheus"
    /// It blocks, and runs on a worker. A reader without it reads nothing.
    std::function<Result<Traces>(const TimeGrid&)> read = {};
    std::function<void()> cancel = {}; ///< Ends the running read, and makes later ones fail.
};

} // namespace models::series
