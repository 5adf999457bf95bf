#include "models/wire/backlog_scan.h"

#include "embedded-broker/protocol/record_batch.h"
#include "models/base/reason.h"
#include "models/wire/fetch.h"
#include "models/wire/kafka_error.h"
#include "models/wire/promised.h"

namespace models::wire {
namespace {

constexpr std::size_t kBacklogBatchBytesMax = 64 << 20;

/// Adds the messages of a batch from `part.to` on. Returns false when the batch cannot be read.
bool countBacklogBatch(const protocol::RecordBatchView& batch, BacklogPart& part) {
    const bool whole = batch.baseOffset() >= part.to;
    if (whole && part.messages > 0) {
        part.messages += batch.recordCount();
        return true;
    }
    qint64 messages = 0;
    const auto visit = [&](const protocol::RecordView& record) {
        if (record.offset < part.to)
            return true;
        if (part.messages + messages++ == 0)
            part.firstTimestampMs = record.timestamp;
        return !whole;
    };
    if (!protocol::forEachRecord(batch, visit, kBacklogBatchBytesMax))
        return false;
    part.messages += whole ? batch.recordCount() : messages;
    return true;
}

BacklogPart backlogIn(const BacklogQuery& query, const FetchedData& response) {
    BacklogPart part{query.partition, query.from, query.from};
    if (response.errorCode != 0) {
        part.error = kafkaError(query.partition.topic, response.errorCode);
        return part;
    }
    AbortedTransactions aborted(response);
    protocol::BatchWalker walker(response.records.slice().bytes());
    while (const auto batch = walker.next()) {
        if (batch->baseOffset() >= query.to) {
            part.to = query.to;
            break;
        }
        aborted.advanceTo(*batch);
        part.transactional = part.transactional || batch->isTransactional();
        if (!batch->isControl() && !aborted.contains(*batch) && !countBacklogBatch(*batch, part)) {
            part.error = Error{ErrorCode::Corrupt, query.partition.topic, Reason::tr("a batch cannot be read"), 0};
            break;
        }
        part.to = std::max<qint64>(part.to, batch->nextOffset());
        part.bytes += static_cast<qint64>(batch->sizeInBytes());
    }
    // A batch that is merely cut off calls for a larger fetch. Messages in a format from before Kafka 0.11 do not.
    if (part.to == part.from && walker.error() && walker.error()->code != broker::ErrorCode::OutOfRange)
        part.error = Error{ErrorCode::Corrupt, query.partition.topic, Reason::tr("a batch cannot be read"), 0};
    if (response.lastStableOffset >= 0 &&
        response.lastStableOffset < std::min(query.to, qint64{response.highWatermark}))
        part.transactional = true;
    return part;
}

} // namespace

client::Answer<QList<BacklogPart>> WireClient::backlog(const Address& leader, const QList<BacklogQuery>& queries,
                                                       RequestTimeout patience) {
    QList<FetchPosition> positions;
    QHash<client::TopicPartition, BacklogQuery> asked;
    for (const auto& query : queries) {
        positions.append({query.partition, query.from, query.bytesMax});
        asked.insert(query.partition, query);
    }
    using Response = protocol::FetchResponse;
    const auto convert = [asked](const Response& answer) -> Result<QList<BacklogPart>> {
        QList<BacklogPart> parts;
        for (const auto& [partition, data] : partitionsIn(answer))
            if (const auto query = asked.constFind(partition); query != asked.cend())
                parts.append(backlogIn(*query, *data));
        return parts;
    };
    return answered<Response>(*m_runtime, leader, fetchRequest(positions, {.readCommitted = true}),
                              Attempt::tr("unread messages"), patience, kFetchVersions, convert);
}

} // namespace models::wire
