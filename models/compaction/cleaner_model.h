#pragma once
// Asks the broker's rules when the log cleaner runs on one surveyed partition. Pure.
//
//   clean    [begin, clean offset)          The last run wrote it.
//   dirty    [clean offset, cleanable end)  It is closed and old enough, so the next run reads its keys.
//   the rest                                It is younger than min.compaction.lag.ms, or in the active segment.

#include "models/compaction/forecast.h"

namespace models::compaction {

/// It refers to its arguments, which must outlive it.
class CleanerModel {
public:
    CleanerModel(const PartitionSurvey& survey, const Segments& segments, const CleanupSettings& settings,
                 qint64 cleanOffset, qint64 nowMs);

    /// The first offset that a run would leave alone now.
    [[nodiscard]] qint64 cleanableEnd() const;
    /// The first run that compacts everything below `offset`. Earlier runs can only delay it.
    [[nodiscard]] Due firstRunReaching(qint64 offset) const;
    /// What that run waits for.
    [[nodiscard]] Holds holdsOf(qint64 offset) const;

private:
    enum class Writes { Stop, GoOn };

    [[nodiscard]] bool hasRolled(qint64 atMs, Writes writes) const;
    [[nodiscard]] qint64 cleanableEnd(qint64 atMs, Writes writes) const;
    [[nodiscard]] bool isOverdue(qint64 atMs, Writes writes) const;
    [[nodiscard]] bool runsAt(qint64 atMs, Writes writes, qint64 offset) const;
    [[nodiscard]] qint64 firstRunMs(Writes writes, qint64 offset) const;
    [[nodiscard]] double bytesWrittenUntil(qint64 atMs) const;
    [[nodiscard]] double bytesBelow(qint64 offset) const;

    const PartitionSurvey& m_survey;
    const QList<Segment>& m_segments;
    const CleanupSettings& m_settings;
    qint64 m_cleanOffset;
    qint64 m_nowMs;
    double m_bytesPerSecond;
    qint64 m_activeSinceMs; ///< From when segment.ms counts for the active segment.
};

} // namespace models::compaction
