#include "models/series/line.h"

#include "models/series/levelling.h"

#include <algorithm>
#include <optional>

namespace models::series {
namespace {

/// This time holds several polls and commits, so it tells a rate.
constexpr qint64 kRateMs = 30'000;

/// What the pieces have of a stretch of time.
struct Measured {
    double amount = 0;
    qint64 ms = 0;

    [[nodiscard]] double rate() const { return ms > 0 ? amount * 1000 / static_cast<double>(ms) : kGap; }
};

Measured measuredIn(const Pieces& pieces, qint64 fromMs, qint64 toMs) {
    Measured measured;
    for (const Piece& piece : overlapping(pieces, fromMs, toMs)) {
        if (piece.source == Source::Unwatched)
            continue;
        const Piece part = partOf(piece, fromMs, toMs);
        measured.amount += part.amount;
        measured.ms += part.endMs - part.startMs;
    }
    return measured;
}

/// A sudden change. The pieces are divided at `cutMs`, and the line steps at `drawnMs`, which may be a little later.
struct LineStep {
    qint64 cutMs = 0;
    qint64 drawnMs = 0;
};

std::optional<LineStep> stepAtStartOf(const Piece& piece, const Pieces& pieces) {
    constexpr qint64 kStandstillMs = 45'000;
    constexpr double kTimesFaster = 3;
    const qint64 startMs = piece.startMs, lengthMs = piece.endMs - startMs;
    if (piece.amount == 0) {
        const bool stops =
            lengthMs >= kStandstillMs && measuredIn(pieces, startMs - kMinuteMs, startMs).amount >= kMessagesForRate;
        return stops ? std::optional(LineStep{startMs, startMs}) : std::nullopt;
    }
    const double surgeRate = kTimesFaster * measuredIn(pieces, startMs - kRateMs, startMs).rate();
    const Measured after = measuredIn(pieces, startMs, startMs + kMinuteMs);
    const bool isLasting =
        after.amount >= kMessagesForRate && after.rate() > surgeRate && piece.value() > after.rate() / 2;
    const bool surges = piece.value() > surgeRate && (isLasting || piece.amount >= kMessagesForRate);
    // The consumer went on at some time during a short piece, so only its end is certainly outside the stall.
    return surges ? std::optional(LineStep{startMs, lengthMs <= kRateMs ? piece.endMs : startMs}) : std::nullopt;
}

QList<LineStep> stepsIn(const Pieces& pieces, qint64 fromMs, qint64 toMs) {
    QList<LineStep> steps;
    const auto shown = overlapping(pieces, fromMs, toMs);
    for (std::size_t i = 1; i < shown.size(); ++i) {
        const bool isNearLast = !steps.isEmpty() && shown[i].startMs - steps.last().cutMs < kRateMs;
        if (isNearLast || shown[i - 1].endMs != shown[i].startMs)
            continue;
        if (const auto step = stepAtStartOf(shown[i], pieces))
            steps.append(*step);
    }
    return steps;
}

/// The columns as far as they lie in [fromMs, toMs).
QList<Bucket> columnsIn(const LineSource& source, qint64 fromMs, qint64 toMs) {
    QList<Bucket> columns;
    for (const Bucket& whole : source.columns) {
        Bucket part = whole;
        part.startMs = std::max(whole.startMs, fromMs);
        part.endMs = std::min(whole.endMs, toMs);
        if (part.startMs >= part.endMs)
            continue;
        if (!part.isGap() && (part.startMs != whole.startMs || part.endMs != whole.endMs))
            part.mean = measuredIn(source.pieces, part.startMs, part.endMs).rate();
        columns.append(part);
    }
    return columns;
}

/// Whether a column has too little time to tell a rate. A few polls are enough to tell a far higher or lower one.
bool isTooShort(const Measured& column, const Measured& neighbour, qint64 leastMs) {
    constexpr qint64 kFewPollsMs = 10'000;
    const bool differsWidely = column.rate() > 2 * neighbour.rate() || neighbour.rate() > 2 * column.rate();
    return column.ms > 0 && neighbour.ms > 0 && column.ms < (differsWidely ? std::min(leastMs, kFewPollsMs) : leastMs);
}

/// Joins the first and the last column of each unbroken run with its neighbour, if it is too short.
QList<Bucket> withoutShortEnds(const QList<Bucket>& columns, const Pieces& pieces, qint64 leastMs) {
    const auto isOutside = [&columns](qsizetype i) { return columns.value(i).isGap(); };
    QList<Bucket> joined;
    for (qsizetype i = 0; i < columns.size(); ++i) {
        const Bucket& column = columns[i];
        const bool followsFirst = isOutside(i - 2), isLast = isOutside(i + 1);
        if ((followsFirst || isLast) && !isOutside(i - 1) && !isOutside(i)) {
            Bucket& before = joined.last();
            const Measured earlier = measuredIn(pieces, before.startMs, before.endMs);
            const Measured own = measuredIn(pieces, column.startMs, column.endMs);
            if ((followsFirst && isTooShort(earlier, own, leastMs)) || (isLast && isTooShort(own, earlier, leastMs))) {
                before.endMs = column.endMs;
                before.mean = measuredIn(pieces, before.startMs, before.endMs).rate();
                continue;
            }
        }
        joined.append(column);
    }
    return joined;
}

} // namespace

QVector<ChartPoint> lineOf(const LineSource& source, qint64 nowMs) {
    if (isLevel(source.quantity) || source.columns.isEmpty())
        return pointsOf(source.columns, nowMs);
    const qint64 fromMs = source.columns.first().startMs, toMs = source.columns.last().endMs;
    const qint64 columnMs = source.columns.first().endMs - fromMs;
    // Longer columns are only a few pixels wide, so their slopes look like steps anyway.
    const bool hasSteps = source.quantity == Quantity::ReadPerSecond && columnMs <= kMinuteMs;
    QList<LineStep> steps = hasSteps ? stepsIn(source.pieces, fromMs, toMs) : QList<LineStep>();
    steps.append({toMs, toMs});

    QVector<ChartPoint> line;
    LineStep before{fromMs, fromMs};
    for (const LineStep& step : std::as_const(steps)) {
        if (!line.isEmpty())
            line.last().timeMs = before.drawnMs;
        const auto columns =
            withoutShortEnds(columnsIn(source, before.cutMs, step.cutMs), source.pieces, std::min(columnMs, kRateMs));
        for (const ChartPoint& point : pointsOf(levelled(columns, source.messageAmount), nowMs))
            line.append({std::max(point.timeMs, before.drawnMs), point.value});
        before = step;
    }
    return line;
}

} // namespace models::series
