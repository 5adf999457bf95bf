#include "models/compaction/cleaner_model.h"

#include <algorithm>

namespace models::compaction {
namespace {

constexpr qint64 kHorizonMs = 366LL * 86'400'000;

} // namespace

CleanerModel::CleanerModel(const PartitionSurvey& survey, const Segments& segments, const CleanupSettings& settings,
                           qint64 cleanOffset, qint64 nowMs)
    : m_survey(survey)
    , m_segments(segments.all)
    , m_settings(settings)
    , m_cleanOffset(cleanOffset)
    , m_nowMs(nowMs)
    , m_bytesPerSecond(writeRateOf(survey, nowMs))
    , m_activeSinceMs(m_segments.last().oldestMs < 0 ? nowMs : m_segments.last().oldestMs) {}

double CleanerModel::bytesWrittenUntil(qint64 atMs) const {
    return m_bytesPerSecond * static_cast<double>(std::max<qint64>(0, atMs - m_nowMs)) / 1000;
}

double CleanerModel::bytesBelow(qint64 offset) const {
    double bytes = 0;
    for (const auto& slice : m_survey.slices) {
        if (slice.next > offset)
            break;
        bytes += slice.bytes;
    }
    return bytes;
}

bool CleanerModel::hasRolled(qint64 atMs, Writes writes) const {
    return writes == Writes::GoOn && (rollsByAge(m_settings, atMs - m_activeSinceMs, jitterLimitMs(m_settings)) ||
                                      rollsBySize(m_settings, static_cast<std::uint64_t>(m_segments.last().bytes),
                                                  static_cast<std::uint64_t>(bytesWrittenUntil(atMs)) + 1));
}

qint64 CleanerModel::cleanableEnd(qint64 atMs, Writes writes) const {
    qint64 end = m_cleanOffset;
    for (const auto& segment : m_segments) {
        if (segment.next <= m_cleanOffset)
            continue;
        const bool isActive = &segment == &m_segments.last() && !hasRolled(atMs, writes);
        if (isActive || atMs < cleanableAtMs(m_settings, segment.newestMs))
            break;
        end = segment.next;
    }
    return end;
}

qint64 CleanerModel::cleanableEnd() const {
    const qint64 end = cleanableEnd(m_nowMs, Writes::Stop);
    // Times ignore an open transaction, because it may end at any moment.
    const auto unstable = std::ranges::find_if(m_segments, [this](const Segment& segment) {
        return m_survey.openTransaction && segment.next > *m_survey.openTransaction;
    });
    return unstable == m_segments.end() ? end : std::min(end, unstable->first);
}

bool CleanerModel::isOverdue(qint64 atMs, Writes writes) const {
    if (hasRolled(atMs, writes) && atMs >= overdueAtMs(m_settings, m_activeSinceMs))
        return true;
    return std::any_of(m_segments.begin(), m_segments.end() - 1, [&](const Segment& closed) {
        return closed.next > m_cleanOffset && closed.oldestMs > 0 && atMs >= overdueAtMs(m_settings, closed.oldestMs);
    });
}

bool CleanerModel::runsAt(qint64 atMs, Writes writes, qint64 offset) const {
    const qint64 end = cleanableEnd(atMs, writes);
    if (end < offset)
        return false;
    const double clean = bytesBelow(m_cleanOffset);
    double dirty = bytesBelow(end) - clean;
    // At best, all later messages are in closed segments by the time that they are old enough.
    if (hasRolled(atMs, writes) && end >= m_segments.last().next)
        dirty += 1 + bytesWrittenUntil(atMs - std::min<qint64>(m_settings.minCompactionLagMs, kHorizonMs));
    return isDueForCleaning(m_settings, static_cast<std::uint64_t>(clean), static_cast<std::uint64_t>(dirty),
                            isOverdue(atMs, writes));
}

qint64 CleanerModel::firstRunMs(Writes writes, qint64 offset) const {
    return topics::firstTimeWhen(m_nowMs, m_nowMs + kHorizonMs,
                                 [&](qint64 atMs) { return runsAt(atMs, writes, offset); });
}

Due CleanerModel::firstRunReaching(qint64 offset) const {
    const qint64 atMs = firstRunMs(Writes::GoOn, offset);
    if (atMs == kNeverMs)
        return {.kind = Due::Kind::NotWithinAYear};
    const qint64 anyRunMs = firstRunMs(Writes::Stop, 0);
    if (atMs == firstRunMs(Writes::Stop, offset))
        return {atMs - m_nowMs, Due::Kind::At, atMs == anyRunMs};
    if (atMs == m_nowMs)
        return {0, Due::Kind::AfterWrite,
                anyRunMs == kNeverMs && m_segments.last().records > 0 &&
                    rollsByAge(m_settings, m_nowMs - m_activeSinceMs, 0)};
    return {atMs - m_nowMs, Due::Kind::At};
}

Holds CleanerModel::holdsOf(qint64 offset) const {
    const qint64 horizonMs = m_nowMs + kHorizonMs;
    const qint64 activeFirst = m_segments.last().first;
    qint64 oldEnoughMs = m_nowMs;
    for (const auto& segment : m_segments)
        if (segment.next > m_cleanOffset && segment.first < offset)
            oldEnoughMs = std::max<qint64>(oldEnoughMs, cleanableAtMs(m_settings, segment.newestMs));
    const bool isInActive = offset > activeFirst;
    const qint64 closedMs =
        isInActive ? topics::firstTimeWhen(m_nowMs, horizonMs, [&](qint64 at) { return hasRolled(at, Writes::GoOn); })
                   : m_nowMs;
    const qint64 cleanableMs = std::max(oldEnoughMs, closedMs);
    Holds holds;
    holds.openTransaction = m_survey.openTransaction && *m_survey.openTransaction < std::min(offset, activeFirst);
    holds.minLag = oldEnoughMs > m_nowMs;
    holds.activeSegment = isInActive && closedMs >= oldEnoughMs;
    holds.dirtyRatio =
        cleanableMs <= horizonMs && !runsAt(cleanableMs, isInActive ? Writes::GoOn : Writes::Stop, offset);
    return holds;
}

} // namespace models::compaction
