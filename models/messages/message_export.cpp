#include "models/messages/message_export.h"

#include "models/base/csv.h"
#include "models/base/file_writer.h"
#include "models/masking/mask_column.h"
#include "models/messages/json_lines.h"
#include "models/wire/topic_scan.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStringDecoder>

namespace models::messages {

namespace {

constexpr std::size_t kChunk = 1 << 18;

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

QByteArray csvLine(const client::Record& record, const ExportedTopic& topic, bool guarded, bool hasTransactionColumn,
                   bool hasMaskColumn) {
    using Kind = SpreadsheetCell::Kind;
    const Kind text = guarded ? Kind::Text : Kind::Verbatim;
    const QString time = record.timestampMs < 0 ? QString() : QDateTime::fromMSecsSinceEpoch(record.timestampMs).toUTC().toString(Qt::ISODateWithMs);
    QList<SpreadsheetCell> cells{{topic.name, text},
                                 {QString::number(record.partition), Kind::Number},
                                 {QString::number(record.offset), Kind::Number},
                                 {time}};
    for (const Shown& part : {shown(record.key), shown(record.value)}) {
        cells.append({part.text, text});
        // The encoding "text" tells an import that the apostrophe belongs to the message.
        cells.append({!guarded && hasSpreadsheetMark(part.text) ? QStringLiteral("text") : part.encoding});
    }
    cells.append({headersCell(record.headers), text});
    if (hasTransactionColumn)
        cells.append({QLatin1String(idOf(topic.transactionOf(record)))});
    if (hasMaskColumn)
        cells.append({record.mask ? record.mask->fields.join(QStringLiteral(", ")) : QString()});
    return spreadsheetLine(cells).toUtf8() + "\r\n";
}

class TransactionCollector final : public wire::ScanSink {
public:
    Result<void> take(int /*worker*/, const wire::ScanBatch& batch) override {
        if (batch.transaction == wire::TransactionState::Settled)
            return {};
        const std::lock_guard lock(m_mutex);
        const qint64 end = std::min(batch.next, batch.lastOffset + 1);
        for (qint64 offset = std::max(batch.first, batch.baseOffset); m_found && offset < end; ++offset)
            m_found->insert({batch.partition, offset}, batch.transaction);
        return {};
    }
    void problem(const wire::ScanProblem& problem) override {
        const std::lock_guard lock(m_mutex);
        m_found = std::unexpected(problem.error);
    }
    [[nodiscard]] const Result<Transactions>& found() const { return m_found; }

private:
    std::mutex m_mutex; ///< Guards m_found while the scan runs.
    Result<Transactions> m_found;
};

Result<Transactions> scanTransactions(wire::TopicScan& scan, const QString& topic,
                                      const QList<wire::ScanRange>& ranges) {
    TransactionCollector collector;
    const wire::ScanOptions options{
        .patience = std::chrono::seconds(5), .leavesCompressed = true, .marksTransactions = true};
    TRY(scan.run(topic, ranges, options, collector));
    return collector.found();
}

} // namespace

Result<Transactions> readTransactions(const client::ClientConfig& config, const QString& topic,
                                      const QList<client::Record>& records) {
    const auto scan = TRY(wire::TopicScan::open(config));
    if (scan->route() != wire::TopicScan::Route::Native)
        return fail(ErrorCode::Unsupported, topic, scan->routeReason());
    QMap<int, wire::ScanRange> ranges;
    for (const auto& record : records) {
        if (record.producerId < 0) // Every transaction has a producer ID.
            continue;
        const auto range = ranges.value(record.partition, {record.partition, record.offset, record.offset});
        ranges[record.partition] = {record.partition, std::min(range.from, record.offset),
                                    std::max(range.to, record.offset + 1)};
    }
    auto found = TRY(scanTransactions(*scan, topic, ranges.values()));
    QSet<int> undecided;
    for (const auto& [partition, offset] : found.keys(wire::TransactionState::Open))
        undecided.insert(partition);
    if (undecided.isEmpty())
        return found;
    // After an open transaction, only a marker shows that another one has ended, and it may follow the last message.
    constexpr qint64 kLookAheadOffsets = 100'000;
    const auto spans = TRY(scan->spans(topic, {{}, undecided}));
    for (const int partition : std::as_const(undecided)) {
        qint64& to = ranges[partition].to;
        to = std::clamp(spans.value(partition).end, to, to + kLookAheadOffsets);
    }
    return scanTransactions(*scan, topic, ranges.values());
}

qint64 countUnsettled(const QList<client::Record>& records, const QList<int>& sources,
                      const QList<ExportedTopic>& topics) {
    qint64 count = 0;
    for (qsizetype row = 0; row < records.size(); ++row)
        count += topics[sources[row]].transactionOf(records[row]) != wire::TransactionState::Settled ? 1 : 0;
    return count;
}

Result<qint64> exportMessages(const QList<client::Record>& records, const QString& topic, const QString& path,
                              ExportFormat format, JobControl& control, const Decoders& decoders) {
    return exportMessages(records, QList<int>(records.size(), 0), {{topic, decoders}}, path, format, control);
}

Result<qint64> exportMessages(const QList<client::Record>& records, const QList<int>& sources,
                              const QList<ExportedTopic>& topics, const QString& path, ExportFormat format,
                              JobControl& control) {
    const bool lines = format == ExportFormat::JsonLines || format == ExportFormat::DecodedLines;
    const serdes::Decoder plain;
    FileWriter file(path);
    std::string chunk;
    const bool hasMaskColumn = std::ranges::any_of(
        records, [](const client::Record& each) { return each.mask && !each.mask->fields.isEmpty(); });
    const bool hasTransactionColumn = countUnsettled(records, sources, topics) > 0;
    if (!lines)
        chunk = "topic,partition,offset,time,key,keyEncoding,value,valueEncoding,headers" +
                std::string(hasTransactionColumn ? ",transaction" : "") +
                (hasMaskColumn ? ',' + QString(masking::kMaskColumn).toStdString() : "") + "\r\n";
    qint64 done = 0;
    for (const auto& record : records) {
        if (control.cancelled())
            return JobControl::cancelledError();
        const ExportedTopic& topic = topics[sources[done]];
        const Decoders& decoders = topic.decoders;
        if (lines) {
            const std::string name = topic.name.toStdString();
            MessageView message{name};
            message.assign(record);
            message.transaction = topic.transactionOf(record);
            appendJsonLine(chunk, message);
        } else {
            chunk +=
                csvLine(record, topic, format == ExportFormat::Csv, hasTransactionColumn, hasMaskColumn).toStdString();
        }
        if (format == ExportFormat::DecodedLines)
            appendDecoded(chunk, record, decoders.key ? *decoders.key : plain,
                          decoders.value ? *decoders.value : plain);
        ++done;
        if (chunk.size() < kChunk)
            continue;
        TRY(file.write(chunk));
        chunk.clear();
        control.setProgress(done, records.size());
    }
    TRY(file.write(chunk));
    TRY(file.commit());
    return done;
}

} // namespace models::messages
