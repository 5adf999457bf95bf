#include "models/messages/message_export.h"

#include "models/base/csv.h"
#include "models/masking/mask_column.h"
#include "models/messages/json_lines.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSaveFile>
#include <QStringDecoder>

namespace models::messages {

namespace {

constexpr std::size_t kChunk = 1 << 18;

struct ExportText {
    Q_DECLARE_TR_FUNCTIONS(Export)
};

struct Shown {
    QString text;
    QString encoding; ///< "base64", "null" or empty
};

Shown shown(const std::optional<QByteArray>& bytes) {
    if (!bytes)
        return {{}, QStringLiteral("null")};
    QStringDecoder decoder(QStringDecoder::Utf8);
    const QString text = decoder(*bytes);
    // A NUL ends the cell for some readers.
    if (decoder.hasError() || text.contains(QChar(0)))
        return {QString::fromLatin1(bytes->toBase64()), QStringLiteral("base64")};
    return {text, {}};
}

/// "name=value; name", or the list of json_lines.h if that short form could not be read back.
QString headersCell(const QList<client::Header>& headers) {
    using namespace Qt::StringLiterals;
    QStringList pairs;
    QJsonArray list;
    bool isAmbiguous = false;
    for (const auto& header : headers) {
        const Shown name = shown(header.name), content = shown(header.value);
        pairs.append(header.value ? QString(name.text + u'=' + content.text) : name.text);
        QJsonObject entry{{u"key"_s, name.text}, {u"value"_s, header.value ? content.text : QJsonValue()}};
        if (name.encoding == u"base64")
            entry.insert(u"keyEncoding"_s, name.encoding);
        if (content.encoding == u"base64")
            entry.insert(u"encoding"_s, content.encoding);
        list.append(entry);
        isAmbiguous = isAmbiguous || entry.size() > 2 || pairs.last().contains(u"; ") || name.text.isEmpty() ||
                      name.text.contains(u'=') || name.text.startsWith(u'[') || name.text.startsWith(u'\'');
    }
    return isAmbiguous ? QString::fromUtf8(QJsonDocument(list).toJson(QJsonDocument::Compact)) : pairs.join(u"; ");
}

QByteArray csvLine(const client::Record& record, const QString& topic, bool guarded, bool hasMaskColumn) {
    using Kind = SpreadsheetCell::Kind;
    const Kind text = guarded ? Kind::Text : Kind::Verbatim;
    const QString time = record.timestampMs < 0 ? QString() : QDateTime::fromMSecsSinceEpoch(record.timestampMs).toUTC().toString(Qt::ISODateWithMs);
    QList<SpreadsheetCell> cells{{topic, text},
                                 {QString::number(record.partition), Kind::Number},
                                 {QString::number(record.offset), Kind::Number},
                                 {time}};
    for (const Shown& part : {shown(record.key), shown(record.value)}) {
        cells.append({part.text, text});
        // The encoding "text" tells an import that the apostrophe belongs to the message.
        cells.append({!guarded && hasSpreadsheetMark(part.text) ? QStringLiteral("text") : part.encoding});
    }
    cells.append({headersCell(record.headers), text});
    if (hasMaskColumn)
        cells.append({record.mask ? record.mask->fields.join(QStringLiteral(", ")) : QString()});
    return spreadsheetLine(cells).toUtf8() + "\r\n";
}

} // namespace

Result<qint64> exportMessages(const QList<client::Record>& records, const QString& topic, const QString& path,
                              ExportFormat format, JobControl& control, const Decoders& decoders) {
    return exportMessages(records, QList<int>(records.size(), 0), {{topic, decoders}}, path, format, control);
}

Result<qint64> exportMessages(const QList<client::Record>& records, const QList<int>& sources,
                              const QList<ExportedTopic>& topics, const QString& path, ExportFormat format,
                              JobControl& control) {
    const bool lines = format == ExportFormat::JsonLines || format == ExportFormat::DecodedLines;
    const serdes::Decoder plain;
    const QString what = ExportText::tr("write %1").arg(path);
    QSaveFile file(path);
    const auto refused = [&] { return fail(ErrorCode::Storage, what, file.errorString()); };
    if (!file.open(QIODevice::WriteOnly))
        return refused();
    std::string chunk;
    const bool hasMaskColumn = std::ranges::any_of(
        records, [](const client::Record& each) { return each.mask && !each.mask->fields.isEmpty(); });
    if (!lines)
        chunk = "topic,partition,offset,time,key,keyEncoding,value,valueEncoding,headers" +
                (hasMaskColumn ? ',' + QString(masking::kMaskColumn).toStdString() : "") + "\r\n";
    const auto flush = [&] {
        const bool written = file.write(chunk.data(), static_cast<qint64>(chunk.size())) == static_cast<qint64>(chunk.size());
        chunk.clear();
        return written;
    };
    qint64 done = 0;
    for (const auto& record : records) {
        if (control.cancelled())
            return JobControl::cancelledError();
        const auto& [topic, decoders] = topics[sources[done]];
        if (lines)
            appendJsonLine(chunk, topic.toStdString(), record);
        else
            chunk += csvLine(record, topic, format == ExportFormat::Csv, hasMaskColumn).toStdString();
        if (format == ExportFormat::DecodedLines)
            appendDecoded(chunk, record, decoders.key ? *decoders.key : plain,
                          decoders.value ? *decoders.value : plain);
        ++done;
        if (chunk.size() < kChunk)
            continue;
        if (!flush())
            return refused();
        control.setProgress(done, records.size());
    }
    if (!flush() || !file.commit())
        return refused();
    return done;
}

} // namespace models::messages
