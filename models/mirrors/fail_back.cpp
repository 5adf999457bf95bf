// The way home after a failover: the query `mirror way-back`, and the change `mirror fail-back`. Both run on the home
// cluster, and read the standby to which it was mirrored.
#include "models/audit/audit_log.h"
#include "models/base/moment.h"
#include "models/changes/cluster_reads.h"
#include "models/groups/reset_offsets.h"
#include "models/mirrors/checkpoints.h"
#include "models/mirrors/other_clusters.h"
#include "models/mirrors/standby_writes.h"
#include "models/mirrors/text.h"
#include "models/operations/harm.h"
#include "models/operations/operation.h"
#include "models/operations/shell_text.h"
#include "models/wire/admin_client.h"

namespace models::mirrors {

using namespace Qt::StringLiterals;
using client::TopicPartition;
using operations::Context;
using operations::Plan;

namespace {

struct Standby {
    Context context;
    QString name;
    MirrorFlow flow;                   ///< From home to the standby.
    std::optional<MirrorFlow> reverse; ///< From the standby to home.
    QString homeSyncsTopic = {};       ///< Where the flow's offset syncs are, if they are at home.
};

Result<Standby> openStandby(Context& home, const QString& name, const QString& alias) {
    Context context = TRY(connectOther(home, name));
    const auto here = TRY(findFlows(home));
    const auto there = TRY(findFlows(context));
    const bool knowsOwnAlias =
        std::ranges::count(there.flows, here.alias, &MirrorFlow::source) > 0 && !here.alias.isEmpty();
    Standby standby{
        context, name, TRY(chooseFlow(there, alias.isEmpty() && knowsOwnAlias ? here.alias : alias, true)), {}};
    if (!here.alias.isEmpty() && here.alias != standby.flow.source && !here.peers.contains(standby.flow.source))
        return fail(ErrorCode::Invalid, home.cluster().name,
                    Text::tr("MirrorMaker calls this cluster %1, but the flow's source is %2")
                        .arg(here.alias, standby.flow.source));
    for (const auto& flow : here.flows) {
        if (flow.remote() != standby.flow.target && !standby.flow.target.isEmpty())
            continue;
        if (flow.isInbound())
            standby.reverse = flow;
        else
            standby.homeSyncsTopic = flow.offsetSyncsTopic;
    }
    return standby;
}

Result<QHash<TopicPartition, qint64>> offsetsAt(Context& context, const QList<TopicPartition>& partitions,
                                                client::OffsetAt at, qint64 timeMs = 0) {
    QList<client::OffsetQuery> queries;
    for (const auto& partition : partitions)
        queries.append({partition, at, timeMs});
    QHash<TopicPartition, qint64> offsets;
    if (queries.isEmpty())
        return offsets;
    for (const auto& answer : TRY(TRY(context.backend<wire::AdminClient>())->offsets(queries))) {
        if (answer.error)
            return fail(answer.error->code, client::partitionName(answer.partition), answer.error->why);
        offsets.insert(answer.partition, answer.offset);
    }
    return offsets;
}

/// The offsets of a topic from its first message at or after the time, or all of them. A missing topic has none.
Result<Figure> writtenSince(Context& context, const QString& topic, std::optional<qint64> sinceMs) {
    const auto metadata = TRY(changes::metadataOf(context));
    QList<TopicPartition> partitions;
    if (const auto* state = changes::topicIn(metadata, topic))
        for (const auto& partition : state->partitions)
            partitions.append({topic, partition.partition});
    const auto firsts = TRY(offsetsAt(
        context, partitions, sinceMs ? client::OffsetAt::Timestamp : client::OffsetAt::Earliest, sinceMs.value_or(0)));
    const auto ends = TRY(offsetsAt(context, partitions, client::OffsetAt::Latest));
    qint64 count = 0;
    for (const auto& [partition, first] : firsts.asKeyValueRange())
        count += first < 0 ? 0 : ends.value(partition) - first;
    return Figure{count, count > 0 ? Certainty::atMost(Text::tr("not every offset is a message")) : Certainty()};
}

/// When each group was last changed in this way on the cluster, as far as this profile's audit log knows.
QMap<QString, qint64> lastTimes(Context& home, const QString& clusterKey, const QString& kind) {
    QMap<QString, qint64> times;
    if (const auto log = home.backend<audit::AuditLog>())
        for (const auto& entry :
             (*log)->find({.clusterKey = clusterKey, .kind = kind}).result().value_or(QList<audit::AuditEntry>()))
            if (entry.outcome == audit::Outcome::Done && entry.undoneBy == 0)
                times[entry.target] = std::max(times.value(entry.target), entry.startedMs);
    return times;
}

/// The times of the failovers to the standby, by group. Those that had ended before the latest one are left out.
QMap<QString, qint64> failovers(Context& home, const Standby& standby) {
    auto times = lastTimes(home, standby.context.cluster().key, u"FailOverGroup"_s);
    const auto returns = lastTimes(home, home.cluster().key, u"FailBackGroup"_s);
    const qint64 latestMs = times.isEmpty() ? 0 : std::ranges::max(times);
    times.removeIf([&](const auto& each) {
        return returns.value(each.key()) > each.value() && returns.value(each.key()) < latestMs;
    });
    return times;
}

QString samsaLine(const QStringList& words) {
    return operations::shellLine(QStringList{u"samsa"_s} + words);
}

/// With the identity policy. Each topic has its own replay, so that it starts no earlier than necessary.
QStringList stepsForReplays(const Context& home, const Standby& standby, const QMap<QString, StandbyWrites>& topics) {
    const QString homeName = home.cluster().name;
    QStringList steps;
    std::optional<qint64> comparedFromMs;
    for (const auto& [topic, writes] : topics.asKeyValueRange()) {
        comparedFromMs = std::max(comparedFromMs, writes.comparedFromMs);
        if (writes.count == 0)
            continue;
        QStringList words{u"replay"_s, u"-c"_s, standby.name, u"--topic"_s, topic};
        if (writes.oldestMs > 0)
            words << u"--from"_s << momentText(writes.oldestMs);
        const QString line = samsaLine(words << u"--to-cluster"_s << homeName);
        steps.append(writes.copiesSince == 0
                         ? Text::tr("Send home once what was written to %1: %2").arg(topic, line)
                         : Text::tr("Send home once what was written to %1. This also sends %n message(s) that %2 "
                                    "already has or has replaced: %3",
                                    nullptr, static_cast<int>(std::min<qint64>(writes.copiesSince, INT_MAX)))
                               .arg(topic, homeName, line));
    }
    steps.prepend(
        steps.isEmpty()
            ? Text::tr("%1 has every message that was compared, so there is nothing to send home.").arg(homeName)
            : Text::tr("The topics have the same names on both sides, so a reverse mirror would copy in a "
                       "circle. Stop the mirror and the producers on %1.")
                  .arg(standby.name));
    if (comparedFromMs)
        steps.prepend(Text::tr("Check that no producer wrote to %1 before %2, because not all older messages were "
                               "compared. If one did, ask again with that time (--since).")
                          .arg(standby.name, format::dateTime(*comparedFromMs)));
    return steps;
}

QString stepForReverseMirror(const Context& home, const Standby& standby, const QStringList& topics) {
    if (topics.isEmpty())
        return Text::tr("%1 has no messages of its own in these topics, so no mirror has to run the other way.")
            .arg(standby.name);
    QStringList words;
    for (const auto& topic : topics)
        words << u"--topic"_s << topic;
    if (standby.reverse && std::ranges::all_of(topics, [&](const QString& topic) {
            return std::ranges::count(standby.reverse->topics, topic, &MirroredTopic::source) > 0;
        }))
        return Text::tr("The reverse mirror exists. Check that it has caught up: %1")
            .arg(samsaLine(QStringList{u"mirror"_s, u"list"_s} + home.cluster().commandOptions));
    words << u"--source-alias"_s << (standby.flow.target.isEmpty() ? standby.name : standby.flow.target)
          << u"--target-alias"_s << standby.flow.source << u"--separator"_s << standby.flow.separator;
    return Text::tr("Start the reverse mirror, which brings home what was written on %1: %2")
        .arg(standby.name,
             samsaLine(QStringList{u"mirror"_s, u"generate"_s, standby.name} + words + home.cluster().commandOptions));
}

Result<operations::Answer> wayBack(const operations::Arguments& arguments, Context& home) {
    Standby standby = TRY(openStandby(home, arguments.text(u"standby"_s), arguments.text(u"alias"_s)));
    const auto times = failovers(home, standby);
    if (!arguments.has(u"since"_s) && times.isEmpty())
        return fail(ErrorCode::Invalid, u"--since"_s,
                    Text::tr("the history has no failover to %1, so give the time of the failover").arg(standby.name));
    const qint64 sinceMs =
        arguments.has(u"since"_s) ? TRY(parseMoment(arguments.text(u"since"_s))) : std::ranges::min(times);

    const bool sharesNames = standby.flow.policy == Policy::Identity;
    PlainTable written{{{u"topic"_s, Text::tr("Topic")},
                        {u"home"_s, Text::tr("Written on %1").arg(home.cluster().name), true},
                        {u"standby"_s, Text::tr("Written on %1").arg(standby.name), true}}};
    QStringList toCopy;
    QMap<QString, StandbyWrites> toReplay;
    QMap<QString, bool> groups; // Whether each has also read what was written on the standby.
    for (const auto& topic : std::as_const(standby.flow.topics)) {
        // Producers may have moved long before the first group, so the time does not limit the standby's count.
        Figure there;
        if (sharesNames) {
            const StandbyWrites writes = TRY(findStandbyWrites(home, standby.context, topic.source, sinceMs));
            toReplay.insert(topic.source, writes);
            there = {writes.count, writes.comparedFromMs
                                       ? Certainty::atLeast(Text::tr("not all older messages were compared"))
                                       : Certainty()};
        } else {
            there = TRY(writtenSince(standby.context, topic.source, std::nullopt));
            if (there.value > 0)
                toCopy.append(topic.source);
        }
        const Figure here = TRY(writtenSince(home, topic.source, sinceMs));
        written.rows.append(
            {topic.source, {{topic.source}, operations::figureCell(here), operations::figureCell(there)}});
        for (const auto& group : changes::groupsOf(standby.context, topic.target))
            groups[group];
    }
    for (const auto& group : times.keys())
        groups[group];
    for (const auto& topic : std::as_const(toCopy))
        for (const auto& group : changes::groupsOf(standby.context, topic))
            groups[group] = true;

    QStringList steps = sharesNames ? stepsForReplays(home, standby, toReplay)
                                    : QStringList{stepForReverseMirror(home, standby, toCopy)};
    steps.append(Text::tr("Move the producers back to %1.").arg(home.cluster().name));
    for (const auto& [group, hasReadStandby] : groups.asKeyValueRange()) {
        steps.append(Text::tr("Stop %1 on %2, and give it its position at home: %3")
                         .arg(group, standby.name,
                              samsaLine(QStringList{u"mirror"_s, u"fail-back"_s, group, u"--standby"_s, standby.name} +
                                        home.cluster().commandOptions)));
        if (hasReadStandby)
            steps.append(
                Text::tr("%1 has also read what was written on %2. Give it its position in the reverse "
                         "mirror's copies, and subscribe it to them too: %3")
                    .arg(group, standby.name,
                         samsaLine(QStringList{u"mirror"_s, u"fail-over"_s, group, u"--source"_s, standby.name} +
                                   home.cluster().commandOptions)));
    }
    PlainTable table{{{u"step"_s, Text::tr("Step"), true}, {u"text"_s, Text::tr("What to do")}}};
    for (const auto& step : std::as_const(steps))
        table.rows.append({step, {idCell(table.rows.size() + 1), {step}}});
    const QStringList notes{
        Text::tr("On %1, the count begins at the first message with a timestamp from %2 on.")
            .arg(home.cluster().name, format::dateTime(sinceMs)),
        sharesNames ? Text::tr("On %1, it covers the messages that %2 lacks.").arg(standby.name, home.cluster().name)
                    : Text::tr("On %1, it covers everything in the topics of these names.").arg(standby.name)};
    return operations::Answer{{{.id = u"written"_s,
                                .title = Text::tr("Written on each side"),
                                .table = written,
                                .certainty = standby.flow.topicsCertainty},
                               {.id = u"steps"_s, .title = Text::tr("The way home"), .table = table}},
                              notes};
}

struct FailBackGroup {
    QString group;
    QString standby;
    QString alias;
    QList<client::CommittedOffset> targets = {}; ///< What the plan decided.
    SAMSA_CHANGE(FailBackGroup);

