// The OffsetReader of a real cluster. It sorts queries into requests, and sends them in waves that fit the budget.
#include "models/past/offset_reader.h"

#include "models/past/text.h"
#include "models/wire/offset_client.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QSet>
#include <atomic>
#include <map>
#include <numeric>

namespace models::past {
namespace {

using namespace Qt::StringLiterals;
using client::OffsetAt;
using client::OffsetQuery;
using client::OffsetResult;
using client::TopicPartition;
using wire::OffsetClient;

class ClusterOffsetReader final : public OffsetReader {
public:
    explicit ClusterOffsetReader(const client::ClientConfig& config)
        : m_client(config) {}

    Result<QString> clusterId(Budget& budget) override {
        if (!m_clusterId)
            TRY(readMetadata({}, budget));
        return m_clusterId.value_or(QString());
    }

    Result<QHash<QString, Result<TopicFacts>>> describe(const QStringList& topics, Budget& budget) override {
        QHash<QString, Result<TopicFacts>> described;
        const bool isAffordable = topics.isEmpty() || budget.affords({.requests = 2, .bytes = kRequestBytes});
        for (const auto& topic : topics)
            described.insert(topic, std::unexpected(isAffordable ? missingTopic(topic) : budgetError()));
        if (!isAffordable || topics.isEmpty())
            return described;

        QHash<QString, TopicFacts> found;
        const auto metadata = TRY(readMetadata(described.keys(), budget));
        for (const auto& topic : metadata.topics) {
            if (topic.error)
                described.insert(topic.name, std::unexpected(*topic.error));
            else if (described.contains(topic.name))
                found.insert(topic.name, {topic.topicId, 0, QList<PartitionFacts>(topic.partitions.size())});
        }
        TRY(addSettings(found, budget));
        TRY(addExtents(found, budget));
        TRY(addLocalTimes(found, budget));
        for (const auto& [topic, facts] : found.asKeyValueRange())
            described.insert(topic, facts);
        return described;
    }

    Result<QList<OffsetResult>> lookUp(const QList<OffsetQuery>& queries, Budget& budget) override {
        QList<OffsetResult> results;
        for (const auto& query : queries)
            results.append({.partition = query.partition, .error = {}});
        // Old brokers refuse a whole request because of one query that they do not know.
        const auto kindOf = [&](qsizetype i) {
            return queries[i].at == OffsetAt::MaxTimestamp ? 1 : queries[i].timestampMs < 0 ? 2 : 0;
        };
        const auto send = [&](const QList<Planned>& wave) { return m_client.listOffsets(requestsOf(wave, queries)); };
        TRY(retrying(results, budget, [&](const QList<qsizetype>& open) {
            QList<Planned> plan = planOf(open, results, kindOf);
            while (!plan.isEmpty())
                sendWave(plan, {.perLeader = kInFlightMax, .queryBytes = kLookupBytes}, results, budget, send);
        }));
        return results;
    }

    Result<QList<Sample>> sample(const QList<OffsetClient::Position>& offsets, Budget& budget) override {
        QList<Sample> samples;
        for (const auto& position : offsets)
            samples.append({.partition = position.first});
        TRY(retrying(samples, budget,
                     [&](const QList<qsizetype>& open) { fetchSamples(open, offsets, samples, budget); }));
        return samples;
    }

    void cancel() override {
        m_isCancelled = true;
        m_client.cancel();
    }

private:
    static constexpr qsizetype kInFlightMax = 64, kSamplesPerRequestMax = 100;
    static constexpr int kAttemptsMax = 4;
    /// Upper bounds for a request with its response, and for each query in it, apart from the topic's name.
    static constexpr qint64 kRequestBytes = 400, kLookupBytes = 56;
    static constexpr int kSampleBytes = 20'000;      ///< A full batch of Java's producer has 16 KiB.
    static constexpr qint64 kBatchBytes = 1'100'000; ///< The largest batch that Kafka takes by default.
    static constexpr qint64 kSamplingBytes = 4'000'000;
    static constexpr std::chrono::minutes kSettingsFresh{10};

    /// One request, with the numbers of its queries.
    struct Planned {
        int leader = -1;
        QList<qsizetype> queries = {};
    };
    struct WaveSize {
        qsizetype perLeader = 0;
        qint64 queryBytes = 0;
        qint64 bytesMax = std::numeric_limits<qint64>::max();
        qint64 surpriseBytes = 0; ///< What each response may have beyond the bytes that were asked for.
    };
    struct Settings {
        TopicFacts facts = {};
        std::optional<bool> isTiered = {};
        QDeadlineTimer fresh = {};
    };

