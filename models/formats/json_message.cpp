#include "models/formats/json_message.h"

#include "models/base/moment.h"
#include "models/formats/text.h"
#include "models/masking/mask_column.h"
#include "models/serdes/decode.h"
#include "models/serdes/json_reader.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QSet>
#include <algorithm>
#include <bitset>
#include <limits>
#include <simdjson.h>
#include <utility>

namespace models::formats {

namespace {

using simdjson::ondemand::json_type;
using Bytes = std::optional<QByteArray>;
template <class T>
using Read = std::expected<T, QString>;

QString notATimestamp() {
    return Text::tr("“timestamp” must be a number of milliseconds since 1970, or a time like 2026-01-31T14:05:00Z.");
}

QByteArray bytesOf(std::string_view text) {
    return {text.data(), static_cast<qsizetype>(text.size())};
}
QString shown(std::string_view text) {
    return QString::fromUtf8(bytesOf(text.substr(0, 60)));
}

/// What is no text, as it stands in the line.
bool written(simdjson::ondemand::value& value, json_type type, std::string_view& text) {
    if (type == json_type::object) {
        simdjson::ondemand::object object;
        return !value.get_object().get(object) && !object.raw_json().get(text);
    }
    if (type == json_type::array) {
        simdjson::ondemand::array array;
        return !value.get_array().get(array) && !array.raw_json().get(text);
    }
    text = value.raw_json_token();
    if (type == json_type::number) {
        double number = 0;
        return !value.get_double().get(number); // moves on
    }
    bool truth = false;
    return !value.get_bool().get(truth);
}

/// A text, null, or anything else as it is written.
Read<Bytes> field(simdjson::ondemand::value value, const QString& name) {
    json_type type;
    if (value.type().get(type))
        return std::unexpected(Text::tr("“%1” is not valid JSON.").arg(name));
    if (type == json_type::null) {
        if (value.is_null().error())
            return std::unexpected(Text::tr("“%1” is not valid JSON.").arg(name));
        return Bytes();
    }
    std::string_view text;
    if (type == json_type::string) {
        if (value.get_string().get(text))
            return std::unexpected(Text::tr("“%1” is not a valid string.").arg(name));
        return bytesOf(text);
    }
    if (!written(value, type, text))
        return std::unexpected(Text::tr("“%1” is not valid JSON.").arg(name));
    while (!text.empty() && (text.back() == ' ' || text.back() == '\t' || text.back() == '\r' || text.back() == '\n'))
        text.remove_suffix(1);
    if (text.find('\n') == std::string_view::npos)
        return bytesOf(text);
    // Written over several lines for people: a message has it in one.
    QByteArray line(static_cast<qsizetype>(text.size()), Qt::Uninitialized);
    std::size_t size = 0;
    if (simdjson::minify(text.data(), text.size(), line.data(), size))
        return bytesOf(text);
    line.truncate(static_cast<qsizetype>(size));
    return line;
}

/// Like field(), but a string keeps its quotes. jq writes null for a field that is missing, so null counts as that.
Read<Bytes> jsonAsWritten(simdjson::ondemand::value value, const QString& name) {
    json_type type;
    if (!value.type().get(type) && type == json_type::string)
        return bytesOf(withoutBlanks(value.raw_json_token()));
    return field(value, name);
}

Read<TransactionState> transactionOf(simdjson::ondemand::value value, const QString& name) {
    const Bytes text = TRY(field(value, name));
    return transactionStateOf(QString::fromUtf8(text.value_or(QByteArray())));
}

Read<QString> word(simdjson::ondemand::value value, const QString& name) {
    std::string_view text;
    if (value.get_string().get(text))
        return std::unexpected(Text::tr("“%1” must be a string.").arg(name));
    return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
}

Read<qint64> number(simdjson::ondemand::value value, const QString& name) {
    std::int64_t whole = 0;
    if (value.get_int64().get(whole))
        return std::unexpected(Text::tr("“%1” must be a whole number.").arg(name));
    return whole;
}

Read<qint64> timestamp(simdjson::ondemand::value value) {
    json_type type;
    if (value.type().get(type) || (type != json_type::string && type != json_type::number && type != json_type::null))
        return std::unexpected(notATimestamp());
    if (type == json_type::null)
        return value.is_null().error() ? Read<qint64>(std::unexpected(notATimestamp()))
                                       : Read<qint64>(client::kUnknown);
    if (type == json_type::number) {
        const auto since = number(value, QStringLiteral("timestamp"));
        if (since && *since < -1)
            return std::unexpected(Text::tr("“timestamp” is before 1970."));
        return since ? Read<qint64>(epochMs(*since)) : since;
    }
    const auto text = word(value, QStringLiteral("timestamp"));
    return text ? timestampOf(*text) : std::unexpected(text.error());
}

/// What an encoding says of the bytes: base64 is undone.
Read<Bytes> decoded(const Bytes& bytes, const QString& encoding, const QString& name) {
    if (encoding.isEmpty() || encoding == QLatin1String("text"))
        return bytes;
    if (encoding != QLatin1String("base64"))
        return std::unexpected(
            Text::tr("Unknown encoding “%1” for “%2”. Use base64, or leave it out.").arg(encoding.left(60), name));
    if (!bytes)
        return bytes;
    auto result = bytesOfBase64(*bytes);
    if (!result)
        return std::unexpected(Text::tr("“%1” is not base64.").arg(name));
    return result;
}

Read<client::Header> listedHeader(simdjson::ondemand::value value) {
    simdjson::ondemand::object object;
    if (value.get_object().get(object))
        return std::unexpected(Text::tr("A header in the list is not an object with “key” and “value”."));
    Bytes key, content;
    QString keyEncoding, encoding;
    QSet<QString> seen;
    for (auto entry : object) {
        std::string_view raw;
        if (entry.unescaped_key().get(raw))
            return std::unexpected(Text::tr("A header is not valid JSON."));
        const QString name = shown(raw);
        simdjson::ondemand::value inner;
        if (entry.value().get(inner))
            return std::unexpected(Text::tr("A header is not valid JSON."));
        if (seen.contains(name))
            return std::unexpected(Text::tr("A header has “%1” twice.").arg(name));
        seen.insert(name);
        if (name == QLatin1String("key") || name == QLatin1String("value")) {
            auto read = TRY(field(inner, name));
            (name == QLatin1String("key") ? key : content) = std::move(read);
        } else if (name == QLatin1String("keyEncoding") || name == QLatin1String("encoding")) {
            auto read = TRY(word(inner, name));
            (name == QLatin1String("keyEncoding") ? keyEncoding : encoding) = read;
        } else {
            return std::unexpected(Text::tr("“%1” is not a field of a header: it has “key” and “value”.").arg(name));
        }
    }
    if (!key)
        return std::unexpected(Text::tr("A header has no “key”."));
    auto name = decoded(key, keyEncoding, Text::tr("the key of a header"));
    auto bytes = decoded(content, encoding, Text::tr("the value of a header"));
    if (!name || !bytes)
        return std::unexpected(name ? bytes.error() : name.error());
    return client::Header{**name, *bytes};
}

Read<QList<client::Header>> headers(simdjson::ondemand::value value) {
    QList<client::Header> all;
    json_type type;
    if (value.type().get(type))
        return std::unexpected(Text::tr("“headers” is not valid JSON."));
    if (type == json_type::array) {
        simdjson::ondemand::array list;
        if (value.get_array().get(list))
            return std::unexpected(Text::tr("“headers” is not valid JSON."));
        std::optional<QByteArray> named; // kcat: names and values by turns
        for (auto entry : list) {
            simdjson::ondemand::value inner;
            json_type kind;
            if (entry.get(inner) || inner.type().get(kind))
                return std::unexpected(Text::tr("“headers” is not valid JSON."));
            if (kind == json_type::string || (kind == json_type::null && named)) {
                auto text = TRY(field(inner, QStringLiteral("headers")));
                if (named)
                    all.append({*std::exchange(named, std::nullopt), std::move(text)});
                else
                    named = std::move(text);
                continue;
            }
            auto header = TRY(listedHeader(inner));
            all.append(std::move(header));
        }
        if (named)
            return std::unexpected(Text::tr("The last header has no value."));
        return all;
    }
    simdjson::ondemand::object object;
    if (type != json_type::object || value.get_object().get(object))
        return std::unexpected(
            Text::tr("“headers” must be a list of objects with “key” and “value”, or an object of names and values."));
    for (auto entry : object) {
        std::string_view name;
        simdjson::ondemand::value inner;
        if (entry.unescaped_key().get(name) || entry.value().get(inner))
            return std::unexpected(Text::tr("“headers” is not valid JSON."));
        const QByteArray key = bytesOf(name);
        auto content = TRY(field(inner, shown(name)));
        all.append({key, std::move(content)});
    }
    return all;
}

enum class Role {
    Unknown,
    Key,
    Value,
    Headers,
    Timestamp,
    Partition,
    KeyEncoding,
    ValueEncoding,
    Topic,
    Offset,
    Masked,
    Withheld,
    Transaction,
    DecodedKey,
    DecodedValue,
    OfTrace,
    PassedOver
};

struct OwnField {
    std::string_view name;
    Role role;
    QString title = QString::fromLatin1(bytesOf(name));
};

constexpr std::size_t kOwnFieldsMax = 32;

const std::vector<OwnField>& ownFields() {
    using enum Role;
    static const std::vector<OwnField> all{
        {"topic", Topic},
        {"partition", Partition},
        {"offset", Offset},
        {"timestamp", Timestamp},
        {"key", Key},
        {"headers", Headers},
        {"value", Value},
        {"keyEncoding", KeyEncoding},
        {"valueEncoding", ValueEncoding},
        {"decodedKey", DecodedKey},
        {"decodedValue", DecodedValue},
        {"transaction", Transaction},
        {"masked", Masked},
        {masking::kMaskColumn.data(), Masked},
        {"withheld", Withheld},
        {"keyDoubt", PassedOver},
        {"valueDoubt", PassedOver},
        {"keyProblem", PassedOver},
        {"valueProblem", PassedOver},
        {"matched", OfTrace},
        {"step", OfTrace},
        {"sentAt", OfTrace},
        {"sentFrom", OfTrace},
        {"inferred", OfTrace},
        {"sentBackAt", OfTrace},
    };
    return all;
}

Role roleOf(std::string_view name) {
    const auto found = std::ranges::find(ownFields(), name, &OwnField::name);
    return found == ownFields().end() ? Role::Unknown : found->role;
}

QString notAField(const QString& name) {
    return Text::tr("“%1” is not a field of a message. Fields are key, value, headers, timestamp, partition, "
                    "keyEncoding and valueEncoding.")
        .arg(name);
}

/// One field of the line into the message; empty = fine.
QString take(JsonMessage& message, QString& keyEncoding, QString& valueEncoding, const QString& name, Role role,
             simdjson::ondemand::value value) {
    auto& [record, notes] = message;
    const auto put = [](auto read, auto& into) {
        if (!read)
            return read.error();
        into = std::move(*read);
        return QString();
    };
    switch (role) {
    case Role::Key:
        return put(field(value, name), record.key);
    case Role::Value:
        return put(field(value, name), record.value);
    case Role::Headers:
        return put(headers(value), record.headers);
    case Role::Timestamp:
        return put(timestamp(value), record.timestampMs);
    case Role::KeyEncoding:
        return put(word(value, name), keyEncoding);
    case Role::ValueEncoding:
        return put(word(value, name), valueEncoding);
    case Role::Partition: {
        const auto requested = number(value, name);
        if (!requested)
            return requested.error();
        if (*requested < -1 || *requested > std::numeric_limits<int>::max())
            return Text::tr("“partition” is out of range.");
        record.partition = static_cast<int>(*requested);
        return {};
    }
    case Role::Topic:
        return put(word(value, name), notes.topic);
    case Role::Transaction:
        return put(transactionOf(value, name), notes.transaction);
    case Role::DecodedKey:
        return put(jsonAsWritten(value, name), notes.decodedKey);
    case Role::DecodedValue:
        if (QString problem = put(jsonAsWritten(value, name), notes.decodedValue); !problem.isEmpty())
            return problem;
        notes.decodedValue = notes.decodedValue.value_or("null"); // It may be an edit, unlike a missing field.
        return {};
    case Role::Offset: {
        const auto read = number(value, name);
        return read ? QString() : read.error();
    }
    case Role::Masked: {
        client::MaskNote note;
        const auto list = field(value, name).value_or(std::nullopt).value_or(QByteArray());
        for (const auto& each : QJsonDocument::fromJson(list).array())
            note.fields.append(each.toString());
        if (!list.isEmpty() && !list.startsWith('['))
            note.fields = QString::fromUtf8(list).split(QStringLiteral(", "));
        record.mask = std::make_shared<const client::MaskNote>(note);
        return {};
    }
    case Role::Withheld:
        return Text::tr("This message was withheld by masking, so the file does not have its content.");
    case Role::OfTrace:
    case Role::PassedOver:
        return {};
    case Role::Unknown:
        break;
    }
    return notAField(name);
}

/// simdjson is several times faster than serdes::checkJson(), but it also refuses huge numbers and bytes that are not
/// UTF-8. So only its approval counts.
bool passesQuickCheck(std::string_view text) {
    constexpr std::size_t kBytesMax = 1 << 20, kLevelsMax = 100;
    thread_local simdjson::dom::parser parser(kBytesMax);
    if (!text.starts_with('{') || text.size() > kBytesMax) // Newer versions would skip a byte order mark.
        return false;
    if (parser.max_depth() != kLevelsMax && parser.allocate(text.size(), kLevelsMax) != simdjson::SUCCESS)
        return false;
    return parser.parse(text.data(), text.size()).error() == simdjson::SUCCESS;
}

Read<void> requireJson(std::string_view text) {
    QString problem;
    if (passesQuickCheck(text) || serdes::checkJson(serdes::asByteArray(text), &problem))
        return {};
    return std::unexpected(problem.isEmpty() ? Text::tr("It is not valid JSON.")
                                             : Text::tr("It is not valid JSON: %1.").arg(problem));
}

bool appendField(JsonFields& fields, QByteArray name, simdjson::ondemand::value value) {
    using Kind = JsonField::Kind;
    json_type type;
    if (value.type().get(type))
        return false;
    auto bytes = field(value, {});
    const Kind kind = !bytes                      ? Kind::Invalid
                      : type == json_type::null   ? Kind::Null
                      : type == json_type::string ? Kind::String
                      : type == json_type::object ? Kind::Object
                      : type == json_type::array  ? Kind::Array
                                                  : Kind::Scalar;
    fields.append({std::move(name), kind, std::move(bytes).value_or(std::nullopt)});
    return true;
}

} // namespace

std::expected<TransactionState, QString> transactionStateOf(const QString& word) {
    if (word.isEmpty() || word == u"committed")
        return TransactionState::Committed;
    if (word == u"aborted")
        return TransactionState::Aborted;
    if (word == u"open")
        return TransactionState::Open;
    return std::unexpected(Text::tr("“transaction” must be committed, aborted or open."));
}

std::string_view withoutBlanks(std::string_view text) {
    const auto first = text.find_first_not_of(" \t\r\n");
    return first == std::string_view::npos ? std::string_view()
                                           : text.substr(first, text.find_last_not_of(" \t\r\n") - first + 1);
}

std::expected<qint64, QString> timestampOf(const QString& text) {
    static const QRegularExpression dated(
        QStringLiteral("^\\s*\\d+(\\.\\d+)?\\s*$|\\d{4}")); // "2 h ago" is another time each time the file is read
    const auto when = dated.match(text).hasMatch() ? parseMoment(text) : std::unexpected(Error());
    return when ? std::expected<qint64, QString>(*when) : std::unexpected(notATimestamp());
}

bool isJson(std::string_view text) {
    return passesQuickCheck(text) || serdes::checkJson(serdes::asByteArray(text));
}

std::optional<QByteArray> bytesOfBase64(const QByteArray& text) {
    const auto result = QByteArray::fromBase64Encoding(text, QByteArray::AbortOnBase64DecodingErrors);
    return result ? std::optional(*result) : std::nullopt;
}

std::optional<JsonFields> fieldsOfJson(std::string_view json) {
    thread_local simdjson::ondemand::parser parser;
    const simdjson::padded_string padded(json);
    simdjson::ondemand::document document;
    if (!isJson(json) || parser.iterate(padded).get(document))
        return std::nullopt;
    JsonFields fields;
    simdjson::ondemand::value value;
    if (withoutBlanks(json).starts_with('[')) {
        simdjson::ondemand::array list;
        if (document.get_array().get(list))
            return std::nullopt;
        for (auto entry : list)
            if (entry.get(value) || !appendField(fields, {}, value))
                return std::nullopt;
        return fields;
    }
    simdjson::ondemand::object object;
    if (document.get_object().get(object))
        return std::nullopt;
    for (auto entry : object) {
        std::string_view name;
        if (entry.unescaped_key().get(name) || entry.value().get(value) || !appendField(fields, bytesOf(name), value))
            return std::nullopt;
    }
    return fields;
}

bool hasOwnFields(const JsonFields& fields) {
    const auto has = [&fields](Role role) {
        return std::ranges::any_of(fields,
                                   [role](const JsonField& each) { return roleOf(viewOfBytes(each.name)) == role; });
    };
    const bool hasOtherTransaction = std::ranges::any_of(fields, [](const JsonField& each) {
        return each.name == "transaction" && !transactionStateOf(QString::fromUtf8(each.bytes.value_or(QByteArray())));
    });
    if (hasOtherTransaction || (has(Role::Transaction) && !has(Role::Key) && !has(Role::Offset)))
        return false; // Ordinary data has a "transaction", too.
    return (has(Role::Value) || (has(Role::Withheld) && has(Role::Offset))) && !has(Role::Unknown) &&
           (!has(Role::OfTrace) || (has(Role::Topic) && has(Role::Offset))); // Ordinary data has a "step", too.
}

std::expected<std::optional<QByteArray>, QString> bytesOfJson(std::string_view json, bool isKnownValid) {
    if (!isKnownValid)
        TRY(requireJson(json));
    const std::string_view inside = withoutBlanks(json);
    if (inside == "null")
        return std::nullopt;
    if (inside.find('\n') == std::string_view::npos && inside.front() != '"')
        return bytesOf(inside);
    // As the only element of a list, so that one way reads objects, texts and numbers.
    thread_local simdjson::ondemand::parser parser;
    const simdjson::padded_string padded('[' + std::string(inside) + ']');
    simdjson::ondemand::document document;
    simdjson::ondemand::array list;
    if (parser.iterate(padded).get(document) || document.get_array().get(list))
        return std::unexpected(Text::tr("It is not valid JSON."));
    for (auto entry : list) {
        simdjson::ondemand::value value;
        if (!entry.get(value))
            return field(value, Text::tr("the value"));
    }
    return std::unexpected(Text::tr("It is not valid JSON."));
}

namespace {

/// The name of the object's field that differs from `name` only in case, unless there are several.
std::optional<std::string> onlyNameInOtherCase(simdjson::ondemand::object& object, const QString& name) {
    std::optional<std::string> found;
    if (object.reset().error())
        return std::nullopt;
    for (auto entry : object) {
        std::string_view each;
        if (entry.unescaped_key().get(each))
            return std::nullopt;
        if (name.compare(QString::fromUtf8(bytesOf(each)), Qt::CaseInsensitive) != 0)
            continue;
        if (found)
            return std::nullopt;
        found = each;
    }
    return found;
}

} // namespace

std::optional<QByteArray> fieldOfJson(std::string_view json, const QString& path) {
    thread_local simdjson::ondemand::parser parser;
    const simdjson::padded_string padded(json);
    simdjson::ondemand::document document;
    simdjson::ondemand::value at;
    const auto open = [&] { return !parser.iterate(padded).get(document) && !document.get_value().get(at); };
    const auto down = [&at](const QString& name) {
        simdjson::ondemand::object object;
        if (at.get_object().get(object))
            return false;
        if (!object.find_field_unordered(name.toStdString()).get(at))
            return true;
        const auto other = onlyNameInOtherCase(object, name);
        return other && !object.reset().error() && !object.find_field_unordered(*other).get(at);
    };
    bool found = open() && down(path); // a name may have points in it
    if (!found && path.contains(u'.') && open()) {
        found = true;
        for (const auto& name : path.split(u'.'))
            found = found && down(name);
    }
    return found ? field(at, path).value_or(std::nullopt) : std::nullopt;
}

std::expected<JsonMessage, QString> parseJsonMessage(std::string_view line, bool isKnownValid) {
    if (!isKnownValid) // The reader below looks only where it is asked to.
        TRY(requireJson(line));
    thread_local simdjson::ondemand::parser parser;
    const simdjson::padded_string padded(line);
    simdjson::ondemand::document document;
    simdjson::ondemand::object object;
    if (parser.iterate(padded).get(document) || document.get_object().get(object))
        return std::unexpected(Text::tr("It is not a JSON object in UTF-8."));
    JsonMessage message;
    auto& record = message.record;
    record.partition = -1;
    QString keyEncoding, valueEncoding;
    std::bitset<kOwnFieldsMax> seen;
    bool hasValue = false, isValueString = false, hasOffset = false;
    for (auto entry : object) {
        std::string_view raw;
        simdjson::ondemand::value value;
        if (entry.unescaped_key().get(raw))
            return std::unexpected(Text::tr("It is not valid JSON."));
        const auto known = std::ranges::find(ownFields(), raw, &OwnField::name);
        if (known == ownFields().end())
            return std::unexpected(notAField(shown(raw)));
        const QString& name = known->title;
        const Role role = known->role;
        if (entry.value().get(value))
            return std::unexpected(Text::tr("“%1” is not valid JSON.").arg(name));
        const auto index = static_cast<std::size_t>(known - ownFields().begin());
        if (seen.test(index))
            return std::unexpected(Text::tr("It has “%1” twice.").arg(name));
        seen.set(index);
        isValueString = isValueString || (role == Role::Value && value.raw_json_token().starts_with('"'));
        hasOffset = hasOffset || role == Role::Offset;
        if (const QString problem = take(message, keyEncoding, valueEncoding, name, role, value); !problem.isEmpty())
            return std::unexpected(problem);
        hasValue = hasValue || role == Role::Value;
    }
    if (!hasValue)
        return std::unexpected(Text::tr("It has no “value”; null writes a tombstone."));
    auto key = TRY(decoded(record.key, keyEncoding, QStringLiteral("key")));
    auto value = TRY(decoded(record.value, valueEncoding, QStringLiteral("value")));
    record.key = std::move(key);
    record.value = std::move(value);
    message.notes.hasStoredBytes = (hasOffset || !valueEncoding.isEmpty()) && (isValueString || !record.value);
    return message;
}

} // namespace models::formats
