#include "models/compaction/forecast.h"

#include "models/base/format.h"
#include "models/compaction/cleaner_model.h"

#include <QCoreApplication>
#include <algorithm>

namespace models::compaction {
namespace {

struct DueText {
    Q_DECLARE_TR_FUNCTIONS(Compaction)
};

/// Rounding down keeps an earliest time true.
qint64 roundedDown(qint64 ms) {
    constexpr qint64 kSecond = 1000, kMinute = 60'000, kHour = 3'600'000, kDay = 86'400'000;
    const qint64 step = ms >= 10 * kDay ? kDay : ms >= 6 * kHour ? kHour : ms >= 3 * kMinute ? kMinute : kSecond;
    return ms < kSecond ? ms : ms - ms % step;
}

/// Of two equal times, the certain one wins.
Due earlierOf(const Due& first, const Due& second) {
    return first.inMs == second.inMs && first.kind == second.kind ? std::max(first, second) : std::min(first, second);
}

/// Where the segments are unknown, each batch may be one.
QList<Segment> deletableUnits(const PartitionSurvey& survey, const Segments& segments) {
    if (segments.isKnown)
        return segments.all;
    QList<Segment> units;
    for (const auto& slice : survey.slices)
        units.append({slice.first, slice.next, slice.records, slice.bytes, slice.oldestMs, slice.oldestMs});
    return units;
}

bool hasExpired(const PartitionSurvey& survey, const CleanupSettings& wanted, qint64 nowMs) {
    return std::ranges::all_of(survey.slices, [&](const Slice& slice) {
        return slice.newestMs >= 0 && nowMs >= expiresAtMs(wanted, slice.newestMs);
    });
}

double removableRecordsOf(const Slice& slice) {
    return slice.supersededRecords + static_cast<double>(slice.expired + slice.keyless);
}

/// A slice loses its messages, or makes earlier ones superfluous, in the first run that reaches its end.
struct Removals {
    const Slice* firstPossible = nullptr;
    const Slice* last = nullptr;
};

Removals removalsIn(const PartitionSurvey& survey) {
    // Aborted messages, and versions of keys outside the sample, can be anywhere.
    const bool isHidden = survey.hasTransactions || survey.weight > 1;
    Removals found;
    for (const auto& slice : survey.slices) {
        const bool removes = removableRecordsOf(slice) > 0;
        if (found.firstPossible == nullptr && (removes || slice.tombstones > 0 || isHidden))
            found.firstPossible = &slice;
        if (removes)
            found.last = &slice;
    }
    return found;
}

/// A first compaction of distinct keys leaves no gap, so the clean part may reach as far as the first repeated key.
qint64 furthestCleanOffset(const PartitionSurvey& survey, const Segments& segments, const CleanupSettings& inForce,
                           qint64 nowMs) {
    if (survey.cleanOffset || !inForce.compact)
        return survey.cleanUpTo();
    qint64 furthest = survey.cleanAtLeast;
    for (const auto& segment : segments.all) {
        if (segment.first > survey.cleanAtMost)
            break;
        furthest = std::max(furthest, segment.first);
        if (nowMs < cleanableAtMs(inForce, segment.newestMs))
            break;
    }
    return furthest;
}

bool isExactlyKnown(const PartitionSurvey& survey) {
    return survey.complete && !survey.hasTransactions && survey.weight == 1 && !survey.openTransaction;
}

} // namespace

QString dueText(const Due& due) {
    switch (due.kind) {
    case Due::Kind::At:
        return due.inMs > 0    ? DueText::tr("in %1").arg(format::duration(roundedDown(due.inMs)))
               : due.isCertain ? DueText::tr("now")
                               : DueText::tr("any time");
    case Due::Kind::AfterWrite:
        return DueText::tr("after a write");
    case Due::Kind::NotWithinAYear:
        return DueText::tr("not within a year");
    case Due::Kind::NothingToRemove:
        return DueText::tr("nothing to remove");
    case Due::Kind::Never:
        break;
    }
    return DueText::tr("never");
}

RetentionForecast forecastRetention(const PartitionSurvey& survey, const CleanupSettings& inForce,
                                    const CleanupSettings& wanted, qint64 nowMs) {
    RetentionForecast forecast;
    if (!wanted.hasRetentionLimit())
        return forecast;
    forecast.next.kind = survey.records == 0 ? Due::Kind::NothingToRemove : Due::Kind::NotWithinAYear;
    const auto segments = segmentsOf(survey, inForce);
    // The survey does not see the markers of transactions, which may be newer than the messages.
    const bool isWhole = survey.complete && !survey.hasTransactions;
    const double rate = writeRateOf(survey, nowMs);
    for (const auto& unit : deletableUnits(survey, segments)) {
        // A unit that is only guessed may end after its first batch. A missing timestamp counts as the oldest.
        const double ownBytes = segments.isKnown ? unit.bytes : unit.bytes / survey.batchesPerSlice;
        const topics::Retained retained{std::max<qint64>(0, unit.newestMs), survey.bytes - forecast.bytes - ownBytes};
        const qint64 atMs = earliestDeletionMs(wanted, retained, rate, nowMs);
        if (forecast.records == 0 && unit.records > 0 && atMs != kNeverMs) {
            // Compaction may join the segment with a newer one first.
            const bool isCertain = segments.isKnown && isWhole && !wanted.compact && unit.newestMs >= 0 &&
                                   atMs == earliestDeletionMs(wanted, retained, 0, nowMs);
            forecast.next = {atMs - nowMs, Due::Kind::At, isCertain};
        }
        if (atMs > nowMs && unit.records > 0)
            break;
        forecast.records += static_cast<double>(unit.records);
        forecast.bytes += unit.bytes;
    }
    if (forecast.next.isNow() && isWhole && hasExpired(survey, wanted, nowMs))
        forecast.next.isCertain = true;
    return forecast;
}

RetentionForecast forecastRetention(const QList<PartitionSurvey>& surveys, const CleanupSettings& inForce,
                                    const CleanupSettings& wanted, qint64 nowMs) {
    RetentionForecast all;
    for (const auto& survey : surveys) {
        const auto one = forecastRetention(survey, inForce, wanted, nowMs);
        all.records += one.records;
        all.bytes += one.bytes;
        // The sum is certain only if each of its parts is.
        all.next = std::min(all.next, one.next);
    }
    return all;
}

CompactionForecast forecastCompaction(const PartitionSurvey& survey, const CleanupSettings& inForce,
                                      const CleanupSettings& wanted, qint64 nowMs) {
    CompactionForecast forecast;
    if (!wanted.compact)
        return forecast;
    const auto segments = segmentsOf(survey, inForce);
    forecast.isEstimated = !segments.isKnown || !survey.cleanOffset;
    // The less is clean, the sooner the cleaner runs.
    const CleanerModel soonest(survey, segments, wanted, survey.cleanOffset.value_or(survey.cleanAtLeast), nowMs);
    const qint64 cleanableEnd = soonest.cleanableEnd();
    for (const auto& slice : survey.slices) {
        forecast.removableRecords += slice.next <= cleanableEnd ? removableRecordsOf(slice) : 0;
        forecast.eventualRecords += removableRecordsOf(slice);
        forecast.eventualBytes += slice.supersededBytes + slice.expiredBytes + slice.keylessBytes;
    }
    forecast.next.kind = forecast.finished.kind = Due::Kind::NothingToRemove;
    const auto [first, last] = removalsIn(survey);
    if (first != nullptr) {
        forecast.next = soonest.firstRunReaching(first->next);
        forecast.next.isCertain = forecast.next.isCertain && !forecast.isEstimated && isExactlyKnown(survey) &&
                                  removableRecordsOf(*first) > 0;
    }
    if (last != nullptr) {
        forecast.finished = soonest.firstRunReaching(last->next);
        const qint64 furthest = furthestCleanOffset(survey, segments, inForce, nowMs);
        forecast.holds = CleanerModel(survey, segments, wanted, furthest, nowMs).holdsOf(last->next);
    }
    return forecast;
}

CompactionForecast forecastCompaction(const QList<PartitionSurvey>& surveys, const CleanupSettings& inForce,
                                      const CleanupSettings& wanted, qint64 nowMs) {
    CompactionForecast all;
    for (const auto& survey : surveys) {
        const auto one = forecastCompaction(survey, inForce, wanted, nowMs);
        if (one.eventualRecords > 0)
            all.finished = all.eventualRecords > 0 ? std::max(all.finished, one.finished) : one.finished;
        all.next = earlierOf(all.next, one.next);
        all.removableRecords += one.removableRecords;
        all.eventualRecords += one.eventualRecords;
        all.eventualBytes += one.eventualBytes;
        all.holds = {all.holds.openTransaction || one.holds.openTransaction, all.holds.minLag || one.holds.minLag,
                     all.holds.activeSegment || one.holds.activeSegment, all.holds.dirtyRatio || one.holds.dirtyRatio};
        all.isEstimated = all.isEstimated || (one.isEstimated && survey.records > 0);
    }
    return all;
}

} // namespace models::compaction
