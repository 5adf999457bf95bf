#include "models/changes/cluster_reads.h"

#include "models/base/format.h"
#include "models/changes/text.h"
#include "models/client/config_scope.h"
#include "models/providers/provider_admin.h"
#include "models/session/visibility_tracker.h"
#include "models/wire/admin_client.h"
#include "models/wire/all_groups.h"
#include "models/wire/maintenance_client.h"

#include <algorithm>

namespace models::changes {
namespace {

using namespace Qt::StringLiterals;
using operations::Context;

constexpr qsizetype kReadersMax = 20;

/// Asks for the offsets of topics that are not listed. Kafka denies that for those that the login may not describe.
Result<QSet<QString>> deniedTopics(wire::AdminClient& admin, const QStringList& names) {
    QList<client::OffsetQuery> queries;
    for (const auto& name : names)
        queries.append({{name, 0}, client::OffsetAt::Latest});
    const auto answers = TRY(admin.offsets(queries));
    QSet<QString> denied;
    for (const auto& answer : answers)
        if (answer.error && answer.error->code == ErrorCode::NotAuthorized)
            denied.insert(answer.partition.topic);
    return denied;
}

/// Log directories name every topic, whatever the login may describe. Reading them needs Describe on the cluster.
Result<Certainty> checkTopicVisibility(Context& context) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto metadata = TRY(metadataOf(context));
    QSet<QString> listed;
    for (const auto& topic : metadata.topics)
        listed.insert(topic.name);
    session::VisibilityTracker tracker(client::ResourceKind::Topic);
    tracker.setListed(listed);

    std::optional<Error> failure;
    bool anyAnswer = false;
    for (const auto& directories : admin->maintenance().logDirectories(metadata.brokers, std::nullopt)) {
        if (!directories && directories.error().code == ErrorCode::NotAuthorized)
            return Certainty::atLeast(
                Text::tr("this login is not allowed to describe the cluster, so topics may be hidden from it"));
        if (!directories) {
            if (directories.error().code != ErrorCode::Unsupported)
                failure = directories.error();
            continue;
        }
        anyAnswer = true;
        for (const auto& directory : *directories)
            for (auto replica = directory.replicas.keyBegin(); replica != directory.replicas.keyEnd(); ++replica)
                tracker.noteMentioned(replica->topic);
    }
    if (failure && !anyAnswer)
        return std::unexpected(*failure);
    if (const QStringList names = tracker.namesToCheck(); !names.isEmpty())
        tracker.takeCheck(names, TRY(deniedTopics(*admin, names)), 0);
    if (const auto hidden = static_cast<int>(tracker.hidden().size()); hidden > 0)
        return Certainty::atLeast(Text::tr("this login cannot see %Ln topic(s)", nullptr, hidden));
    return Certainty();
}

/// Kafka lists all groups to a login that may describe the cluster. Each broker lists the groups that it coordinates.
Result<Certainty> checkGroupVisibility(Context& context) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto metadata = TRY(metadataOf(context));
    const auto answers = admin->maintenance().logDirectories(metadata.brokers, QList<client::TopicPartition>());
    for (const auto& [broker, answer] : answers.asKeyValueRange()) {
        if (answer || answer.error().code == ErrorCode::Unsupported)
            continue;
        return Certainty::atLeast(answer.error().code == ErrorCode::NotAuthorized
                                      ? Text::tr("some groups may not be visible to this login")
                                      : Text::tr("broker %1 does not answer").arg(broker));
    }
    if (const auto* offsets = topicIn(metadata, u"__consumer_offsets"_s))
        if (std::ranges::any_of(offsets->partitions, [](const auto& partition) { return partition.leader < 0; }))
            return Certainty::atLeast(Text::tr("the coordinator of some groups is unavailable"));
    return Certainty();
}

Certainty orUnchecked(const Result<Certainty>& checked) {
    return checked ? *checked
                   : Certainty::atLeast(
                         Text::tr("it is not known whether this login sees everything (%1)").arg(checked.error().why));
}

bool hasCoordinator(const client::TopicState* offsets, const QString& group) {
    return offsets == nullptr || offsets->partitions.isEmpty() || offsetsPartitionOf(group, *offsets).leader >= 0;
}

/// Asking about one group takes a round trip, and asking about all takes a few. It is empty where that does not pay.
wire::AllGroups manyGroupsTogether(const Context& context, qsizetype count) {
    constexpr qsizetype kAskedSinglyMax = 20;
    const auto& config = context.cluster().config;
    return count > kAskedSinglyMax && wire::WireClient::supportsConfig(config) ? wire::allGroups(config)
                                                                               : wire::AllGroups();
}

/// For each topic, the groups that have offsets in it.
QHash<QString, QStringList> readersByTopic(Context& context) {
    const auto admin = context.backend<wire::AdminClient>();
    if (!admin)
        return {};
    const auto metadata = metadataOf(context).value_or(client::ClusterMetadata());
    const auto* offsetsTopic = topicIn(metadata, u"__consumer_offsets"_s);
    const auto groups = (*admin)->groups().value_or(QList<client::GroupListing>());
    const auto known = manyGroupsTogether(context, groups.size()).committed;
    QHash<QString, QStringList> readers;
    bool hasTimedOut = false; // A warning is not worth one timeout for each group.
    for (const auto& group : groups) {
        const bool isKnown = known.contains(group.id);
        if (!isKnown && (hasTimedOut || !hasCoordinator(offsetsTopic, group.id)))
            continue;
        const auto offsets =
            isKnown ? known.value(group.id) : groupOffsets(context, group.id, group.type.toLower() == u"share");
        if (!offsets && (offsets.error().code == ErrorCode::TimedOut || offsets.error().code == ErrorCode::Unreachable))
            hasTimedOut = true;
        for (const auto& offset : offsets.value_or(QList<client::CommittedOffset>())) {
            QStringList& names = readers[offset.partition.topic];
            if (offset.offset >= 0 && names.size() < kReadersMax && !names.contains(group.id))
                names.append(group.id);
        }
    }
    return readers;
}

} // namespace

