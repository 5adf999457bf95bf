// `group list` and `group describe`: one look at the groups, through the same code that feeds the window.
#include "models/base/names.h"
#include "models/client/admin_types.h"
#include "models/diagnosis/diagnosis.h"
#include "models/diagnosis/inquirer.h"
#include "models/diagnosis/watched.h"
#include "models/groups/group_table_model.h"
#include "models/groups/one_look.h"
#include "models/groups/past_look.h"
#include "models/groups/protocol_tables.h"
#include "models/groups/text.h"
#include "models/operations/operation.h"
#include "models/providers/provider_admin.h"
#include "models/session/observer.h"
#include "models/wire/admin_client.h"

#include <QRegularExpression>

namespace models::groups {

using namespace Qt::StringLiterals;

namespace {

/// People read `text`, and programs get `word`.
PlainCell wordCell(const QString& text, const QString& word, CellState state = CellState::Normal) {
    return {.text = text, .state = state, .json = word};
}

PlainCell optionalCell(const QString& text) {
    return text.isEmpty() ? operations::nullCell() : PlainCell{text};
}

PlainCell statusCell(const diagnosis::GroupStatus& status) {
    using Level = diagnosis::GroupStatus::Level;
    if (status.level == Level::Unknown)
        return wordCell(status.label, status.name, CellState::Quiet);
    return wordCell(status.label, status.name, status.isAlarming() ? CellState::Warning : CellState::Normal);
}

/// Kafka's group type, and the protocol type of its members. A classic group with another protocol, such as Kafka
/// Connect's, is listed under that protocol's name.
std::pair<QString, QString> typeAndProtocol(const session::Group& group) {
    const QString type = group.type.toLower();
    if (type == u"share" || type == u"streams" || type == u"consumer")
        return {type, type};
    if (type == u"classic")
        return {type, group.hasProtocol ? u"consumer"_s : QString()};
    if (type.isEmpty() || type == u"unknown")
        return {};
    return {u"classic"_s, group.type};
}

QList<Column> groupColumns() {
    return {{u"group"_s, Text::tr("Group")},           {u"type"_s, Text::tr("Type")},
            {u"protocol"_s, Text::tr("Protocol")},     {u"state"_s, Text::tr("State")},
            {u"members"_s, Text::tr("Members"), true}, {u"partitions"_s, Text::tr("Partitions"), true},
            {u"lag"_s, Text::tr("Lag"), true},         {u"timeLag"_s, Text::tr("Behind"), true},
            {u"status"_s, Text::tr("Status")}};
}

/// Of the groups whose IDs are wanted.
QMap<QString, diagnosis::GroupStatus> statusesOf(const session::Observation& seen, const operations::Context& context,
                                                 const std::function<bool(const QString&)>& isWanted) {
    const auto watched = diagnosis::watchedProblems(context, seen.brokers->clusterId, seen.takenMs);
    QMap<QString, diagnosis::GroupStatus> statuses;
    for (const auto& group : seen.groups->groups)
        if (isWanted(group.id))
            statuses.insert(group.id, statusAtOneLook(group, watched, seen.takenMs));
    settleByPast(statuses, seen, context);
    return statuses;
}

PlainRow groupRow(const session::Group& group, const diagnosis::GroupStatus& status, qint64 nowMs) {
    // After an error, an empty list may only mean that it could not be read.
    const auto known = [&group](qsizetype count) { return countCell(group.error && count == 0 ? -1 : count); };
    const auto [type, protocol] = typeAndProtocol(group);
    return {group.id,
            {{group.id},
             optionalCell(type),
             optionalCell(protocol),
             wordCell(stateText(group.state), group.state),
             known(group.members.size()),
             known(group.partitions.size()),
             operations::figureCell(group.lagFigure()),
             operations::figureCell(group.timeLagFigure(nowMs), operations::Unit::Milliseconds),
             statusCell(status)}};
}

/// Says why a group's lag is not exact. Empty if there is nothing to explain.
QString lagNote(const session::Group& group) {
    if (group.partitionPastEnd() != nullptr || group.error)
        return diagnosis::whyLagIsUnknown(group);
    return group.readsNothing() ? QString() : explanation(group.lagFigure().certainty);
}

QString trendNote() {
    return Text::tr("To find out whether the lag is growing or a consumer is stalled, run `samsa group diagnose`.");
}

/// Adds the groups that were created at the provider, but that Kafka does not know yet.
void addUnusedGroups(operations::Context& context, const session::GroupsSnapshot& known, const QString& wildcard,
                     operations::Section& section, QStringList& notes) {
    if (!providers::hasProviderAdmin(context.cluster().config))
        return;
    auto& provider = providers::providerOf(context);
    const auto registered = provider.registeredGroups();
    if (!registered) {
        notes.append(Text::tr("Groups that no consumer has used yet may be missing, because %1 could not be asked: %2")
                         .arg(provider.name(), registered.error().why));
        return;
    }
    const auto none = operations::nullCell();
    for (const auto& id : *registered)
        if ((wildcard.isEmpty() || matchesGlob(wildcard, id)) &&
            std::ranges::count(known.groups, id, &session::Group::id) == 0)
            section.table.rows.append(
                {id, {{id}, none, none, wordCell(Text::tr("Created"), u"Created"_s), none, none, none, none, none}});
}

Result<operations::Answer> listGroups(const operations::Arguments& arguments, operations::Context& context) {
    constexpr int kNotesMax = 10;
    const QString wildcard = arguments.text(u"pattern"_s);
    auto* observer = TRY(context.backend<session::Observer>());
    const auto seen = TRY(observer->observeGroups());
    operations::Section section{u"groups"_s, Text::tr("Groups"), {groupColumns()}, seen.groups->completeness};
    section.emptyText = Text::tr("No groups were found.");
    const auto statuses = statusesOf(
        seen, context, [&wildcard](const QString& id) { return wildcard.isEmpty() || matchesGlob(wildcard, id); });
    QStringList notes;
    bool anyLag = false;
    for (const auto& group : seen.groups->groups) {
        if (!statuses.contains(group.id))
            continue;
        section.table.rows.append(groupRow(group, statuses[group.id], seen.takenMs));
        anyLag = anyLag || group.lag > 0;
        if (const QString note = lagNote(group); !note.isEmpty())
            notes.append(Text::tr("%1: %2").arg(group.id, note));
    }
    if (const auto more = static_cast<int>(notes.size()) - kNotesMax; more > 0)
        notes = notes.first(kNotesMax) << Text::tr("The lag of %n more group(s) is not exact.", nullptr, more);
    if (anyLag)
        notes.append(trendNote());
    addUnusedGroups(context, *seen.groups, wildcard, section, notes);
    return operations::Answer{{section}, notes};
}

operations::Section partitionSection(const session::Group& group, qint64 nowMs) {
    PlainTable table{
        {{u"topic"_s, Text::tr("Topic")},
         {u"partition"_s, Text::tr("Partition"), true},
         {u"committed"_s, group.type.toLower() == u"share" ? Text::tr("Start offset") : Text::tr("Committed"), true},
         {u"end"_s, Text::tr("End"), true},
         {u"lag"_s, Text::tr("Lag"), true},
         {u"timeLag"_s, Text::tr("Behind"), true},
         {u"clientId"_s, Text::tr("Read by")},
         {.id = u"memberId"_s, .title = Text::tr("Member"), .shownAtFirst = false},
         {u"host"_s, Text::tr("Host")}}};
    for (const auto& each : group.partitions)
        table.rows.append({client::partitionName(each.partition),
                           {{each.partition.topic},
                            idCell(each.partition.partition),
                            countCell(each.committed),
                            countCell(each.end),
                            operations::figureCell(each.lagFigure()),
                            operations::figureCell(each.timeLagFigure(nowMs), operations::Unit::Milliseconds),
                            optionalCell(each.clientId),
                            optionalCell(each.memberId),
                            optionalCell(hostText(each.host))}});
    const bool complete = group.lagCertainty.isUpperBound() || group.partitionPastEnd() != nullptr;
    return {u"partitions"_s, Text::tr("Partitions"),
            table,           complete ? Certainty() : Certainty::atLeast(group.lagCertainty.reason),
            false,           Text::tr("No offsets were found.")};
}

operations::Section memberSection(const session::Group& group) {
    PlainTable table{{{u"memberId"_s, Text::tr("Member")},
                      {u"instanceId"_s, Text::tr("Instance")},
                      {u"clientId"_s, Text::tr("Client")},
                      {u"host"_s, Text::tr("Host")},
                      {u"partitions"_s, Text::tr("Reads")}}};
    const bool streams = group.type.toLower() == u"streams";
    if (streams)
        table.columns << Column{u"activeTasks"_s, Text::tr("Active tasks")}
                      << Column{u"standbyTasks"_s, Text::tr("Standby tasks")};
    for (const auto& member : group.members) {
        QStringList partitions;
        for (const auto& partition : member.assignment)
            partitions.append(client::partitionName(partition));
        PlainRow row{member.memberId,
                     {{member.memberId},
                      optionalCell(member.instanceId),
                      {member.clientId},
                      {hostText(member.host)},
                      operations::listCell(partitions)}};
        if (streams)
            row.cells << operations::listCell(member.activeTasks) << operations::listCell(member.standbyTasks);
        table.rows.append(row);
    }
    const bool unread = group.error && group.members.isEmpty();
    return {u"members"_s,
            Text::tr("Members"),
            table,
            unread ? Certainty::unknown(group.error->why) : Certainty(),
            false,
            unread ? Text::tr("The members could not be read.") : Text::tr("The group has no active members.")};
}

/// A group that the login may not see is missing from the list, just like one that does not exist.
Result<operations::Answer> whyMissing(const QString& id, const Certainty& completeness, operations::Context& context) {
    const QString what = Text::tr("describe group %1").arg(id);
    if (!completeness.isExact()) {
        auto* admin = TRY(context.backend<wire::AdminClient>());
        const auto described = admin->group(id);
        if (!described)
            return fail(described.error().code, what, described.error().why, described.error().kafkaCode);
        if (described->state != u"Dead")
            return fail(ErrorCode::Unreachable, what, Text::tr("the group exists, but %1").arg(completeness.reason));
    }
    return fail(ErrorCode::NotFound, what, Text::tr("there is no such group"));
}

/// Whether a part of the lag could not be read. It does not count that the group may read more than can be seen.
bool lacksLag(const session::Group& group) {
    const auto wasRead = [](const session::GroupPartition& each) {
        return each.lagCertainty.isUpperBound() || (each.end >= 0 && each.committed > each.end);
    };
    return !group.lagCertainty.isUpperBound() && (group.error || !std::ranges::all_of(group.partitions, wasRead));
}

Result<operations::Answer> describeGroup(const operations::Arguments& arguments, operations::Context& context) {
    const QString id = arguments.text(u"group"_s);
    auto* observer = TRY(context.backend<session::Observer>());
    const auto seen = TRY(observer->observeGroups(id));
    const auto* group = seen.groups->find(id);
    if (group == nullptr)
        return whyMissing(id, seen.groups->completeness, context);
    const auto statuses = statusesOf(seen, context, [&id](const QString& each) { return each == id; });
    PlainTable summary{groupColumns(), {groupRow(*group, statuses[id], seen.takenMs)}};
    summary.columns << Column{u"assignor"_s, Text::tr("Assignor")} << Column{u"coordinator"_s, Text::tr("Coordinator")};
    summary.rows.first().cells << optionalCell(group->assignor)
                               << (group->coordinator < 0 ? operations::nullCell() : idCell(group->coordinator));
    operations::Answer answer{{{u"group"_s, Text::tr("Group"), summary, {}, true},
                               partitionSection(*group, seen.takenMs),
                               memberSection(*group)}};
    answer.ok = !lacksLag(*group);
    if (group->type.toLower() == u"streams")
        answer.sections.append({u"topology"_s,
                                Text::tr("Topology"),
                                topologyTable(*group),
                                {},
                                false,
                                Text::tr("The group has no topology yet.")});
    if (const QString note = lagNote(*group); !note.isEmpty())
        answer.notes.append(note);
    for (const auto& each : group->partitions)
        if (each.deletedUnread > 0) {
            answer.notes.append(Text::tr("Messages of %1 were deleted before the group read them.")
                                    .arg(client::partitionName(each.partition)));
            break;
        }
    if (group->lag > 0)
        answer.notes.append(trendNote());
    return answer;
}

} // namespace

void declareGroupQueries(operations::Registry& registry) {
    registry.add({
        .id = u"group list"_s,
        .title = Text::tr("List groups with their lag"),
        .description = Text::tr(
            "The lag is the number of messages that a group can still read. Behind is the age of the oldest of them."),
        .parameters = {{.name = u"pattern"_s,
                        .help = Text::tr("List only the groups that match. * stands for any text."),
                        .positional = true}},
        .examples = {{}, {u"billing*"_s}},
        .query = listGroups,
    });
    registry.add({
        .id = u"group describe"_s,
        .title = Text::tr("Show a group's offsets, lag and members"),
        .parameters = {{.name = u"group"_s,
                        .help = Text::tr("The group."),
                        .positional = true,
                        .required = true,
                        .completion = operations::Parameter::Names::Groups}},
        .examples = {{u"billing"_s}},
        .query = describeGroup,
    });
}

} // namespace models::groups
