#include "models/replay/target_topic.h"

#include "models/providers/provider_admin.h"
#include "models/providers/provider_admin_topics.h"
#include "models/replay/text.h"
#include "models/sending/topic_profile.h"
#include "models/wire/admin_client.h"
#include "models/wire/shared_connections.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace models::replay {
namespace {

constexpr int kNewTopicReplicasMax = 3;
constexpr std::chrono::seconds kNewTopicWaitMax{30};

/// Kafka's numbers of what a transactional producer asks.
bool hasTransactions(const QSet<int>& requests) {
    for (const int key :
         {22 /* InitProducerId */, 24 /* AddPartitionsToTxn */, 26 /* EndTxn */, 28 /* TxnOffsetCommit */})
        if (!requests.contains(key))
            return false;
    return true;
}

/// Apache Kafka names a new partition's leader before that broker has opened the log. It then refuses the first batch,
/// the transaction is aborted, and consumers that read uncommitted messages get its others twice.
bool takesMessages(wire::AdminClient& cluster, const client::TopicState& topic) {
    QList<client::OffsetQuery> queries;
    for (const auto& partition : topic.partitions) {
        if (partition.leader < 0)
            return false;
        queries.append({.partition = {topic.name, partition.partition}});
    }
    const auto ends = cluster.offsets(queries);
    return ends && std::ranges::none_of(*ends, [](const auto& end) { return end.error.has_value(); });
}

} // namespace

QMap<QString, QString> configsOf(wire::AdminClient& cluster, const QString& topic) {
    return sending::settingsOf(cluster.configs({client::ResourceKind::Topic, topic}));
}

const client::TopicState* topicIn(const client::ClusterMetadata& metadata, const QString& name) {
    for (const auto& topic : metadata.topics)
        if (topic.name == name && !topic.partitions.isEmpty())
            return &topic;
    return nullptr;
}

Result<FirstAnswers> askFirst(wire::AdminClient& cluster, const QString& topic) {
    auto configs = wire::sideBySide([&] { return configsOf(cluster, topic); });
    auto requests = wire::sideBySide([&] { return cluster.requests(); });
    auto metadata = TRY(cluster.metadata());
    return FirstAnswers{std::move(metadata), configs.get(), requests.get()};
}

Result<TargetFacts> targetFacts(const Order& order) {
    const auto admin = providers::openAdmin(order.target);
    const auto answers = TRY(askFirst(*admin, order.targetTopic));
    return targetFacts(order, *admin, answers);
}

Result<TargetFacts> targetFacts(const Order& order, wire::AdminClient& cluster, const FirstAnswers& answers) {
    const auto& metadata = answers.metadata;
    TargetFacts facts;
    facts.brokers = static_cast<int>(metadata.brokers.size());
    facts.clusterId = metadata.clusterId;
    if (const auto* topic = topicIn(metadata, order.targetTopic)) {
        facts.exists = true;
        facts.topicId = topic->topicId;
        facts.partitions = static_cast<int>(topic->partitions.size());
        for (const auto& partition : topic->partitions)
            facts.withoutLeader += partition.leader < 0 ? 1 : 0;
        facts.configs = answers.configs;
    } else if (order.options.createTopic) {
        facts.rules = TRY(providers::providerOf(cluster).topicRules());
        if (const QString full = providers::fullName(facts.rules, order.targetTopic); full != order.targetTopic)
            return fail(ErrorCode::Invalid, Text::tr("create topic %1").arg(order.targetTopic),
                        Text::tr("on this %1 plan, the target has to be called %2").arg(facts.rules.provider, full));
    }
    if (!order.withoutTransactions && topicIn(metadata, QStringLiteral("__transaction_state")) == nullptr &&
        !metadata.brokers.isEmpty()) {
        // Made with the first transaction; with fewer brokers than it is to have replicas it cannot be made.
        const auto settings =
            cluster.configs({client::ResourceKind::Broker, QString::number(metadata.brokers.first().id)});
        if (settings)
            for (const auto& entry : *settings)
                if (entry.name == QLatin1String("transaction.state.log.replication.factor") && entry.value)
                    facts.transactionReplicas = entry.value->toInt();
    }
    if (answers.requests)
        facts.transactions = hasTransactions(*answers.requests);
    return facts;
}

