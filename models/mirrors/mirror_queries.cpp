#include "models/mirrors/mirror_queries.h"

#include "models/changes/cluster_reads.h"
#include "models/mirrors/failover_survey.h"
#include "models/mirrors/mirror_text.h"
#include "models/mirrors/mirror_topics.h"
#include "models/mirrors/other_clusters.h"
#include "models/mirrors/text.h"
#include "models/mirrors/topic_reader.h"
#include "models/operations/harm.h"

namespace models::mirrors {

using namespace Qt::StringLiterals;

namespace {

using operations::Answer;
using operations::Arguments;

PlainCell wordCell(const QString& text, const QString& stable, CellState state = CellState::Normal) {
    return {.text = text, .state = state, .json = stable};
}

PlainCell nameCell(const QString& name) {
    return name.isEmpty() ? operations::nullCell() : PlainCell{name};
}

PlainCell flowStateCell(const MirrorFlow& flow) {
    switch (flow.state) {
    case MirrorFlow::State::Copying:
        return wordCell(stateText(flow), u"copying"_s);
    case MirrorFlow::State::Behind:
        return wordCell(stateText(flow), u"behind"_s, CellState::Warning);
    case MirrorFlow::State::Silent:
        return wordCell(stateText(flow), u"silent"_s, CellState::Error);
    case MirrorFlow::State::Unknown:
        break;
    }
    return wordCell(stateText(flow), u"unknown"_s, CellState::Quiet);
}

PlainCell policyCell(const MirrorFlow& flow) {
    if (flow.policy == Policy::Unknown)
        return operations::nullCell();
    return flow.policy == Policy::Identity ? wordCell(Text::tr("as on the source"), u"identity"_s)
                                           : wordCell(flow.copyName(Text::tr("TOPIC")), u"default"_s);
}

QList<Column> mirroredTopicColumns() {
    return {{u"source"_s, Text::tr("On the source")},
            {u"state"_s, Text::tr("State")},
            {u"target"_s, Text::tr("On the target")}};
}

PlainCell copiedCell() {
    return wordCell(Text::tr("copied"), u"copied"_s);
}

QStringList stateNotes(const QList<MirrorFlow>& flows) {
    QStringList notes;
    for (const auto& flow : flows)
        if (flow.state != MirrorFlow::State::Copying)
            notes.append(stateExplanation(flow));
    return notes;
}

Result<Answer> listMirrors(const Arguments&, operations::Context& context) {
    const auto found = TRY(findFlows(context));
    Answer answer{{{.id = u"flows"_s,
                    .title = Text::tr("Flows"),
                    .table = flowTable(found.flows),
                    .certainty = weakest(found.certainty, changes::topicVisibility(context)),
                    .emptyText = Text::tr("This cluster shows no flow of MirrorMaker.")}},
                  stateNotes(found.flows)};
    if (const QString note = peersNote(found); !note.isEmpty())
        answer.notes.append(note);
    return answer;
}

Result<Answer> describeMirror(const Arguments& arguments, operations::Context& context) {
    const auto flow = TRY(chooseFlow(TRY(findFlows(context)), arguments.text(u"alias"_s), false));
    Answer answer{{{.id = u"flow"_s, .title = Text::tr("Flow"), .table = flowTable({flow}), .isRecord = true}},
                  stateNotes({flow})};
    TopicCheck topics{copiedTopicTable(flow), 0, flow.topicsCertainty};
    if (arguments.has(u"other"_s))
        topics = TRY(checkTopics(context, flow, arguments.text(u"other"_s)));
    else
        answer.notes.append(Text::tr("To see which topics are missing on the target, name %1's saved connection or "
                                     "local cluster (--other).")
                                .arg(flow.remote()));
    answer.sections.append({u"topics"_s, Text::tr("Topics"), topics.table, topics.certainty});
    if (!flow.isInbound())
        return answer;

    const auto checkpoints = readCheckpoints(context, flow, {}, kCheckpointsListed);
    PlainTable groups{{{u"group"_s, Text::tr("Group")},
                       {u"partitions"_s, Text::tr("Partitions"), true},
                       {u"newestCheckpoint"_s, Text::tr("Newest checkpoint")}}};
    const auto all = checkpoints.value_or(FlowCheckpoints()).groups;
    for (const auto& [group, partitions] : all.asKeyValueRange()) {
        qint64 newest = -1;
        for (const auto& point : partitions)
            newest = std::max(newest, point.writtenMs);
        groups.rows.append({group, {{group}, countCell(partitions.size()), operations::timeCell(newest)}});
    }
    answer.sections.append({u"groups"_s, Text::tr("Groups with checkpoints"), groups,
                            checkpoints ? checkpoints->certainty : Certainty::unknown(checkpoints.error().toString())});
    return answer;
}

/// One group's rows also say what a failover would do.
Result<Answer> listGroupCheckpoints(const FailoverRequest& request, operations::Context& context) {
    const auto survey = TRY(surveyFailover(context, request));
    PlainTable table = checkpointTable({});
    table.columns += QList<Column>{{u"committed"_s, Text::tr("Committed here"), true},
                                   {u"failoverOffset"_s, Text::tr("After a failover"), true},
                                   {u"readAgain"_s, Text::tr("Read again"), true}};
    for (const auto& [partition, surveyed] : survey.partitions.asKeyValueRange()) {
        const auto point = surveyed.evidence.checkpoint.value_or(Checkpoint());
        PlainRow row = checkpointTable({{{request.group, {{partition, point}}}}}).rows.first();
        row.cells += QList<PlainCell>{countCell(surveyed.evidence.committed), countCell(surveyed.start.offset),
                                      operations::figureCell(surveyed.start.readAgain)};
        table.rows.append(row);
    }
    return Answer{{{.id = u"checkpoints"_s,
                    .title = Text::tr("Checkpoints"),
                    .table = table,
                    .emptyText = Text::tr("The group has no checkpoints.")}},
                  textsOf(survey.harms) + survey.warnings};
}

Result<Answer> listCheckpoints(const Arguments& arguments, operations::Context& context) {
    if (const QString group = arguments.text(u"group"_s); !group.isEmpty())
        return listGroupCheckpoints({group, arguments.text(u"from"_s), arguments.text(u"source"_s)}, context);
    if (arguments.has(u"source"_s))
        return fail(ErrorCode::Invalid, u"--source"_s, Text::tr("name a group, or leave this out"));
    const auto flow = TRY(chooseFlow(TRY(findFlows(context)), arguments.text(u"from"_s), true));
    const auto checkpoints = TRY(readCheckpoints(context, flow, {}, TopicReader::kAll));
    return Answer{{{.id = u"checkpoints"_s,
                    .title = Text::tr("Checkpoints"),
                    .table = checkpointTable(checkpoints),
                    .certainty = checkpoints.certainty,
                    .emptyText = Text::tr("MirrorMaker has written no checkpoints from %1.").arg(flow.source)}}};
}

/// The same flow as its target sees it. If the target shows none, nothing has been copied to it.
Result<MirrorFlow> inboundTwin(const MirrorFlow& outbound, operations::Context& target) {
    const auto twin = chooseFlow(TRY(findFlows(target)), outbound.source, true);
    if (twin || outbound.source.isEmpty())
        return twin;
    return MirrorFlow{.source = outbound.source, .target = outbound.target, .separator = outbound.separator};
}

} // namespace

QString flowKey(const MirrorFlow& flow) {
    return (flow.isInbound() ? u"in:"_s : u"out:"_s) + flow.remote();
}

PlainTable flowTable(const QList<MirrorFlow>& flows) {
    PlainTable table{{{u"source"_s, Text::tr("Source")},
                      {u"target"_s, Text::tr("Target")},
                      {u"state"_s, Text::tr("State")},
                      {u"delayMs"_s, Text::tr("Delay"), true, Text::tr("The age of the newest copied heartbeat")},
                      {u"topics"_s, Text::tr("Topics"), true},
                      {u"direction"_s, Text::tr("Direction")},
                      {u"policy"_s, Text::tr("Names of copies")},
                      {u"lastHeartbeat"_s, Text::tr("Last heartbeat")},
                      {u"separator"_s, Text::tr("Separator"), false, {}, false}}};
    for (const auto& flow : flows)
        table.rows.append(
            {flowKey(flow),
             {nameCell(flow.source), nameCell(flow.target), flowStateCell(flow),
              operations::figureCell(flow.delayMs, operations::Unit::Milliseconds),
              operations::figureCell({flow.topics.size(), flow.topicsCertainty}),
              flow.isInbound() ? wordCell(Text::tr("inbound"), u"in"_s) : wordCell(Text::tr("outbound"), u"out"_s),
              policyCell(flow), operations::timeCell(flow.lastHeartbeatMs), PlainCell{flow.separator}}});
    return table;
}

PlainTable checkpointTable(const FlowCheckpoints& checkpoints) {
    PlainTable table{
        {{u"group"_s, Text::tr("Group")},
         {u"topic"_s, Text::tr("Topic")},
         {u"partition"_s, Text::tr("Partition"), true},
         {u"sourceOffset"_s, Text::tr("Source offset"), true},
         {u"targetOffset"_s, Text::tr("Target offset"), true},
         {u"written"_s, Text::tr("Written"), false, Text::tr("MirrorMaker writes a checkpoint only when it changes")}}};
    for (const auto& [group, partitions] : checkpoints.groups.asKeyValueRange())
        for (const auto& [partition, point] : partitions.asKeyValueRange())
            table.rows.append(
                {u"%1:%2:%3"_s.arg(partition.topic, QString::number(partition.partition), group),
                 {PlainCell{group}, PlainCell{partition.topic}, idCell(partition.partition), countCell(point.upstream),
                  countCell(point.downstream), operations::timeCell(point.writtenMs)}});
    return table;
}

PlainTable copiedTopicTable(const MirrorFlow& flow) {
    PlainTable table{mirroredTopicColumns()};
    for (const auto& topic : flow.topics)
        table.rows.append({topic.source, {PlainCell{topic.source}, copiedCell(), nameCell(topic.target)}});
    return table;
}

QString peersNote(const MirrorFlows& found) {
    if (!found.flows.isEmpty() || found.peers.isEmpty())
        return {};
    return Text::tr("MirrorMaker's heartbeats connect this cluster with %1. If it copies from here, the flow is shown "
                    "on its target.")
        .arg(found.peers.join(u", "));
}

Result<TopicCheck> checkTopics(operations::Context& context, const MirrorFlow& flow, const QString& other) {
    auto remote = TRY(connectOther(context, other));
    auto& source = flow.isInbound() ? remote : context;
    auto& target = flow.isInbound() ? context : remote;
    const MirrorFlow inbound = flow.isInbound() ? flow : TRY(inboundTwin(flow, target));
    const auto originals = TRY(changes::metadataOf(source));
    const auto copies = TRY(changes::metadataOf(target));
    QHash<QString, qsizetype> partitions;
    for (const auto& topic : copies.topics)
        partitions.insert(topic.name, topic.partitions.size());

    TopicCheck check{{mirroredTopicColumns()}};
    check.certainty = weakest(changes::topicVisibility(source), changes::topicVisibility(target));
    QList<PlainRow> fine;
    QSet<QString> onSource;
    for (const auto& topic : originals.topics) {
        onSource.insert(topic.name);
        const QString copy = inbound.copyName(topic.name);
        // MirrorMaker never copies a topic back to the cluster that it came from.
        const bool cameFromTarget = !inbound.target.isEmpty() && inbound.policy != Policy::Identity &&
                                    topic.name.startsWith(inbound.target + inbound.separator);
        if ((!isDataTopic(topic) || cameFromTarget) && (isMirrorTopic(topic.name) || !partitions.contains(copy)))
            continue;
        PlainCell state = copiedCell();
        if (!partitions.contains(copy) && inbound.policy == Policy::Unknown && partitions.contains(topic.name))
            state = wordCell(Text::tr("same name"), u"same-name"_s, CellState::Quiet);
        else if (!partitions.contains(copy))
            state = wordCell(Text::tr("missing"), u"missing"_s, CellState::Warning);
        else if (partitions.value(copy) < topic.partitions.size())
            state = wordCell(Text::tr("fewer partitions"), u"fewer-partitions"_s, CellState::Warning);
        const bool isMissing = state.state == CellState::Warning;
        check.missing += isMissing ? 1 : 0;
        (isMissing ? check.table.rows : fine)
            .append(
                {topic.name, {PlainCell{topic.name}, state, nameCell(partitions.contains(copy) ? copy : QString())}});
    }
    for (const auto& topic : inbound.topics)
        if (!onSource.contains(topic.source))
            check.table.rows.append({topic.source,
                                     {operations::nullCell(),
                                      wordCell(Text::tr("only on the target"), u"only-on-target"_s, CellState::Quiet),
                                      PlainCell{topic.target}}});
    check.table.rows += fine;
    return check;
}

void declareMirrorQueries(operations::Registry& registry) {
    using Names = operations::Parameter::Names;
    registry.add({.id = u"mirror list"_s,
                  .title = Text::tr("List MirrorMaker's flows"),
                  .description = Text::tr("Shows the flows into and out of this cluster. A flow's delay is known only "
                                          "on its target."),
                  .examples = {{}},
                  .query = listMirrors});
    registry.add({.id = u"mirror describe"_s,
                  .title = Text::tr("Show a flow's delay, topics and groups"),
                  .parameters = {{.name = u"alias"_s,
                                  .help = Text::tr("MirrorMaker's alias of the other cluster, if there are several."),
                                  .positional = true},
                                 {.name = u"other"_s,
                                  .help = Text::tr("The other cluster's saved connection or local cluster, to find the "
                                                   "topics that are missing on the target."),
                                  .completion = Names::Connections}},
                  .examples = {{u"east"_s}, {u"east"_s, u"--other"_s, u"prod-east"_s}},
                  .query = describeMirror});
    registry.add(
        {.id = u"mirror checkpoints"_s,
         .title = Text::tr("List the checkpoints of groups"),
         .description = Text::tr("Run it on the target. For one group, it also shows where a failover would start and "
                                 "how many messages would be read again."),
         .parameters = {{.name = u"group"_s,
                         .help = Text::tr("Show only this group."),
                         .positional = true,
                         .completion = Names::Groups},
                        {.name = u"from"_s,
                         .help = Text::tr("MirrorMaker's alias of the source, if several flows lead here.")},
                        {.name = u"source"_s,
                         .help = Text::tr("The source's saved connection or local cluster, for the group's current "
                                          "offsets there."),
                         .completion = Names::Connections}},
         .examples = {{u"billing"_s}, {u"--from"_s, u"east"_s}},
         .query = listCheckpoints});
}

} // namespace models::mirrors
