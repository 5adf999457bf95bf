#pragma once
// Rows of the page Dead letters: the groups, and the messages of those that are selected.

#include "models/base/snapshot_table_model.h"
#include "models/deadletters/dead_letter_analysis.h"
#include "models/replay/replay_history.h"

#include <QHash>
#include <QMap>

namespace ui::deadletters {

/// When which message was sent back.
class SentMarks {
public:
    /// The newest first, as sentBackFrom() has them.
    explicit SentMarks(const QList<models::replay::SentBack>& sent = {});
    /// -1 = it was not. A topic that was made anew has other messages at the same offsets: older than them is no mark.
    [[nodiscard]] qint64 whenMs(const models::deadletters::Letter& letter) const;

private:
    struct Mark {
        qint64 first = 0;
        qint64 whenMs = -1;
        qint64 latestTimestampMs = -1; ///< A newer message has only reused the offset.
    };
    QHash<int, QMap<qint64, Mark>> m_sent; ///< by partition, and by the offset before which it ends; none overlap
};

struct GroupRow {
    int index = 0; ///< of Letters::groups
    models::deadletters::LetterGroup group;
    qint64 sent = 0;
    bool operator==(const GroupRow&) const = default;
};

class GroupTable : public models::SnapshotTableModel<GroupRow> {
    Q_OBJECT
public:
    enum Column { ExceptionColumn, TopicColumn, ConsumerColumn, CountColumn, SentColumn, FirstColumn, LastColumn };
    explicit GroupTable(QObject* parent);

protected:
    [[nodiscard]] QString keyOf(const GroupRow& row) const override { return QString::number(row.index); }
};

struct LetterRow {
    models::deadletters::Letter letter;
    qint64 sentMs = -1;
    bool operator==(const LetterRow&) const = default;
};

class LetterTable : public models::SnapshotTableModel<LetterRow> {
    Q_OBJECT
public:
    enum Column {
        PartitionColumn,
        OffsetColumn,
        TimeColumn,
        FromPartitionColumn,
        FromOffsetColumn,
        KeyColumn,
        ValueColumn,
        MessageColumn,
        SentColumn,
        MaskColumn
    };
    explicit LetterTable(QObject* parent);
    /// "0:17"
    [[nodiscard]] static QString keyOf(const models::deadletters::Letter& letter);

protected:
    [[nodiscard]] QString keyOf(const LetterRow& row) const override { return keyOf(row.letter); }
};

} // namespace ui::deadletters
