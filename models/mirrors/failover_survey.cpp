#include "models/mirrors/failover_survey.h"

#include "models/changes/cluster_reads.h"
#include "models/mirrors/checkpoints.h"
#include "models/mirrors/other_clusters.h"
#include "models/mirrors/text.h"
#include "models/mirrors/topic_reader.h"
#include "models/operations/harm.h"
#include "models/wire/admin_client.h"

namespace models::mirrors {
namespace {

using client::TopicPartition;

struct SourceView {
    operations::Context context;
    QHash<TopicPartition, qint64> committed = {};
    qsizetype members = 0;
    QString syncsTopic = {};
    QSet<QString> topics = {}; ///< Those that the login may see. Kafka silently leaves out the offsets in the others.

    /// Whether the lack of an offset shows that the group does not read this topic.
    [[nodiscard]] bool rulesOut(const QString& topic) const { return !committed.isEmpty() && topics.contains(topic); }
};

Result<QHash<TopicPartition, qint64>> committedOffsets(operations::Context& context, const QString& group) {
    QHash<TopicPartition, qint64> offsets;
    const auto all = TRY(changes::groupOffsets(context, group, false));
    for (const auto& each : all) {
        if (each.error)
            return std::unexpected(*each.error);
        if (each.offset >= 0)
            offsets.insert(each.partition, each.offset);
    }
    return offsets;
}

Result<SourceView> askSource(operations::Context& target, const FailoverRequest& request, const MirrorFlow& flow) {
    SourceView source{TRY(connectOther(target, request.source))};
    const auto found = TRY(findFlows(source.context));
    // Heartbeats that a connector writes to the source name the target, unless an outbound flow corrects that.
    if (!found.alias.isEmpty() && found.alias != flow.source && !found.peers.contains(flow.source))
        return fail(
            ErrorCode::Invalid, request.source,
            Text::tr("MirrorMaker calls this cluster %1, but the flow's source is %2").arg(found.alias, flow.source));
    if (const auto outbound = std::ranges::count(found.flows, false, &MirrorFlow::isInbound); outbound > 0)
        for (const auto& each : found.flows)
            if (!each.isInbound() && (each.target == flow.target || (flow.target.isEmpty() && outbound == 1)))
                source.syncsTopic = each.offsetSyncsTopic;
    source.committed = TRY(committedOffsets(source.context, request.group));
    const auto metadata = TRY(changes::metadataOf(source.context));
    for (const auto& topic : metadata.topics)
        source.topics.insert(topic.name);
    auto* admin = TRY(source.context.backend<wire::AdminClient>());
    if (const auto described = admin->group(request.group))
        source.members = described->members.size();
    return source;
}

/// Adds all partitions of the copies that the checkpoints, the source or the user name.
Result<void> choosePartitions(const FailoverRequest& request, const GroupCheckpoints& checkpoints,
                              const std::optional<SourceView>& source, const client::ClusterMetadata& metadata,
                              FailoverSurvey& survey) {
    const MirrorFlow& flow = survey.flow;
    QList<TopicPartition> read = checkpoints.keys();
    if (source)
        for (const auto& partition : source->committed.keys())
            read.append({flow.copyName(partition.topic), partition.partition});
    for (const auto& name : request.topics) {
        const QString copy = flow.copyName(flow.originalName(name));
        if (changes::topicIn(metadata, copy) == nullptr)
            return fail(ErrorCode::NotFound, QStringLiteral("--topic"),
                        Text::tr("there is no topic %1 on this cluster").arg(copy));
        read.append({copy, 0});
    }
    QSet<QString> names;
    for (const auto& partition : std::as_const(read))
        names.insert(partition.topic);
    for (const auto& topic : metadata.topics)
        if (names.contains(topic.name))
            for (const auto& partition : topic.partitions)
                survey.partitions[{topic.name, partition.partition}];

    QStringList missing, others;
    for (const auto& partition : std::as_const(read))
        if (!survey.partitions.contains(partition))
            missing.append(client::partitionName(partition));
    missing.sort();
    missing.removeDuplicates();
    if (!missing.isEmpty())
        survey.harms.append({operations::HarmKind::Skipping,
                             Text::tr("The group reads partitions that this cluster does not have: %1. Their unread "
                                      "messages are only on the source.")
                                 .arg(changes::someOf(missing))});
    for (const auto& topic : flow.topics)
        if (!names.contains(topic.target) && (!source || !source->rulesOut(topic.source)))
            others.append(topic.target);
    if (!others.isEmpty())
        survey.warnings.append(Text::tr("The group has no checkpoint in %1. If it reads such a topic, add that topic, "
                                        "or auto.offset.reset decides where the group starts in it.")
                                   .arg(changes::someOf(others)));
    if ((!source || source->committed.isEmpty()) && !flow.topicsCertainty.isExact())
        survey.warnings.append(
            Text::tr(
                "Samsa may not know all copies from %1. Check that the plan covers every topic that the group reads.")
                .arg(flow.source));
    return {};
}

/// Sets one field of each partition. `after` asks for the first message that is so much newer than the checkpoint.
Result<void> listOffsets(wire::AdminClient& admin, FailoverSurvey& survey, qint64 PartitionEvidence::* field,
                         client::OffsetAt at, qint64 after = 0) {
    QList<client::OffsetQuery> queries;
    for (const auto& [partition, surveyed] : std::as_const(survey.partitions).asKeyValueRange()) {
        if (at != client::OffsetAt::Timestamp)
            queries.append({partition, at});
        else if (const auto& point = surveyed.evidence.checkpoint; point && point->writtenMs > 0)
            queries.append({partition, at, point->writtenMs + after});
    }
    if (queries.isEmpty())
        return {};
    const auto answers = TRY(admin.offsets(queries));
    for (const auto& answer : answers) {
        if (answer.error)
            return fail(answer.error->code, client::partitionName(answer.partition), answer.error->why);
        survey.partitions[answer.partition].evidence.*field = answer.offset;
    }
    return {};
}

/// Syncs only refine the plan, so it is made without them if they cannot be read.
OffsetSyncs syncsOf(operations::Context& target, std::optional<SourceView>& source, FailoverSurvey& survey) {
    const bool isOnSource = source && !source->syncsTopic.isEmpty();
    const QString topic = isOnSource ? source->syncsTopic : survey.flow.offsetSyncsTopic;
    if (topic.isEmpty())
        return {};
    QSet<QString> originals;
    for (const auto& partition : survey.partitions.keys())
        originals.insert(survey.flow.originalName(partition.topic));
    const auto syncs = readOffsetSyncs(isOnSource ? source->context : target, topic, originals);
    if (!syncs)
        survey.warnings.append(Text::tr("The offset syncs in %1 could not be read: %2").arg(topic, syncs.error().why));
    return syncs.value_or(OffsetSyncs());
}

} // namespace

Result<FailoverSurvey> surveyFailover(operations::Context& target, const FailoverRequest& request) {
    FailoverSurvey survey{.flow = TRY(chooseFlow(TRY(findFlows(target)), request.alias, true))};
    const auto found = TRY(readCheckpoints(target, survey.flow, request.group, TopicReader::kAll));
    if (!found.certainty.isExact()) // An older checkpoint may be further ahead than the one that cannot be read.
        return fail(ErrorCode::Corrupt, Text::tr("read the checkpoints"), found.certainty.reason);
    const auto checkpoints = found.groups.value(request.group);
    const auto metadata = TRY(changes::metadataOf(target));

    std::optional<SourceView> source;
    if (!request.source.isEmpty()) {
        auto asked = askSource(target, request, survey.flow);
        if (asked)
            source = std::move(*asked);
        else if (const auto code = asked.error().code;
                 code == ErrorCode::NotFound || code == ErrorCode::Invalid || code == ErrorCode::Cancelled)
            return std::unexpected(asked.error());
        else
            survey.warnings.append(Text::tr("%1 could not be asked (%2), so this relies on the checkpoints alone.")
                                       .arg(request.source, asked.error().why));
    }
    survey.sourceAnswered = source.has_value();
    if (source && source->members > 0)
        survey.harms.append({operations::HarmKind::Duplicates,
                             Text::tr("The group still has %n member(s) on %1. Stop them, or both clusters' consumers "
                                      "will process the same messages.",
                                      nullptr, static_cast<int>(source->members))
                                 .arg(request.source)});
    // Without checkpoints, the names that the user or the source gives are all that shows how copies are named.
    if (survey.flow.policy == Policy::Unknown && survey.flow.topics.isEmpty() &&
        std::ranges::any_of(request.topics, [&metadata](const auto& name) { return changes::topicIn(metadata, name); }))
        survey.flow.policy = Policy::Identity;
    TRY(choosePartitions(request, checkpoints, source, metadata, survey));
    if (survey.partitions.isEmpty())
        return survey;

    const auto committed = TRY(committedOffsets(target, request.group));
    const auto syncs = syncsOf(target, source, survey);
    QStringList unconfirmed;
    for (auto it = survey.partitions.begin(); it != survey.partitions.end(); ++it) {
        const TopicPartition original{survey.flow.originalName(it.key().topic), it.key().partition};
        auto& evidence = it->evidence;
        if (checkpoints.contains(it.key()))
            evidence.checkpoint = checkpoints.value(it.key());
        evidence.committed = committed.value(it.key(), -1);
        if (source) {
            const bool hasReadNothing = !evidence.checkpoint && source->rulesOut(original.topic);
            evidence.sourceCommitted = source->committed.value(original, hasReadNothing ? 0 : -1);
            if (evidence.checkpoint && evidence.sourceCommitted < 0)
                unconfirmed.append(client::partitionName(original));
        }
        evidence.syncs = syncs.value(original);
    }
    if (!unconfirmed.isEmpty())
        survey.warnings.append(
            Text::tr("%1 shows no offset of the group in %2, so the checkpoints there may be out of date. The offsets "
                     "were deleted, or this login is not allowed to see them, or this cluster is not the source.")
                .arg(request.source, changes::someOf(unconfirmed)));
    using At = client::OffsetAt;
    auto* admin = TRY(target.backend<wire::AdminClient>());
    TRY(listOffsets(*admin, survey, &PartitionEvidence::begin, At::Earliest));
    TRY(listOffsets(*admin, survey, &PartitionEvidence::end, At::Latest));
    TRY(listOffsets(*admin, survey, &PartitionEvidence::firstNewer, At::Timestamp, 1));
    TRY(listOffsets(*admin, survey, &PartitionEvidence::firstMuchNewer, At::Timestamp, 1 + kProducerClockLeadMs));
    for (auto& partition : survey.partitions)
        partition.start = chooseStart(partition.evidence, request.rewind);
    return survey;
}

} // namespace models::mirrors
