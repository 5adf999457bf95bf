#include "models/diagnosis/overtaking.h"

#include "models/diagnosis/troughs.h"

#include <algorithm>

namespace models::diagnosis {
namespace {

/// What retention has taken from one partition since the reader last had nothing to read there.
struct Losses {
    qint64 offsets = 0;
    qint64 firstMs = 0;
    const timeline::Jump* last = nullptr;
};

Losses lossesIn(const History& history, const PartitionHistory& partition) {
    Losses losses;
    for (const auto& jump : history.jumps) {
        if (jump.partition != partition.partition || jump.timeMs <= partition.clearMs)
            continue;
        if (jump.kind != timeline::Jump::Kind::Expired) {
            losses = {};
            continue;
        }
        losses = {losses.offsets + jump.to - jump.from, losses.last != nullptr ? losses.firstMs : jump.timeMs, &jump};
    }
    return losses;
}

/// Whether nearly as much waits as the log held at the last loss.
bool isStillAtLogStart(const PartitionHistory& partition, const Losses& losses) {
    constexpr double kNearly = 0.8;
    if (losses.last == nullptr || losses.last->timeMs < partition.log.ends.firstMs())
        return false;
    const double held = partition.log.ends.at(losses.last->timeMs) - static_cast<double>(losses.last->to);
    return static_cast<double>(partition.log.ends.last() - partition.commits.last()) >= kNearly * held;
}

/// When the reader last was caught up, or 0. Its earlier commits have been raised by what it lost afterwards.
qint64 caughtUpBeforeLossesMs(const Reader& reader, const QList<Losses>& losses, qint64 firstLossMs) {
    qint64 knownFromMs = 0, caughtUpMs = 0;
    for (const auto* each : reader.partitions)
        knownFromMs = std::max({knownFromMs, each->log.ends.firstMs(), each->commits.firstMs()});
    for (const Trough& trough : troughsOf(reader, knownFromMs)) {
        bool isCaughtUp = trough.timeMs < firstLossMs;
        for (qsizetype i = 0; isCaughtUp && i < losses.size(); ++i) {
            const PartitionHistory& partition = *reader.partitions[i];
            const double committed = partition.commits.at(trough.timeMs) - static_cast<double>(losses[i].offsets);
            isCaughtUp = partition.log.ends.at(trough.beforeMs - kInFlightMs) <= committed + 1;
        }
        caughtUpMs = isCaughtUp ? trough.timeMs : caughtUpMs;
    }
    return caughtUpMs;
}

/// What was read just before a deletion cannot be told from what was lost, so the commits that jumped are left out,
/// unless they take up most of the reader's measured time.
double readRateBetweenJumps(const History& history, const Reader& reader, const PartitionHistory& partition) {
    const Trail& commits = partition.commits;
    double read = commits.at(reader.toMs) - commits.at(reader.fromMs);
    qint64 ms = reader.toMs - reader.fromMs;
    for (const auto& jump : history.jumps) {
        if (jump.partition != partition.partition || jump.timeMs <= reader.fromMs || jump.timeMs > reader.toMs)
            continue;
        const qint64 previousMs =
            std::prev(std::ranges::lower_bound(reader.commits, jump.timeMs, {}, &Commit::timeMs))->timeMs;
        read -= commits.at(jump.timeMs) - commits.at(previousMs);
        ms -= jump.timeMs - previousMs;
    }
    return 2 * ms > reader.toMs - reader.fromMs ? read * 1000 / static_cast<double>(ms)
                                                : readRate({&partition}, reader.fromMs, reader.toMs);
}

/// Measures between the reader's commits from `fromMs` on. Returns false if they are too close together, or if the
/// reader has fallen silent since.
bool measureRatesFrom(const History& history, Reader& reader, qint64 fromMs) {
    constexpr qint64 kApartMinMs = 8000, kSilentMs = 20'000;
    fromMs = std::max(fromMs, watchedFromMs(history) + 1);
    for (const auto* each : std::as_const(reader.partitions))
        fromMs = std::max({fromMs, each->ownerSinceMs, each->commits.firstMs(), each->log.ends.firstMs()});
    const auto first = std::ranges::lower_bound(std::as_const(reader.commits), fromMs, {}, &Commit::timeMs);
    if (first == reader.commits.cend())
        return false;
    const qint64 lastMs = reader.commits.constLast().timeMs;
    if (lastMs - first->timeMs < kApartMinMs || history.nowMs - lastMs > std::max(kSilentMs, 3 * reader.usualWaitMs))
        return false;
    reader.fromMs = first->timeMs;
    reader.toMs = lastMs;
    reader.written = writeRate(reader.partitions, reader.fromMs, reader.toMs);
    reader.read = 0;
    for (const auto* each : std::as_const(reader.partitions))
        reader.read += readRateBetweenJumps(history, reader, *each);
    return true;
}

} // namespace

std::optional<Trend> trendOfOvertaken(const History& history, Reader& reader) {
    constexpr qint64 kMeasuredMinMs = 120'000;
    constexpr double kClearlySlower = 0.9;
    if (history.jumps.isEmpty())
        return std::nullopt;
    QList<Losses> losses;
    qint64 firstLossMs = history.nowMs, lastLossMs = 0;
    for (const auto* each : std::as_const(reader.partitions)) {
        const Losses& own = losses.emplaceBack(lossesIn(history, *each));
        if (!isStillAtLogStart(*each, own))
            continue;
        firstLossMs = std::min(firstLossMs, own.firstMs);
        lastLossMs = std::max(lastLossMs, own.last->timeMs);
    }
    if (lastLossMs == 0)
        return std::nullopt;
    // A consumer that has only just returned from an outage is also at the start, but it reads faster.
    const qint64 fromMs = std::max(firstLossMs, std::min(lastLossMs, history.nowMs - kMeasuredMinMs));
    const bool isMeasured = measureRatesFrom(history, reader, fromMs) ||
                            (reader.commits.size() > 1 && measureRatesFrom(history, reader, fromMs - kMeasuredMinMs));
    if (!isMeasured)
        return Trend::Unclear;
    if (reader.read >= kClearlySlower * reader.written)
        return std::nullopt;
    reader.fellBehindMs = caughtUpBeforeLossesMs(reader, losses, firstLossMs);
    reader.wasCaughtUp = reader.fellBehindMs > 0;
    reader.behindSinceMs = std::min(reader.fromMs, reader.wasCaughtUp ? reader.fellBehindMs : watchedFromMs(history));
    return Trend::Growing;
}

bool wasOvertakenBefore(const History& history, const Reader& reader, qint64 timeMs) {
    return std::ranges::any_of(reader.partitions, [&](const auto* each) {
        const Losses losses = lossesIn(history, *each);
        return isStillAtLogStart(*each, losses) && losses.firstMs < timeMs;
    });
}

} // namespace models::diagnosis
