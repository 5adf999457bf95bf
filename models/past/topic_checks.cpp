// Looks for what makes lookups misleading: future timestamps, gaps from compaction, and transactions. It chooses its
// samples from the lookups alone, so a repeated call chooses the same ones, and finds them in the log.
#include "models/past/topic_log_private.h"

#include <QSet>
#include <bit>
#include <cmath>

namespace models::past {
namespace {

using client::TopicPartition;
using SamplePosition = std::pair<TopicPartition, qint64>;

/// Empty steps in a row, and the messages of the step after them.
struct EmptyRun {
    Lookup next = {};
    qint64 spike = 0;
    qint64 lengthMs = 0;
};

QList<EmptyRun> emptyRunsOf(const TopicLog& log, int partition, const QList<qint64>& timesMs) {
    const qint64 end = log.facts.partitions[partition].end;
    const auto& lookups = log.partitions[partition].lookups;
    QList<EmptyRun> runs;
    for (qsizetype i = 1; i < timesMs.size(); ++i) {
        const auto from = lookupAt(log, partition, timesMs[i - 1]), to = lookupAt(log, partition, timesMs[i]);
        if (!from || !to || from->offset != to->offset || to->offset == end)
            continue;
        if (runs.isEmpty() || runs.last().next.offset != to->offset) {
            auto later = lookups.upperBound(timesMs[i]);
            while (later != lookups.end() && later->offset == to->offset)
                ++later;
            runs.append({*to, (later == lookups.end() ? end : later->offset) - to->offset});
        }
        runs.last().lengthMs += timesMs[i] - timesMs[i - 1];
    }
    return runs;
}

/// Runs rank by powers of two, so that a growing spike rarely changes which ones are sampled.
EmptyRun runOfRank(QList<EmptyRun> runs, qint64 EmptyRun::* size, qsizetype rank) {
    std::ranges::stable_sort(runs, std::greater(),
                             [size](const EmptyRun& run) { return std::bit_width(static_cast<quint64>(run.*size)); });
    return runs.value(rank);
}

/// The offsets of a step that has far more messages than the partition's usual step.
struct Spike {
    qint64 from = 0;
    qint64 messages = 0;
};

/// The newest comes first.
QList<Spike> spikesOf(const TopicLog& log, int partition, const QList<qint64>& timesMs) {
    constexpr qint64 kChanceMessages = 10;
    if (timesMs.size() < 3)
        return {};
    // The times may be those of two periods, and the stretch between these is no step.
    const qint64 stepMs = timesMs[timesMs.size() - 2] - timesMs[timesMs.size() - 3];
    QList<Spike> steps;
    QList<qint64> counts;
    for (qsizetype i = timesMs.size() - 1; i > 0; --i) {
        const auto from = lookupAt(log, partition, timesMs[i - 1]), to = lookupAt(log, partition, timesMs[i]);
        if (from && to && from->offset < to->offset && timesMs[i] - timesMs[i - 1] <= 2 * stepMs) {
            steps.append({from->offset, to->offset - from->offset});
            counts.append(steps.last().messages);
        }
    }
    std::ranges::sort(counts);
    const qint64 usual = counts.value((counts.size() - 1) / 2);
    steps.removeIf([usual](const Spike& step) { return step.messages < usual * 5 / 2 + kChanceMessages; });
    return steps;
}

/// The steps that have clearly more messages than one of their neighbours, each with only that surplus at its end.
QList<Spike> surplusesOf(const TopicLog& log, int partition, const QList<qint64>& timesMs) {
    constexpr double kTimesMore = 1.25, kChanceMessages = 5;
    const auto rateOf = [&](qsizetype step) {
        const bool exists = step >= 0 && step + 1 < timesMs.size();
        const auto from = exists ? lookupAt(log, partition, timesMs[step]) : std::nullopt;
        const auto to = from ? lookupAt(log, partition, timesMs[step + 1]) : std::nullopt;
        return to ? static_cast<double>(to->offset - from->offset) /
                        static_cast<double>(timesMs[step + 1] - timesMs[step])
                  : std::numeric_limits<double>::quiet_NaN();
    };
    QList<Spike> surpluses;
    // The last time may move with the present, and would then need a new sample in each call.
    const bool isOpen = !timesMs.isEmpty() && timesMs.last() >= log.facts.readMs - kClockSkewMs;
    for (qsizetype step = timesMs.size() - (isOpen ? 3 : 2); step >= 0; --step) {
        const auto lengthMs = static_cast<double>(timesMs[step + 1] - timesMs[step]);
        const double messages = rateOf(step) * lengthMs;
        const double usual = std::fmin(rateOf(step - 1), rateOf(step + 1)) * lengthMs;
        if (messages > kTimesMore * usual + kChanceMessages) {
            const qint64 surplus = std::llround(messages - usual);
            surpluses.append({lookupAt(log, partition, timesMs[step + 1])->offset - surplus, surplus});
        }
    }
    return surpluses;
}

/// About half, but it rarely changes while a spike grows.
qint64 roughHalfOf(qint64 messages) {
    return static_cast<qint64>(std::bit_floor(static_cast<quint64>(messages)) / 2);
}

/// A message that is stamped ahead of the clock hides all that follow it.
void markFutureMessages(TopicLog& log, int partition) {
    PartitionLog& kept = log.partitions[partition];
    kept.misleadingFromMs.removeIf([](const auto& it) { return it.value() == 0; });
    for (const Lookup& lookup : std::as_const(kept.lookups))
        if (lookup.timestampMs > log.facts.readMs + kClockSkewMs &&
            lookup.offset + 1 < log.facts.partitions[partition].end)
            kept.misleadingFromMs.insert(lookup.offset, 0);
}

/// The timestamps of sampled messages that follow the message at the end of a run, but are older than it.
QList<qint64> olderFollowersMs(const PartitionLog& log, const EmptyRun& run) {
    constexpr qint64 kJitterMs = 2000;
    const auto& [offset, timestampMs] = run.next;
    const auto& findings = log.findings;
    QList<qint64> timesMs;
    for (auto each = findings.upperBound(offset); each != findings.end() && each.key() < offset + run.spike; ++each)
        if (each->oldestMs >= 0 && timestampMs - each->oldestMs > kJitterMs)
            timesMs.append(each->oldestMs);
    return timesMs;
}

/// Whether the partition had reached this time before the run began. A message with that timestamp is then an old one
/// that was sent again, and says nothing about the message before it.
bool isFromBeforeRun(const TopicLog& log, int partition, const EmptyRun& run, qint64 timestampMs) {
    if (const auto lookup = lookupAt(log, partition, timestampMs))
        return lookup->offset < run.next.offset;
    return timestampMs <= log.partitions[partition].firstMessageMs &&
           log.facts.partitions[partition].begin < run.next.offset;
}

/// The messages after a run say whether the one that ends it was stamped ahead of them.
void judgeRun(TopicLog& log, int partition, const EmptyRun& run) {
    PartitionLog& kept = log.partitions[partition];
    const auto& [offset, timestampMs] = run.next;
    const QList<qint64> followersMs = olderFollowersMs(kept, run);
    if (!followersMs.isEmpty() && kept.misleadingFromMs.value(offset) > 0)
        kept.misleadingFromMs.remove(offset);
    for (const qint64 oldestMs : followersMs) {
        if (isFromBeforeRun(log, partition, run, oldestMs))
            continue;
        // Messages that were not sampled may be older still.
        const qint64 fromMs = std::max<qint64>(1, oldestMs - (timestampMs - oldestMs));
        kept.misleadingFromMs.insert(offset, std::min(fromMs, kept.misleadingFromMs.value(offset, fromMs)));
    }
}

Result<void> judgeRuns(OffsetReader& reader, TopicLogs& logs, const QMap<TopicPartition, QList<EmptyRun>>& runs,
                       Budget& budget) {
    QMap<TopicPartition, QList<qint64>> timesMs;
    for (const auto& [partition, all] : runs.asKeyValueRange()) {
        const TopicLog& log = logs[partition.topic];
        for (const auto& run : all)
            for (const qint64 timeMs : olderFollowersMs(log.partitions[partition.partition], run))
                if (timeMs >= retainedFromMs(log, partition.partition) &&
                    !isInTieredStorage(log.facts.partitions[partition.partition], timeMs))
                    timesMs[partition].append(timeMs);
    }
    TRY(lookUpTimes(reader, logs, timesMs, budget));
    for (const auto& [partition, all] : runs.asKeyValueRange())
        for (const auto& run : all)
            judgeRun(logs[partition.topic], partition.partition, run);
    return {};
}

/// Chooses the samples of one call, the most telling first.
class SampleChoice {
public:
    SampleChoice(TopicLogs& logs, Budget& budget)
        : m_logs(logs)
        , m_budget(budget) {}

