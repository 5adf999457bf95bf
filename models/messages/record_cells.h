#pragma once
// A message as the cells of a table: decoded, exact and not shortened. Sorting, copying and exporting use them. It may
// wait for a schema, so it runs on workers.

#include "models/messages/field_path.h"
#include "models/messages/message_export.h"
#include "models/serdes/json_value.h"

namespace models::messages {

struct Column {
    enum class Kind { Topic, Time, Partition, Offset, Size, Headers, Field, Transaction } kind = Kind::Field;
    QString title = {};
    FieldPath path = {};           ///< Of a Field. {"key"} and {"value"} are the whole key and value.
    QList<FieldPath> without = {}; ///< Fields that a whole value leaves out, because they have their own columns.
};

struct Cell {
    /// Unknown: the message could not be decoded, or is withheld. Json: an object or an array.
    enum class Kind { Missing, Unknown, Null, Bool, Number, Text, Json } kind = Kind::Missing;
    QString text = {};
};

class RecordCells {
public:
    /// The arguments must outlive it.
    RecordCells(const client::Record& record, const ExportedTopic& topic)
        : m_record(record)
        , m_topic(topic) {}

    [[nodiscard]] Cell at(const Column& column);
    /// The key or the value as fields. Text is a Text, and bytes in an unknown format have none.
    [[nodiscard]] const std::optional<serdes::JsonValue>& decoded(bool ofKey);
    /// The same as the tree of fields shows it, with the JSON inside its texts. It needs decoded() to have a value.
    [[nodiscard]] const serdes::JsonValue& unfolded(bool ofKey);
    /// The member or element that the tree of fields calls `name`, or null.
    [[nodiscard]] static const serdes::JsonValue* child(const serdes::JsonValue& group, const QString& name);
    /// The whole message as indented JSON.
    [[nodiscard]] QString toJson();

private:
    [[nodiscard]] Cell field(const Column& column);

    const client::Record& m_record;
    const ExportedTopic& m_topic;
    std::optional<serdes::JsonValue> m_parts[2], m_unfolded[2];
    bool m_isDecoded[2] = {false, false};
};

/// Messages of one or more topics, in the order of a list.
struct RowSet {
    QList<client::Record> records = {};
    QList<int> sources = {}; ///< For each record, an index into `topics`.
    QList<ExportedTopic> topics = {};
    [[nodiscard]] const ExportedTopic& topicOf(qsizetype row) const { return topics[sources[row]]; }
};

/// Lines of cells with tabs between them, for the clipboard. Several rows get a line of titles.
QString rowsAsText(const RowSet& rows, const QList<Column>& columns);

enum class TableFormat { Spreadsheet, JsonLines };
/// Returns the number of rows. The file is written completely or not at all.
Result<qint64> exportColumns(const RowSet& rows, const QList<Column>& chosen, const QString& path, TableFormat format,
                             JobControl& control);

} // namespace models::messages