    static Error missingTopic(const QString& topic) {
        return {ErrorCode::NotFound, topic, Text::tr("there is no such topic")};
    }

    void charge(Budget& budget) {
        const auto traffic = m_client.takeTraffic();
        budget.spent.requests += traffic.requests;
        budget.spent.bytes += traffic.bytes;
    }

    Result<void> checkCancelled() const {
        return m_isCancelled ? fail(ErrorCode::Cancelled, {}, Text::tr("cancelled")) : Result<void>();
    }

    Result<client::ClusterMetadata> readMetadata(const QStringList& topics, Budget& budget) {
        auto metadata = m_client.metadata(topics);
        charge(budget);
        if (!metadata)
            return metadata;
        m_clusterId = metadata->clusterId;
        for (const auto& topic : std::as_const(metadata->topics)) {
            QList<int>& leaders = m_leaders[topic.name];
            leaders.clear();
            for (const auto& partition : topic.partitions) {
                const bool isListed = std::ranges::count(metadata->brokers, partition.leader, &client::Node::id) > 0;
                leaders.append(isListed ? partition.leader : -1);
            }
        }
        return metadata;
    }

    Result<void> addSettings(QHash<QString, TopicFacts>& topics, Budget& budget) {
        const QStringList names{u"cleanup.policy"_s, u"message.timestamp.type"_s, u"retention.ms"_s,
                                u"remote.storage.enable"_s};
        QStringList due = topics.keys();
        due.removeIf([&](const QString& topic) {
            return !m_settings[topic].fresh.hasExpired() && m_settings[topic].facts.id == topics[topic].id;
        });
        const auto configs = due.isEmpty() ? wire::ConfigsByName() : m_client.topicConfigs(due, names);
        charge(budget);
        TRY(checkCancelled());
        if (!configs && configs.error().code != ErrorCode::Unsupported)
            return std::unexpected(configs.error());
        for (const auto& topic : std::as_const(due)) {
            QHash<QString, QString> values;
            if (configs)
                for (const auto& entry : configs->value(topic).value_or(QList<client::ConfigEntry>()))
                    values.insert(entry.name, entry.value.value_or(QString()));
            Settings settings{.facts = {.id = topics[topic].id}, .fresh = QDeadlineTimer(kSettingsFresh)};
            if (values.contains(names[0])) {
                settings.facts.isCompacted = values.value(names[0]).contains(u"compact");
                settings.facts.hasAppendTimes = values.value(names[1]) == u"LogAppendTime";
                settings.facts.retentionMs =
                    values.value(names[0]).contains(u"delete") ? values.value(names[2]).toLongLong() : -1;
                settings.isTiered = values.value(names[3]) == u"true";
            }
            m_settings.insert(topic, settings);
        }
        for (auto [topic, facts] : topics.asKeyValueRange()) {
            const auto partitions = facts.partitions;
            facts = m_settings[topic].facts;
            facts.partitions = partitions;
        }
        return {};
    }

    Result<void> addExtents(QHash<QString, TopicFacts>& topics, Budget& budget) {
        QList<OffsetQuery> queries;
        for (const auto& [topic, facts] : topics.asKeyValueRange()) {
            for (int number = 0; number < facts.partitions.size(); ++number) {
                // In this order, retention between two answers cannot make a topic look tiered.
                if (m_settings[topic].isTiered.value_or(true))
                    queries.append({{topic, number}, OffsetAt::Timestamp, OffsetClient::kFirstLocal});
                queries.append({{topic, number}, OffsetAt::Earliest});
                queries.append({{topic, number}, OffsetAt::Latest});
            }
        }
        const auto results = TRY(lookUp(queries, budget));
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        for (qsizetype i = 0; i < queries.size(); ++i) {
            const auto& [topic, number] = queries[i].partition;
            PartitionFacts& partition = topics[topic].partitions[number];
            if (queries[i].at == OffsetAt::Timestamp)
                partition.localBegin = results[i].offset;
            else if (results[i].error)
                partition.error = results[i].error;
            else
                (queries[i].at == OffsetAt::Earliest ? partition.begin : partition.end) = results[i].offset;
        }
        for (auto [topic, facts] : topics.asKeyValueRange()) {
            facts.readMs = nowMs;
            for (auto& partition : facts.partitions) {
                if (partition.localBegin < 0 && m_settings[topic].isTiered.value_or(false))
                    partition.localBegin = partition.end; // Any of it may be remote.
                if (partition.localBegin <= partition.begin)
                    partition.localBegin = -1;
                if (partition.error)
                    partition = {.error = partition.error};
            }
        }
        return {};
    }

