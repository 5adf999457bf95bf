#pragma once
// Topics and partitions as rows. The window and `topic list` each choose from the same columns of topics.

#include "models/base/plain_table.h"
#include "models/session/snapshots.h"
#include "models/topics/topic_use.h"

namespace models::session {
class ClusterSession;
}

namespace models::topics {

struct TopicRow {
    session::Topic topic;
    /// A part that is unknown without a reason has not been read yet, and its cell is empty.
    TopicUse use = {};
    bool operator==(const TopicRow&) const = default;
};

/// StateRole: "ok", "warning" (under-replicated), "error" (offline, unreachable or under min.insync.replicas),
/// "unknown". Internal topics have InternalRole true: a filter proxy hides them.
class TopicTableModel : public SnapshotTableModel<TopicRow> {
    Q_OBJECT
public:
    enum Role { InternalRole = FirstModelRole, TopicNameRole, UnderMinIsrRole };
    enum ColumnIndex {
        NameColumn,
        PartitionsColumn,
        ReplicasColumn,
        MessagesColumn,
        BytesColumn,
        RateColumn,
        ByteRateColumn,
        RecentColumn, ///< A picture of the rate, painted by whoever has the series.
        LastWriteColumn,
        ReadersColumn,
        FormatColumn,
        RetentionColumn,
        UnderReplicatedColumn,
        OfflineColumn,
        InternalColumn,
        StateColumn
    };
    /// In the order of ColumnIndex.
    static QList<Column> allColumns();
    /// What people and programs read in a cell. Any thread may call it.
    static PlainCell plainCell(const TopicRow& row, ColumnIndex column);

    explicit TopicTableModel(QObject* parent = nullptr);
    QHash<int, QByteArray> roleNames() const override;

    /// Shows these topics, with what is known of their use.
    void setTopics(const QList<session::Topic>& topics);
    /// These two take effect with the next setTopics(). Without `withFormats`, the formats stay as they were.
    void addUse(const QHash<QString, TopicUse>& all, bool withFormats);
    void setReaders(Readers readers) { m_readers = std::move(readers); }
    [[nodiscard]] const Readers& readers() const { return m_readers; }

protected:
    QString keyOf(const TopicRow& row) const override;
    static QVariant cellOf(const TopicRow& row, int column, int role); ///< any thread

private:
    QHash<QString, TopicUse> m_use;
    Readers m_readers;
};

/// "7 days", "7 days or 1 GiB", "compact", "compact, 1 day": how long a topic keeps its messages.
QString retentionText(const session::TopicRetention& retention);

/// One topic's partitions. Columns: partition, leader, replicas, inSync, first, next, messages, bytes, state.
class PartitionTableModel : public SnapshotTableModel<session::Partition> {
    Q_OBJECT
public:
    enum Role { LeaderRole = FirstModelRole };
    enum ColumnIndex { PartitionColumn, LeaderColumn, ReplicasColumn, InSyncColumn, FirstColumn, NextColumn, MessagesColumn, BytesColumn, StateColumn };
    explicit PartitionTableModel(session::ClusterSession* session, QObject* parent = nullptr);
    void setTopic(const QString& topic); ///< another topic's rows replace these
    [[nodiscard]] const QString& topic() const { return m_topic; }

protected:
    QString keyOf(const session::Partition& row) const override;
    static QVariant cellOf(const session::Partition& row, int column, int role); ///< any thread

private:
    void take();
    session::ClusterSession* m_session;
    QString m_topic;
};

} // namespace models::topics
