// Records the busy topics that have gone silent.
#include "models/diagnosis/judge.h"

#include "models/diagnosis/silence_rule.h"
#include "models/problems/notice_time.h"

#include <algorithm>

namespace models::diagnosis {

using problems::Problem;

namespace {

/// Unless a rule asks for less, a shorter silence is no problem.
constexpr qint64 kSilenceLeastMs = 5 * 60'000LL;
constexpr qint64 kBusyMinuteMs = 60'000;

/// A stretch between two readings in which a partition got messages.
struct Rise {
    qint64 fromMs = 0;
    qint64 toMs = 0;
    qint64 messages = 0;
};

/// Of all partitions, by their starts.
QList<Rise> risesOf(const timeline::TopicRecord& record) {
    QList<Rise> rises;
    for (const timeline::Log& log : record.partitions) {
        const auto& points = log.ends.points;
        for (qsizetype i = 1; i < points.size(); ++i) {
            if (const qint64 messages = points[i].offset - points[i - 1].offset; messages > 0)
                rises.append({points[i - 1].timeMs, points[i].timeMs, messages});
        }
    }
    std::ranges::sort(rises, {}, &Rise::fromMs);
    return rises;
}

/// The messages a second in the last minutes before `untilMs`, or 0 if one of them had none. A long rise was not
/// watched or has been thinned, so it shows neither traffic nor a pause, and its minutes are passed over.
double steadyRateOf(const QList<Rise>& rises, qint64 untilMs) {
    constexpr qint64 kMinutesMax = 180;
    struct Minute {
        double messages = 0;
        qint64 risingMs = 0; ///< From the start of its first rise to its end.
        bool isBusy = false;
    };
    QList<Minute> minutes(kMinutesMax + 1); // The last one comes first.
    for (const Rise& rise : rises) {
        const qint64 lengthMs = rise.toMs - rise.fromMs;
        const qint64 oldest = std::min(kMinutesMax, (untilMs - rise.fromMs - 1) / kBusyMinuteMs);
        for (qint64 i = (untilMs - rise.toMs) / kBusyMinuteMs; i <= oldest; ++i) {
            const qint64 endMs = untilMs - i * kBusyMinuteMs, fromMs = std::max(rise.fromMs, endMs - kBusyMinuteMs);
            const double part =
                static_cast<double>(std::min(rise.toMs, endMs) - fromMs) / static_cast<double>(lengthMs);
            minutes[i].messages += part * static_cast<double>(rise.messages);
            minutes[i].risingMs = std::max(minutes[i].risingMs, endMs - fromMs);
            minutes[i].isBusy = minutes[i].isBusy || lengthMs <= kBusyMinuteMs;
        }
    }
    qint64 busyMs = 0;
    double messages = 0;
    for (qsizetype i = 0; i < kMinutesMax && minutes[i].risingMs > 0; ++i) {
        if (!minutes[i].isBusy)
            continue;
        messages += minutes[i].messages;
        busyMs += kBusyMinuteMs;
        if (!isSteadyTraffic(busyMs, messages))
            continue;
        const qint64 beforeTrafficMs = minutes[i + 1].risingMs > 0 ? 0 : kBusyMinuteMs - minutes[i].risingMs;
        return messages * 1000 / static_cast<double>(busyMs - beforeTrafficMs);
    }
    return 0;
}

/// Whether an earlier pause suggests that the silence after `lastMessageMs` is ordinary. The lull of each night does
/// not excuse a silence at noon, and neither does last week's outage.
bool isPrecedent(qint64 fromMs, qint64 toMs, qint64 lastMessageMs) {
    constexpr qint64 kHourMs = 3'600'000, kDayMs = 24 * kHourMs;
    constexpr qint64 kBatchMaxMs = 2 * kHourMs, kRecentMs = 6 * kHourMs, kSameTimeMs = 3 * kHourMs / 2;
    const qint64 busySinceMs = lastMessageMs - toMs;
    const bool isBetweenBatches = busySinceMs <= kBatchMaxMs;
    const bool isShortAndRecent = toMs - fromMs <= kBatchMaxMs && busySinceMs <= kRecentMs;
    const bool beganAtThisTimeOfDay = (lastMessageMs - fromMs + kSameTimeMs) % kDayMs <= 2 * kSameTimeMs;
    return isBetweenBatches || isShortAndRecent || beganAtThisTimeOfDay;
}

/// Thinning can shorten a pause, but never makes one up.
qint64 longestPrecedentMs(const QList<Rise>& rises, qint64 firstSeenMs, qint64 lastMessageMs) {
    qint64 longestMs = 0;
    qint64 busyUntilMs = firstSeenMs;
    for (const Rise& rise : rises) {
        if (isPrecedent(busyUntilMs, rise.fromMs, lastMessageMs))
            longestMs = std::max(longestMs, rise.fromMs - busyUntilMs);
        busyUntilMs = std::max(busyUntilMs, rise.toMs);
    }
    return longestMs;
}

timeline::TopicRecord withPastEnds(timeline::TopicRecord record, const QList<timeline::Trail>& past) {
    for (qsizetype i = 0; i < std::min(past.size(), record.partitions.size()); ++i)
        record.partitions[i].ends = timeline::withGapsFilled(record.partitions.at(i).ends, past[i]);
    return record;
}

qint64 leastSilenceMs(const QString& topic, const QList<SilenceJudge::Wish>& wishes) {
    qint64 leastMs = kSilenceLeastMs;
    for (const auto& [rule, afterMs] : wishes) {
        if (afterMs < leastMs && rule.matches(topic))
            leastMs = afterMs;
    }
    return std::max(leastMs, problems::noticedAfterMs(Problem::Kind::Silent));
}

} // namespace

SilenceJudge::Expectation SilenceJudge::expectationOf(const Hearing& hearing, const QString& topic,
                                                      const timeline::TopicRecord& record, qint64 lastMessageMs) {
    constexpr qint64 kTimesThePause = 3;
    constexpr qint64 kRememberedMs = 8 * 86'400'000LL; // A weekend's lull comes again after seven days.
    const QList<Rise> rises = risesOf(record);
    const double perSecond = steadyRateOf(rises, lastMessageMs);
    if (perSecond <= 0)
        return {lastMessageMs};
    qint64 firstSeenMs = lastMessageMs;
    for (const timeline::Log& log : record.partitions)
        if (!log.ends.isEmpty())
            firstSeenMs = std::min(firstSeenMs, log.ends.firstMs());
    qint64 pauseMs = longestPrecedentMs(rises, firstSeenMs, lastMessageMs);
    for (const Problem& earlier : hearing.problems.ended(lastMessageMs - kRememberedMs, lastMessageMs)) {
        const qint64 endMs = earlier.endedEarlier ? earlier.seenMs : earlier.endMs;
        if (earlier.kind == Problem::Kind::Silent && earlier.subject == topic &&
            isPrecedent(earlier.startMs, endMs, lastMessageMs))
            pauseMs = std::max(pauseMs, endMs - earlier.startMs);
    }
    const auto noticeableMs = static_cast<qint64>(kSilenceMessages * 1000 / perSecond);
    return {lastMessageMs, std::max(noticeableMs, kTimesThePause * pauseMs), perSecond};
}

void SilenceJudge::judgeTopic(const Hearing& hearing, const QString& topic, const timeline::TopicRecord& record,
                              qint64 leastMs) {
    constexpr qint64 kProducersReturnMs = 2 * 60'000LL;
    qint64 lastMessageMs = 0;
    qint64 readMs = hearing.nowMs;
    for (const timeline::Log& log : record.partitions) {
        if (!log.ends.isEmpty() && log.ends.last() > log.ends.points.first().offset)
            lastMessageMs = std::max(lastMessageMs, log.ends.stillSinceMs());
        readMs = std::min(readMs, log.ends.lastMs());
    }
    const Problem* open = hearing.problems.find(Problem::Kind::Silent, topic);
    const bool isSeenAgain = lastMessageMs > hearing.timeline.resumedMs + kBusyMinuteMs / 2;
    if (open != nullptr && isSeenAgain && hearing.nowMs - lastMessageMs <= kBusyMinuteMs)
        return hearing.problems.reportFine(Problem::Kind::Silent, topic, hearing.nowMs);
    const qint64 silentMs = readMs - lastMessageMs;
    if (readMs < hearing.timeline.resumedMs || silentMs < leastMs)
        return;
    if (open != nullptr)
        return hearing.problems.report(Problem(*open), hearing.nowMs);
    // Producers could not write during an outage, and take a moment to notice its end.
    const qint64 writableMs = std::max(m_unwritableMs.value(topic), hearing.timeline.resumedMs);
    if (lastMessageMs == 0 || readMs - writableMs < kProducersReturnMs)
        return;
    Expectation& expected = m_expectations[topic];
    if (expected.lastMessageMs != lastMessageMs)
        expected = expectationOf(hearing, topic, record, lastMessageMs);
    if (expected.patienceMs < 0 || silentMs < expected.patienceMs)
        return;
    const qint64 sinceResumingMs = lastMessageMs - hearing.timeline.resumedMs;
    hearing.problems.report({.kind = Problem::Kind::Silent,
                             .subject = topic,
                             .startMs = lastMessageMs,
                             .beganEarlier = sinceResumingMs >= 0 && !isSeenAgain,
                             .amount = expected.perSecond},
                            hearing.nowMs);
}

void SilenceJudge::judge(const Hearing& hearing, const session::TopicsSnapshot& topics, const QList<Wish>& wishes) {
    constexpr qint64 kEveryMs = 20'000, kHurriedEveryMs = 5000;
    const bool isHurried = std::ranges::any_of(wishes, [](const Wish& each) { return each.afterMs < kSilenceLeastMs; });
    if (std::abs(hearing.nowMs - m_judgedMs) < (isHurried ? kHurriedEveryMs : kEveryMs))
        return;
    m_judgedMs = hearing.nowMs;
    const auto isGone = [&topics](const auto& it) { return topics.find(it.key()) == nullptr; };
    m_pastEnds.removeIf(isGone);
    m_expectations.removeIf(isGone);
    m_unwritableMs.removeIf(isGone);
    for (const session::Topic& topic : topics.topics) {
        const auto record = hearing.timeline.topics.constFind(topic.name);
        if (topic.internal || record == hearing.timeline.topics.cend() || record->partitions.isEmpty())
            continue;
        if (topic.error || topic.offline + topic.leaderSilent + topic.underMinIsr > 0)
            m_unwritableMs.insert(topic.name, hearing.nowMs);
        else
            judgeTopic(hearing, topic.name, withPastEnds(*record, m_pastEnds.value(topic.name)),
                       leastSilenceMs(topic.name, wishes));
    }
}

void SilenceJudge::takePast(const timeline::PastEnds& ends) {
    m_pastEnds.insert(ends);
    m_expectations.removeIf([&ends](const auto& it) { return ends.contains(it.key()); });
}

} // namespace models::diagnosis
