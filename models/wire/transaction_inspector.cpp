#include "models/wire/transaction_inspector.h"

#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "embedded-broker/protocol/record_batch.h"
#include "models/base/reason.h"
#include "models/wire/client_runtime.h"
#include "models/wire/fetch.h"
#include "models/wire/kafka_error.h"

#include <algorithm>

namespace models::wire {
namespace {

constexpr int kPartitionBytesMax = 256 << 10;
constexpr int kRoundsMax = 32;

struct Layout {
    std::map<int, Address> brokers;
    std::map<int, int> leaders; ///< by partition
};

Result<Layout> layoutOf(ClientRuntime& runtime, const QStringList& servers, const QString& topic,
                        std::chrono::milliseconds timeout) {
    protocol::MetadataRequest request;
    request.topics.emplace().emplace_back().name = topic.toStdString();
    request.allowAutoTopicCreation = false;
    Error last{ErrorCode::Invalid, topic, Reason::tr("no bootstrap servers"), 0};
    for (const auto& server : servers) {
        const auto answer = runtime.wait<protocol::MetadataResponse>(
            addressOf(server.trimmed()), request, Attempt::tr("metadata of %1").arg(topic), timeout, {.first = 4});
        if (!answer) {
            last = answer.error();
            if (last.code == ErrorCode::Unsupported || last.code == ErrorCode::Cancelled ||
                last.code == ErrorCode::AuthenticationFailed)
                break;
            continue;
        }
        Layout layout;
        for (const auto& broker : answer->brokers)
            layout.brokers[broker.nodeId] = {QString::fromStdString(broker.host), broker.port};
        for (const auto& each : answer->topics)
            for (const auto& partition : each.partitions)
                if (layout.brokers.contains(partition.leaderId))
                    layout.leaders[partition.partitionIndex] = partition.leaderId;
        return layout;
    }
    return std::unexpected(last);
}

/// The next offset after what the answer brought.
qint64 inspectBatches(const FetchedData& data, const InspectRange& range, TransactionsSeen& seen) {
    AbortedTransactions aborted(data);
    qint64 next = range.from;
    const auto records = data.records.slice();
    protocol::BatchWalker walker(records.bytes());
    while (const auto batch = walker.next()) {
        aborted.advanceTo(*batch);
        seen.any = seen.any || batch->isTransactional();
        const bool counts = batch->nextOffset() > next;
        next = std::max<qint64>(next, batch->nextOffset());
        if (counts && !batch->isControl() && aborted.contains(*batch))
            seen.aborted.append({range.partition, batch->baseOffset(), batch->lastOffset(), batch->producerId()});
        if (next >= range.to)
            break;
    }
    return next;
}

} // namespace

TransactionInspector::TransactionInspector(const client::ClientConfig& config)
    : m_private(std::make_unique<ClientRuntime>(config))
    , m_servers(config.bootstrapServers.split(u',', Qt::SkipEmptyParts)) {}

TransactionInspector::~TransactionInspector() = default;

void TransactionInspector::cancel() {
    m_private->cancel();
}

Result<TransactionsSeen> TransactionInspector::at(const QString& topic, QList<InspectRange> ranges,
                                                  std::chrono::milliseconds timeout, qint64 bytesMax) {
    const auto layout = TRY(layoutOf(*m_private, m_servers, topic, timeout));
    const FetchOptions options{
        .readCommitted = true, .bytesMin = 0, .bytesMax = static_cast<int>(std::min<qint64>(bytesMax, 64 << 20))};
    TransactionsSeen seen;
    qint64 bytes = 0;
    std::optional<Error> failed;
    for (int round = 0; round < kRoundsMax && !ranges.isEmpty() && bytes < bytesMax; ++round) {
        // A partition stands once in a request: its other ranges wait for the next round.
        std::map<int, QMap<int, qsizetype>> byLeader; // leader -> partition -> index in ranges
        for (qsizetype i = 0; i < ranges.size(); ++i)
            if (const auto leader = layout.leaders.find(ranges[i].partition); leader != layout.leaders.end())
                if (auto& asked = byLeader[leader->second]; !asked.contains(ranges[i].partition))
                    asked.insert(ranges[i].partition, i);
        if (byLeader.empty())
            break;
        QList<qsizetype> done;
        const qint64 before = bytes;
        for (const auto& [leader, asked] : byLeader) {
            QList<FetchPosition> positions;
            for (auto it = asked.cbegin(); it != asked.cend(); ++it)
                positions.append({{topic, it.key()}, ranges[it.value()].from, kPartitionBytesMax});
            const auto answer = m_private->wait<protocol::FetchResponse>(
                layout.brokers.at(leader), fetchRequest(positions, options),
                Attempt::tr("transactions of %1").arg(topic), timeout, kFetchVersions);
            if (!answer || answer->errorCode != 0) {
                failed = answer ? kafkaError(topic, answer->errorCode) : answer.error();
                for (const auto index : asked)
                    done.append(index);
                continue;
            }
            for (const auto& [fetched, data] : partitionsIn(*answer)) {
                const auto index = asked.value(fetched.partition, -1);
                if (index < 0)
                    continue;
                if (data->errorCode != 0) {
                    done.append(index);
                    continue;
                }
                auto& range = ranges[index];
                bytes += static_cast<qint64>(data->records.slice().bytes().size());
                const qint64 next = inspectBatches(*data, range, seen);
                const qint64 stable = data->lastStableOffset < 0 ? data->highWatermark : data->lastStableOffset;
                if (next >= stable && stable < data->highWatermark)
                    seen.stableEnds.insert(range.partition, stable);
                const bool over = next >= range.to || next >= stable;
                seen.seen.append({range.partition, range.from, over ? range.to : next});
                range.from = next;
                if (over)
                    done.append(index);
            }
        }
        if (done.isEmpty() && bytes == before)
            break; // the brokers bring nothing more
        std::sort(done.begin(), done.end(), std::greater<>());
        done.erase(std::unique(done.begin(), done.end()), done.end()); // an answer may name a partition twice
        for (const auto index : std::as_const(done))
            ranges.removeAt(index);
    }
    if (seen.seen.isEmpty() && failed)
        return std::unexpected(*failed);
    return seen;
}

} // namespace models::wire