    void want(const TopicPartition& partition, qint64 offset) {
        TopicLog& log = m_logs[partition.topic];
        const PartitionFacts& facts = log.facts.partitions[partition.partition];
        if (offset < facts.begin || offset >= facts.end || !log.partitions[partition.partition].findings[offset].isDue)
            return;
        if (offset < facts.localBegin && !m_budget.allowsTieredStorage)
            m_budget.hasLeftTieredStorage = true;
        else if (log.facts.readMs >= log.samplesRefusedMs + kRefusedPauseMs && !m_chosen.contains({partition, offset}))
            m_positions.append({partition, offset});
        m_chosen.insert({partition, offset});
    }

    /// Looks behind the spike of this rank, and for a gap at the end of the run whose length has that rank.
    void checkRuns(const TopicPartition& partition, const QList<EmptyRun>& runs, qsizetype rank) {
        const TopicLog& log = m_logs[partition.topic];
        const auto [next, spike, lengthMs] = runOfRank(runs, &EmptyRun::spike, rank);
        if (spike > 1 && !log.facts.hasAppendTimes &&
            !log.partitions[partition.partition].misleadingFromMs.contains(next.offset)) {
            want(partition, next.offset + 1);
            // A whole batch may be stamped ahead, so a large spike is also sampled near its middle.
            if (spike >= 8)
                want(partition, next.offset + roughHalfOf(spike));
        }
        if (m_budget.checksCounts && mayBeCompacted(log))
            want(partition, runOfRank(runs, &EmptyRun::lengthMs, rank).next.offset - 1);
    }

