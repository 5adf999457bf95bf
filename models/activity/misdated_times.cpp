#include "models/activity/misdated_times.h"

#include "models/past/arrivals.h"
#include "models/series/reconstruction.h"

#include <algorithm>

namespace models::activity {

using series::Piece;
using series::Pieces;
using series::Source;

bool isFarMore(double messages, double others) {
    constexpr double kTimesMore = 1.5, kChanceMessages = 10;
    return messages > kTimesMore * others + kChanceMessages;
}

bool hasBurstAt(const Pieces& pieces, qint64 timeMs) {
    constexpr qint64 kPollMs = 2000, kSideMs = 30'000;
    const double messages = series::totalOf(pieces, timeMs - kPollMs, timeMs + kPollMs).amount;
    const auto exceedsSideFrom = [&](qint64 fromMs) {
        const series::Total side = series::totalOf(pieces, fromMs, fromMs + kSideMs);
        return side.isExact && isFarMore(messages, side.amount * 2 * kPollMs / kSideMs);
    };
    return exceedsSideFrom(timeMs - kPollMs - kSideMs) || exceedsSideFrom(timeMs + kPollMs);
}

namespace {

/// Compares what the offsets moved during a break with the steps that reach into it.
std::optional<Piece> misdatedBreak(Piece pause, const Pieces& stamped, const Pieces& watched) {
    constexpr double kNegligibleShare = 0.1;
    const auto steps = series::overlapping(stamped, pause.startMs, pause.endMs);
    if (steps.empty())
        return std::nullopt;
    const qint64 fromMs = steps.front().startMs, toMs = steps.back().endMs;
    const series::Total most = series::totalOf(stamped, std::min(fromMs, pause.startMs), std::max(toMs, pause.endMs));
    if (most.isExact && isFarMore(pause.amount, most.amount))
        return pause;
    double least = 0;
    for (const Piece& step : steps)
        least += step.startMs >= pause.startMs && step.endMs <= pause.endMs ? step.amount : 0;
    if (const series::Total seen = series::totalOf(watched, fromMs, toMs); seen.isExact && most.isExact)
        least = std::max(least, most.amount - (seen.amount - pause.amount));
    if (!isFarMore(least, pause.amount))
        return std::nullopt;
    if (pause.amount <= least * kNegligibleShare)
        pause.source = Source::Approximate;
    return pause;
}

} // namespace

Pieces misdatedTimes(const Pieces& stamped, const Pieces& watched) {
    Pieces times;
    for (const Piece& piece : watched)
        if (piece.source == Source::Unwatched)
            if (const auto misdated = misdatedBreak(piece, stamped, watched))
                times.append(*misdated);
    return times;
}

series::Reconstruction withoutMisdated(series::Reconstruction written, const Pieces& watched) {
    for (const Piece& time : misdatedTimes(written.pieces, watched)) {
        const bool isUnknown = time.source == Source::Unwatched;
        const series::Doubt doubt{time.startMs, time.endMs, isUnknown, past::whyMisdated()};
        written = series::replaced(written, time.startMs, time.endMs, {isUnknown ? Pieces() : Pieces{time}, {doubt}});
    }
    return written;
}

} // namespace models::activity
