#include "models/mirrors/fail_over.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/groups/reset_offsets.h"
#include "models/mirrors/mirror_text.h"
#include "models/mirrors/text.h"
#include "models/operations/harm.h"
#include "models/operations/operation.h"
#include "models/wire/admin_client.h"

#include <QJsonArray>

namespace models::mirrors {

using namespace Qt::StringLiterals;

namespace {

using Basis = StartingPoint::Basis;
using operations::Plan;

groups::ResetOffsets asReset(const FailOverGroup& change) {
    return {.group = change.request.group, .to = groups::ResetOffsets::To::Given, .targets = change.targets};
}

Result<void> checkStopped(operations::Context& context, const QString& group, const QString& what) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto described = admin->group(group);
    if (!described)
        return described.error().code == ErrorCode::NotFound ? Result<void>() : std::unexpected(described.error());
    if (described->type == u"share")
        return fail(ErrorCode::Refused, what, Text::tr("MirrorMaker writes no checkpoints for share groups"));
    if (!described->members.isEmpty())
        return fail(ErrorCode::Refused, what,
                    Text::tr("it already has %n member(s) on %1: stop them before failing over", nullptr,
                             static_cast<int>(described->members.size()))
                        .arg(context.cluster().name));
    return {};
}

QString startNote(const SurveyedPartition& partition) {
    const auto& start = partition.start;
    QStringList parts;
    if (start.basis == Basis::NoCheckpoint)
        parts.append(Text::tr("no checkpoint"));
    else if (start.basis == Basis::Recreated)
        parts.append(Text::tr("the checkpoint does not fit"));
    else if (partition.evidence.sourceCommitted >= 0)
        parts.append(Text::tr("%1 on the source").arg(format::count(partition.evidence.sourceCommitted)));
    else
        parts.append(Text::tr("%1 on the source").arg(format::count(partition.evidence.checkpoint->upstream)));
    if (start.readAgain.value >= 0)
        parts.append((start.readAgain.certainty.kind == Certainty::Kind::Stale ? Text::tr("about %1 read again")
                                                                               : Text::tr("%1 read again"))
                         .arg(format::count(start.readAgain.value)));
    return parts.join(u", ");
}

QString readAgainText(const FailoverSurvey& survey) {
    qint64 count = 0;
    Certainty certainty, ofUnknown;
    int unknown = 0;
    for (const auto& partition : survey.partitions) {
        const Figure& again = partition.start.readAgain;
        if (again.value < 0) {
            ++unknown;
            ofUnknown = again.certainty;
        } else {
            count += again.value;
            certainty = weakest(certainty, again.certainty);
        }
    }
    if (unknown == survey.partitions.size())
        return Text::tr("How many messages will be read again is unknown, because %1.").arg(ofUnknown.reason);
    QString text = certainty.kind == Certainty::Kind::Stale
                       ? Text::tr("Messages read again: about %1, plus what the group has read on the source since its "
                                  "checkpoints.")
                   : certainty.isExact() ? Text::tr("Messages read again: %1.")
                                         : Text::tr("Messages read again: up to %1.");
    text = text.arg(format::count(count));
    if (unknown > 0)
        text += u' ' + Text::tr("This leaves out %n partition(s), because %1.", nullptr, unknown).arg(ofUnknown.reason);
    return text;
}

QString keptOffsetsText(const FailoverSurvey& survey) {
    QStringList names;
    qint64 ahead = 0;
    for (const auto& [partition, surveyed] : survey.partitions.asKeyValueRange())
        if (surveyed.start.keepsLaterOffset()) {
            names.append(client::partitionName(partition));
            ahead += surveyed.start.offset - surveyed.start.translated;
        }
    if (names.isEmpty())
        return {};
    return Text::tr("The group keeps the later offsets that it already has here in %1, which are %2 ahead. That is "
                    "right if it has read those messages. If it has not, fail over with rewind.")
        .arg(changes::someOf(names), format::count(ahead));
}

void explainStarts(const FailoverSurvey& survey, Plan& plan) {
    QMap<Basis, QStringList> names;
    constexpr qint64 kUsualRereadsMax = 1000; // A checkpoint is usually a few hundred messages early.
    QStringList movedBackHere, startingOver;
    for (const auto& [partition, surveyed] : survey.partitions.asKeyValueRange()) {
        if (surveyed.start.basis == Basis::NoCheckpoint && surveyed.start.readAgain.value > kUsualRereadsMax)
            startingOver.append(client::partitionName(partition));
        else if (!surveyed.start.keepsLaterOffset())
            names[surveyed.start.basis].append(client::partitionName(partition));
        if (surveyed.evidence.committed > surveyed.start.offset)
            movedBackHere.append(client::partitionName(partition));
    }
    const auto warn = [&plan](const QStringList& partitions, const QString& sentence) {
        if (!partitions.isEmpty())
            plan.warnings.append(sentence.arg(changes::someOf(partitions)));
    };
    const auto addHarm = [&plan](operations::HarmKind kind, const QStringList& partitions, const QString& sentence) {
        if (!partitions.isEmpty())
            plan.harms.append({kind, sentence.arg(changes::someOf(partitions))});
    };
    const QString startsOver = Text::tr("Without a checkpoint, the group starts at the beginning of %1.");
    warn(names.value(Basis::NoCheckpoint), startsOver);
    addHarm(operations::HarmKind::Duplicates, startingOver, startsOver);
    addHarm(
        operations::HarmKind::Duplicates, names.value(Basis::Recreated),
        Text::tr("The checkpoints do not fit the messages in %1, so the group starts at the beginning there. Either "
                 "the topic was recreated, or its timestamps are in the future."));
    warn(names.value(Basis::MovedBack),
         Text::tr("The group was moved back on the source after its checkpoints, so it starts earlier in %1."));
    addHarm(operations::HarmKind::Skipping, names.value(Basis::Expired),
            Text::tr("This cluster has already deleted messages of %1 that the group may not "
                     "have read. It starts at the oldest one that is left."));
    warn(movedBackHere, Text::tr("The group's offsets on this cluster move back in %1. What it has read here is read "
                                 "again, too."));
    if (const QString kept = keptOffsetsText(survey); !kept.isEmpty())
        plan.warnings.append(kept);
    if (survey.flow.state != MirrorFlow::State::Copying)
        plan.warnings.append(stateExplanation(survey.flow) + u' ' +
                             Text::tr("The group reads the messages that were not copied yet when they arrive."));
}

Result<Plan> planTargets(const FailOverGroup& change, operations::Context& context) {
    const QString& group = change.request.group;
    Plan plan = TRY(asReset(change).plan(context));
    plan.title = Text::tr("Fail over %1 to %2").arg(group, context.cluster().name);
    plan.action = Text::tr("Fail over");
    plan.doneText = Text::tr("Failed over %1 to %2").arg(group, context.cluster().name);
    plan.headline = Text::tr("%1 will be able to continue on %2.").arg(group, context.cluster().name);
    plan.change = change;
    return plan;
}

} // namespace

