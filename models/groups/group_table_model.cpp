#include "models/groups/group_table_model.h"

#include "models/base/doubt_role.h"
#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "models/client/admin_types.h"
#include "models/diagnosis/diagnoser.h"
#include "models/diagnosis/rare_commits.h"
#include "models/groups/text.h"
#include "models/problems/problem_log.h"
#include "models/problems/time_bounds.h"
#include "models/session/cluster_session.h"

#include <QDateTime>
#include <QMap>

namespace models::groups {

using diagnosis::Cause;
using diagnosis::Diagnosis;
using session::ClusterSession;
using session::Group;
using session::GroupPartition;

namespace {

bool isRebalancing(const QString& state) {
    return state.contains(QLatin1String("Rebalance")) || state == QLatin1String("Assigning") ||
           state == QLatin1String("Reconciling");
}

template <class Row>
Figure lagOrAgeOf(const Row& row, bool inTime) {
    return inTime ? row.timeLagFigure(QDateTime::currentMSecsSinceEpoch()) : row.lagFigure();
}

/// A cell of the column Lag, or with `inTime` of the column Behind.
template <class Row>
QVariant lagCell(const Row& row, bool inTime, int role) {
    if (role != Qt::DisplayRole && role != SortRole && role != NumberRole && role != kDoubtRole)
        return {};
    const Figure figure = lagOrAgeOf(row, inTime);
    if (role == kDoubtRole)
        return explanation(figure.certainty);
    if (role != Qt::DisplayRole)
        return figure.value;
    return figureText(figure, inTime ? lagTimeText(figure) : format::count(figure.value));
}

/// What the diagnosis adds to the group's status: the cause while it agrees with the record, and the problem's start.
QString reasonText(const Diagnosis& diagnosis, const problems::Problem* problem, qint64 nowMs) {
    constexpr qint64 kWithinDayMs = 20 * 3'600'000LL;
    if (problem == nullptr && diagnosis.cause() == Cause::None && diagnosis.partitions.isEmpty())
        return diagnosis.first().evidence; // It says why the group reads no topic.
    if (problem == nullptr || diagnosis.lag.certainty.kind == Certainty::Kind::Stale)
        return diagnosis.cause() == Cause::None ? QString() : diagnosis.headline();
    const bool agrees = problem->recoveringSinceMs == 0 && recordedCauseOf(diagnosis.progress()) == problem->cause;
    const bool beganEarlier = problem->kindBeganEarlier();
    const qint64 startMs = beganEarlier ? problems::roundedUpToMinute(problem->kindSinceMs()) : problem->kindSinceMs();
    const QString start = nowMs - startMs > kWithinDayMs ? format::dayAndClock(startMs, false)
                                                         : zone::at(startMs).toString(QStringLiteral("HH:mm"));
    const QString since =
        (beganEarlier ? Text::tr("The problem began before %1.") : Text::tr("The problem began at %1.")).arg(start);
    return agrees ? diagnosis.progress().sentence + u' ' + since : since;
}

QString assignmentText(const QList<client::TopicPartition>& partitions) {
    QMap<QString, QStringList> byTopic;
    for (const auto& partition : partitions)
        byTopic[partition.topic].append(QString::number(partition.partition));
    QStringList parts;
    for (auto it = byTopic.cbegin(); it != byTopic.cend(); ++it)
        parts.append(it.key() + u' ' + it->join(QStringLiteral(", ")));
    return parts.join(QStringLiteral("  \u00b7  "));
}

} // namespace

QString hostText(const QString& host) {
    return host.startsWith(u'/') ? host.mid(1) : host;
}

QString stateText(const QString& kafkaState) {
    if (kafkaState == QLatin1String("Stable"))
        return Text::tr("stable");
    if (kafkaState == QLatin1String("Empty"))
        return Text::tr("empty");
    if (kafkaState == QLatin1String("Dead"))
        return Text::tr("gone");
    if (kafkaState == QLatin1String("NotReady"))
        return Text::tr("not ready");
    if (isRebalancing(kafkaState))
        return Text::tr("rebalancing");
    return kafkaState.isEmpty() ? Text::tr("unknown") : kafkaState;
}

QString stateText(const Group& group) {
    const QString text = group.commitsWithoutMembers ? Text::tr("committing") : stateText(group.state);
    return group.lagCertainty.kind == Certainty::Kind::Stale ? qualifiedShort(text, group.lagCertainty) : text;
}

QString lagTimeText(const Figure& timeLag) {
    if (timeLag.value < 0)
        return {};
    // A lower bound that is only the time since Samsa began to watch does not deserve seconds.
    const bool coarse = timeLag.certainty.kind == Certainty::Kind::AtLeast && timeLag.value >= 60'000;
    const qint64 ms = timeLag.value - timeLag.value % (coarse ? 60'000 : 1000);
    return ms < 1000 ? Text::tr("0 s") : format::duration(ms);
}

GroupTableModel::GroupTableModel(QObject* parent)
    : SnapshotTableModel(
          {{QStringLiteral("id"), tr("Group")},
           {QStringLiteral("protocol"), tr("Protocol")},
           {QStringLiteral("state"), tr("State"), false, tr("The state that Kafka reports"), false},
           {QStringLiteral("members"), tr("Members"), true},
           {QStringLiteral("partitions"), tr("Partitions"), true, {}, false},
           {QStringLiteral("lag"), tr("Lag"), true, tr("Unread messages")},
           {QStringLiteral("behind"), tr("Behind"), true, tr("Age of the oldest unread message")},
           {QStringLiteral("trend"), tr("Trend"), true, tr("Change in lag, in messages per second"), false},
           {QStringLiteral("verdict"), tr("Status")},
           {QStringLiteral("reason"), tr("Diagnosis")},
           {QStringLiteral("assignor"), tr("Assignor"), false, {}, false},
           {QStringLiteral("coordinator"), tr("Coordinator"), false, {}, false}},
          parent) {
    setCellFunction(cellOf);
}

void GroupTableModel::show(ClusterSession* session) {
    if (!session->groups())
        return;
    auto* diagnoser = diagnosis::Diagnoser::of(session);
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    QList<GroupRow> all;
    all.reserve(session->groups()->groups.size());
    for (const auto& group : session->groups()->groups) {
        const auto summary = diagnoser->summary(group.id);
        const auto* problem = diagnosis::problemOf(*session, group.id);
        const bool showsError = group.error && !isAlarming(summary->cause());
        all.append({group, diagnosis::statusOf(*session, group),
                    showsError ? group.error->why : reasonText(*summary, problem, nowMs)});
    }
    setRows(all);
}

QString GroupTableModel::keyOf(const GroupRow& row) const {
    return row.group.id;
}

QVariant GroupTableModel::cellOf(const GroupRow& diagnosed, int column, int role) {
    const Group& row = diagnosed.group;
    if (role != StateRole && (column == LagColumn || column == BehindColumn))
        return lagCell(row, column == BehindColumn, role);
    switch (role) {
    case StateRole:
        return diagnosed.status.state();
    case Qt::ToolTipRole:
        if (column == VerdictColumn || column == ReasonColumn)
            return diagnosed.headline;
        return column == StateColumn && row.error ? QVariant(row.error->why) : QVariant();
    case Qt::DisplayRole:
    case SortRole:
    case NumberRole: break;
    default: return {};
    }
    const bool display = role == Qt::DisplayRole;
    const auto number = [display](auto value, const QString& text) -> QVariant { return display ? QVariant(text) : QVariant(value); };
    const auto words = [role](const QString& text) -> QVariant { return role == NumberRole ? QVariant() : QVariant(text); };
    // What could not be read is not nothing.
    const auto known = [&row](qsizetype count) { return row.error && count == 0 ? -1 : static_cast<int>(count); };
    const int members = known(row.members.size()), partitions = known(row.partitions.size());
    switch (column) {
    case IdColumn: return words(row.id);
    case ProtocolColumn:
        return words(row.type.toLower());
    case StateColumn:
        return words(stateText(row));
    case MembersColumn: return number(members, format::count(members));
    case PartitionsColumn: return number(partitions, format::count(partitions));
    case TrendColumn: {
        const QString size = format::rate(std::abs(row.lagPerSecond));
        return number(row.lagPerSecond, std::abs(row.lagPerSecond) < 0.5 ? QString() : row.lagPerSecond > 0 ? u'+' + size : QChar(0x2212) + size);
    }
    case VerdictColumn:
        return role == SortRole ? QVariant(static_cast<int>(diagnosed.status.level)) : words(diagnosed.status.label);
    case ReasonColumn:
        return words(diagnosed.headline);
    case AssignorColumn: return words(row.assignor);
    case CoordinatorColumn: return number(row.coordinator, row.coordinator < 0 ? QString() : Text::tr("broker %1").arg(row.coordinator));
    default: return {};
    }
}

GroupPartitionTableModel::GroupPartitionTableModel(QObject* parent)
    : SnapshotTableModel({{QStringLiteral("partition"), tr("Partition")},
                          {QStringLiteral("verdict"), tr("State")},
                          {QStringLiteral("member"), tr("Member")},
                          {QStringLiteral("committed"), tr("Committed"), true},
                          {QStringLiteral("end"), tr("End"), true, {}, false},
                          {QStringLiteral("lag"), tr("Lag"), true},
                          {QStringLiteral("behind"), tr("Behind"), true, tr("Age of the oldest unread message")},
                          {QStringLiteral("host"), tr("Host"), false, {}, false}},
                         parent) {
    setCellFunction(cellOf);
}

void GroupPartitionTableModel::show(const Group& group, const Diagnosis& diagnosis) {
    QHash<QString, QString> names;
    for (const auto& member : diagnosis.members)
        names.insert(member.memberId, member.name);
    const bool isShared = group.type.compare(u"share", Qt::CaseInsensitive) == 0 && !group.members.isEmpty();
    QList<GroupPartitionRow> all;
    for (const auto& each : group.partitions) {
        const auto* verdict = diagnosis.verdictOf(each.partition);
        all.append({each, verdict != nullptr ? *verdict : diagnosis::PartitionVerdict{.cause = Cause::Unknown},
                    isShared                      ? tr("shared")
                    : !each.memberId.isEmpty()    ? names.value(each.memberId, each.clientId)
                    : group.commitsWithoutMembers ? tr("not a member")
                                                  : tr("nobody")});
        const bool hasReader = isShared || !each.memberId.isEmpty() || group.commitsWithoutMembers;
        if (auto& shown = all.last().verdict; !hasReader && shown.cause == Cause::None && each.lag >= 0)
            shown.text = each.lag == 0 ? tr("nothing to read") : tr("not being read");
    }
    setRows(all);
}

QString GroupPartitionTableModel::keyOf(const GroupPartitionRow& row) const {
    return client::partitionName(row.state.partition);
}

QVariant GroupPartitionTableModel::cellOf(const GroupPartitionRow& diagnosed, int column, int role) {
    const GroupPartition& row = diagnosed.state;
    if (role != StateRole && (column == LagColumn || column == BehindColumn))
        return lagCell(row, column == BehindColumn, role);
    switch (role) {
    case StateRole:
        return row.isPastEnd && !isAlarming(diagnosed.verdict.cause) ? QStringLiteral("warning")
                                                                     : stateOf(diagnosed.verdict.cause);
    case Qt::ToolTipRole:
        return column == MemberColumn ? QVariant(row.memberId) : QVariant();
    case Qt::DisplayRole:
    case SortRole:
    case NumberRole: break;
    default: return {};
    }
    const bool display = role == Qt::DisplayRole;
    const auto number = [display](qint64 value, const QString& text) -> QVariant { return display ? QVariant(text) : QVariant(value); };
    switch (column) {
    case PartitionColumn:
        if (role == SortRole) // Partition 10 comes after partition 9.
            return QString(row.partition.topic + u' ' +
                           QString::number(row.partition.partition).rightJustified(10, u'0'));
        return display ? QVariant(client::partitionName(row.partition)) : QVariant();
    case CommittedColumn: return number(row.committed, row.committed < 0 ? tr("nothing yet") : format::count(row.committed));
    case EndColumn: return number(row.end, format::count(row.end));
    case VerdictColumn:
        if (role == SortRole)
            return static_cast<int>(diagnosed.verdict.cause);
        if (!display)
            return {};
        return row.isPastEnd && !isAlarming(diagnosed.verdict.cause) ? Text::tr("past the end")
                                                                     : diagnosed.verdict.text;
    case MemberColumn:
        return role == NumberRole ? QVariant() : QVariant(diagnosed.reader);
    case HostColumn: return role == NumberRole ? QVariant() : QVariant(hostText(row.host));
    default: return {};
    }
}

GroupMemberTableModel::GroupMemberTableModel(QObject* parent)
    : SnapshotTableModel({{QStringLiteral("client"), tr("Member")},
                          {QStringLiteral("bar"), tr("Part of the lag"), false, {}, true, true},
                          {QStringLiteral("lag"), tr("Lag"), true},
                          {QStringLiteral("share"), tr("Share"), true},
                          {QStringLiteral("host"), tr("Host")},
                          {QStringLiteral("assignment"), tr("Reads")},
                          {QStringLiteral("member"), tr("Member ID"), false, {}, false},
                          {QStringLiteral("instance"), tr("Instance"), false, {}, false}},
                         parent) {
    setCellFunction(cellOf);
}

void GroupMemberTableModel::show(const Group& group, const Diagnosis& diagnosis) {
    QList<GroupMemberRow> all;
    QHash<QString, qsizetype> rowOfMember;
    for (const auto& member : group.members) {
        rowOfMember.insert(member.memberId, all.size());
        all.append({member, member.clientId});
    }
    QHash<QString, FigureSum> lags;
    for (const auto& each : group.partitions)
        lags[each.memberId].add(each.lagFigure());
    for (const auto& each : diagnosis.members) {
        if (!rowOfMember.contains(each.memberId))
            all.emplace_back().member.assignment = each.partitions;
        auto& row = all[rowOfMember.value(each.memberId, all.size() - 1)];
        const Figure lag = lags.value(each.memberId).total();
        row = {row.member, each.name, lag, lag.value < 0 ? -1 : each.share, each.cause};
    }
    setRows(all);
}

QString GroupMemberTableModel::keyOf(const GroupMemberRow& row) const {
    return row.member.memberId.isEmpty() ? QStringLiteral("/") : row.member.memberId;
}

QVariant GroupMemberTableModel::cellOf(const GroupMemberRow& row, int column, int role) {
    if (role == StateRole)
        return stateOf(row.cause);
    if (role == kDoubtRole && column == LagColumn)
        return row.member.assignment.isEmpty() ? QString() : explanation(row.lag.certainty);
    if (role == Qt::ToolTipRole && column == ClientColumn)
        return row.member.memberId;
    if (role != Qt::DisplayRole && role != SortRole && role != NumberRole)
        return {};
    const auto words = [role](const QString& text) { return role == NumberRole ? QVariant() : QVariant(text); };
    const auto number = [role](auto value, const QString& text) {
        return role == Qt::DisplayRole ? QVariant(text) : QVariant(value);
    };
    switch (column) {
    case ClientColumn:
        return words(row.name);
    case BarColumn:
        return number(row.share, {});
    case LagColumn:
        return number(row.lag.value, figureText(row.lag, format::count(row.lag.value)));
    case ShareColumn:
        return number(row.share, row.share < 0 ? format::count(-1) : format::percent(row.share));
    case HostColumn:
        return words(hostText(row.member.host));
    case AssignmentColumn:
        return words(assignmentText(row.member.assignment));
    case MemberColumn:
        return words(row.member.memberId);
    case InstanceColumn:
        return words(row.member.instanceId);
    default:
        return {};
    }
}

} // namespace models::groups
