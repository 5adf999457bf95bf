#include "models/messages/json_lines.h"

#include "models/messages/topic_decoding.h"
#include "models/serdes/json_reader.h"

#include <QByteArray>
#include <charconv>
#include <simdjson.h>

namespace models::messages {
namespace {

void appendNumber(std::string& to, std::int64_t number) {
    char digits[24];
    const auto end = std::to_chars(digits, digits + sizeof digits, number).ptr;
    to.append(digits, end);
}

/// "name":value, and "nameEncoding" where it is needed.
void appendBytes(std::string& to, std::string_view name, std::string_view encodingName, std::string_view bytes) {
    to += '"';
    to += name;
    to += "\":";
    if (bytes.data() == nullptr) {
        to += "null";
    } else if (simdjson::validate_utf8(bytes.data(), bytes.size())) {
        appendJsonText(to, bytes);
    } else {
        const auto base64 = QByteArray::fromRawData(bytes.data(), static_cast<qsizetype>(bytes.size())).toBase64();
        to += '"';
        to.append(base64.constData(), static_cast<std::size_t>(base64.size()));
        to += "\",\"";
        to += encodingName;
        to += "\":\"base64\"";
    }
}

} // namespace

namespace {

void appendPosition(std::string& to, std::string_view topic, qint64 partition, qint64 offset, qint64 timestampMs) {
    to += "{\"topic\":";
    appendJsonText(to, topic);
    to += ",\"partition\":";
    appendNumber(to, partition);
    to += ",\"offset\":";
    appendNumber(to, offset);
    to += ",\"timestamp\":";
    appendNumber(to, timestampMs);
}

/// Up to the headers, which `headers` appends, each by giving name and value to its argument.
template <class Headers>
void appendLine(std::string& to, std::string_view topic, qint64 partition, qint64 offset, qint64 timestampMs,
                std::string_view key, std::string_view value, Headers&& headers) {
    appendPosition(to, topic, partition, offset, timestampMs);
    to += ',';
    appendBytes(to, "key", "keyEncoding", key);
    to += ",\"headers\":[";
    bool first = true;
    headers([&](std::string_view name, std::string_view content) {
        to += first ? "{" : ",{";
        first = false;
        appendBytes(to, "key", "keyEncoding", name);
        to += ',';
        appendBytes(to, "value", "encoding", content);
        to += '}';
    });
    to += "],";
    appendBytes(to, "value", "valueEncoding", value);
    to += "}\n";
}

/// Null has no data; an empty one has.
std::string_view viewOf(const std::optional<QByteArray>& bytes) {
    return bytes ? std::string_view(bytes->constData(), static_cast<std::size_t>(bytes->size())) : std::string_view();
}

} // namespace

void appendJsonLine(std::string& to, std::string_view topic, const wire::ScanBatch& batch, const wire::RawRecord& record) {
    appendLine(to, topic, batch.partition, record.offset, record.timestampMs, record.key, record.value, [&record](auto&& put) {
        wire::HeaderCursor headers(record);
        std::string_view name, value;
        while (headers.next(name, value))
            put(name, value);
    });
}

void appendJsonLine(std::string& to, std::string_view topic, const client::Record& record) {
    if (record.mask && !record.mask->withheld.isEmpty()) { // A null value would read as a tombstone.
        appendPosition(to, topic, record.partition, record.offset, record.timestampMs);
        to += ",\"withheld\":";
        appendJsonText(to, record.mask->withheld.toStdString());
        to += "}\n";
        return;
    }
    appendLine(to, topic, record.partition, record.offset, record.timestampMs, viewOf(record.key), viewOf(record.value), [&record](auto&& put) {
        for (const auto& header : record.headers)
            put({header.name.constData(), static_cast<std::size_t>(header.name.size())}, viewOf(header.value));
    });
    if (!record.mask || record.mask->fields.isEmpty())
        return;
    to.resize(to.size() - 2); // the end of the object and of the line
    to += ",\"masked\":[";
    for (const auto& field : record.mask->fields) {
        appendJsonText(to, field.toStdString());
        to += ',';
    }
    to.pop_back();
    to += "]}\n";
}

namespace {

/// On one line, and without control characters: where JSON has them, they are in its texts.
void appendJson(std::string& to, std::string_view json) {
    static constexpr char kHex[] = "0123456789abcdef";
    for (std::size_t i = 0; i < json.size(); ++i) {
        const auto c = static_cast<unsigned char>(json[i]);
        const bool second = c == 0xC2 && i + 1 < json.size() && static_cast<unsigned char>(json[i + 1]) < 0xA0;
        if (c == '\n' || c == '\r') {
            to += ' ';
        } else if (c == 0x7F || second) {
            const unsigned code = second ? static_cast<unsigned char>(json[++i]) : c;
            to += "\\u00";
            to += kHex[code >> 4];
            to += kHex[code & 15];
        } else {
            to += json[i];
        }
    }
}

QString appendPart(std::string& to, std::string_view name, const serdes::Part& part, const serdes::Decoder& decoder) {
    if (part.bytes.data() == nullptr)
        return {};
    const std::size_t before = to.size();
    to += ",\"decoded";
    to += name;
    to += "\":";
    const auto reading = decoder.write(part, to, false, serdes::SchemaSource::Wait::Yes);
    const auto rest = part.bytes.substr(static_cast<std::size_t>(reading.begin));
    if (reading.hasTree && !reading.doubt.isEmpty())
        appendJsonText(to += name == "Key" ? ",\"keyDoubt\":" : ",\"valueDoubt\":", reading.doubt.toStdString());
    if (reading.hasTree)
        return {};
    if (reading.format == serdes::Format::Json &&
        serdes::checkJson(QByteArray::fromRawData(rest.data(), static_cast<qsizetype>(rest.size())))) {
        appendJson(to, rest);
        return {};
    }
    if (reading.format != serdes::Format::Hex && serdes::isUtf8(rest)) {
        appendJsonText(to, rest);
        return {};
    }
    to.resize(before);
    to += name == "Key" ? ",\"keyProblem\":" : ",\"valueProblem\":";
    QString problem = reading.problem.isEmpty() ? QStringLiteral("The format is not known") : reading.problem;
    appendJsonText(to, problem.toStdString());
    return problem;
}

QString appendParts(std::string& to, const serdes::Part& key, const serdes::Part& value,
                    const serdes::Decoder& keyDecoder, const serdes::Decoder& valueDecoder) {
    to.resize(to.size() - 2); // the end of the object and of the line
    const QString keyProblem = appendPart(to, "Key", key, keyDecoder);
    const QString valueProblem = appendPart(to, "Value", value, valueDecoder);
    to += "}\n";
    return valueProblem.isEmpty() ? keyProblem : valueProblem;
}

} // namespace

QString appendDecoded(std::string& to, const wire::RawRecord& record, const serdes::Decoder& key,
                      const serdes::Decoder& value) {
    std::vector<serdes::HeaderView> headers;
    wire::HeaderCursor cursor(record);
    for (serdes::HeaderView header; cursor.next(header.name, header.value);)
        headers.push_back(header);
    return appendParts(to, {record.key, true, headers}, {record.value, false, headers, record.key}, key, value);
}

QString appendDecoded(std::string& to, const client::Record& record, const serdes::Decoder& key,
                      const serdes::Decoder& value) {
    const PartOf keyPart(record, true), valuePart(record, false); // they own what the parts refer to
    return appendParts(to, keyPart.part(), valuePart.part(), key, value);
}

} // namespace models::messages