    /// Looks into the topic's largest spikes, which may be old messages that were sent again with their timestamps.
    void checkSpikes(const QString& topic, const QHash<TopicPartition, QList<qint64>>& timesMs) {
        constexpr qsizetype kSpikesMax = 16;
        for (const auto& [partition, spike] : largestFirst(topic, timesMs, spikesOf).mid(0, kSpikesMax))
            want(partition, spike.from + roughHalfOf(spike.messages));
    }

    /// Looks at the last message of the steps with the largest surplus. If it is an old one, it may as well have
    /// arrived in the next step, ahead of the first fresh one there.
    void checkEdges(const QString& topic, const QHash<TopicPartition, QList<qint64>>& timesMs) {
        constexpr qsizetype kEdgesMax = 8;
        for (const auto& [partition, surplus] : largestFirst(topic, timesMs, surplusesOf).mid(0, kEdgesMax))
            want(partition, surplus.from + surplus.messages - 1);
    }

    /// Looks at the message before each of the topic's longest pauses. If it is an old one that was sent again, it may
    /// have arrived at any time in the pause.
    void checkPauses(const QString& topic, const QMap<TopicPartition, QList<EmptyRun>>& runs) {
        constexpr qsizetype kPausesMax = 24;
        const TopicLog& log = m_logs[topic];
        if (log.facts.hasAppendTimes)
            return;
        QList<std::pair<qint64, SamplePosition>> pauses; // With their lengths.
        for (const auto& partition : partitionsOf(log)) {
            const qint64 end = log.facts.partitions[partition.partition].end;
            const auto recent = lookupAt(log, partition.partition, log.facts.readMs - kClockSkewMs);
            if (runs.contains(partition) && recent && recent->offset == end && end > 0)
                pauses.append({log.facts.readMs, {partition, end - 1}});
            for (const EmptyRun& run : runs.value(partition))
                if (run.lengthMs >= kClockSkewMs)
                    pauses.append({run.lengthMs, {partition, run.next.offset - 1}});
        }
        std::ranges::stable_sort(pauses, std::greater(),
                                 [](const auto& each) { return std::bit_width(static_cast<quint64>(each.first)); });
        for (const auto& [lengthMs, position] : pauses.mid(0, kPausesMax))
            want(position.first, position.second);
    }