    /// A lookup could reach into tiered storage, so the time of the first local message comes from a fetch.
    Result<void> addLocalTimes(QHash<QString, TopicFacts>& topics, Budget& budget) {
        QList<OffsetClient::Position> unknown;
        for (auto [topic, facts] : topics.asKeyValueRange()) {
            for (int number = 0; number < facts.partitions.size(); ++number) {
                PartitionFacts& partition = facts.partitions[number];
                if (partition.localBegin < 0 || partition.localBegin >= partition.end)
                    continue;
                const auto [offset, timeMs] = m_localStarts.value({topic, number});
                if (offset == partition.localBegin)
                    partition.localFromMs = timeMs;
                else
                    unknown.append({{topic, number}, partition.localBegin});
            }
        }
        const auto samples = TRY(sample(unknown, budget));
        for (qsizetype i = 0; i < samples.size(); ++i) {
            const auto& [partition, offset] = unknown[i];
            const qint64 timeMs = samples[i].timestamps.isEmpty() ? -1 : samples[i].timestamps.first().second;
            topics[partition.topic].partitions[partition.partition].localFromMs = timeMs;
            if (timeMs >= 0 || (samples[i].error && samples[i].error->code == ErrorCode::NotAuthorized))
                m_localStarts.insert(partition, {offset, timeMs});
        }
        return {};
    }

    /// Calls `ask` with the numbers of all results, and again with those that new metadata may help.
    template <class Answer, class Ask>
    Result<void> retrying(QList<Answer>& results, Budget& budget, Ask ask) {
        QList<qsizetype> open(results.size());
        std::iota(open.begin(), open.end(), 0);
        for (int attempt = 0;; ++attempt) {
            QSet<QString> topics;
            for (const qsizetype i : std::as_const(open))
                if (attempt > 0 || !m_leaders.contains(results[i].partition.topic))
                    topics.insert(results[i].partition.topic);
            if (!topics.isEmpty() && budget.affords({.requests = 1, .bytes = kRequestBytes}))
                TRY(readMetadata(topics.values(), budget));
            const QDeadlineTimer patience(std::chrono::seconds(2)); // A broker that is slow to fail is not tried again.
            ask(open);
            open.removeIf(
                [&](qsizetype i) { return !results[i].error || !OffsetClient::isTemporary(*results[i].error); });
            if (open.isEmpty() || attempt + 1 == kAttemptsMax || patience.hasExpired() || !m_client.pauseAfter(attempt))
                return checkCancelled();
        }
    }

    /// The n-th query of each partition goes into the n-th request to its leader, so no request names one twice.
    template <class Answer, class KindOf>
    QList<Planned> planOf(const QList<qsizetype>& open, QList<Answer>& results, KindOf kindOf) const {
        QHash<std::pair<TopicPartition, int>, int> rounds;
        std::map<std::tuple<int, int, int>, Planned> requests; // By round, falling kind, and leader.
        for (const qsizetype i : open) {
            const TopicPartition partition = results[i].partition;
            const int leader = m_leaders.value(partition.topic).value(partition.partition, -1);
            if (leader < 0) {
                results[i].error = Error{ErrorCode::Unreachable, partition.topic, Text::tr("it has no leader")};
                continue;
            }
            Planned& request = requests[{rounds[{partition, kindOf(i)}]++, -kindOf(i), leader}];
            request.leader = leader;
            request.queries.append(i);
        }
        QList<Planned> plan;
        for (const auto& [key, request] : requests)
            plan.append(request);
        return plan;
    }

    template <class Query>
    static QList<OffsetClient::Request<Query>> requestsOf(const QList<Planned>& wave, const QList<Query>& queries) {
        QList<OffsetClient::Request<Query>> requests;
        for (const auto& planned : wave) {
            requests.emplaceBack().leader = planned.leader;
            for (const qsizetype i : planned.queries)
                requests.last().queries.append(queries[i]);
        }
        return requests;
    }

    template <class Answer>
    static void failAll(const Planned& request, const Error& error, QList<Answer>& results) {
        for (const qsizetype i : request.queries)
            results[i].error = error;
    }

