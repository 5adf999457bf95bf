#include "models/wire/fetched_records.h"

#include "models/base/engine_errors.h"
#include "models/base/reason.h"
#include "models/wire/batch_view.h"
#include "models/wire/question.h"
#include "models/wire/record_copy.h"
#include "models/wire/unpack_limit.h"

namespace models::wire {

FetchedRecords::FetchedRecords(const FetchedData& data, bool committed)
    : m_partition(data.partitionIndex)
    , m_bytes(data.records.slice())
    , m_aborted(committed ? AbortedTransactions(data) : AbortedTransactions()) {}

bool FetchedRecords::hasBatch() const {
    if (m_bytes.empty())
        return false;
    const auto batch = protocol::RecordBatchView::parse(m_bytes.bytes());
    return batch || batch.error().code != broker::ErrorCode::OutOfRange;
}

Result<QList<client::Record>> FetchedRecords::takeBatch(qint64& position, bool checkCrc, SizesByCodec* sizes) {
    const auto unreadable = [](const QString& why, ErrorCode code = ErrorCode::Corrupt) { return fail(code, {}, why); };
    const auto bytes = std::exchange(m_bytes, {}); // nothing is read past a damaged batch
    const auto batch = protocol::RecordBatchView::parse(bytes.bytes());
    if (!batch)
        return unreadable(translatedLibraryMessage(batch.error().message),
                          batch.error().code == broker::ErrorCode::Unsupported ? ErrorCode::Unsupported
                                                                               : ErrorCode::Corrupt);
    if (checkCrc && !batch->crcValid())
        return unreadable(Reason::tr("the checksum of a batch is wrong"));
    m_aborted.advanceTo(*batch);

    QList<client::Record> records;
    if (!batch->isControl() && batch->recordCount() > 0 && !m_aborted.contains(*batch)) {
        auto piece = scanBatchOf(*batch, m_partition, position, batch->nextOffset());
        std::vector<std::byte> unpacked;
        if (batch->codec() != protocol::Codec::None) {
            const auto compressed = batch->compressedRecords();
            if (const auto done =
                    protocol::decompress(batch->codec(), compressed, unpackLimitOf(compressed.size()), unpacked);
                !done)
                return unreadable(translatedLibraryMessage(done.error().message));
            piece.records = broker::asText(broker::Bytes(unpacked));
        }
        if (sizes != nullptr) {
            (*sizes)[batch->codec()].packedBytes += std::ssize(batch->compressedRecords());
            (*sizes)[batch->codec()].unpackedBytes += std::ssize(piece.records);
        }
        RecordCursor cursor(piece);
        for (RawRecord raw; cursor.next(raw);)
            if (records.emplace_back(recordOf(piece, raw)).headers.size() != raw.headerCount)
                return unreadable(Reason::tr("the headers of a message are damaged"));
        if (cursor.broken())
            return unreadable(Reason::tr("a message does not fit into its batch"));
    }
    position = std::max<qint64>(position, batch->nextOffset());
    if (batch->sizeInBytes() < bytes.size())
        m_bytes = bytes.sub(batch->sizeInBytes(), bytes.size() - batch->sizeInBytes());
    return records;
}

} // namespace models::wire
