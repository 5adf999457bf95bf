#include "models/wire/backlog_scan.h"

#include "embedded-broker/protocol/messages/fetch_request.h"
#include "embedded-broker/protocol/messages/fetch_response.h"
#include "embedded-broker/protocol/record_batch.h"
#include "models/base/reason.h"
#include "models/wire/batch_view.h"
#include "models/wire/kafka_error.h"
#include "models/wire/promised.h"

#include <map>
#include <set>

namespace models::wire {
namespace {

constexpr std::int16_t kBacklogFetchVersionMax = 12; // Later versions name topics by ID.
constexpr std::int8_t kBacklogReadCommitted = 1;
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

template <class PartitionResponse>
BacklogPart backlogIn(const BacklogQuery& query, const PartitionResponse& response) {
    BacklogPart part{query.partition, query.from, query.from};
    if (response.errorCode != 0) {
        part.error = kafkaError(query.partition.topic, response.errorCode);
        return part;
    }
    std::multimap<qint64, qint64> abortedFrom; // The first offset and the producer of each aborted transaction.
    if (response.abortedTransactions)
        for (const auto& transaction : *response.abortedTransactions)
            abortedFrom.emplace(transaction.firstOffset, transaction.producerId);
    std::set<qint64> aborting;

    protocol::BatchWalker walker(response.records.slice().bytes());
    while (const auto batch = walker.next()) {
        if (batch->baseOffset() >= query.to) {
            part.to = query.to;
            break;
        }
        while (!abortedFrom.empty() && abortedFrom.begin()->first <= batch->lastOffset())
            aborting.insert(abortedFrom.extract(abortedFrom.begin()).mapped());
        part.transactional = part.transactional || batch->isTransactional();
        const bool aborted = batch->isTransactional() && aborting.contains(batch->producerId());
        if (batch->isControl()) {
            if (isAbortMarker(*batch))
                aborting.erase(batch->producerId());
        } else if (!aborted && !countBacklogBatch(*batch, part)) {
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
    protocol::FetchRequest request;
    request.replicaId = -1;
    request.isolationLevel = kBacklogReadCommitted;
    // This is Kafka's default. A shorter wait ends before a broker has fetched old segments from remote storage.
    request.maxWaitMs = 500;
    request.minBytes = 1;
    request.maxBytes = 0;
    QHash<client::TopicPartition, BacklogQuery> asked;
    for (const auto& query : queries) {
        const auto name = query.partition.topic.toStdString();
        if (request.topics.empty() || request.topics.back().topic != name)
            request.topics.emplace_back().topic = name;
        auto& partition = request.topics.back().partitions.emplace_back();
        partition.partition = query.partition.partition;
        partition.fetchOffset = query.from;
        partition.partitionMaxBytes = query.bytesMax;
        request.maxBytes += query.bytesMax;
        asked.insert(query.partition, query);
    }
    using Response = protocol::FetchResponse;
    const auto convert = [asked](const Response& answer) -> Result<QList<BacklogPart>> {
        QList<BacklogPart> parts;
        for (const auto& topic : answer.responses) {
            const QString name = QString::fromStdString(topic.topic);
            for (const auto& partition : topic.partitions)
                if (const auto query = asked.constFind({name, partition.partitionIndex}); query != asked.cend())
                    parts.append(backlogIn(*query, partition));
        }
        return parts;
    };
    return answered<Response>(*m_runtime, leader, std::move(request), Attempt::tr("unread messages"), patience,
                              {.last = kBacklogFetchVersionMax}, convert);
}

} // namespace models::wire
