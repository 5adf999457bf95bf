#include "models/formats/import_format.h"

#include "models/base/file_text.h"
#include "models/base/format.h"
#include "models/formats/import_console.h"
#include "models/formats/import_table.h"
#include "models/formats/import_tools.h"
#include "models/formats/mask_mark.h"
#include "models/formats/text.h"
#include "models/serdes/json_text.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>
#include <algorithm>

namespace models::formats {

namespace {

constexpr std::size_t kSeenMax = 1 << 20;
constexpr int kUnitsSeen = 100;

using Content = ImportFormat::Content;

/// A file that is none of messages, by its first bytes.
QString detectForeignFormat(std::string_view begin) {
    static const std::pair<std::string_view, const char*> known[] = {
        {"PK\x03\x04",
         QT_TRANSLATE_NOOP("Replay", "a spreadsheet or an archive (ZIP): save the sheet as CSV, or unpack it")},
        {"\xD0\xCF\x11\xE0", QT_TRANSLATE_NOOP("Replay", "an old Excel file: save the sheet as CSV")},
        {"PAR1", QT_TRANSLATE_NOOP("Replay", "a Parquet file: convert it to JSON Lines")},
        {std::string_view("Obj\x01", 4), QT_TRANSLATE_NOOP("Replay", "an Avro file: convert it to JSON Lines")},
        {"%PDF", QT_TRANSLATE_NOOP("Replay", "a PDF")},
        {"SQLite format 3", QT_TRANSLATE_NOOP("Replay", "an SQLite database")},
        {"BZh", QT_TRANSLATE_NOOP("Replay", "a bzip2 archive: unpack it")},
        {std::string_view("\xFD"
                          "7zXZ\0",
                          6),
         QT_TRANSLATE_NOOP("Replay", "an xz archive: unpack it")}};
    for (const auto& [magic, what] : known)
        if (begin.starts_with(magic))
            return QCoreApplication::translate("Replay", what);
    if (begin.substr(0, 4096).contains('\0'))
        return Text::tr("not UTF-8 text; if it is text in UTF-16, choose that encoding (--encoding UTF-16LE)");
    return {};
}

ImportFormat plainLines() {
    ImportFormat format;
    format.content = Content::Text;
    format.name = Text::tr("text, one message per line");
    return format;
}

/// The first lines of `seen`, including blank ones.
SampleLines firstLines(std::string_view seen) {
    SampleLines lines;
    for (std::size_t at = 0, filled = 0; at < seen.size() && filled < kUnitsSeen;) {
        const auto end = std::min(seen.find('\n', at), seen.size());
        auto line = seen.substr(at, end - at);
        at = end + 1;
        if (line.ends_with('\r'))
            line.remove_suffix(1);
        const bool blank = withoutBlanks(line).empty() || line.starts_with("```");
        lines.push_back(blank ? std::string_view() : line);
        filled += blank ? 0 : 1;
    }
    return lines;
}

struct JsonLineCount {
    int all = 0;   ///< that are not blank
    int whole = 0; ///< that are a JSON value each
    bool firstIsWhole = false;
    [[nodiscard]] bool mostAreWhole() const { return whole > 0 && 2 * whole >= all; }
};

JsonLineCount countJsonLines(const SampleLines& lines) {
    JsonLineCount count;
    for (const auto line : lines) {
        if (line.empty())
            continue;
        const bool whole = isJson(line);
        count.firstIsWhole = count.all++ == 0 ? whole : count.firstIsWhole;
        count.whole += whole ? 1 : 0;
    }
    return count;
}

/// Whether the text begins like a log, "[INFO] started", or a header, "[id],[name]", rather than like a JSON list.
bool beginsWithLabel(std::string_view text) {
    static const QRegularExpression label(
        QStringLiteral(R"(^(?:\[[^\[\]{}"\n]*\][ :-]*)+\w|^\[(?!true|false|null)[A-Za-z_][^\[\]{}"\n]*\][,;\t|])"));
    const auto begin = text.substr(0, 500);
    return label.match(QString::fromLatin1(begin.data(), static_cast<qsizetype>(begin.size()))).hasMatch();
}

/// Of JSON. A value that is whole in its line stands for lines, unless one list is all there is; the first line of what
/// is written for people never is.
Framing framingOf(const JsonLineCount& lines, char first) {
    if (first == '[' && (lines.all == 1 || !lines.mostAreWhole()))
        return Framing::List;
    return lines.firstIsWhole || lines.mostAreWhole() || lines.all == 1 ? Framing::Lines : Framing::Values;
}

/// Decides from the first JSON values whether the file holds messages or bare values.
Detection detectJson(const QString& path, Framing framing, const ImportOptions& options) {
    std::vector<JsonShape> shapes;
    QString refusal;
    ImportUnits units(path, options.textEncoding, framing);
    ImportUnit unit;
    const bool readable = !options.valuesOnly && units.open();
    while (readable && shapes.size() < kUnitsSeen && units.text().bytesRead() <= 4 * static_cast<qint64>(kSeenMax) &&
           units.next(unit)) {
        if (unit.tooLong || !isJson(unit.text))
            continue;
        shapes.push_back(shapeOf(unit.text));
        if (shapes.size() == 1 && shapes.front() == JsonShape::Value)
            refusal = whyWrappedExport(unit.text);
    }
    if (!refusal.isEmpty())
        return std::unexpected(refusal);
    // If the first value or half of them are messages, the others are mistakes and are reported with their lines.
    const auto message = std::ranges::find_if(shapes, [](JsonShape shape) { return shape != JsonShape::Value; });
    const bool messages =
        message == shapes.begin() || 2 * std::ranges::count(shapes, JsonShape::Value) <= std::ssize(shapes);
    const bool list = framing == Framing::List, lines = framing == Framing::Lines;
    ImportFormat format;
    format.framing = framing;
    if (options.valuesOnly || !messages) {
        format.content = Content::Json;
        format.name = list    ? Text::tr("a JSON list of values")
                      : lines ? Text::tr("JSON values, one per line")
                              : Text::tr("JSON values");
    } else if (shapes.empty() || *message == JsonShape::Own) {
        format.name = list    ? Text::tr("a JSON list of messages")
                      : lines ? Text::tr("JSON messages, one per line")
                              : Text::tr("JSON messages");
    } else {
        format.content = Content::Tool;
        format.shape = *message;
        format.name = toolName(*message);
    }
    return format;
}

Detection detect(const QString& path, std::string_view seen, const ImportOptions& options) {
    const std::string_view text = withoutBlanks(seen);
    if (text.empty()) {
        ImportFormat format = plainLines();
        format.name = Text::tr("nothing");
        return format;
    }
    if (options.lines)
        return plainLines();
    // The user has said that nothing in the file is a whole message, so text that has no other format is sent as lines.
    const auto orLines = [&options](Detection found) {
        return !found && options.valuesOnly ? plainLines() : std::move(found);
    };
    const auto lines = firstLines(seen);
    if (auto console = detectConsoleConsumer(lines))
        return options.valuesOnly ? plainLines() : std::move(*console);
    const auto count = countJsonLines(lines);
    const bool json = text.starts_with('{') || (text.starts_with('[') && !beginsWithLabel(text));
    if (const QString why = whyKeyedJson(lines); !why.isEmpty() && !options.hasHeader)
        return orLines(std::unexpected(why));
    static const QRegularExpression tableName(QStringLiteral(R"(\.[ct]sv(\.gz|\.zst)?$)"),
                                              QRegularExpression::CaseInsensitiveOption);
    const bool named = options.hasHeader || tableName.match(path).hasMatch();
    if (json || (!named && count.mostAreWhole()))
        return detectJson(path, framingOf(count, text.front()), options);
    auto table = detectTable(seen, named, options);
    if (options.hasHeader)
        return std::move(*table);
    // Any text passes for a table with one column, so that proves nothing.
    if (table && *table && ((named && (*table)->columns.size() > 1) || (*table)->content == Content::Own))
        return orLines(std::move(*table));
    if (const QString why = whyNotPlainText(lines); !why.isEmpty())
        return orLines(std::unexpected(why));
    return table ? orLines(std::move(*table)) : plainLines();
}

MessageRead messageAsItIs(const ImportUnit& unit, const ImportFormat& format, QStringList& caveats,
                          ExportNotes& notes) {
    if (unit.tooLong)
        return std::unexpected(Text::tr("It is longer than %1.").arg(format::bytes(kLineBytesMax)));
    const auto text = withoutBlanks(unit.text);
    if (text.empty() || (format.content != Content::Text && text.starts_with("```"))) // the end of a Markdown block
        return std::nullopt;
    if (!format.hasRawBytes && !unit.isKnownValid && !serdes::isUtf8(unit.text))
        return std::unexpected(
            Text::tr("It is not UTF-8 text. Save the file as UTF-8, or import it with its encoding (--encoding)."));
    if (format.framing == Framing::Rows)
        return messageOfRow(unit, format, caveats, notes);
    client::Record record;
    record.partition = -1;
    switch (format.content) {
    case Content::Text:
        record.value = QByteArray(unit.text.data(), static_cast<qsizetype>(unit.text.size()));
        return record;
    case Content::Json:
        record.value = TRY(bytesOfJson(unit.text, unit.isKnownValid));
        return record;
    case Content::Console:
        return messageOfConsoleLine(unit.text, format, caveats);
    case Content::Tool:
        // kcat names the schema's ID only if it has decoded the message.
        notes.hasStoredBytes = format.shape == JsonShape::Kcat && !unit.text.contains("_schema_id\":");
        return TRY(parseToolMessage(unit.text, format.shape, caveats));
    default:
        break;
    }
    auto message = TRY(parseJsonMessage(unit.text, unit.isKnownValid));
    notes = std::move(message.notes);
    return std::move(message.record);
}

/// Whether only common names made it a message, as in a series of readings with "timestamp" and "value".
bool mayBeOrdinaryData(const client::Record& record, const ImportFormat& format) {
    if (record.key || record.partition >= 0 || !record.headers.isEmpty())
        return false;
    return format.content == Content::Own ? record.timestampMs >= 0
                                          : format.content == Content::Tool && format.shape == JsonShape::OtherTool;
}

/// The first message decides for the whole file.
bool beginsWithStoredBytes(const QString& path, const ImportFormat& format) {
    if (format.content != Content::Own && format.content != Content::Tool)
        return false;
    ImportUnits units(path, format.textEncoding, format.framing, format.separator);
    if (!units.open())
        return false;
    QStringList caveats;
    for (ImportUnit unit; units.number() < kUnitsSeen && units.next(unit);) {
        ExportNotes notes;
        if (const auto message = messageAsItIs(unit, format, caveats, notes); message && *message)
            return notes.hasStoredBytes;
    }
    return false;
}

} // namespace