    /// Takes requests from the front of the plan, sends them at once, and puts their answers into `results`.
    template <class Answer, class Send>
    void sendWave(QList<Planned>& plan, const WaveSize& size, QList<Answer>& results, Budget& budget, Send send) {
        QList<Planned> wave;
        QHash<int, qsizetype> inFlight;
        Cost cost;
        while (!plan.isEmpty() && ++inFlight[plan.first().leader] <= size.perLeader) {
            ++cost.requests;
            cost.bytes += kRequestBytes + (wave.isEmpty() ? 0 : size.surpriseBytes);
            QString topic;
            for (const qsizetype i : std::as_const(plan.first().queries)) {
                const bool isNamed = std::exchange(topic, results[i].partition.topic) == results[i].partition.topic;
                cost.bytes += size.queryBytes + (isNamed ? 0 : 2 * topic.size() + 12);
            }
            if (!wave.isEmpty() &&
                (cost.requests > budget.left().requests || cost.bytes > std::min(size.bytesMax, budget.left().bytes)))
                break;
            if (!budget.affords(cost)) {
                for (const auto& request : std::exchange(plan, {}))
                    failAll(request, budgetError(), results);
                return;
            }
            wave.append(plan.takeFirst());
        }
        const auto responses = send(wave);
        charge(budget);
        QHash<int, Error> silent; // By leader.
        for (qsizetype n = 0; n < wave.size(); ++n) {
            if (!responses[n]) {
                failAll(wave[n], responses[n].error(), results);
                if (responses[n].error().code != ErrorCode::Unsupported)
                    silent.insert(wave[n].leader, responses[n].error());
                continue;
            }
            QHash<TopicPartition, qsizetype> asked;
            for (const qsizetype i : std::as_const(wave[n].queries))
                asked.insert(results[i].partition, i);
            for (const auto& answer : *responses[n])
                if (asked.contains(answer.partition))
                    results[asked.take(answer.partition)] = answer;
            failAll({.queries = asked.values()}, {ErrorCode::Corrupt, {}, Text::tr("the broker's response omits it")},
                    results);
        }
        for (const auto& request : std::as_const(plan))
            if (silent.contains(request.leader))
                failAll(request, silent[request.leader], results);
        plan.removeIf([&](const Planned& request) { return silent.contains(request.leader); });
    }

    void fetchSamples(QList<qsizetype> open, const QList<OffsetClient::Position>& offsets, QList<Sample>& samples,
                      Budget& budget) {
        const auto send = [&](const QList<Planned>& wave) {
            QList<Result<QList<Sample>>> responses;
            for (const auto& response : m_client.fetchTimestamps(requestsOf(wave, offsets), kSampleBytes)) {
                QList<Sample> some;
                for (const auto& each : response.value_or(QList<OffsetClient::Timestamps>()))
                    some.append({each.partition, each.byOffset, each.isTransactional, each.error});
                responses.append(response ? Result<QList<Sample>>(some) : std::unexpected(response.error()));
            }
            return responses;
        };
        for (const qsizetype i : std::as_const(open))
            samples[i].error.reset();
        const qint64 stopAt = budget.spent.bytes + kSamplingBytes;
        WaveSize size{kInFlightMax, kSampleBytes, kSamplingBytes, kBatchBytes};
        // Only the first position of a request gets a large batch, so the others are asked for again.
        for (int pass = 0; pass < 3 && !open.isEmpty(); ++pass) {
            QList<Planned> plan =
                planOf(open, samples, [](qsizetype i) { return -static_cast<int>(i / kSamplesPerRequestMax); });
            for (const auto& request : std::as_const(plan))
                open.removeOne(request.queries.first());
            while (!plan.isEmpty() && budget.spent.bytes < stopAt) {
                const qint64 before = budget.spent.bytes;
                sendWave(plan, size, samples, budget, send);
                const bool areBatchesSmall = budget.spent.bytes - before < kBatchBytes / 2;
                size.bytesMax = areBatchesSmall ? 3 * kSamplingBytes : stopAt - budget.spent.bytes;
            }
            open.removeIf([&](qsizetype i) { return samples[i].error || !samples[i].timestamps.isEmpty(); });
        }
    }

    OffsetClient m_client;
    std::atomic<bool> m_isCancelled = false;
    std::optional<QString> m_clusterId;
    QHash<QString, QList<int>> m_leaders; ///< By topic and partition.
    QHash<QString, Settings> m_settings;
    QHash<TopicPartition, std::pair<qint64, qint64>> m_localStarts; ///< The first local offset, and its timestamp.
};

} // namespace

Error budgetError() {
    return {ErrorCode::Busy, {}, Text::tr("Samsa stopped at its limit of requests and traffic for one view")};
}

std::shared_ptr<OffsetReader> OffsetReader::open(const client::ClientConfig& config) {
    return std::make_shared<ClusterOffsetReader>(config);
}

} // namespace models::past
