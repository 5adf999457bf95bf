#include "models/backup/batches.h"

#include "models/backup/text.h"
#include "models/base/engine_errors.h"
#include "models/wire/record_copy.h"

namespace models::backup {

namespace protocol = broker::protocol;

namespace {

std::optional<QByteArray> copyOf(const std::optional<broker::Bytes>& bytes) {
    if (!bytes)
        return std::nullopt;
    return bytes->empty() ? QByteArray("") : QByteArrayView(*bytes).toByteArray();
}

std::optional<broker::Bytes> viewOf(const std::optional<QByteArray>& bytes) {
    return bytes ? std::optional(std::as_bytes(std::span(*bytes))) : std::nullopt;
}

} // namespace

client::Record recordOf(const protocol::RecordView& view) {
    client::Record record{
        0, view.offset, view.timestamp, client::TimestampType::CreateTime, copyOf(view.key), copyOf(view.value), {}};
    for (const auto& header : view.headers())
        record.headers.append({QByteArrayView(header.key).toByteArray(), copyOf(header.value)});
    return record;
}

Result<void> forEachMessage(const protocol::RecordBatchView& batch,
                            const std::function<Result<void>(const protocol::RecordView&)>& visit) {
    Result<void> outcome;
    const auto read = protocol::forEachRecord(
        batch, [&](const protocol::RecordView& record) { return (outcome = visit(record)).has_value(); });
    if (!read)
        return fail(ErrorCode::Corrupt, Text::tr("the batch at offset %1").arg(batch.baseOffset()),
                    translatedLibraryMessage(read.error().message));
    return outcome;
}

Result<void> describeMessages(const protocol::RecordBatchView& batch, Chunk& chunk, const SeeMessage& see) {
    const auto count = [&chunk](qint64 offset, qint64 bytes, bool hasKey, bool hasValue) {
        chunk.largestMessage = std::max(chunk.largestMessage, bytes);
        chunk.keyless += hasKey ? 0 : 1;
        if (hasKey && !hasValue && chunk.firstTombstone < 0)
            chunk.firstTombstone = offset;
    };
    if (see || batch.codec() != protocol::Codec::None)
        return forEachMessage(batch, [&](const protocol::RecordView& record) -> Result<void> {
            count(record.offset, static_cast<qint64>(record.sizeInBytes), record.key.has_value(),
                  record.value.has_value());
            if (see)
                see(record);
            return {};
        });
    // The scan's cursor is faster, which matters in a backup that does nothing else with the messages.
    const wire::ScanBatch plain{.baseOffset = batch.baseOffset(),
                                .lastOffset = batch.lastOffset(),
                                .recordCount = batch.recordCount(),
                                .wire = {},
                                .records = broker::asText(batch.compressedRecords()),
                                .next = batch.nextOffset()};
    wire::RecordCursor cursor(plain);
    const char* begin = plain.records.data();
    for (wire::RawRecord record; cursor.next(record);) {
        const char* const end = record.body.data() + record.body.size();
        count(record.offset, end - std::exchange(begin, end), record.hasKey(), record.hasValue());
    }
    if (cursor.broken())
        return fail(ErrorCode::Corrupt, Text::tr("the batch at offset %1").arg(batch.baseOffset()),
                    Text::tr("a message does not fit into its batch"));
    return {};
}

Result<QList<client::Record>> recordsIn(const wire::ScanBatch& batch) {
    QList<client::Record> records;
    if (const auto view = protocol::RecordBatchView::parse(broker::asBytes(batch.wire))) {
        TRY(forEachMessage(*view, [&](const protocol::RecordView& record) -> Result<void> {
            if (record.offset >= batch.first && record.offset < batch.next)
                records.append(recordOf(record));
            return {};
        }));
        return records;
    }
    wire::RecordCursor cursor(batch);
    for (wire::RawRecord record; cursor.next(record);)
        records.append(wire::recordOf(batch, record));
    return records;
}

void appendRecord(protocol::RecordBatchBuilder& builder, qint64 offset, const client::Record& record) {
    std::vector<protocol::HeaderView> headers;
    for (const auto& header : record.headers)
        headers.push_back({{header.name.data(), static_cast<std::size_t>(header.name.size())}, viewOf(header.value)});
    builder.appendAt(offset, record.timestampMs, viewOf(record.key), viewOf(record.value), headers);
}

broker::Slice batchOf(const QList<client::Record>& records, protocol::Codec codec) {
    if (records.isEmpty())
        return {};
    protocol::RecordBatchBuilder builder({.baseOffset = records.first().offset, .codec = codec});
    for (const auto& record : records)
        appendRecord(builder, record.offset, record);
    return builder.build();
}

} // namespace models::backup