    /// Makes sure that some partitions are sampled in each quarter of the times.
    void survey(const QString& topic, const QHash<TopicPartition, QList<qint64>>& timesMs) {
        constexpr qsizetype kParts = 4, kPartitionsMax = 8;
        constexpr qint64 kMessages = 20;
        const TopicLog& log = m_logs[topic];
        for (qsizetype part = kParts; part > 0; --part) {
            QList<std::pair<qint64, SamplePosition>> candidates; // With the number of their messages.
            qsizetype sampled = 0;
            for (const auto& partition : partitionsOf(log)) {
                const auto times = timesMs.value(partition);
                const qsizetype first = (times.size() - 1) * (part - 1) / kParts;
                const auto [from, to] = offsetsBetween(
                    log, partition.partition, times.mid(first, (times.size() - 1) * part / kParts - first + 1));
                if (from >= to)
                    continue;
                const auto& findings = log.partitions[partition.partition].findings;
                const auto found = findings.lowerBound(from);
                if (found == findings.end() || found.key() >= to) {
                    candidates.append({to - from, {partition, std::max(from, to - kMessages)}});
                } else {
                    ++sampled;
                    want(partition, found.key());
                }
            }
            std::ranges::stable_sort(candidates, std::greater(), [](const auto& each) { return each.first; });
            for (const auto& [messages, position] : candidates.mid(0, std::max<qsizetype>(0, kPartitionsMax - sampled)))
                want(position.first, position.second);
        }
    }

    [[nodiscard]] const QList<SamplePosition>& positions() const { return m_positions; }

private:
    static constexpr qint64 kRefusedPauseMs = 10 * series::kMinuteMs;

    /// What `find` returns for all partitions of a topic in which old messages would show.
    [[nodiscard]] QList<std::pair<TopicPartition, Spike>>
    largestFirst(const QString& topic, const QHash<TopicPartition, QList<qint64>>& timesMs,
                 QList<Spike> (&find)(const TopicLog&, int, const QList<qint64>&)) const {
        const TopicLog& log = m_logs[topic];
        if (log.facts.hasAppendTimes || mayBeCompacted(log))
            return {};
        QList<std::pair<TopicPartition, Spike>> spikes;
        for (const auto& partition : partitionsOf(log))
            for (const Spike& spike : find(log, partition.partition, timesMs.value(partition)))
                spikes.append({partition, spike});
        std::ranges::stable_sort(spikes, std::greater(),
                                 [](const auto& each) { return roughHalfOf(each.second.messages); });
        return spikes;
    }

    /// The known offsets of these times that can still be read.
    [[nodiscard]] std::pair<qint64, qint64> offsetsBetween(const TopicLog& log, int partition,
                                                           const QList<qint64>& timesMs) const {
        const PartitionFacts& facts = log.facts.partitions[partition];
        qint64 from = facts.end, to = 0;
        for (const qint64 timeMs : timesMs) {
            if (const auto lookup = lookupAt(log, partition, timeMs)) {
                from = std::min(from, lookup->offset);
                to = lookup->offset;
            }
        }
        return {std::max({from, facts.begin, m_budget.allowsTieredStorage ? 0 : facts.localBegin}), to};
    }

