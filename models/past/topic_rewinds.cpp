// Notices that a topic's offsets now mean other messages than those that its log knows.
#include "models/past/topic_log_private.h"

namespace models::past {
namespace {

/// A page that follows the present looks more often than this, and sees a rewind as an end that has moved back.
constexpr qint64 kUnwatchedMs = 20'000;

bool isRecreated(const TopicFacts& facts, const TopicLog& log) {
    return (!facts.id.isEmpty() && !log.facts.id.isEmpty() && facts.id != log.facts.id) ||
           facts.partitions.size() < log.partitions.size();
}

bool hasLowerEnd(const TopicFacts& facts, const TopicLog& log) {
    for (qsizetype number = 0; number < log.partitions.size(); ++number) {
        const PartitionFacts& now = facts.partitions[number];
        const auto& lookups = log.partitions[number].lookups;
        const qint64 end = std::max(log.facts.partitions[number].end, lookups.isEmpty() ? -1 : lookups.last().offset);
        if (!now.error && now.end < end)
            return true;
    }
    return false;
}

void forgetOffsets(TopicLog& log) {
    log = {.recreatedBeforeMs = log.recreatedBeforeMs};
}

/// Compares the log with what describing the topic gave, which costs nothing.
void compareExtents(TopicLog& log, const TopicFacts& facts) {
    const bool hasLowerEndOfSameTopic = !isRecreated(facts, log) && hasLowerEnd(facts, log);
    // Without IDs, a lower end may be that of a new topic.
    if (isRecreated(facts, log) || (hasLowerEndOfSameTopic && facts.id.isEmpty()))
        log = {.recreatedBeforeMs = facts.readMs};
    else if (hasLowerEndOfSameTopic)
        forgetOffsets(log);
    for (qsizetype number = 0; number < log.partitions.size(); ++number) {
        PartitionLog& kept = log.partitions[number];
        const bool wasUnwatched = facts.partitions[number].error || facts.readMs - log.facts.readMs > kUnwatchedMs;
        kept.mayBeRewound = !kept.lookups.isEmpty() && (kept.mayBeRewound || wasUnwatched);
    }
}

/// A lookup that is asked again.
struct Repeat {
    client::OffsetQuery query = {};
    Lookup expected = {};
    bool hasTimestamp = false; ///< Otherwise the log knows only the offset.
};

/// The newest lookup that found a message, and one that found none if the end is still the same. Deleted and tiered
/// messages cannot be asked about.
QList<Repeat> repeatsOf(const client::TopicPartition& partition, const PartitionLog& log, const PartitionFacts& facts) {
    QList<Repeat> repeats;
    for (auto each = log.lookups.end(); each != log.lookups.begin();) {
        --each;
        if (each->offset < std::max(facts.begin, facts.localBegin) || facts.begin == facts.end)
            break;
        const Repeat repeat{{partition, client::OffsetAt::Timestamp, std::max(each.key(), each->timestampMs)},
                            *each,
                            each->timestampMs > each.key()};
        if (each->timestampMs >= 0)
            return repeats << repeat;
        if (each->offset == facts.end)
            repeats = {repeat};
    }
    return repeats;
}

bool stillHolds(const Repeat& repeat, const client::OffsetResult& result, const TopicLog& log) {
    const auto& [offset, timestampMs] = repeat.expected;
    if (timestampMs < 0)
        return result.offset < 0 || result.offset >= offset;
    if (result.offset == offset)
        return !repeat.hasTimestamp || result.timestampMs == timestampMs;
    return (result.offset < 0 || result.offset > offset) && mayBeCompacted(log);
}

} // namespace

Result<QHash<QString, Result<TopicFacts>>> describeAndCompare(OffsetReader& reader, TopicLogs& logs,
                                                              const QStringList& topics, Budget& budget) {
    const auto described = reader.describe(topics, budget);
    if (!described) { // A rewind stops the cluster for a moment.
        for (TopicLog& log : logs)
            for (PartitionLog& partition : log.partitions)
                partition.mayBeRewound = true;
        return described;
    }
    QList<Repeat> repeats;
    for (const auto& [topic, facts] : described->asKeyValueRange()) {
        if (!facts)
            continue;
        TopicLog& log = logs[topic];
        compareExtents(log, *facts);
        for (int number = 0; number < log.partitions.size(); ++number) {
            PartitionLog& kept = log.partitions[number];
            if (!kept.mayBeRewound || facts->partitions[number].error)
                continue;
            const auto due = repeatsOf({topic, number}, kept, facts->partitions[number]);
            kept.mayBeRewound = !due.isEmpty();
            repeats += due;
        }
    }
    QList<client::OffsetQuery> queries;
    for (const auto& repeat : std::as_const(repeats))
        queries.append(repeat.query);
    if (queries.isEmpty())
        return described;
    const auto results = TRY(reader.lookUp(queries, budget));
    for (qsizetype i = 0; i < repeats.size(); ++i) {
        const auto& [topic, number] = queries[i].partition;
        TopicLog& log = logs[topic];
        if (log.partitions.isEmpty()) // Another partition has shown a rewind.
            continue;
        if (results[i].error || stillHolds(repeats[i], results[i], log))
            log.partitions[number].mayBeRewound = results[i].error.has_value();
        else
            forgetOffsets(log);
    }
    return described;
}

} // namespace models::past