Result<ImportFormat> recognise(const QString& path, const ImportOptions& options) {
    const QString what = Text::tr("read %1").arg(path);
    if (!QFileInfo(path).isFile())
        return fail(ErrorCode::Storage, what, Text::tr("there is no such file"));
    TRY(checkEncoding(options.textEncoding));
    ImportText file(path, options.textEncoding);
    std::string begin;
    if (file.open())
        while (begin.size() < kSeenMax && file.more(begin)) {
        }
    if (!file.error().isEmpty() && begin.empty())
        return fail(ErrorCode::Storage, what, file.error());
    if (const QString other = detectForeignFormat(begin); !other.isEmpty())
        return fail(ErrorCode::Unsupported, what, Text::tr("this is %1").arg(other));
    // What is cut at its end would be judged wrongly.
    std::string_view seen = begin;
    if (begin.size() >= kSeenMax && seen.rfind('\n') != std::string_view::npos)
        seen = seen.substr(0, seen.rfind('\n'));

    auto format = detect(path, seen, options);
    if (!format)
        return fail(ErrorCode::Unsupported, what,
                    Text::tr("%1. To send each line as it is, read the file as lines (--lines)").arg(format.error()));
    if (!file.form().isEmpty())
        format->name += QStringLiteral(", ") + file.form();
    format->textEncoding = options.textEncoding;
    format->hasRawBytes = options.lines || format->content == Content::Console ||
                          (format->content == Content::Tool && format->shape == JsonShape::Kcat);
    format->hasStoredBytes = beginsWithStoredBytes(path, *format);
    return std::move(*format);
}

