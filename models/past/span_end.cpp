#include "models/past/span_end.h"

#include "models/past/group_span.h"

namespace models::past {

Result<bool> correctEnd(QList<GroupSpan>& spans, const std::shared_ptr<wire::OffsetsTopic>& topic,
                        const wire::GroupRecordFilter& filter, const wire::OffsetsTopicPositions& positions,
                        Budget& budget) {
    GroupSpan& span = spans.last();
    // After a rewind, the offsets of a span are missing, or hold later records.
    if (positions.offsets.last() < span.toOffset) {
        spans.removeLast();
        return true;
    }
    if (positions.offsets.last() == span.toOffset || span.toOffset < positions.begin)
        return false;

    // The record after the span is stamped within it, unless compaction has removed that record.
    OffsetsWalk walk(topic, filter);
    walk.endAt(span.toOffset + 1);
    TRY(walk.step(span.toOffset, 1, budget));
    const qint64 nextMs = walk.found().wholeFromMs;
    if (nextMs < 0 || nextMs > span.toMs)
        return false;

    // The span's own records must stay within it. They may be as late as the next one, or later after a failover.
    const qint64 earliestMs = std::max(nextMs - 1, lastEntryMs(span));
    if (earliestMs == span.fromMs) {
        spans.removeLast();
        return true;
    }
    const QList<qint64> timesMs{earliestMs, earliestMs + 1};
    budget.spent.requests += 2 + timesMs.size();
    const auto after = TRY(topic->positions(filter.partition, timesMs));
    for (qsizetype i = 0; i < timesMs.size(); ++i) {
        if (timesMs[i] < span.toMs && after.offsets[i] >= span.toOffset) {
            span.toMs = timesMs[i];
            return true;
        }
    }
    return false;
}

} // namespace models::past
