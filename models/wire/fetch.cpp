#include "models/wire/fetch.h"

#include "models/wire/batch_view.h"

#include <algorithm>
#include <limits>

namespace models::wire {

broker::protocol::FetchRequest fetchRequest(const QList<FetchPosition>& positions, const FetchOptions& options) {
    broker::protocol::FetchRequest request;
    request.replicaId = -1;
    request.isolationLevel = options.readCommitted ? 1 : 0;
    request.maxWaitMs = options.waitMs;
    request.minBytes = options.bytesMin;
    qint64 bytesOfAll = 0;
    for (const auto& position : positions) {
        const auto name = position.partition.topic.toStdString();
        if (request.topics.empty() || request.topics.back().topic != name)
            request.topics.emplace_back().topic = name;
        auto& asked = request.topics.back().partitions.emplace_back();
        asked.partition = position.partition.partition;
        asked.fetchOffset = position.offset;
        asked.partitionMaxBytes = position.bytesMax;
        bytesOfAll += position.bytesMax;
    }
    request.maxBytes =
        options.bytesMax.value_or(static_cast<int>(std::min<qint64>(bytesOfAll, std::numeric_limits<int>::max())));
    return request;
}

std::vector<FetchedPartition> partitionsIn(const broker::protocol::FetchResponse& response) {
    std::vector<FetchedPartition> found;
    for (const auto& topic : response.responses) {
        const QString name = QString::fromStdString(topic.topic);
        for (const auto& data : topic.partitions)
            found.emplace_back(client::TopicPartition{name, data.partitionIndex}, &data);
    }
    return found;
}

AbortedTransactions::AbortedTransactions(const FetchedData& data) {
    if (data.abortedTransactions)
        for (const auto& transaction : *data.abortedTransactions)
            m_ahead.emplace_back(transaction.firstOffset, transaction.producerId);
    std::ranges::sort(m_ahead, std::greater<>());
}

void AbortedTransactions::advanceTo(const broker::protocol::RecordBatchView& batch) {
    for (; !m_ahead.empty() && m_ahead.back().first <= batch.lastOffset(); m_ahead.pop_back())
        m_producers.insert(m_ahead.back().second);
    if (batch.isControl() && isAbortMarker(batch))
        m_producers.remove(batch.producerId());
}

} // namespace models::wire