/// An entry that is sent whole loses its mark. In another one, the mark is beside the message.
static void noteMaskMark(client::Record& record, const ImportUnit& unit, const ImportFormat& format) {
    auto entry = QByteArray::fromRawData(unit.text.data(), static_cast<qsizetype>(unit.text.size()));
    const bool isWhole = format.content == ImportFormat::Content::Json && record.value;
    if (const QStringList fields = takeMaskMark(isWhole ? *record.value : entry); !fields.isEmpty())
        record.mask = std::make_shared<const client::MaskNote>(client::MaskNote{fields});
}

MessageRead messageOf(const ImportUnit& unit, const ImportFormat& format, QStringList& caveats, ExportNotes& notes) {
    const qsizetype knownCaveats = caveats.size();
    auto message = messageAsItIs(unit, format, caveats, notes);
    if (message && *message && !(*message)->mask && format.framing != Framing::Rows)
        noteMaskMark(**message, unit, format);
    if (message && *message && mayBeOrdinaryData(**message, format)) {
        static const QString onlyValue =
            Text::tr("Entries without a key or a partition are read as whole messages, so only their value field "
                     "becomes the value. To send all their fields, read the entries as values (--values).");
        if (!caveats.contains(onlyValue))
            caveats.append(onlyValue);
    }
    if (caveats.size() > knownCaveats)
        caveats.removeDuplicates();
    return message;
}

} // namespace models::formats
