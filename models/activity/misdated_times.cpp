#include "models/activity/misdated_times.h"

#include "models/activity/text.h"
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

/// The topic's newest timestamp, if messages were seen to arrive well after it.
std::optional<qint64> outdatedTimestampMs(const past::TopicLog& log, const Pieces& watched) {
    constexpr qint64 kClocksApartMs = 60'000, kPollsApartMaxMs = 30'000;
    qint64 newestMs = -1;
    for (qsizetype number = 0; number < log.partitions.size(); ++number) {
        const past::PartitionFacts& facts = log.facts.partitions[number];
        const qint64 lastMs = log.partitions[number].lastMessageMs;
        if (lastMs < 0 && (facts.error || facts.end > 0))
            return std::nullopt;
        newestMs = std::max(newestMs, lastMs);
    }
    const auto arrivedLater = [&](const Piece& piece) {
        const bool isInLog = std::min(piece.endMs, piece.startMs + kPollsApartMaxMs) <= log.facts.readMs;
        return piece.amount > 0 && piece.startMs > newestMs + kClocksApartMs && isInLog;
    };
    return newestMs >= 0 && std::ranges::any_of(watched, arrivedLater) ? std::optional(newestMs) : std::nullopt;
}

} // namespace

QString whyMisdated() {
    return Text::tr("some messages arrived at other times than their timestamps say");
}

Pieces misdatedTimes(const Pieces& stamped, const Pieces& watched, const past::TopicLog* log) {
    Pieces times, told;
    for (const Piece& piece : watched) {
        const bool isBreak = piece.source == Source::Unwatched;
        const auto misdated = isBreak ? misdatedBreak(piece, stamped, watched) : std::nullopt;
        if (misdated)
            times.append(*misdated);
        if (misdated || !isBreak || piece.amount == 0)
            told.append(piece);
    }
    if (const auto newestMs = log != nullptr ? outdatedTimestampMs(*log, watched) : std::nullopt) {
        Pieces empty;
        for (const Piece& step : stamped)
            if (step.amount == 0 && step.endMs > *newestMs)
                empty.append({step.startMs, step.endMs, 0, Source::Unwatched});
        times += series::partsOutside(empty, told);
        std::ranges::sort(times, {}, &Piece::startMs);
    }
    return times;
}

series::Reconstruction withoutMisdated(series::Reconstruction written, const Pieces& watched,
                                       const past::TopicLog* log) {
    for (const Piece& time : misdatedTimes(written.pieces, watched, log)) {
        const bool isUnknown = time.source == Source::Unwatched;
        const series::Doubt doubt{time.startMs, time.endMs, isUnknown, whyMisdated()};
        written = series::replaced(written, time.startMs, time.endMs, {isUnknown ? Pieces() : Pieces{time}, {doubt}});
    }
    return written;
}

} // namespace models::activity
