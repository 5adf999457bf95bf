#include "models/formats/import_console.h"

#include "models/formats/text.h"

#include <QRegularExpression>
#include <algorithm>

namespace models::formats {

namespace {

using PartRole = ImportColumn::Role;

/// Patterns see only this much of a line, which bounds their running time.
constexpr std::size_t kMatchedBytesMax = 2000;

bool lineMatches(std::string_view line, const QRegularExpression& pattern) {
    const auto begin = line.substr(0, kMatchedBytesMax);
    return pattern.match(QString::fromLatin1(begin.data(), static_cast<qsizetype>(begin.size()))).hasMatch();
}

/// The console consumer's last words go to standard error, which is often redirected as well.
bool isConsoleSummary(std::string_view line) {
    return line.starts_with("Processed a total of ") && line.ends_with(" messages");
}

SampleLines messageLines(SampleLines lines) {
    std::erase_if(lines, [](std::string_view line) { return line.empty() || isConsoleSummary(line); });
    return lines;
}

struct ConsoleLine {
    bool labelled = false;
    qint64 timestampMs = client::kUnknown;
    int partition = -1;
    QByteArrayList parts; ///< after the labels
};

ConsoleLine splitConsoleLine(std::string_view text) {
    static const QRegularExpression label(QStringLiteral(
        R"(^(?:NO_TIMESTAMP|(?:CreateTime|LogAppendTime|Partition|Offset|Delivery|Epoch):(?:-?\d{1,18}|NOT_PRESENT))$)"));
    ConsoleLine line;
    line.parts = QByteArray(text.data(), static_cast<qsizetype>(text.size())).split('\t');
    while (line.parts.size() > 1 && lineMatches(viewOfBytes(line.parts.first()), label)) {
        const QByteArray part = line.parts.takeFirst();
        const QByteArray number = part.mid(part.indexOf(':') + 1);
        if (part.contains("Time:"))
            line.timestampMs = std::max<qint64>(number.toLongLong(), client::kUnknown);
        else if (part.startsWith("Partition:"))
            line.partition = std::max(number.toInt(), -1);
        line.labelled = true;
    }
    return line;
}

/// Parses "name:value,name:value". A comma that no name follows belongs to the value before it.
std::expected<QList<client::Header>, QString> consoleHeaders(const QByteArray& text, QStringList& caveats) {
    static const QRegularExpression named(QStringLiteral(R"(^[\w.\-/@$]+:)"));
    QList<client::Header> headers;
    if (text == "NO_HEADERS")
        return headers;
    for (const auto& piece : text.split(',')) {
        const auto colon = piece.indexOf(':');
        if (lineMatches(viewOfBytes(piece), named)) {
            headers.append({piece.left(colon), piece.mid(colon + 1)});
        } else if (headers.isEmpty()) {
            return std::unexpected(Text::tr("Its headers are not NAME:VALUE, separated by commas."));
        } else {
            *headers.last().value += ',' + piece;
            caveats.append(Text::tr("Some headers contain commas, which the console consumer also puts between "
                                    "headers. Check that they were split correctly."));
        }
    }
    for (auto& header : headers)
        if (*header.value == "null")
            header.value.reset();
    return headers;
}

QString exportAsJson() {
    return Text::tr("Export with samsa search, kcat -J or the tool's JSON output instead");
}

/// Whether the line is a key, a separator and a JSON object. The key is a JSON value or has no spaces.
bool isKeyedJson(std::string_view line) {
    constexpr int kAttemptsMax = 8;
    if (!withoutBlanks(line).ends_with('}') || isJson(line))
        return false;
    auto brace = line.find('{', 1);
    for (int attempt = 0; attempt < kAttemptsMax && brace != std::string_view::npos;
         ++attempt, brace = line.find('{', brace + 1)) {
        const auto separator = line.find_last_not_of(' ', brace - 1);
        if (separator == std::string_view::npos ||
            std::string_view("\t:#|;,=-").find(line[separator]) == std::string_view::npos)
            continue;
        const auto key = withoutBlanks(line.substr(0, separator));
        const bool jsonKey = key.starts_with('{') || key.starts_with('[') || key.starts_with('"');
        const bool plausible =
            jsonKey ? line[separator] != ',' && isJson(key) : key.find(' ') == std::string_view::npos;
        if (plausible && isJson(line.substr(brace)))
            return true;
    }
    return false;
}

/// The reason to refuse JSON that follows a comment or other text.
QString whyJsonAfterText(const SampleLines& lines) {
    static const QRegularExpression comment(QStringLiteral(R"(^\s*(?://|/\*|\*|#|--))")),
        opening(QStringLiteral(R"(^(?:\[|\{|\[\s*\{)\s*$)"));
    const auto first = std::ranges::find_if(lines, [](std::string_view line) { return !line.empty(); });
    bool onlyComments = true;
    for (auto line = first; line != lines.end(); ++line) {
        const bool begins = line->starts_with("{\"") || line->starts_with("[{");
        if (lineMatches(*line, opening) || (onlyComments && begins))
            return Text::tr("JSON begins in line %1, but line %2 is not JSON: remove the text in front of the JSON")
                .arg(line - lines.begin() + 1)
                .arg(first - lines.begin() + 1);
        onlyComments = onlyComments && (line->empty() || lineMatches(*line, comment));
    }
    return {};
}

} // namespace

std::optional<Detection> detectConsoleConsumer(const SampleLines& lines) {
    static const QRegularExpression begins(
        QStringLiteral(R"(^(?:NO_TIMESTAMP|(?:CreateTime|LogAppendTime|Partition|Offset):-?\d+)\D|^NO_HEADERS\t)"));
    const auto sample = messageLines(lines);
    const auto count = std::ranges::count_if(sample, [](std::string_view line) { return lineMatches(line, begins); });
    if (count == 0 || (!lineMatches(sample.front(), begins) && 2 * count < std::ssize(sample)))
        return std::nullopt;
    const auto refuse = [](const QString& why) {
        return Detection(std::unexpect,
                         Text::tr("this is output of Kafka's console consumer, but %1. %2").arg(why, exportAsJson()));
    };
    qsizetype parts = 0;
    bool noHeaders = false, colons = true;
    for (const auto text : sample) {
        const auto line = splitConsoleLine(text);
        if (!line.labelled)
            continue;
        parts = parts == 0 ? line.parts.size() : std::min(parts, line.parts.size());
        noHeaders = noHeaders || line.parts.first() == "NO_HEADERS";
        colons = colons && line.parts.first().contains(':') && !isJson(viewOfBytes(line.parts.first()));
    }
    if (parts == 0)
        return refuse(Text::tr("it can be read only with print.timestamp=true and the default separators"));
    if (parts > 3 || (parts == 1 && noHeaders) || (parts == 3 && !noHeaders && !colons) ||
        (parts == 2 && !noHeaders && colons))
        return refuse(Text::tr("its headers, keys and values cannot be told apart"));
    ImportFormat format;
    format.content = ImportFormat::Content::Console;
    format.name = Text::tr("Kafka's console consumer");
    if (parts == 3 || (parts == 2 && noHeaders))
        format.columns.append({{}, PartRole::Headers});
    if (format.columns.size() + 1 < parts)
        format.columns.append({{}, PartRole::Key});
    format.columns.append({{}, PartRole::Value});
    return format;
}

MessageRead messageOfConsoleLine(std::string_view text, const ImportFormat& format, QStringList& caveats) {
    if (isConsoleSummary(text))
        return std::nullopt;
    const auto line = splitConsoleLine(text);
    if (!line.labelled || line.parts.size() != format.columns.size())
        return std::unexpected(
            Text::tr("It differs from the console consumer's other lines, probably because a message "
                     "contains a line break or a tab. %1.")
                .arg(exportAsJson()));
    client::Record record;
    record.partition = line.partition;
    record.timestampMs = line.timestampMs;
    for (qsizetype i = 0; i < line.parts.size(); ++i) {
        const PartRole role = format.columns[i].role;
        if (role == PartRole::Headers)
            record.headers = TRY(consoleHeaders(line.parts[i], caveats));
        else if (line.parts[i] != "null")
            (role == PartRole::Key ? record.key : record.value) = line.parts[i];
    }
    if (!record.value)
        caveats.append(Text::tr("The console consumer prints both a tombstone and the text “null” as null. These "
                                "messages are sent as tombstones."));
    return record;
}

QString whyKeyedJson(const SampleLines& lines) {
    const auto sample = messageLines(lines);
    // A table has its header in the first line. The last four characters of a tombstone's line are "null".
    const auto keyed = std::ranges::count_if(sample, isKeyedJson);
    const auto tombstones = std::ranges::count_if(sample, [](std::string_view line) { return line.ends_with("null"); });
    if (keyed == 0 || 2 * (keyed + tombstones) <= std::ssize(sample) ||
        !(isKeyedJson(sample.front()) || sample.front().ends_with("null")))
        return {};
    return Text::tr("its lines look like keys followed by JSON values, as kcat -K, kafkactl and Kafka's console "
                    "consumer print them. %1")
        .arg(exportAsJson());
}

QString whyNotPlainText(const SampleLines& lines) {
    const auto sample = messageLines(lines);
    const auto filled = lines.size() - static_cast<std::size_t>(std::ranges::count(lines, std::string_view()));
    const auto count = [&sample](const char* pattern) {
        const QRegularExpression compiled(QLatin1String(pattern), QRegularExpression::CaseInsensitiveOption);
        return std::ranges::count_if(sample,
                                     [&compiled](std::string_view line) { return lineMatches(line, compiled); });
    };
    if (count(R"(^[\s-]*partition:\s+\d+\s*$)") > 0 && count(R"(^\s*offset:\s+\d+\s*$)") > 0)
        return Text::tr("this looks like kafkactl's YAML or kaf's text output. Export with kafkactl -o json or kaf "
                        "--output json-each-row instead");
    if (count(R"(^data:\s?\{"type":"MESSAGE")") > 0)
        return Text::tr("this is an event stream from kafka-ui's API. %1").arg(exportAsJson());
    if (count(R"(^% (?:Reached end of topic|Auto-selecting Consumer))") > 0 || sample.size() < filled ||
        2 * count(R"(^(?=.*\boffset[ :=]+\d).*(?:\bpartition[ :=]+\d|\[\d+\]|\bkey[ :=]))") > std::ssize(sample))
        return Text::tr("this looks like a consumer's output, with offsets or status lines among the values. %1")
            .arg(exportAsJson());
    if (QString why = whyJsonAfterText(lines); !why.isEmpty())
        return why;
    // URLs, times of day and the levels of logs have colons, too.
    const auto keyed =
        std::max(count(R"(^\S*#\S)") - count(R"(^\w+://)"),
                 count(R"(^(?!\S*\d\d:\d\d|(?:debug|info|warn|warning|error|critical):)[\w.\-]*:(?:[^\s/\\]|$))"));
    if (sample.size() > 1 && keyed == std::ssize(sample))
        return Text::tr("its lines look like keys followed by values, as kcat -K and kafkactl print them. %1")
            .arg(exportAsJson());
    return {};
}

} // namespace models::formats
