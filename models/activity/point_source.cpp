#include "models/activity/point_source.h"

#include "models/activity/misdated_times.h"
#include "models/activity/text.h"
#include "models/past/arrivals.h"
#include "models/series/reconstruction.h"

#include <algorithm>
#include <cmath>

namespace models::activity {

namespace {

series::Pieces withoutBreaks(std::span<const series::Piece> pieces) {
    series::Pieces watched;
    std::ranges::copy_if(pieces, std::back_inserter(watched),
                         [](const series::Piece& piece) { return piece.source != series::Source::Unwatched; });
    return watched;
}

/// A poll does not tell on which side of a boundary its messages came, but timestamps and commits do. A burst at a
/// boundary shows as a difference that the neighbouring step makes up for.
bool differsByPolling(const series::Pieces& watched, const series::Pieces& past, qint64 fromMs, qint64 toMs) {
    constexpr double kPollsMs = 4000, kChanceMessages = 2;
    const auto agreeIn = [&](qint64 startMs, qint64 endMs) {
        const series::Total seen = series::totalOf(watched, startMs, endMs);
        const series::Total read = series::totalOf(past, startMs, endMs);
        const double tolerance = kChanceMessages + seen.amount * kPollsMs / static_cast<double>(endMs - startMs);
        return seen.isExact && read.isExact && std::abs(seen.amount - read.amount) <= tolerance;
    };
    const qint64 stepMs = toMs - fromMs;
    return agreeIn(fromMs, toMs) || agreeIn(fromMs - stepMs, toMs) || agreeIn(fromMs, toMs + stepMs);
}

/// A watched level is a mean, so the true one may lie anywhere between those of its neighbours.
bool contradicts(const series::Pieces& watched, const series::Piece& piece, qint64 level) {
    const series::Pieces around = withoutBreaks(series::overlapping(watched, piece.startMs - 1, piece.endMs + 1));
    const auto [lowest, highest] = std::ranges::minmax(around, {}, &series::Piece::value);
    return isFarMore(static_cast<double>(level), highest.value()) ||
           isFarMore(lowest.value(), static_cast<double>(level));
}

} // namespace

PointValue PointSource::amountIn(qint64 fromMs, qint64 toMs) const {
    const series::Total total = series::totalOf(past.pieces, fromMs, toMs);
    const auto doubt = std::ranges::upper_bound(past.doubts, fromMs, {}, &series::Doubt::toMs);
    QString reason = doubt != past.doubts.end() && doubt->fromMs < toMs ? doubt->reason : QString();
    const QString whyDivided = Text::tr("a burst at the edge of the step may belong to either side");
    const bool dividesBurst = burstsMs.contains(fromMs) || burstsMs.contains(toMs);
    if (const series::Total seen = series::totalOf(watched, fromMs, toMs); seen.isExact) {
        const bool isSharper =
            total.isExact && reason.isEmpty() && differsByPolling(watched, past.pieces, fromMs, toMs);
        const bool isGuess = isSharper ? dividesBurst : hasBurstAt(watched, fromMs) || hasBurstAt(watched, toMs);
        return {std::llround(isSharper ? total.amount : seen.amount), Knowledge::Watched,
                isGuess ? whyDivided : QString()};
    }

    const double seenAtLeast =
        series::totalOf(withoutBreaks(series::overlapping(watched, fromMs, toMs)), fromMs, toMs).amount;
    if (total.isExact && toMs <= partialFromMs) {
        if (isFarMore(seenAtLeast, total.amount))
            return {std::llround(seenAtLeast), Knowledge::Watched, past::whyMisdated(), true};
        return {std::llround(total.amount), Knowledge::Reconstructed,
                reason.isEmpty() && dividesBurst ? whyDivided : reason};
    }

    if (reason.isEmpty())
        reason = Text::tr("only a part of the step is known");
    const qint64 atLeast = std::llround(std::max(seenAtLeast, total.amount));
    if (atLeast == 0)
        return {.reason = reason};
    return {atLeast, seenAtLeast > total.amount ? Knowledge::Watched : Knowledge::Reconstructed, reason, true};
}

PointValue PointSource::levelAt(qint64 timeMs, qint64 reconstructed) const {
    const auto doubt = std::ranges::upper_bound(past.doubts, timeMs, {}, &series::Doubt::toMs);
    const bool hasDoubt = doubt != past.doubts.end() && doubt->fromMs <= timeMs;
    const QString reason = hasDoubt && (reconstructed < 0 || !doubt->isUnknown) ? doubt->reason : QString();
    const auto seen = series::overlapping(watched, timeMs, timeMs + 1);
    const bool wasWatched = !seen.empty() && seen.front().source == series::Source::Watched;
    // Old timestamps and expired messages make the reconstructed lag too high.
    if (wasWatched && (!reason.isEmpty() || contradicts(watched, seen.front(), reconstructed)))
        return {std::llround(seen.front().value()), Knowledge::Watched,
                Text::tr("the lag is that of the nearest polls")};
    return {reconstructed, reconstructed < 0 ? Knowledge::Unknown : Knowledge::Reconstructed, reason};
}

QList<series::Doubt> PointSource::openDoubts() const {
    return series::partsOutside(past.doubts, withoutBreaks(watched));
}

} // namespace models::activity
