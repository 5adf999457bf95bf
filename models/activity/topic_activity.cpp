#include "models/activity/topic_activity.h"

#include "models/activity/misdated_times.h"
#include "models/activity/text.h"
#include "models/activity/topic_headline.h"
#include "models/past/arrivals.h"

#include <cmath>

namespace models::activity {
namespace {

/// A poll sees a message up to this long after it was written.
constexpr qint64 kPollErrorMs = 2000;

struct WatchedCount {
    double messages = 0;
    double error = 0; ///< How many of them, or of their neighbours, may belong to the other side of a boundary.
};

/// Returns nothing unless the whole step was watched.
std::optional<WatchedCount> watchedCountOf(const series::Pieces& watched, qint64 fromMs, qint64 toMs, bool isOpen) {
    WatchedCount count;
    qint64 coveredMs = 0;
    for (const auto& piece : series::overlapping(watched, fromMs - kPollErrorMs, toMs + kPollErrorMs)) {
        const bool isInside = piece.endMs > fromMs && piece.startMs < toMs;
        if (piece.source != series::Source::Watched) {
            if (isInside)
                return std::nullopt;
            count.error += piece.amount;
            continue;
        }
        if (isInside) {
            const auto part = series::partOf(piece, fromMs, toMs);
            count.messages += part.amount;
            coveredMs += part.endMs - part.startMs;
        }
        // Nothing says when in a piece its messages came.
        if (piece.startMs < fromMs + kPollErrorMs || piece.endMs > toMs - kPollErrorMs)
            count.error += piece.amount;
    }
    // The series always ends a poll before the present.
    if (coveredMs == 0 || toMs - fromMs - coveredMs > (isOpen ? kPollErrorMs : 0))
        return std::nullopt;
    return count;
}

ActivityStep activityStepOf(qint64 fromMs, qint64 toMs, const past::StepCount& count,
                            const std::optional<WatchedCount>& watched, bool isOpen) {
    ActivityStep step{fromMs, toMs, count.messages, count.reason.isEmpty(), Knowledge::Reconstructed, count.reason};
    if (!watched) {
        step.knowledge = count.messages < 0 ? Knowledge::Unknown : Knowledge::Reconstructed;
        return step;
    }
    step.knowledge = Knowledge::Watched;
    // In the open step, the lookups may have seen messages that no poll has.
    const double surplus = static_cast<double>(count.messages) - watched->messages;
    const bool agrees = std::abs(surplus) <= watched->error + 0.5 || (isOpen && surplus > 0);
    if (step.isExact && agrees)
        return step;
    const bool isCertainlyEmpty = watched->messages + watched->error == 0 && count.messages <= 0;
    step.messages = std::llround(watched->messages);
    if (step.messages == 0 && count.messages > 0 && agrees)
        step.messages = count.messages;
    if (step.isExact)
        step.reason = past::whyMisdated();
    else if (count.messages <= 0)
        step.reason = Text::tr("Samsa could only count some messages as it saw them arrive");
    step.isExact = isCertainlyEmpty;
    if (isCertainlyEmpty)
        step.reason.clear();
    return step;
}

/// Lookups put removed messages into the step before their own. They must not count there if theirs was watched.
void removeWatchedMessages(ActivityStep& before, const past::StepCount& count, const WatchedCount& watched) {
    const double missing = watched.messages - static_cast<double>(count.messages);
    if (before.knowledge == Knowledge::Reconstructed && !before.isExact && count.messages > 0 &&
        count.reason == before.reason && missing > watched.error)
        before.messages = std::max<qint64>(1, before.messages - std::llround(missing));
}

/// A break in which next to nothing arrived is as good as watched.
series::Pieces withQuietBreaks(series::Pieces watched, const series::Pieces& misdated) {
    for (series::Piece& piece : watched)
        for (const series::Piece& time : series::overlapping(misdated, piece.startMs, piece.endMs))
            if (time.source == series::Source::Approximate)
                piece.source = series::Source::Watched;
    return watched;
}

/// The messages of the partitions that are known in a step.
qint64 knownPartOf(const QList<PartitionActivity>& partitions, qsizetype step) {
    qint64 messages = 0;
    for (const auto& partition : partitions)
        messages += std::max<qint64>(0, partition.messages.value(step));
    return messages;
}

PartitionActivity partitionActivityOf(const past::TopicLog& log, int partition, const past::Period& period) {
    PartitionActivity activity{.partition = partition, .lastMessageMs = log.partitions[partition].lastMessageMs};
    for (const auto& count : past::countsIn(log, partition, period))
        activity.messages.append(count.messages);
    for (const qint64 timeMs : period.boundaries())
        activity.ends.append(past::endAt(log, partition, timeMs).value_or(-1));
    return activity;
}

/// The topic's first and last message are known only if those of all partitions with messages are.
void addExtent(TopicActivity& activity, const past::TopicLog& log) {
    QList<qint64> firsts, lasts;
    for (qsizetype number = 0; number < log.partitions.size(); ++number) {
        const auto& facts = log.facts.partitions[number];
        if (facts.error || facts.begin < facts.end) {
            firsts.append(log.partitions[number].firstMessageMs);
            lasts.append(facts.error ? -1 : log.partitions[number].lastMessageMs);
        }
    }
    activity.isEmpty = !log.error && !log.partitions.isEmpty() && firsts.isEmpty();
    if (firsts.isEmpty() || log.error)
        return;
    activity.firstMessageMs = std::ranges::min(firsts);
    activity.lastMessageMs = lasts.contains(-1) ? -1 : std::ranges::max(lasts);
}

} // namespace

ActivitySum TopicActivity::sum(qsizetype first, qsizetype last) const {
    ActivitySum total{.isExact = first < last, .weekBefore = first < last ? 0 : -1};
    for (qsizetype i = std::max<qsizetype>(0, first); i < std::min(last, steps.size()); ++i) {
        const ActivityStep& step = steps[i];
        const qint64 messages = step.messages < 0 ? knownPartOf(partitions, i) : step.messages;
        if (step.messages >= 0 || messages > 0)
            total.messages = std::max<qint64>(0, total.messages) + messages;
        // Messages with old timestamps that arrived in an empty step are counted in an earlier one.
        total.isExact = total.isExact && (step.isExact || (step.messages == 0 && total.messages > 0));
        total.hasUnknownSteps = total.hasUnknownSteps || step.messages < 0;
        total.weekBefore = total.weekBefore < 0 || step.weekBefore < 0 ? -1 : total.weekBefore + step.weekBefore;
    }
    return total;
}

QList<qint64> activityTimes(const past::Period& period) {
    return period.shifted(-kWeekMs).boundaries() + period.boundaries();
}

TopicActivity activityOf(const past::TopicLog& log, const past::Period& period, const series::Pieces& watched) {
    TopicActivity activity{
        .topic = log.topic, .period = period, .readMs = log.facts.readMs, .retentionMs = log.facts.retentionMs};
    past::TopicLogs logs{{log.topic, log}};
    past::noteEarlierTopic(logs[log.topic], watched);
    auto partitions = partitionsOf(log);
    if (partitions.isEmpty()) // The first one says why there are none.
        partitions.append({log.topic, 0});
    auto counts = past::countsIn(logs, partitions, period);
    const auto misdated = misdatedTimes(past::writtenIn(logs, partitions, period).pieces, watched);
    const series::Pieces seen = withQuietBreaks(watched, misdated);
    const auto weekBefore = past::countsIn(logs, partitions, period.shifted(-kWeekMs));
    const auto boundaries = period.boundaries();
    for (qsizetype i = 0; i < counts.size(); ++i) {
        const qint64 fromMs = boundaries[i], toMs = boundaries[i + 1];
        const bool isOpen = !watched.isEmpty() && toMs > watched.last().endMs;
        const auto watchedCount = watchedCountOf(seen, fromMs, toMs, isOpen);
        if (!watchedCount && counts[i].messages >= 0 && !series::overlapping(misdated, fromMs, toMs).empty())
            counts[i] = {-1, past::whyMisdated()};
        if (watchedCount && i > 0)
            removeWatchedMessages(activity.steps.last(), counts[i], *watchedCount);
        activity.steps.append(activityStepOf(fromMs, toMs, counts[i], watchedCount, isOpen));
        activity.steps.last().weekBefore = weekBefore[i].messages;
    }
    for (int number = 0; number < log.partitions.size(); ++number)
        activity.partitions.append(partitionActivityOf(log, number, period));
    addExtent(activity, log);
    addHeadline(activity, log);
    return activity;
}

} // namespace models::activity