operations::ChangeType FailOverGroup::type() {
    return {{{u"FailOverGroup"_s, Text::tr("Fail over group")}}, {.kafka = true}};
}

QJsonObject FailOverGroup::toJson() const {
    QJsonObject json = asReset(*this).toJson();
    json.insert(u"kind"_s, u"FailOverGroup"_s);
    json.insert(u"from"_s, request.alias);
    json.insert(u"source"_s, request.source);
    json.insert(u"topics"_s, QJsonArray::fromStringList(request.topics));
    json.insert(u"rewind"_s, request.rewind);
    return json;
}

Result<FailOverGroup> FailOverGroup::fromJson(const QJsonObject& json) {
    FailOverGroup change{{json[u"group"].toString(), json[u"from"].toString(), json[u"source"].toString(),
                          json[u"topics"].toVariant().toStringList(), json[u"rewind"].toBool()}};
    if (!json[u"offsets"].toArray().isEmpty())
        change.targets = TRY(groups::ResetOffsets::fromJson(json)).targets;
    return change;
}

QList<QStringList> FailOverGroup::commands() const {
    QStringList words{u"mirror"_s, u"fail-over"_s};
    const bool looksLikeOption = request.group.startsWith(u'-');
    if (!looksLikeOption)
        words << request.group;
    if (!request.alias.isEmpty())
        words << u"--from"_s << request.alias;
    if (!request.source.isEmpty())
        words << u"--source"_s << request.source;
    for (const auto& topic : request.topics)
        words << u"--topic"_s << topic;
    if (request.rewind)
        words << u"--rewind"_s;
    if (looksLikeOption)
        words << u"--"_s << request.group;
    return {words};
}

