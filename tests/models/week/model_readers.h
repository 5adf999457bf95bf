#pragma once
// What the model of a cluster answers when Samsa asks about its past.

#include "models/activity/reconstructor.h"
#include "tests/models/week/model_cluster.h"

namespace tests::week {

inline models::client::GroupMember memberOf(const QString& id, const Group& group, int number) {
    return {u"%1-%2"_s.arg(id).arg(number), {}, id, u"/10.0.0.7"_s, {{group.topic, 0}, {group.topic, 1}}};
}

class WeekOffsets : public models::past::OffsetReader {
public:
    using Budget = models::past::Budget;

    explicit WeekOffsets(const ModelCluster& model)
        : m_model(model) {}

    models::Result<QString> clusterId(Budget&) override { return u"week"_s; }

    models::Result<QHash<QString, models::Result<models::past::TopicFacts>>> describe(const QStringList& names,
                                                                                      Budget&) override {
        QHash<QString, models::Result<models::past::TopicFacts>> all;
        for (const QString& name : names) {
            if (!m_model.topics.contains(name)) {
                all.insert(name, models::fail(models::ErrorCode::NotFound, name, u"there is no such topic"_s));
                continue;
            }
            const Topic& topic = *m_model.topics.constFind(name);
            all.insert(name, models::past::TopicFacts{
                                 .id = name + QString::number(topic.generation),
                                 .readMs = m_model.nowMs,
                                 .partitions = {{topic.begins[0], topic.ends[0]}, {topic.begins[1], topic.ends[1]}},
                                 .isCompacted = false,
                                 .retentionMs = topic.retentionMs});
        }
        return all;
    }

    models::Result<QList<models::client::OffsetResult>> lookUp(const QList<models::client::OffsetQuery>& queries,
                                                               Budget& budget) override {
        ++budget.spent.requests;
        QList<models::client::OffsetResult> results;
        for (const auto& query : queries) {
            const Topic& topic = *m_model.topics.constFind(query.partition.topic);
            const int p = query.partition.partition;
            const qsizetype tick = std::min(tickOf(query.timestampMs), tickOf(m_model.nowMs));
            const qint64 offset =
                query.at == models::client::OffsetAt::MaxTimestamp
                    ? newestOf(topic, p)
                    : firstStampedFrom(topic, p, std::max(topic.begins.at(p), topic.endsAfterTicks[tick].at(p)),
                                       query.timestampMs);
            const bool exists = offset >= topic.begins.at(p) && offset < topic.ends.at(p);
            results.append({query.partition, exists ? offset : -1, exists ? topic.timestampMs(p, offset) : -1, {}});
        }
        return results;
    }

    models::Result<QList<models::past::Sample>>
    sample(const QList<std::pair<models::client::TopicPartition, qint64>>& offsets, Budget&) override {
        QList<models::past::Sample> samples;
        for (const auto& [partition, first] : offsets) {
            const Topic& topic = *m_model.topics.constFind(partition.topic);
            auto& timestamps = samples.emplaceBack(models::past::Sample{partition}).timestamps;
            for (qint64 offset = first; offset < std::min(first + 5, topic.ends.at(partition.partition)); ++offset)
                timestamps.append({offset, topic.timestampMs(partition.partition, offset)});
        }
        return samples;
    }

    void cancel() override {}

private:
    static qint64 newestOf(const Topic& topic, int partition) {
        qint64 offset = topic.ends.at(partition) - 1;
        while (topic.isResent(partition, offset))
            --offset;
        return offset;
    }

    static qint64 firstStampedFrom(const Topic& topic, int partition, qint64 offset, qint64 timeMs) {
        while (topic.isResent(partition, offset) && topic.timestampMs(partition, offset) < timeMs)
            ++offset;
        return offset;
    }

    const ModelCluster& m_model;
};

class WeekGroups : public models::past::GroupReader {
public:
    /// Compaction has removed older records.
    static constexpr qint64 kKeptMs = 7 * kHourMs;

    explicit WeekGroups(const ModelCluster& model)
        : m_model(model) {}

    models::Result<void> read(models::past::GroupLog& log, qint64 fromMs, qint64 toMs, models::past::Budget&) override {
        const Group& group = *m_model.groups.constFind(log.group);
        models::past::GroupSpan span{.fromMs = std::max({fromMs, m_model.nowMs - kKeptMs, kStartMs}), .toMs = toMs};
        log.whyUnknown = span.fromMs > fromMs ? u"Kafka no longer has those commits"_s : QString();
        span.membersKnownFromMs = span.fromMs;
        Group::State before{.commits = {-1, -1}, .member = 0};
        for (qsizetype tick = tickOf(span.fromMs); tick <= tickOf(toMs); ++tick) {
            const Group::State& state = group.statesAfterTicks[tick];
            const qint64 timeMs = kStartMs + tick * kTickMs;
            if (before.member != state.member && before.member > 0)
                span.members.append({timeMs - kTickMs / 2, memberOf(log.group, group, before.member), true});
            if (before.member != state.member && state.member > 0)
                span.members.append({timeMs - kTickMs / 2, memberOf(log.group, group, state.member), false});
            if (state.hasFlickered) {
                const auto member = memberOf(log.group, group, -static_cast<int>(tick));
                span.members.append({timeMs - 2000, member, false});
                span.members.append({timeMs - 1700, member, true});
            }
            for (int p = 0; p < kPartitions; ++p)
                if (state.commits.at(p) != before.commits.at(p))
                    span.commits[{group.topic, p}].append({timeMs, state.commits.at(p), state.epoch});
            before = state;
        }
        log.spans = {span};
        return {};
    }

    models::Result<void> readAll(QList<models::past::GroupLog>& logs, const QHash<QString, models::wire::PresentGroup>&,
                                 qint64 fromMs, qint64 toMs, models::past::Budget& budget) override {
        for (auto& log : logs)
            TRY(read(log, fromMs, toMs, budget));
        return {};
    }

    models::Result<QList<models::client::TopicPartition>> partitionsOf(const QString& id,
                                                                       models::past::Budget&) override {
        return memberOf(id, *m_model.groups.constFind(id), 0).assignment;
    }

    void cancel() override {}

private:
    const ModelCluster& m_model;
};

inline std::shared_ptr<models::activity::Reconstructor>
reconstructorOf(const ModelCluster& model, std::shared_ptr<models::series::History> history = {}) {
    return std::make_shared<models::activity::Reconstructor>(std::make_shared<WeekOffsets>(model),
                                                             std::make_shared<WeekGroups>(model), std::move(history));
}

} // namespace tests::week
