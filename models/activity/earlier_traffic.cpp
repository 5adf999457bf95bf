#include "models/activity/earlier_traffic.h"

#include "models/base/names.h"
#include "models/diagnosis/silence_rule.h"
#include "models/past/topic_log.h"

namespace models::activity {

using series::kDayMs;
using series::kHourMs;
using series::kMinuteMs;

namespace {

constexpr auto kBusyMessagesMin = static_cast<qint64>(diagnosis::kSilenceMessages);
/// Only this much of a topic's last traffic is looked up minute by minute.
constexpr qint64 kBusyTimeMs = 12 * kMinuteMs;

bool isPartlyWatchedAndQuiet(const timeline::TopicRecord& topic, const timeline::Timeline& timeline) {
    constexpr qint64 kQuietMs = 90'000;
    qint64 messages = 0, lastMessageMs = timeline.resumedMs;
    for (const timeline::Log& log : topic.partitions) {
        if (log.ends.isEmpty() || log.ends.firstMs() > timeline.resumedMs + kMinuteMs)
            return false; // Samsa has seen the topic being created, or cannot read it.
        messages += log.ends.last();
        lastMessageMs = std::max(lastMessageMs, log.ends.stillSinceMs());
    }
    return messages >= kBusyMessagesMin && lastMessageMs - timeline.resumedMs <= kBusyTimeMs &&
           timeline.nowMs - lastMessageMs >= kQuietMs;
}

/// Just after the last message, but no later than `toMs`. Old brokers do not say when that message was written.
qint64 busyUntilMs(const past::TopicLog& log, qint64 toMs) {
    qint64 lastMs = -1;
    for (const past::PartitionLog& partition : log.partitions)
        lastMs = std::max(lastMs, partition.lastMessageMs);
    return lastMs < 0 ? toMs : std::min(toMs, lastMs + 1);
}

qint64 messagesSince(const past::TopicLog& log, qint64 timeMs) {
    qint64 messages = 0;
    for (int partition = 0; partition < log.partitions.size(); ++partition) {
        const past::PartitionFacts& facts = log.facts.partitions[partition];
        messages += facts.end - past::endAt(log, partition, timeMs).value_or(facts.begin);
    }
    return messages;
}

/// Each of the last minutes, and then times that show a pause in the last hours, or on an earlier day at this hour.
QList<qint64> trafficTimesBefore(qint64 untilMs) {
    QList<qint64> timesMs;
    for (qint64 agoMs = 0; agoMs <= 6 * kHourMs; agoMs += agoMs < kBusyTimeMs ? kMinuteMs : 20 * kMinuteMs)
        timesMs.append(untilMs - agoMs);
    for (const qint64 agoMs : {kDayMs, 7 * kDayMs})
        timesMs << untilMs - agoMs - kHourMs << untilMs - agoMs << untilMs - agoMs + kHourMs;
    return timesMs;
}

/// The time before a topic's first message was no pause, so the trails begin there.
QList<timeline::Trail> trafficOf(const past::TopicLog& log) {
    qint64 firstMs = log.facts.readMs;
    for (const past::PartitionLog& partition : log.partitions)
        firstMs = partition.firstMessageMs > 0 ? std::min(firstMs, partition.firstMessageMs) : firstMs;
    QList<timeline::Trail> trails(log.partitions.size());
    for (int partition = 0; partition < trails.size(); ++partition)
        for (const timeline::Trail ends = past::knownEnds(log, partition); const auto& [timeMs, offset] : ends.points)
            trails[partition].note(std::max(timeMs, firstMs), offset);
    return trails;
}

} // namespace

QStringList partlyWatchedQuietTopics(const timeline::Timeline& timeline) {
    QStringList topics;
    for (const auto& [name, topic] : timeline.topics.asKeyValueRange())
        if (isPartlyWatchedAndQuiet(topic, timeline) && !isInternalTopic(name))
            topics.append(name);
    return topics;
}

Result<timeline::PastEnds> readTraffic(past::OffsetReader& reader, const QStringList& topics, qint64 fromMs,
                                       qint64 toMs, past::Budget& budget) {
    past::TopicLogs logs;
    TRY(past::refreshTopics(reader, logs, topics, budget));
    const auto lookUp = [&](const auto& timesBefore) {
        QHash<client::TopicPartition, QList<qint64>> timesMs;
        for (const past::TopicLog& log : std::as_const(logs))
            for (const auto& partition : past::partitionsOf(log))
                timesMs.insert(partition, timesBefore(busyUntilMs(log, toMs)));
        return past::lookUpEnds(reader, logs, timesMs, budget);
    };
    logs.removeIf([=](const auto& it) { return it->error || busyUntilMs(*it, toMs) < fromMs; });
    TRY(lookUp([](qint64 untilMs) { return QList{untilMs - kBusyTimeMs}; }));
    logs.removeIf(
        [=](const auto& it) { return messagesSince(*it, busyUntilMs(*it, toMs) - kBusyTimeMs) < kBusyMessagesMin; });
    TRY(lookUp(trafficTimesBefore));
    timeline::PastEnds ends;
    for (const past::TopicLog& log : std::as_const(logs))
        ends.insert(log.topic, trafficOf(log));
    return ends;
}

} // namespace models::activity
