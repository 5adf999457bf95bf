#include "models/messages/json_lines.h"

#include "models/serdes/json_reader.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <charconv>
#include <simdjson.h>

namespace models::messages {
namespace {

void appendNumber(std::string& to, std::int64_t number) {
    char digits[24];
    const auto end = std::to_chars(digits, digits + sizeof digits, number).ptr;
    to.append(digits, static_cast<std::size_t>(end - digits));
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

/// Null has no data; an empty one has.
std::string_view viewOf(const std::optional<QByteArray>& bytes) {
    return bytes ? std::string_view(bytes->constData(), static_cast<std::size_t>(bytes->size())) : std::string_view();
}

} // namespace

const char* idOf(wire::TransactionState transaction) {
    switch (transaction) {
    case wire::TransactionState::Aborted:
        return "aborted";
    case wire::TransactionState::Open:
        return "open";
    case wire::TransactionState::Settled:
        break;
    }
    return "";
}

const MessageView& MessageView::assign(const wire::ScanBatch& batch, const wire::RawRecord& record) {
    headers.clear();
    *this = {topic, batch.partition, record.offset, record.timestampMs, record.key, record.value, std::move(headers)};
    transaction = batch.transaction;
    wire::HeaderCursor cursor(record);
    for (serdes::HeaderView header; cursor.next(header.name, header.value);)
        headers.push_back(header);
    return *this;
}

const MessageView& MessageView::assign(const client::Record& record) {
    *this = {topic, record.partition, record.offset, record.timestampMs, viewOf(record.key), viewOf(record.value)};
    mask = record.mask.get();
    for (const auto& header : record.headers)
        headers.push_back(
            {{header.name.constData(), static_cast<std::size_t>(header.name.size())}, viewOf(header.value)});
    return *this;
}

void appendJsonLine(std::string& to, const MessageView& message) {
    appendJsonText(to += "{\"topic\":", message.topic);
    appendNumber(to += ",\"partition\":", message.partition);
    appendNumber(to += ",\"offset\":", message.offset);
    appendNumber(to += ",\"timestamp\":", message.timestampMs);
    if (message.transaction != wire::TransactionState::Settled)
        appendJsonText(to += ",\"transaction\":", idOf(message.transaction));
    if (message.isWithheld()) { // A null value would read as a tombstone.
        appendJsonText(to += ",\"withheld\":", message.mask->withheld.toStdString());
        to += "}\n";
        return;
    }
    appendBytes(to += ',', "key", "keyEncoding", message.key);
    to += ",\"headers\":[";
    for (const auto& header : message.headers) {
        appendBytes(to += to.back() == '[' ? "{" : ",{", "key", "keyEncoding", header.name);
        appendBytes(to += ',', "value", "encoding", header.value);
        to += '}';
    }
    appendBytes(to += "],", "value", "valueEncoding", message.value);
    if (message.mask != nullptr && !message.mask->fields.isEmpty()) {
        to += ",\"masked\":[";
        for (const auto& field : message.mask->fields)
            appendJsonText(to += to.back() == '[' ? "" : ",", field.toStdString());
        to += ']';
    }
    to += "}\n";
}

void appendJsonLine(std::string& to, std::string_view topic, const client::Record& record) {
    appendJsonLine(to, MessageView{topic}.assign(record));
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

/// Returns null if the part is left as it is.
const serdes::Decoder* decoderOfPart(const serdes::Part& part, const Decoding& decoding) {
    constexpr std::size_t kTellingBytes = 16; // Binary formats have a control character among their first bytes.
    const auto* decoder = part.isKey ? decoding.key : decoding.value;
    if (decoder == nullptr || part.bytes.data() == nullptr)
        return nullptr;
    const auto isControl = [](unsigned char c) { return c < ' ' && c != '\n' && c != '\r' && c != '\t'; };
    const bool isKept = decoding.keepsText && decoder->choice().isAutomatic() && !part.bytes.contains('\0') &&
                        std::ranges::none_of(part.bytes.substr(0, kTellingBytes), isControl) &&
                        simdjson::validate_utf8(part.bytes.data(), part.bytes.size()) && !serdes::framingOf(part).id;
    return isKept ? nullptr : decoder;
}

QString whyUndecoded(const serdes::Reading& reading) {
    return reading.problem.isEmpty() ? QString(kUnknownFormat) : reading.problem;
}

QString appendPart(std::string& to, std::string_view name, const serdes::Part& part, const Decoding& decoding) {
    const auto* decoder = decoderOfPart(part, decoding);
    if (decoder == nullptr)
        return {};
    const std::size_t before = to.size();
    to += ",\"decoded";
    to += name;
    to += "\":";
    const auto reading = decoder->write(part, to, false, serdes::SchemaSource::Wait::Yes);
    const auto rest = part.bytes.substr(static_cast<std::size_t>(reading.begin));
    const QString doubt =
        reading.doubt.isEmpty() && reading.guessed && decoding.keepsText ? reading.title() : reading.doubt;
    if (reading.hasTree && !doubt.isEmpty())
        appendJsonText(to += name == "Key" ? ",\"keyDoubt\":" : ",\"valueDoubt\":", doubt.toStdString());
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
    QString problem = whyUndecoded(reading);
    appendJsonText(to, problem.toStdString());
    return problem;
}

} // namespace

QString appendDecoded(std::string& to, const MessageView& message, const Decoding& decoding) {
    to.resize(to.size() - 2); // the end of the object and of the line
    const QString keyProblem = appendPart(to, "Key", message.part(true), decoding);
    const QString valueProblem = appendPart(to, "Value", message.part(false), decoding);
    to += "}\n";
    return valueProblem.isEmpty() ? keyProblem : valueProblem;
}

QString appendDecoded(std::string& to, const client::Record& record, const serdes::Decoder& key,
                      const serdes::Decoder& value) {
    return appendDecoded(to, MessageView().assign(record), {&key, &value});
}

std::string_view decodedText(const serdes::Part& part, const Decoding& decoding, std::string& buffer, QString& problem,
                             bool showsGuesses) {
    const auto* decoder = decoderOfPart(part, decoding);
    if (decoder == nullptr)
        return part.bytes;
    const auto reading = decoder->write(part, buffer, false, serdes::SchemaSource::Wait::Yes);
    if (reading.guessed && !showsGuesses)
        return part.bytes;
    if (reading.hasTree && buffer.starts_with('"')) // A text alone needs no quotes.
        buffer = QJsonDocument::fromJson('[' + QByteArray::fromStdString(buffer) + ']')[0].toString().toStdString();
    if (reading.hasTree)
        return reading.guessed ? buffer += "  (" + reading.title().toStdString() + ')' : buffer;
    if (reading.format != serdes::Format::Hex)
        return part.bytes.substr(static_cast<std::size_t>(reading.begin));
    problem = whyUndecoded(reading);
    return part.bytes;
}

} // namespace models::messages
