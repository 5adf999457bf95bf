#include "models/connect/failure_trace.h"

#include "models/connect/text.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace models::connect {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kSchemaIdBytes = 5;

/// Qt accepts a raw line break or tab inside a string, and Connect's parser does not.
bool hasControlInString(QByteArrayView json) {
    bool isInString = false;
    for (qsizetype i = 0; i < json.size(); ++i) {
        if (isInString && static_cast<unsigned char>(json[i]) < ' ')
            return true;
        if (json[i] == '\\')
            ++i;
        else if (json[i] == '"')
            isInString = !isInString;
    }
    return false;
}

/// Returns nothing if Connect cannot parse the bytes. It accepts a lone scalar, and ignores what follows a document.
std::optional<QJsonDocument> parsedAsConnect(const QByteArray& bytes) {
    QJsonParseError error;
    QByteArray json = bytes;
    auto document = QJsonDocument::fromJson(json, &error);
    if (error.error == QJsonParseError::GarbageAtEnd) {
        json.truncate(error.offset);
        document = QJsonDocument::fromJson(json, &error);
    } else if (error.error != QJsonParseError::NoError) {
        const QByteArray start = bytes.trimmed();
        if (start.startsWith('{') || start.startsWith('['))
            return std::nullopt;
        json = start.startsWith('"') ? start : start.simplified().split(' ').first();
        document = QJsonDocument::fromJson('[' + json + ']', &error);
    }
    if (error.error != QJsonParseError::NoError || hasControlInString(json))
        return std::nullopt;
    return document;
}

} // namespace

QString withoutContent(const QString& trace) {
    static const QRegularExpression frame(uR"(^\s+(at [\w.$/<>@-]+\([\w.: $]*\)|\.\.\. \d+ more)\s*$)"_s);
    static const QRegularExpression exception(
        uR"(^\s*(Caused by: |Suppressed: )?([a-z]\w*\.)+[\w$]+(Exception|Error)(?=:|$))"_s);
    static const QRegularExpression known(
        uR"(requires "schema" and "payload"|Unknown magic byte|Converting byte\[\] to Kafka Connect data failed|Tolerance exceeded in error handler)"_s);
    const QString withheld = u"[withheld, because the topic is masked]"_s;
    QStringList lines;
    for (const auto& line : trace.split(u'\n', Qt::SkipEmptyParts)) {
        const QString name = exception.match(line).captured();
        if (line.contains(frame) || line == name) {
            lines.append(line);
        } else if (!name.isEmpty() || lines.isEmpty()) {
            QStringList kept{known.match(line).captured()};
            if (const auto read = readFailureTrace(line); read.offset >= 0)
                kept.append(
                    u"topic=%1, partition=%2, offset=%3"_s.arg(read.topic).arg(read.partition).arg(read.offset));
            kept.removeAll(QString());
            lines.append((name.isEmpty() ? name : name + u": "_s) + (kept.isEmpty() ? withheld : kept.join(u", ")));
        }
    }
    return lines.join(u'\n');
}

FailureTrace readFailureTrace(const QString& trace) {
    // "topic=orders, partition=0, offset=7", "topic 'orders' partition 0 at offset 7", "partition orders-0 at offset 7"
    static const QRegularExpression position(
        uR"re((?|topic\W{1,3}([\w.-]{1,249})\W{1,3}(?:kafka)?partition\W{1,3}(\d{1,9})\W{1,3}(?:at |and )?(?:kafka)?)re"
        uR"re(|partition ([\w.-]{1,249})-(\d{1,9}) at )offset\W{1,3}(\d{1,18}))re"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression token(u"Unrecognized token '([^'\\n]{1,256}?)(\\.\\.\\.)?'"_s);
    FailureTrace read;
    if (trace.contains(u"requires \"schema\" and \"payload\""))
        read.fault = MessageFault::NoEnvelope;
    else if (trace.contains(u"Unknown magic byte"))
        read.fault = MessageFault::NoSchemaId;
    else if (trace.contains(u"Converting byte[] to Kafka Connect data failed"))
        read.fault = MessageFault::NotJson;
    read.isAboutMessage = read.fault != MessageFault::None || trace.contains(u"Tolerance exceeded in error handler");
    read.quoted = token.match(trace).captured(1).toUtf8();
    if (const auto match = position.match(trace); match.hasMatch()) {
        read.topic = match.captured(1);
        read.partition = match.captured(2).toInt();
        read.offset = match.captured(3).toLongLong();
    }
    return read;
}

bool hasFault(MessageFault fault, const std::optional<QByteArray>& bytes) {
    if (!bytes || fault == MessageFault::None)
        return false;
    if (fault == MessageFault::NoSchemaId)
        return bytes->size() < kSchemaIdBytes || (bytes->at(0) != 0 && bytes->at(0) != 1);
    const auto document = parsedAsConnect(*bytes);
    if (fault == MessageFault::NotJson || !document)
        return fault == MessageFault::NotJson && !document;
    const QJsonObject envelope = document->object();
    return envelope.size() != 2 || !envelope.contains(u"schema") || !envelope.contains(u"payload");
}

bool canReport(MessageFault fault, const QString& converterClass) {
    if (converterClass.isEmpty())
        return true;
    if (fault == MessageFault::NoSchemaId)
        return !converterClass.startsWith(u"org.apache.kafka.connect.");
    return converterClass.contains(u"Json");
}

QString faultText(MessageFault fault, bool isKey) {
    switch (fault) {
    case MessageFault::NotJson:
        return isKey ? Text::tr("Its key is not JSON.") : Text::tr("Its value is not JSON.");
    case MessageFault::NoEnvelope:
        return isKey ? Text::tr("Its key lacks the \"schema\" and \"payload\" that the converter expects.")
                     : Text::tr("Its value lacks the \"schema\" and \"payload\" that the converter expects.");
    case MessageFault::NoSchemaId:
        return isKey ? Text::tr("Its key does not start with a schema ID.")
                     : Text::tr("Its value does not start with a schema ID.");
    case MessageFault::None:
        break;
    }
    return {};
}

} // namespace models::connect