    [[nodiscard]] groups::ResetOffsets reset() const {
        return {.group = group, .to = groups::ResetOffsets::To::Given, .targets = targets};
    }
};

operations::ChangeType FailBackGroup::type() {
    return {{{u"FailBackGroup"_s, Text::tr("Fail back group")}}, {.kafka = true}};
}

QJsonObject FailBackGroup::toJson() const {
    QJsonObject json = reset().toJson();
    json.insert(u"kind"_s, u"FailBackGroup"_s);
    json.insert(u"standby"_s, standby);
    json.insert(u"alias"_s, alias);
    return json;
}

Result<FailBackGroup> FailBackGroup::fromJson(const QJsonObject& json) {
    return FailBackGroup{json[u"group"].toString(), json[u"standby"].toString(), json[u"alias"].toString(),
                         groups::ResetOffsets::fromJson(json).value_or(groups::ResetOffsets()).targets};
}

QList<QStringList> FailBackGroup::commands() const {
    QStringList words{u"mirror"_s, u"fail-back"_s, u"--standby"_s, standby};
    if (!alias.isEmpty())
        words << u"--alias"_s << alias;
    return {group.startsWith(u'-') ? words << u"--"_s << group : words << group};
}

/// Decides the targets, and says what follows from them in `found`.
Result<void> decideTargets(FailBackGroup& change, Context& home, Plan& found) {
    Standby standby = TRY(openStandby(home, change.standby, change.alias));
    const auto described = TRY(standby.context.backend<wire::AdminClient>())->group(change.group);
    if (!described && described.error().code != ErrorCode::NotFound)
        return std::unexpected(described.error());
    if (described && !described->members.isEmpty())
        return fail(ErrorCode::Refused, change.group,
                    Text::tr("it still has %n member(s) on %1; stop them first", nullptr,
                             static_cast<int>(described->members.size()))
                        .arg(standby.name));
    const auto atHome = changes::partitionStates(TRY(changes::metadataOf(home)));
    QMap<TopicPartition, qint64> read; // The offsets in the copies, by their originals.
    QSet<QString> topics;
    for (const auto& offset : TRY(changes::groupOffsets(standby.context, change.group, false))) {
        const TopicPartition original{standby.flow.originalName(offset.partition.topic), offset.partition.partition};
        if (offset.offset >= 0 && standby.flow.copyName(original.topic) == offset.partition.topic &&
            atHome.contains(original)) {
            read.insert(original, offset.offset);
            topics.insert(original.topic);
        }
    }
    if (read.isEmpty())
        return fail(ErrorCode::NotFound, change.group,
                    Text::tr("it has no offset on %1 in a copy of this cluster's topics").arg(standby.name));
    const bool areAtHome = standby.flow.offsetSyncsTopic.isEmpty();
    const QString syncsTopic = areAtHome ? standby.homeSyncsTopic : standby.flow.offsetSyncsTopic;
    const auto syncs = syncsTopic.isEmpty()
                           ? OffsetSyncs()
                           : TRY(readOffsetSyncs(areAtHome ? home : standby.context, syncsTopic, topics));
    const auto begins = TRY(offsetsAt(home, read.keys(), client::OffsetAt::Earliest));
    const auto ends = TRY(offsetsAt(home, read.keys(), client::OffsetAt::Latest));
    QHash<TopicPartition, qint64> committed;
    for (const auto& offset : TRY(changes::groupOffsets(home, change.group, false)))
        committed.insert(offset.partition, offset.offset);
    QStringList unsynced;
    qint64 again = 0;
    for (const auto& [partition, offset] : read.asKeyValueRange()) {
        auto sync = lastSyncReached(syncs.value(partition), offset);
        if (sync && sync->upstream >= ends.value(partition)) // The original was created again, or has lost messages.
            sync.reset();
        const qint64 old = committed.value(partition, -1);
        const qint64 translated = sync ? sync->upstream + (sync->downstream < offset ? 1 : 0) : -1;
        const qint64 target = std::max({translated, old <= ends.value(partition) ? old : -1, begins.value(partition)});
        if (sync)
            again += std::max<qint64>(0, offset - sync->downstream - 1);
        else if (offset > 0) // At 0, the group has read nothing on the standby.
            unsynced.append(client::partitionName(partition));
        if (target != old)
            change.targets.append({partition, target, -1, {}, {}});
    }
    if (unsynced.size() < read.size())
        found.consequences.append(Text::tr("Messages read again: up to %1.").arg(format::count(again)));
    if (!unsynced.isEmpty())
        found.harms.append(
            {operations::HarmKind::Duplicates,
             Text::tr("No offset sync leads back to %1, so the group reads there again what it has read on %2.")
                 .arg(changes::someOf(unsynced), standby.name)});
    return {};
}

Result<Plan> FailBackGroup::plan(Context& context) const {
    FailBackGroup decided = *this;
    Plan found;
    if (targets.isEmpty())
        TRY(decideTargets(decided, context, found));
    if (decided.targets.isEmpty())
        return fail(ErrorCode::NothingToDo, {},
                    (QStringList{Text::tr("the group can already continue on this cluster.")} + textsOf(found.harms))
                        .join(u' ')
                        .chopped(1));
    Plan plan = TRY(decided.reset().plan(context));
    plan.title = Text::tr("Fail back %1 to %2").arg(group, context.cluster().name);
    plan.action = Text::tr("Fail back");
    plan.doneText = Text::tr("Failed back %1 to %2").arg(group, context.cluster().name);
    plan.headline =
        Text::tr("%1 will continue on %2, after what it has read on the standby.").arg(group, context.cluster().name);
    plan.change = decided;
    for (auto& line : plan.lines) // The reset would count what the group has read on the standby as skipped.
        line.note.clear();
    plan.consequences = found.consequences;
    plan.harms += found.harms;
    return plan;
}

Result<QString> FailBackGroup::apply(const client::ApprovedPlan& approved, Context& context) const {
    return reset().apply(approved, context);
}

Result<operations::Verified> FailBackGroup::verify(const Plan& plan, Context& context) const {
    return reset().verify(plan, context);
}

} // namespace

void declareFailBack(operations::Registry& registry) {
    using operations::Parameter;
    Parameter standby{.name = u"standby"_s,
                      .help = Text::tr("The saved connection or local cluster to which you failed over."),
                      .positional = true,
                      .required = true,
                      .completion = Parameter::Names::Connections,
                      .label = Text::tr("Standby")};
    const Parameter alias{.name = u"alias"_s,
                          .help =
                              Text::tr("MirrorMaker's alias of this cluster, if several flows lead to the standby."),
                          .label = Text::tr("Alias")};
    registry.add({.id = u"mirror way-back"_s,
                  .title = Text::tr("Show the way home after a failover"),
                  .description = Text::tr(
                      "Counts what was written on each side meanwhile, and lists the steps. It changes nothing."),
                  .parameters = {standby,
                                 {.name = u"since"_s,
                                  .help = Text::tr("The time of the failover, if the audit log does not have it.")},
                                 alias},
                  .examples = {{u"east"_s, u"--since"_s, u"2 h ago"_s}},
                  .query = wayBack});
    standby.positional = false;
    registry.addChange<FailBackGroup>();
    registry.add({.id = u"mirror fail-back"_s,
                  .title = Text::tr("Fail back a group"),
                  .description = Text::tr("Moves a group past what it has read in the standby's copies of this "
                                          "cluster's topics. In doubt, the group reads messages again."),
                  .parameters = {{.name = u"group"_s,
                                  .help = Text::tr("The group. It must have no members on either cluster."),
                                  .positional = true,
                                  .required = true,
                                  .completion = Parameter::Names::Groups,
                                  .label = Text::tr("Group")},
                                 standby,
                                 alias},
                  .examples = {{u"shipping"_s, u"--standby"_s, u"east"_s}},
                  .change = [](const operations::Arguments& arguments, Context&) -> Result<operations::Change> {
                      return FailBackGroup{arguments.text(u"group"_s), arguments.text(u"standby"_s),
                                           arguments.text(u"alias"_s)};
                  }});
}

} // namespace models::mirrors
