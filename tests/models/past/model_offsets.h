#pragma once
// An OffsetReader that answers as Kafka would, from partitions that are lists of timestamps.
//
//     tests::ModelOffsets cluster(nowMs);
//     cluster.write("orders", 0, {nowMs - 5000, nowMs - 1000});

#include "models/past/offset_reader.h"

#include <QSet>

namespace tests {

class ModelOffsets : public models::past::OffsetReader {
public:
    template <class T>
    using Result = models::Result<T>;
    using Budget = models::past::Budget;
    using TopicPartition = models::client::TopicPartition;

    struct Partition {
        QList<qint64> timestamps = {}; ///< By offset, including deleted messages.
        qint64 begin = 0;
        qint64 localBegin = -1;
        QSet<qint64> compacted = {}; ///< Offsets.
        bool hasLeader = true;
        bool isOrdered = false; ///< Promises that the timestamps are sorted, which makes lookups fast.
    };
    struct Topic {
        QList<Partition> partitions = {};
        QString id = QStringLiteral("first");
        std::optional<bool> isCompacted = false;
        bool isTransactional = false;
        bool mayDescribe = true;
        bool mayRead = true;
        qint64 retentionMs = 0;
    };

    explicit ModelOffsets(qint64 startMs = 0)
        : nowMs(startMs) {}

    /// Creates the topic and the partition if they are missing.
    Partition& partition(const QString& topic, int number) {
        auto& partitions = topics[topic].partitions;
        partitions.resize(std::max<qsizetype>(partitions.size(), number + 1));
        return partitions[number];
    }
    void write(const QString& topic, int number, const QList<qint64>& timestamps) {
        partition(topic, number).timestamps += timestamps;
    }
    /// The times in [fromMs, toMs) at equal distances.
    static QList<qint64> every(qint64 stepMs, qint64 fromMs, qint64 toMs) {
        QList<qint64> times;
        for (qint64 timeMs = fromMs; timeMs < toMs; timeMs += stepMs)
            times.append(timeMs);
        return times;
    }

    Result<QString> clusterId(Budget&) override { return QStringLiteral("model"); }

    Result<QHash<QString, Result<models::past::TopicFacts>>> describe(const QStringList& names,
                                                                      Budget& budget) override {
        if (isCancelled)
            return models::fail(models::ErrorCode::Cancelled, {}, {});
        const bool isPaid = pay(budget, 1);
        QHash<QString, Result<models::past::TopicFacts>> described;
        for (const auto& name : names)
            described.insert(name, isPaid ? factsOf(name) : std::unexpected(models::past::budgetError()));
        return described;
    }

    Result<QList<models::client::OffsetResult>> lookUp(const QList<models::client::OffsetQuery>& queries,
                                                       Budget& budget) override {
        if (isCancelled)
            return models::fail(models::ErrorCode::Cancelled, {}, {});
        Rounds rounds;
        QList<models::client::OffsetResult> results;
        for (const auto& query : queries) {
            auto& result = results.emplaceBack();
            result.partition = query.partition;
            const Partition& log = partition(query.partition.topic, query.partition.partition);
            if (!rounds.pay(query.partition, budget))
                result.error = models::past::budgetError();
            else if (!log.hasLeader)
                result.error = noLeader();
            else if (query.at == models::client::OffsetAt::MaxTimestamp)
                findNewest(log, result);
            else
                findFirst(log, query.timestampMs, result);
        }
        return results;
    }