    TopicLogs& m_logs;
    Budget& m_budget;
    QList<SamplePosition> m_positions;
    QSet<SamplePosition> m_chosen;
};

/// The second largest step back in time. One step may be a single wrong timestamp, which judgeRun() deals with.
qint64 disorderOf(const Sample& sample) {
    qint64 largest = 0, second = 0;
    for (qsizetype i = 1; i < sample.timestamps.size(); ++i) {
        const qint64 before = sample.timestamps[i - 1].second, after = sample.timestamps[i].second;
        if (after < 0 || before <= after)
            continue;
        second = std::max(second, std::min(largest, before - after));
        largest = std::max(largest, before - after);
    }
    return second;
}

void keepSample(TopicLog& log, const SamplePosition& position, const Sample& sample) {
    PartitionLog& kept = log.partitions[position.first.partition];
    if (sample.error) {
        if (sample.error->code == ErrorCode::NotAuthorized || sample.error->code == ErrorCode::Unsupported)
            log.samplesRefusedMs = log.facts.readMs;
        log.sampleError = sample.error;
        return;
    }
    Finding finding{.isDue = false, .disorderMs = disorderOf(sample)};
    qint64 expected = position.second;
    for (const auto& [offset, timestampMs] : sample.timestamps) {
        if (offset == position.second) {
            finding.hasOffset = true;
            finding.firstMs = timestampMs;
        }
        log.hasGaps = log.hasGaps || offset != expected;
        expected = offset + 1;
        if (timestampMs >= 0 && (finding.oldestMs < 0 || timestampMs < finding.oldestMs))
            finding.oldestMs = timestampMs;
        // This serves where the newest timestamp is in the future, or the broker cannot look it up.
        if (expected == log.facts.partitions[position.first.partition].end && kept.lastMessageMs < 0 &&
            timestampMs <= log.facts.readMs)
            kept.lastMessageMs = timestampMs;
    }
    kept.findings.insert(position.second, finding);
    log.isTransactional = log.isTransactional || sample.isTransactional;
}

Result<void> takeSamples(OffsetReader& reader, TopicLogs& logs, const QList<SamplePosition>& positions,
                         Budget& budget) {
    if (positions.isEmpty())
        return {};
    const auto samples = TRY(reader.sample(positions, budget));
    for (const auto& position : positions)
        logs[position.first.topic].sampleError.reset();
    for (qsizetype i = 0; i < positions.size(); ++i)
        keepSample(logs[positions[i].first.topic], positions[i], samples[i]);
    return {};
}

} // namespace

Result<void> sampleOffsets(OffsetReader& reader, TopicLogs& logs, const QList<SamplePosition>& offsets,
                           Budget& budget) {
    SampleChoice choice(logs, budget);
    for (const auto& [partition, offset] : offsets)
        if (const auto log = logs.constFind(partition.topic);
            log != logs.cend() && !log->error && partition.partition < log->partitions.size())
            choice.want(partition, offset);
    return takeSamples(reader, logs, choice.positions(), budget);
}

Result<void> checkEnds(OffsetReader& reader, TopicLogs& logs, const QHash<TopicPartition, QList<qint64>>& timesMs,
                       Budget& budget) {
    constexpr qsizetype kRunsPerTopic = 48, kRunsPerPartitionMin = 2, kRunsPerPartitionMax = 8;
    QMap<TopicPartition, QList<EmptyRun>> runs;
    QSet<QString> topics;
    for (const auto& [partition, times] : timesMs.asKeyValueRange()) {
        TopicLog& log = logs[partition.topic];
        markFutureMessages(log, partition.partition);
        runs.insert(partition, emptyRunsOf(log, partition.partition, times));
        topics.insert(partition.topic);
    }

    SampleChoice choice(logs, budget);
    for (qsizetype rank = 0; rank < kRunsPerPartitionMax; ++rank)
        for (const auto& [partition, all] : runs.asKeyValueRange())
            if (rank < kRunsPerPartitionMin || rank < kRunsPerTopic / logs[partition.topic].partitions.size())
                choice.checkRuns(partition, all, rank);
    if (budget.checksCounts) {
        for (const auto& topic : std::as_const(topics)) {
            choice.checkSpikes(topic, timesMs);
            choice.checkPauses(topic, runs);
            choice.survey(topic, timesMs);
        }
        for (const auto& topic : std::as_const(topics))
            choice.checkEdges(topic, timesMs);
    }

    const auto compactedTopics = [&] {
        return std::ranges::count_if(topics, [&logs](const QString& topic) { return mayBeCompacted(logs[topic]); });
    };
    const auto compactedBefore = compactedTopics();
    TRY(takeSamples(reader, logs, choice.positions(), budget));
    TRY(judgeRuns(reader, logs, runs, budget));
    // A gap that the settings did not announce calls for further samples.
    return compactedTopics() > compactedBefore ? checkEnds(reader, logs, timesMs, budget) : Result<void>();
}

} // namespace models::past
