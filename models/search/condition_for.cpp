#include "models/search/condition_for.h"

#include "models/search/decoded_fields.h"
#include "models/search/expression.h"

#include <QRegularExpression>

namespace models::search {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kEvaluatorPadding = 256;

void appendSized(QByteArray& to, const std::optional<QByteArray>& bytes) {
    quint64 zigzag = bytes ? static_cast<quint64>(bytes->size()) << 1 : 1;
    for (; zigzag >= 0x80; zigzag >>= 7)
        to += static_cast<char>((zigzag & 0x7F) | 0x80);
    to += static_cast<char>(zigzag);
    to += bytes.value_or(QByteArray());
}

/// The first of `conditions` that is valid and true of the record.
QString firstThatHolds(const QStringList& conditions, const client::Record& record,
                       const messages::ExportedTopic& topic) {
    const QByteArray padding(kEvaluatorPadding, '\0');
    const QByteArray key = record.key.value_or(QByteArray()) + padding,
                     value = record.value.value_or(QByteArray()) + padding;
    QByteArray headers;
    for (const auto& header : record.headers) {
        appendSized(headers, header.name);
        appendSized(headers, header.value);
    }
    headers += padding;
    const auto unpadded = [](const QByteArray& bytes) {
        return std::string_view(bytes.constData(), static_cast<std::size_t>(bytes.size() - kEvaluatorPadding));
    };
    wire::RawRecord raw;
    raw.key = record.key ? unpadded(key) : std::string_view();
    raw.value = record.value ? unpadded(value) : std::string_view();
    raw.headerBytes = unpadded(headers);
    raw.headerCount = static_cast<int>(record.headers.size());
    const auto orPlain = [](const std::shared_ptr<const serdes::Decoder>& decoder) {
        return decoder ? decoder : std::make_shared<const serdes::Decoder>();
    };
    const Decoders decoders{orPlain(topic.decoders.key), orPlain(topic.decoders.value),
                            std::make_shared<serdes::Unread>()};
    for (const auto& condition : conditions)
        if (const auto expression = Expression::parse(condition);
            expression && Evaluator(*expression, decoders).matches(raw, record.partition))
            return condition;
    return {};
}

} // namespace

QString conditionForField(const client::Record& record, const messages::ExportedTopic& topic,
                          const messages::FieldPath& path) {
    using messages::Cell;
    if (path == messages::FieldPath{u"key"_s})
        return conditionForKey(record, topic);
    messages::RecordCells cells(record, topic);
    const Cell cell = cells.at({.path = path});
    if (cell.kind == Cell::Kind::Missing || cell.kind == Cell::Kind::Unknown || cell.kind == Cell::Kind::Json ||
        cell.text.size() > Expression::kCharactersMax)
        return {};
    QString place = path.first();
    if (place == u"headers") {
        place += memberStep(path.value(1));
    } else {
        const serdes::JsonValue* node = &cells.unfolded(place == u"key");
        for (const auto& name : path.mid(1)) {
            const bool isElement = node->kind == serdes::JsonValue::Kind::Array;
            node = messages::RecordCells::child(*node, name);
            place += isElement ? u"[*]"_s : memberStep(QString::fromStdString(node->name));
        }
    }
    place += u" == "_s;
    if (cell.kind != Cell::Kind::Text)
        return firstThatHolds(
            {place + (cell.kind == Cell::Kind::Null ? u"null"_s : cell.text), place + serdes::inQuotes(cell.text)},
            record, topic);
    // JSON writes long numbers as text and bytes as base64, but conditions compare what the message holds.
    static const QRegularExpression digits(u"^-?[0-9.]+\\z"_s);
    QStringList conditions{place + serdes::inQuotes(cell.text)};
    if (digits.match(cell.text).hasMatch())
        conditions << place + cell.text;
    conditions << place + serdes::inQuotes(QString::fromUtf8(QByteArray::fromBase64(cell.text.toLatin1())));
    return firstThatHolds(conditions, record, topic);
}

QString conditionForKey(const client::Record& record, const messages::ExportedTopic& topic) {
    if (!record.key || record.key->size() > Expression::kCharactersMax)
        return {};
    QStringList conditions;
    if (serdes::looksLikeText(*record.key, false))
        conditions << u"key == "_s + serdes::inQuotes(QString::fromUtf8(*record.key));
    conditions << u"keyHex == "_s + serdes::inQuotes(QString::fromLatin1(record.key->toHex()));
    return firstThatHolds(conditions, record, topic);
}

} // namespace models::search
