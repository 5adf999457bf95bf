#include "models/compaction/segments.h"

#include <algorithm>

namespace models::compaction {
namespace {

bool couldHaveRolled(const CleanupSettings& inForce, const Segment& segment, const Slice& slice, qint64 jitterMs) {
    return rollsBySize(inForce, static_cast<std::uint64_t>(segment.bytes), static_cast<std::uint64_t>(slice.bytes)) ||
           (segment.oldestMs >= 0 && rollsByAge(inForce, slice.newestMs - segment.oldestMs, jitterMs));
}

void extend(Segment& segment, const Slice& slice) {
    if (segment.first == segment.next)
        segment.first = slice.first;
    segment.next = slice.next;
    segment.records += slice.records;
    segment.bytes += slice.bytes;
    if (segment.oldestMs < 0)
        segment.oldestMs = slice.oldestMs;
    segment.newestMs = std::max(segment.newestMs, slice.newestMs);
}

} // namespace

Segments segmentsOf(const PartitionSurvey& survey, const CleanupSettings& inForce) {
    const auto& bases = survey.segmentBases;
    // A compaction ends between two segments. A broker may not have written the file of its newest segment yet.
    const QList<qint64> boundaries = bases.isEmpty() ? QList<qint64>{survey.cleanUpTo()} : bases;
    const qint64 guessedFrom = bases.isEmpty() ? 0 : bases.last();
    const qint64 jitterMs = bases.isEmpty() ? jitterLimitMs(inForce) : 0;
    Segments segments{{{survey.begin, survey.begin}}, !bases.isEmpty()};
    for (const auto& slice : survey.slices) {
        const Segment& last = segments.all.last();
        if (last.next > last.first) {
            const bool isBoundary = hasBoundary(boundaries, last.first, slice.first);
            const bool isGuess =
                !isBoundary && slice.first > guessedFrom && couldHaveRolled(inForce, last, slice, jitterMs);
            segments.isKnown = segments.isKnown && !isGuess;
            if (isBoundary || isGuess)
                segments.all.append({slice.first, slice.first});
        }
        extend(segments.all.last(), slice);
    }
    if (!bases.isEmpty() && !survey.slices.isEmpty() && bases.last() >= segments.all.last().next)
        segments.all.append({bases.last(), bases.last()});
    return segments;
}

double writeRateOf(const PartitionSurvey& survey, qint64 nowMs) {
    constexpr qint64 kRecentMs = 3'600'000;
    constexpr qint64 kShortestMs = 1000;
    double bytes = 0;
    double recentBytes = 0;
    qint64 sinceMs = nowMs;
    for (const auto& slice : survey.slices) {
        if (slice.next <= survey.cleanUpTo() || slice.oldestMs < 0)
            continue;
        bytes += slice.bytes;
        recentBytes += slice.newestMs > nowMs - kRecentMs ? slice.bytes : 0;
        sinceMs = std::min(sinceMs, slice.oldestMs);
    }
    return 1000 *
           std::max(bytes / static_cast<double>(std::max(kShortestMs, nowMs - sinceMs)), recentBytes / kRecentMs);
}

} // namespace models::compaction