Result<Plan> FailOverGroup::plan(operations::Context& context) const {
    if (request.group.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("fail over"), Text::tr("name the group"));
    const QString what = Text::tr("fail over %1").arg(request.group);
    TRY(checkStopped(context, request.group, what));
    if (!targets.isEmpty())
        return planTargets(*this, context);

    const auto survey = TRY(surveyFailover(context, request));
    if (survey.partitions.isEmpty())
        return fail(ErrorCode::NotFound, what,
                    Text::tr("this cluster has no checkpoint from %1 for the group in any existing topic; check the "
                             "name, or name the topics that the group reads to start it at their beginning")
                        .arg(survey.flow.source));
    FailOverGroup decided = *this;
    decided.request.alias = survey.flow.source;
    QHash<QString, QString> notes;
    QStringList copies;
    for (const auto& [partition, surveyed] : survey.partitions.asKeyValueRange()) {
        copies.append(partition.topic);
        if (surveyed.start.offset == surveyed.evidence.committed)
            continue;
        const bool followsCheckpoint = surveyed.start.basis == Basis::Checkpoint;
        decided.targets.append({partition, surveyed.start.offset, -1,
                                followsCheckpoint ? surveyed.evidence.checkpoint->metadata : QString(), std::nullopt});
        notes.insert(client::partitionName(partition), startNote(surveyed));
    }
    if (decided.targets.isEmpty())
        return fail(ErrorCode::NothingToDo, what,
                    (QStringList{Text::tr("the group can already continue on this cluster."), keptOffsetsText(survey)} +
                     textsOf(survey.harms) + survey.warnings)
                        .join(u' ')
                        .simplified());

    Plan plan = TRY(planTargets(decided, context));
    for (auto& line : plan.lines)
        line.note = notes.value(line.what);
    // The reset counts against the group's offsets on this cluster, but the group has read on the source.
    plan.consequences = {readAgainText(survey)};
    if (const auto same = static_cast<int>(survey.partitions.size() - decided.targets.size()); same > 0)
        plan.details.append(Text::tr("No change for %n partition(s).", nullptr, same));
    copies.removeDuplicates();
    plan.consequences.append(Text::tr("Afterwards, start the group's consumers on %1, subscribed to %2.")
                                 .arg(context.cluster().name, changes::someOf(copies)));
    explainStarts(survey, plan);
    plan.warnings += survey.warnings;
    plan.harms += survey.harms;
    return plan;
}

Result<QString> FailOverGroup::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    return asReset(*this).apply(approved, context);
}

Result<operations::Verified> FailOverGroup::verify(const Plan& plan, operations::Context& context) const {
    return asReset(*this).verify(plan, context);
}

void declareFailOver(operations::Registry& registry) {
    using operations::Parameter;
    registry.addChange<FailOverGroup>();
    registry.add({
        .id = u"mirror fail-over"_s,
        .title = Text::tr("Fail over a group"),
        .description = Text::tr("Gives a group offsets in the copies on this cluster, from MirrorMaker's checkpoints. "
                                "In doubt, the group reads messages again. The source can be down."),
        .parameters = {{.name = u"group"_s,
                        .help = Text::tr("The group. It must have no members on this cluster."),
                        .positional = true,
                        .required = true,
                        .completion = Parameter::Names::Groups},
                       {.name = u"from"_s,
                        .help = Text::tr("MirrorMaker's alias of the source, if several flows lead here.")},
                       {.name = u"source"_s,
                        .help = Text::tr("The source's saved connection or local cluster. If it answers, the plan uses "
                                         "the group's current offsets there."),
                        .completion = Parameter::Names::Connections},
                       {.name = u"topic"_s,
                        .help = Text::tr("Another topic that the group reads. Without a checkpoint, the group starts "
                                         "at its beginning."),
                        .repeated = true,
                        .completion = Parameter::Names::Topics},
                       {.name = u"rewind"_s,
                        .type = Parameter::Type::Flag,
                        .help = Text::tr("Also replace later offsets that the group already has on this cluster.")}},
        .examples = {{u"billing"_s}, {u"billing"_s, u"--source"_s, u"east"_s, u"--topic"_s, u"refunds"_s}},
        .change = [](const operations::Arguments& arguments, operations::Context&) -> Result<operations::Change> {
            return FailOverGroup{{arguments.text(u"group"_s), arguments.text(u"from"_s), arguments.text(u"source"_s),
                                  arguments.texts(u"topic"_s), arguments.flag(u"rewind"_s)}};
        },
    });
}

} // namespace models::mirrors
