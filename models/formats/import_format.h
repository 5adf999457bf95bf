#pragma once
// Detects the format of a file with messages and reads its messages. A file that looks like a table or like another
// tool's export is read as one or refused with the reason; it never falls back to plain values. Workers only:
// recognise() reads the beginning of the file.

#include "models/client/kafka_types.h"
#include "models/formats/import_options.h"
#include "models/formats/import_units.h"
#include "models/formats/json_message.h"

#include <QStringList>

namespace models::formats {

/// Who wrote a JSON value, judging by its fields.
enum class JsonShape {
    Value, ///< it is not a message, but a value by itself
    Own,
    Kcat,
    KafkaUi,
    RedpandaConsole,
    Akhq,
    Rpk,
    Kaf,
    Kafkactl,
    OtherTool,
};

/// A column of a table, or an unlabelled part of a line from Kafka's console consumer.
struct ImportColumn {
    enum class Role {
        Other,
        Key,
        Value,
        Headers,
        Time,
        Partition,
        Offset,
        KeyEncoding,
        ValueEncoding,
        Transaction,
        Ignored
    };
    QString name; ///< unique within the table
    Role role = Role::Other;
    bool unnamed = false; ///< its header cell is empty, and `name` is its position
    bool operator==(const ImportColumn&) const = default;
};

struct ImportFormat {
    enum class Content { Own, Tool, Json, Cells, Text, Console } content = Content::Own;
    Framing framing = Framing::Lines;
    JsonShape shape = JsonShape::Own; ///< of Tool
    char separator = ',';
    QList<ImportColumn> columns; ///< of Rows and Console
    bool spaced = false;         ///< of Rows: cells are padded with spaces
    int headerRow = 0;           ///< of Rows, from 1 on
    QString name;                ///< translated: "kcat -J", "JSON list", "semicolon-separated values, gzip"
    bool hasStoredBytes = false; ///< It is an export with the exact bytes of its messages, so it is not encoded.
    QString textEncoding;        ///< The user's choice, as in ImportOptions.
    bool hasRawBytes = false;    ///< Its lines hold the bytes of messages as they are, so they need not be UTF-8.
    bool operator==(const ImportFormat&) const = default;
};

/// A format, or the translated reason why the file is refused.
using Detection = std::expected<ImportFormat, QString>;
/// A message; none for a blank line or a header; or a translated sentence without the number of the line.
using MessageRead = std::expected<std::optional<client::Record>, QString>;

/// Unsupported: the file is something else or cannot be read faithfully, and the error says why. Storage: it cannot be
/// read at all.
Result<ImportFormat> recognise(const QString& path, const ImportOptions& options = {});

/// Reads one unit of the file. The message's partition is -1 unless the file names one. Where the file is ambiguous, a
/// sentence that says how it was read is added to `caveats`, once.
MessageRead messageOf(const ImportUnit& unit, const ImportFormat& format, QStringList& caveats, ExportNotes& notes);

} // namespace models::formats
