#pragma once
// Consumer groups, their members and their partitions as rows.

#include "models/base/snapshot_table_model.h"
#include "models/diagnosis/diagnosis.h"
#include "models/diagnosis/group_status.h"
#include "models/session/snapshots.h"

namespace models::session {
class ClusterSession;
}

namespace models::groups {

struct GroupRow {
    session::Group group;
    diagnosis::GroupStatus status;
    QString headline;
    bool operator==(const GroupRow&) const = default;
};

/// Columns: id, protocol, state, members, partitions (with offsets), lag, behind (the same in time), trend (per
/// second), verdict (the status), reason (the diagnosis), assignor, coordinator. StateRole is that of the group's
/// status.
class GroupTableModel : public SnapshotTableModel<GroupRow> {
    Q_OBJECT
public:
    enum ColumnIndex {
        IdColumn,
        ProtocolColumn,
        StateColumn,
        MembersColumn,
        PartitionsColumn,
        LagColumn,
        BehindColumn,
        TrendColumn,
        VerdictColumn,
        ReasonColumn,
        AssignorColumn,
        CoordinatorColumn
    };
    explicit GroupTableModel(QObject* parent = nullptr);
    /// Shows the session's newest groups with their diagnoses.
    void show(session::ClusterSession* session);

protected:
    QString keyOf(const GroupRow& row) const override;
    static QVariant cellOf(const GroupRow& row, int column, int role); ///< any thread
};

/// Kafka's state in words: "stable", "empty", "rebalancing", ...
QString stateText(const QString& kafkaState);
/// The same, but "committing" for a group that Kafka calls empty although its offsets keep advancing.
QString stateText(const session::Group& group);
/// A member's host without the slash that Java puts before it.
QString hostText(const QString& host);
/// Formats a lag in time without its qualifier: "12 s", "3 min" or "0 s". Empty when it is unknown.
QString lagTimeText(const Figure& timeLag);

struct GroupPartitionRow {
    session::GroupPartition state;
    diagnosis::PartitionVerdict verdict;
    QString reader; ///< The member, as the diagnosis calls it.
    bool operator==(const GroupPartitionRow&) const = default;
};

/// One group's partitions. The verdict and StateRole come from the group's diagnosis, so they cannot contradict it.
class GroupPartitionTableModel : public SnapshotTableModel<GroupPartitionRow> {
    Q_OBJECT
public:
    enum ColumnIndex {
        PartitionColumn,
        VerdictColumn,
        MemberColumn,
        CommittedColumn,
        EndColumn,
        LagColumn,
        BehindColumn,
        HostColumn
    };
    explicit GroupPartitionTableModel(QObject* parent = nullptr);
    void show(const session::Group& group, const diagnosis::Diagnosis& diagnosis);

protected:
    QString keyOf(const GroupPartitionRow& row) const override;
    static QVariant cellOf(const GroupPartitionRow& row, int column, int role); ///< any thread
};

struct GroupMemberRow {
    client::GroupMember member; ///< Its ID is empty in the row for the partitions that no member owns.
    QString name;
    Figure lag = {};
    double share = -1;
    diagnosis::Cause cause = diagnosis::Cause::None;
    bool operator==(const GroupMemberRow&) const = default;
};

/// One group's members, each with its part of the lag. A row's key is the member's ID.
class GroupMemberTableModel : public SnapshotTableModel<GroupMemberRow> {
    Q_OBJECT
public:
    enum ColumnIndex {
        ClientColumn,
        BarColumn,
        LagColumn,
        ShareColumn,
        HostColumn,
        AssignmentColumn,
        MemberColumn,
        InstanceColumn
    };
    explicit GroupMemberTableModel(QObject* parent = nullptr);
    void show(const session::Group& group, const diagnosis::Diagnosis& diagnosis);

protected:
    QString keyOf(const GroupMemberRow& row) const override;
    static QVariant cellOf(const GroupMemberRow& row, int column, int role); ///< any thread
};

} // namespace models::groups
