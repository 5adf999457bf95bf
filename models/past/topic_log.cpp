// Fills the logs with lookups. topic_checks.cpp looks for doubts, and topic_counts.cpp reads the logs.
#include "models/past/topic_log_private.h"

namespace models::past {
namespace {

using client::OffsetAt;
using client::OffsetQuery;
using client::TopicPartition;

/// A live page adds lookups all day.
constexpr qsizetype kLookupsInMemoryMax = 6000;

bool isReadable(const TopicLog& log, int partition) {
    return !log.error && partition >= 0 && partition < log.partitions.size() && !log.facts.partitions[partition].error;
}

/// Keeps an answer. Compaction may have changed it since its neighbours were found, and their order is preserved.
void keepLookup(TopicLog& log, int partition, qint64 timeMs, const client::OffsetResult& result) {
    PartitionLog& kept = log.partitions[partition];
    const qint64 end = log.facts.partitions[partition].end;
    Lookup lookup{result.offset, std::max(timeMs, result.timestampMs)};
    if (result.offset < 0 || result.offset >= end)
        lookup = {end};
    const auto next = kept.lookups.lowerBound(timeMs);
    if (next != kept.lookups.end() && lookup.offset > next->offset)
        lookup = {next->offset, timeMs};
    if (next != kept.lookups.begin() && lookup.offset < std::prev(next)->offset)
        lookup = {std::prev(next)->offset, timeMs};
    kept.lookups.insert(timeMs, lookup);
    if (mayBeCompacted(log) && kept.findings.value(lookup.offset - 1).hasOffset)
        kept.findings.remove(lookup.offset - 1); // A gap may have opened there since.
}

/// Forgets that times had no later message, if messages have come since. Returns the first such time. What has been
/// deleted or tiered meanwhile cannot be asked about again, so the old answers then stay.
std::optional<qint64> forgetFormerEnd(PartitionLog& log, const PartitionFacts& facts, qint64 formerReadMs) {
    std::optional<qint64> firstMs;
    while (!log.lookups.isEmpty()) {
        const Lookup last = log.lookups.last();
        const bool isBeyondReach = last.offset < std::max(facts.begin, facts.localBegin);
        if (last.timestampMs >= 0 || last.offset == facts.end ||
            (isBeyondReach && log.lookups.lastKey() <= formerReadMs))
            break;
        firstMs = log.lookups.lastKey();
        log.lookups.remove(*firstMs);
    }
    return firstMs;
}

void keepLook(PartitionLog& log, const Look& look) {
    constexpr qint64 kLooksApartMs = 30'000;
    constexpr qsizetype kLooksMax = 48;
    QList<Look>& looks = log.looks;
    if (look.end < 0 || (!looks.isEmpty() && look.timeMs < looks.last().timeMs + kLooksApartMs))
        return;
    looks.append(look);
    if (looks.size() <= kLooksMax)
        return;
    const auto holeWithout = [&looks](qsizetype i) { return looks[i + 1].timeMs - looks[i - 1].timeMs; };
    qsizetype closest = 1;
    for (qsizetype i = 2; i + 1 < looks.size(); ++i)
        closest = holeWithout(i) < holeWithout(closest) ? i : closest;
    looks.removeAt(closest);
}

/// Returns the queries for the partition's first and newest message, as far as they have changed.
QList<OffsetQuery> updatePartition(TopicLog& log, int number, const TopicFacts& before, const Budget& budget) {
    const TopicPartition partition{log.topic, number};
    const PartitionFacts& facts = log.facts.partitions[number];
    const qint64 formerEnd = before.partitions.value(number).end;
    PartitionLog& kept = log.partitions[number];
    kept.error.reset();
    keepLook(kept, {before.readMs, before.partitions.value(number).begin, formerEnd});
    if (facts.error)
        return {};
    thinLookups(kept, log.facts.readMs, kLookupsInMemoryMax);

    QList<OffsetQuery> queries;
    const auto quietFromMs = forgetFormerEnd(kept, facts, before.readMs);
    if (facts.begin != before.partitions.value(number).begin) // A deleted message no longer answers for the future.
        for (auto [timeMs, lookup] : kept.lookups.asKeyValueRange())
            if (lookup.offset < facts.begin && lookup.timestampMs > before.readMs)
                lookup.timestampMs = timeMs;
    if (!kept.lookups.isEmpty() && kept.lookups.last() == Lookup{formerEnd} && formerEnd != facts.end &&
        kept.lookups.lastKey() < before.readMs)
        kept.lookups.insert(before.readMs, {formerEnd});
    // One lookup finds the first message after a pause, and so answers for all the times in it.
    if (quietFromMs && *quietFromMs > 0 && (*quietFromMs < log.facts.readMs - kClockSkewMs || kept.lookups.isEmpty()))
        queries.append({partition, OffsetAt::Timestamp, *quietFromMs});

    if (facts.begin != kept.datedBegin)
        kept.firstMessageMs = -1;
    const qint64 newestMs = kept.lookups.isEmpty() ? 0 : kept.lookups.lastKey();
    if (newestMs > before.readMs + kClockSkewMs && newestMs <= log.facts.readMs + kClockSkewMs)
        kept.datedEnd = -1; // The newest message is no longer ahead of the clock.
    if (facts.end != kept.datedEnd)
        kept.lastMessageMs = -1;
    if (facts.begin == facts.end) {
        if (kept.lookups.isEmpty() || kept.lookups.last().offset < facts.end)
            kept.lookups.insert(facts.end == 0 ? 0 : log.facts.readMs, {facts.end});
        return {};
    }
    const bool lacksFirst = kept.firstMessageMs < 0 && (facts.begin != kept.datedBegin || facts.end != kept.datedEnd);
    if (lacksFirst && (budget.allowsTieredStorage || !isInTieredStorage(facts, 0)))
        queries.append({partition, OffsetAt::Timestamp, 0});
    if (facts.end != kept.datedEnd)
        queries.append({partition, OffsetAt::MaxTimestamp});
    return queries;
}

void keepFirstMessage(TopicLog& log, int partition, const client::OffsetResult& result) {
    PartitionLog& kept = log.partitions[partition];
    kept.datedBegin = log.facts.partitions[partition].begin;
    kept.firstMessageMs = result.offset < 0 ? -1 : result.timestampMs;
    if (kept.datedBegin == 0 && result.offset >= 0 && !kept.lookups.contains(0))
        keepLookup(log, partition, 0, result);
    if (kept.firstMessageMs > 0) // The new topic has existed since its first message.
        log.recreatedBeforeMs = std::min(log.recreatedBeforeMs, kept.firstMessageMs);
}

void keepNewestMessage(TopicLog& log, int partition, const client::OffsetResult& result) {
    PartitionLog& kept = log.partitions[partition];
    kept.datedEnd = log.facts.partitions[partition].end;
    // Some versions of Kafka give the wrong offset here, so only the timestamp is used.
    if (result.error || result.timestampMs < 0)
        return;
    const qint64 afterMs = std::min(result.timestampMs, std::numeric_limits<qint64>::max() - 1) + 1;
    if (kept.lookups.isEmpty() || (kept.lookups.lastKey() < afterMs && kept.lookups.last().timestampMs < afterMs))
        kept.lookups.insert(afterMs, {kept.datedEnd});
    if (result.timestampMs <= log.facts.readMs + kClockSkewMs)
        kept.lastMessageMs = std::min(result.timestampMs, log.facts.readMs);
}

/// A period that ends at the present ends at another time in each call, and only the last of those is kept.
void replaceProvisional(TopicLog& log, int partition, const QList<qint64>& timesMs) {
    PartitionLog& kept = log.partitions[partition];
    if (timesMs.last() < log.facts.readMs - kClockSkewMs || timesMs.last() <= kept.provisionalMs)
        return;
    if (kept.provisionalMs >= 0 && !std::ranges::binary_search(timesMs, kept.provisionalMs))
        kept.lookups.remove(kept.provisionalMs);
    kept.provisionalMs = lookupAt(log, partition, timesMs.last()) ? -1 : timesMs.last();
}

/// The times that a lookup may be asked for, newest first.
QList<qint64> askableTimes(const TopicLog& log, int partition, const QList<qint64>& timesMs, Budget& budget) {
    const PartitionFacts& facts = log.facts.partitions[partition];
    const qint64 retainedMs = retainedFromMs(log, partition);
    QList<qint64> askable;
    for (auto time = timesMs.rbegin(); time != timesMs.rend(); ++time) {
        if (lookupAt(log, partition, *time))
            continue;
        const bool isDeleted = *time < retainedMs && log.partitions[partition].datedBegin == facts.begin;
        if (!isDeleted && !budget.allowsTieredStorage && isInTieredStorage(facts, *time))
            budget.hasLeftTieredStorage = true;
        else if (*time >= retainedMs)
            askable.append(*time);
    }
    return askable;
}

/// Asks for every `stride`-th time in a range of the times of each partition, unless the log implies it by now.
Result<void> lookUpSome(OffsetReader& reader, TopicLogs& logs, const QMap<TopicPartition, QList<qint64>>& timesMs,
                        std::pair<qsizetype, qsizetype> range, qsizetype stride, Budget& budget) {
    QList<OffsetQuery> queries;
    for (const auto& [partition, times] : timesMs.asKeyValueRange()) {
        const TopicLog& log = logs[partition.topic];
        if (log.partitions[partition.partition].error)
            continue;
        for (qsizetype i = range.first + stride - 1; i < std::min(range.second, times.size()); i += stride)
            if (!lookupAt(log, partition.partition, times[i]))
                queries.append({partition, OffsetAt::Timestamp, times[i]});
    }
    if (queries.isEmpty())
        return {};
    const auto results = TRY(reader.lookUp(queries, budget));
    for (qsizetype i = 0; i < queries.size(); ++i) {
        const auto& [topic, partition] = queries[i].partition;
        TopicLog& log = logs[topic];
        if (results[i].error)
            log.partitions[partition].error = results[i].error;
        else
            keepLookup(log, partition, queries[i].timestampMs, results[i]);
    }
    return {};
}

} // namespace

Result<void> lookUpTimes(OffsetReader& reader, TopicLogs& logs, const QMap<TopicPartition, QList<qint64>>& timesMs,
                         Budget& budget) {
    // An answer also holds for all later times up to its message, so a few probes spare a quiet topic most lookups.
    constexpr qsizetype kChunk = 72, kProbeStride = 8;
    qsizetype longest = 0;
    for (const auto& times : timesMs)
        longest = std::max(longest, times.size());
    for (qsizetype first = 0; first < longest; first += kChunk) {
        if (longest - first > 2 * kProbeStride)
            TRY(lookUpSome(reader, logs, timesMs, {first, first + kChunk}, kProbeStride, budget));
        TRY(lookUpSome(reader, logs, timesMs, {first, first + kChunk}, 1, budget));
    }
    return {};
}

Result<void> refreshTopics(OffsetReader& reader, TopicLogs& logs, const QStringList& topics, Budget& budget) {
    const auto described = TRY(describeAndCompare(reader, logs, topics, budget));
    QList<OffsetQuery> queries;
    for (const auto& [topic, facts] : described.asKeyValueRange()) {
        TopicLog& log = logs[topic];
        log.topic = topic;
        log.error = facts ? std::nullopt : std::optional(facts.error());
        if (!facts)
            continue;
        const TopicFacts before = std::exchange(log.facts, *facts);
        log.partitions.resize(facts->partitions.size());
        for (int number = 0; number < log.partitions.size(); ++number)
            queries += updatePartition(log, number, before, budget);
    }
    if (queries.isEmpty())
        return {};
    const auto results = TRY(reader.lookUp(queries, budget));
    for (qsizetype i = 0; i < queries.size(); ++i) {
        const auto& [topic, partition] = queries[i].partition;
        TopicLog& log = logs[topic];
        const auto& error = results[i].error;
        if (queries[i].at == OffsetAt::MaxTimestamp && (!error || error->code == ErrorCode::Unsupported))
            keepNewestMessage(log, partition, results[i]);
        else if (error && queries[i].at == OffsetAt::Timestamp)
            log.partitions[partition].error = error;
        else if (!error && queries[i].timestampMs == 0)
            keepFirstMessage(log, partition, results[i]);
        else if (!error)
            keepLookup(log, partition, queries[i].timestampMs, results[i]);
    }
    return {};
}

Result<void> lookUpEnds(OffsetReader& reader, TopicLogs& logs, const QStringList& topics, const QList<qint64>& timesMs,
                        Budget& budget) {
    QHash<TopicPartition, QList<qint64>> byPartition;
    for (const auto& topic : topics)
        for (const auto& partition : partitionsOf(logs.value(topic)))
            byPartition.insert(partition, timesMs);
    return lookUpEnds(reader, logs, byPartition, budget);
}

Result<void> lookUpEnds(OffsetReader& reader, TopicLogs& logs, const QHash<TopicPartition, QList<qint64>>& timesMs,
                        Budget& budget) {
    QHash<TopicPartition, QList<qint64>> sorted;
    QMap<TopicPartition, QList<qint64>> askable;
    for (const auto& [partition, given] : timesMs.asKeyValueRange()) {
        const auto log = logs.find(partition.topic);
        if (given.isEmpty() || log == logs.end() || !isReadable(*log, partition.partition))
            continue;
        QList<qint64> times = given;
        for (qint64& time : times)
            time = std::clamp<qint64>(time, 0, log->facts.readMs);
        std::ranges::sort(times);
        times.erase(std::unique(times.begin(), times.end()), times.end());
        replaceProvisional(*log, partition.partition, times);
        askable.insert(partition, askableTimes(*log, partition.partition, times, budget));
        sorted.insert(partition, times);
        if (auto& error = log->partitions[partition.partition].error;
            error == budgetError() && !askable[partition].isEmpty())
            error.reset(); // This call may have another budget.
    }
    // A part of the budget is held back, because lookups that were not checked give no exact count.
    const Cost limit = budget.limit;
    budget.limit = {limit.requests - budget.left().requests / 10, limit.bytes - budget.left().bytes / 4};
    const auto lookedUp = lookUpTimes(reader, logs, askable, budget);
    budget.limit = limit;
    TRY(lookedUp);
    return checkEnds(reader, logs, sorted, budget);
}

QList<TopicPartition> partitionsOf(const TopicLog& log) {
    QList<TopicPartition> partitions;
    for (int number = 0; number < log.partitions.size(); ++number)
        partitions.append({log.topic, number});
    return partitions;
}

} // namespace models::past