Result<client::ClusterMetadata> metadataOf(Context& context) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    return context.once(u"changes/metadata"_s, [admin] {
        auto metadata = admin->metadata();
        if (metadata) // topicIn() relies on the order.
            std::ranges::sort(metadata->topics, {}, &client::TopicState::name);
        return metadata;
    });
}

Result<QList<client::ConfigEntry>> settingsOf(Context& context, const client::ConfigResource& resource) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    providers::providerOf(context); // What a provider told an earlier context may be out of date.
    if (!client::isAllBrokers(resource))
        return admin->configs(resource);
    const auto metadata = TRY(metadataOf(context));
    if (metadata.brokers.isEmpty())
        return fail(ErrorCode::Unreachable, Text::tr("settings of all brokers"), Text::tr("no broker is up"));
    const client::ConfigResource broker{client::ResourceKind::Broker, QString::number(metadata.brokers.first().id)};
    return client::sharedByBrokers(TRY(admin->configs(broker)));
}

Result<QList<client::CommittedOffset>> groupOffsets(Context& context, const QString& group, bool share) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    return context.once((share ? u"changes/start-offsets:"_s : u"changes/offsets:"_s) + group,
                        [&] { return share ? admin->maintenance().startOffsets(group) : admin->committed(group); });
}

QStringList groupsOf(Context& context, const QString& topic) {
    return context.once(u"changes/readers"_s, [&context] { return readersByTopic(context); }).value(topic);
}

Certainty topicVisibility(Context& context) {
    return context.once(u"changes/topic-visibility"_s,
                        [&context] { return orUnchecked(checkTopicVisibility(context)); });
}

Certainty groupVisibility(Context& context) {
    return context.once(u"changes/group-visibility"_s,
                        [&context] { return orUnchecked(checkGroupVisibility(context)); });
}

const client::TopicState* topicIn(const client::ClusterMetadata& metadata, const QString& name) {
    const auto found = std::ranges::lower_bound(metadata.topics, name, {}, &client::TopicState::name);
    return found == metadata.topics.end() || found->name != name ? nullptr : &*found;
}

const client::PartitionState& offsetsPartitionOf(const QString& group, const client::TopicState& offsets) {
    quint32 hash = 0; // Kafka uses Java's hash of the name.
    for (const QChar c : group)
        hash = 31 * hash + c.unicode();
    const qint64 magnitude = std::abs(qint64{static_cast<qint32>(hash)}) & 0x7fffffff;
    return offsets.partitions[magnitude % offsets.partitions.size()];
}

QMap<client::TopicPartition, client::PartitionState> partitionStates(const client::ClusterMetadata& metadata) {
    QMap<client::TopicPartition, client::PartitionState> all;
    for (const auto& topic : metadata.topics)
        for (const auto& each : topic.partitions)
            all.insert({topic.name, each.partition}, each);
    return all;
}

operations::Assumption assumeSameTopic(const client::TopicState& topic) {
    // Some clusters and logins report no IDs. Such a plan has nothing to compare, and states nothing.
    if (topic.topicId.isEmpty())
        return {u"topic-without-id:"_s + topic.name, {}, {}, {}};
    return {u"topic-id:"_s + topic.name, topic.topicId,
            Text::tr("%1 is the topic with ID %2.").arg(topic.name, topic.topicId),
            Text::tr("%1 was deleted and created again").arg(topic.name)};
}

operations::Assumption assumeMessageCount(const QString& topic, qint64 messages) {
    const QString key = u"messages:"_s + topic;
    if (messages == 0)
        return {key, u"0"_s, Text::tr("%1 contains no messages.").arg(topic),
                Text::tr("%1 is no longer empty").arg(topic), 0};
    // A topic that is being written to must leave the user time to read the plan.
    const qint64 limit = messages + std::max<qint64>(100, messages / 4);
    return {key, QString::number(messages),
            Text::tr("%1 does not grow beyond %2 messages in the meantime.").arg(topic, format::count(limit)),
            Text::tr("%1 has grown from %2 to more than %3 messages")
                .arg(topic, format::count(messages), format::count(limit)),
            limit};
}

QString sized(const client::TopicState& topic) {
    QList<int> counts;
    for (const auto& partition : topic.partitions)
        counts.append(static_cast<int>(partition.replicas.size()));
    const auto [fewest, most] = std::ranges::minmax(counts.isEmpty() ? QList{0} : counts);
    return Text::tr("%1, %2").arg(partitionCount(topic.partitions.size()),
                                  fewest == most ? Text::tr("%n replica(s)", nullptr, most)
                                                 : Text::tr("%1 to %2 replicas").arg(fewest).arg(most));
}

QString partitionCount(qsizetype count) {
    return Text::tr("%n partition(s)", nullptr, static_cast<int>(count));
}

QString someOf(const QStringList& names) {
    const auto more = static_cast<int>(names.size()) - 4;
    return names.mid(0, 4).join(u", ") + (more > 0 ? Text::tr(" and %n more", nullptr, more) : QString());
}

} // namespace models::changes