client::NewTopic topicLike(const Order& order, const SourceFacts& source, int targetBrokers) {
    client::NewTopic topic{order.targetTopic,
                           std::max({1, source.partitions, source.file.highestPartition + 1}),
                           std::clamp(targetBrokers, 1, kNewTopicReplicasMax),
                           {}};
    QStringList names{u"cleanup.policy"_s, u"max.message.bytes"_s, u"retention.ms"_s};
    if (source.configs.value(u"cleanup.policy"_s).contains("compact"_L1))
        names << u"delete.retention.ms"_s << u"min.compaction.lag.ms"_s;
    for (const auto& name : std::as_const(names))
        if (source.configs.contains(name))
            topic.configs.insert(name, source.configs.value(name));
    // Retention counts from a message's timestamp, so the source's would delete old messages as they arrive.
    if (order.options.keepTimestamps) {
        topic.configs.insert(u"retention.ms"_s, u"-1"_s);
        topic.configs.insert(u"message.timestamp.type"_s, u"CreateTime"_s);
    }
    if (!topic.configs.contains(u"cleanup.policy"_s))
        topic.configs.insert(u"cleanup.policy"_s, u"delete"_s);
    constexpr qint64 defaultBytesMax = 1'048'588, batchOverhead = 1024;
    if (const qint64 needed = source.sample.largestBytes + batchOverhead;
        needed > topic.configs.value(u"max.message.bytes"_s, QString::number(defaultBytesMax)).toLongLong())
        topic.configs.insert(u"max.message.bytes"_s, QString::number(needed));
    return topic;
}

void planTargetTopic(Prepared& prepared) {
    auto& target = prepared.target;
    if ((target.exists && !prepared.newTopic) || !prepared.order.options.createTopic || prepared.earlier)
        return;
    prepared.newTopic =
        providers::nearestTopic(target.rules, topicLike(prepared.order, prepared.source, target.brokers),
                                prepared.source.configs.value(u"retention.ms"_s).toLongLong());
    target.exists = true;
    target.partitions = prepared.newTopic->partitions;
    for (const auto& [name, value] : prepared.newTopic->configs.asKeyValueRange())
        target.configs.insert(name, value);
}

Result<void> createTargetTopic(const client::ApprovedPlan& approved, Prepared& prepared, ReplayControl& control) {
    const auto admin = providers::openAdmin(prepared.order.target);
    wire::AdminClient& cluster = *admin;
    TRY(cluster.createTopic(approved, *prepared.newTopic));
    prepared.order.decided.targetTopicId = TRY(awaitNewTopic(cluster, prepared.order.targetTopic, control));
    return {};
}

Result<QString> awaitNewTopic(wire::AdminClient& cluster, const QString& name, ReplayControl& control) {
    const QString what = Text::tr("create topic %1").arg(name);
    const auto deadline = std::chrono::steady_clock::now() + kNewTopicWaitMax;
    while (std::chrono::steady_clock::now() < deadline) {
        const auto metadata = TRY(cluster.metadata());
        const auto* topic = topicIn(metadata, name);
        if (topic != nullptr && takesMessages(cluster, *topic))
            return topic->topicId;
        if (!control.waitFor(std::chrono::milliseconds(50)))
            return fail(ErrorCode::Cancelled, what, Text::tr("it was stopped before anything was sent"));
    }
    return fail(ErrorCode::TimedOut, what, Text::tr("the topic was created, but its partitions have no leaders yet"));
}

} // namespace models::replay
