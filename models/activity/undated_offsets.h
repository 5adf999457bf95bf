#pragma once
// Inside models/activity: finds the messages whose timestamps may be older than their arrival, as after a resend or a
// backfill. A lookup counts them as written at those times, so they would seem to have waited for the group. Pure.

#include "models/past/group_log.h"
#include "models/past/topic_log.h"

namespace models::activity {

/// What is known of one partition during one span of a group.
struct PartitionEvidence {
    const past::TopicLog& log;
    int partition = 0;
    const past::GroupSpan& span;
    timeline::Trail watchedEnds = {}; ///< It may be empty.

    [[nodiscard]] QList<past::Commit> commits() const { return span.commits.value({log.topic, partition}); }
};

/// A shorter time between two commits is no pause.
inline constexpr qint64 kCommitPauseMinMs = 30'000;

/// Each range is [first, second).
using OffsetRanges = QList<std::pair<qint64, qint64>>;
OffsetRanges undatedOffsets(const PartitionEvidence& evidence);

/// What the cluster must be asked about one partition. The answers may raise further questions.
struct PauseQuestions {
    QList<qint64> timesMs = {}; ///< For lookups.
    QList<qint64> offsets = {}; ///< For samples.
};
/// Since when messages waited in the pauses of commits in [fromMs, toMs), and whether their timestamps can be trusted.
PauseQuestions pauseQuestions(const PartitionEvidence& evidence, qint64 fromMs, qint64 toMs);

} // namespace models::activity