    Result<QList<models::past::Sample>> sample(const QList<std::pair<TopicPartition, qint64>>& offsets,
                                               Budget& budget) override {
        if (isCancelled)
            return models::fail(models::ErrorCode::Cancelled, {}, {});
        Rounds rounds;
        QList<models::past::Sample> samples;
        for (const auto& [place, from] : offsets) {
            const Partition& log = partition(place.topic, place.partition);
            auto& sample = samples.emplaceBack();
            sample.partition = place;
            if (!rounds.pay(place, budget)) {
                sample.error = models::past::budgetError();
                continue;
            }
            sampled.append({place, from});
            if (!topics[place.topic].mayRead) {
                sample.error = models::Error{models::ErrorCode::NotAuthorized, {}, {}};
                continue;
            }
            remoteReads += from < log.localBegin ? 1 : 0;
            sample.isTransactional = topics[place.topic].isTransactional;
            for (qint64 at = from; at < log.timestamps.size() && sample.timestamps.size() < kSampleMessages; ++at)
                if (!log.compacted.contains(at))
                    sample.timestamps.append({at, log.timestamps[at]});
        }
        return samples;
    }

    void cancel() override { isCancelled = true; }

    QHash<QString, Topic> topics;
    qint64 nowMs;
    bool knowsNewestTimestamp = true; ///< Kafka does from 3.0 on.
    bool isCancelled = false;
    QList<std::pair<TopicPartition, qint64>> lookedUp; ///< With their times.
    QList<std::pair<TopicPartition, qint64>> sampled;  ///< With their offsets.
    int remoteReads = 0;

private:
    static constexpr qsizetype kSampleMessages = 10;

    static bool pay(Budget& budget, qint64 requests) {
        constexpr qint64 kQueryBytes = 40;
        if (!budget.affords({requests, kQueryBytes}))
            return false;
        budget.spent = {budget.spent.requests + requests, budget.spent.bytes + kQueryBytes};
        return true;
    }

    /// One broker leads all partitions, and a request names each of them once.
    struct Rounds {
        QHash<TopicPartition, int> counts;
        int paid = 0;
        bool pay(const TopicPartition& place, Budget& budget) {
            const int round = ++counts[place];
            if (!ModelOffsets::pay(budget, std::max(0, round - paid)))
                return false;
            paid = std::max(paid, round);
            return true;
        }
    };

    static models::Error noLeader() { return {models::ErrorCode::Unreachable, {}, {}}; }

    [[nodiscard]] Result<models::past::TopicFacts> factsOf(const QString& name) const {
        const auto topic = topics.constFind(name);
        if (topic == topics.cend() || !topic->mayDescribe)
            return models::fail(topic == topics.cend() ? models::ErrorCode::NotFound : models::ErrorCode::NotAuthorized,
                                name, {});
        models::past::TopicFacts facts{.id = topic->id, .readMs = nowMs, .isCompacted = topic->isCompacted};
        facts.retentionMs = topic->retentionMs;
        for (const auto& log : topic->partitions) {
            const models::past::PartitionFacts extent{log.begin, log.timestamps.size(), log.localBegin,
                                                      log.timestamps.value(log.localBegin, -1)};
            facts.partitions.append(log.hasLeader ? extent : models::past::PartitionFacts{.error = noLeader()});
        }
        return facts;
    }

    void findNewest(const Partition& log, models::client::OffsetResult& result) const {
        if (!knowsNewestTimestamp) {
            result.error = models::Error{models::ErrorCode::Unsupported, {}, {}};
        } else if (log.begin < log.timestamps.size()) {
            const auto newest = log.isOrdered
                                    ? log.timestamps.end() - 1
                                    : std::max_element(log.timestamps.begin() + log.begin, log.timestamps.end());
            result.offset = newest - log.timestamps.begin();
            result.timestampMs = *newest;
        }
    }

    void findFirst(const Partition& log, qint64 timeMs, models::client::OffsetResult& result) {
        lookedUp.append({result.partition, timeMs});
        const qint64 first =
            log.isOrdered ? std::ranges::lower_bound(log.timestamps, timeMs) - log.timestamps.begin() : 0;
        for (qint64 offset = std::max(first, log.begin); offset < log.timestamps.size(); ++offset) {
            if (log.timestamps[offset] >= timeMs && !log.compacted.contains(offset)) {
                result.offset = offset;
                result.timestampMs = log.timestamps[offset];
                remoteReads += offset < log.localBegin ? 1 : 0;
                return;
            }
        }
    }
};

} // namespace tests
