#include "tests/support/simulation/sim_cluster.h"

#include "embedded-broker/protocol/messages/create_topics_request.h"
#include "embedded-broker/protocol/messages/create_topics_response.h"
#include "embedded-broker/protocol/messages/fetch_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"
#include "embedded-broker/protocol/record_batch.h"

#include <fmt/format.h>

namespace tests::simulation {

using namespace broker;

namespace {
constexpr const char* kTopic = "records";
constexpr std::int16_t kProduceVersion = 9;
constexpr std::int16_t kFetchVersion = 12;
constexpr std::int16_t kMetadataVersion = 9;
constexpr std::int16_t kCreateTopicsVersion = 7;
} // namespace

SimCluster::SimCluster(std::uint64_t seed, ClusterOptions options)
    : SimNodes(seed, std::move(options))
    , m_clientScheduler(std::make_unique<SimScheduler>(world()))
    , m_clientStack(std::make_unique<SimStack>(net(), *m_clientScheduler, 0)) {}

node::PeerChannel& SimCluster::channel(int id) {
    auto& channel = m_channels[id];
    if (!channel) {
        node::PeerChannel::Options options;
        options.clientId = "simulated-client";
        options.probeAfterClose = false;
        channel = std::make_unique<node::PeerChannel>(*m_clientStack, *m_clientScheduler, Endpoint{"127.0.0.1", clientPort(id)}, options);
    }
    return *channel;
}

int SimCluster::leaderOf(int partition) const {
    const auto found = m_leaders.find(partition);
    return found == m_leaders.end() ? 0 : found->second;
}

bool SimCluster::createTopic(Duration limit) {
    const Instant end = world().now() + limit;
    while (!m_topicMade && violation().empty() && world().now() < end) {
        protocol::CreateTopicsRequest request;
        auto& topic = request.topics.emplace_back();
        topic.name = kTopic;
        topic.numPartitions = options().partitions;
        topic.replicationFactor = static_cast<std::int16_t>(std::min(options().nodes, 3));
        request.timeoutMs = 2000;
        bool answered = false;
        channel(1).call<protocol::CreateTopicsResponse>(request, kCreateTopicsVersion, seconds(3), [&](Result<protocol::CreateTopicsResponse> answer) {
            answered = true;
            const auto code = answer && !answer->topics.empty() ? answer->topics.front().errorCode : std::int16_t{-1};
            m_topicMade = code == 0 || code == 36;
        });
        runUntil(seconds(4), [&] { return answered; });
        if (!m_topicMade)
            run(milliseconds(50));
    }
    refresh();
    return m_topicMade;
}

void SimCluster::refresh() {
    const int id = 1 + static_cast<int>(world().random().below(static_cast<std::uint64_t>(options().nodes)));
    protocol::MetadataRequest request;
    request.topics.emplace();
    request.topics->emplace_back().name = kTopic;
    request.allowAutoTopicCreation = false;
    channel(id).call<protocol::MetadataResponse>(request, kMetadataVersion, seconds(1), [this](Result<protocol::MetadataResponse> answer) {
        if (!answer || answer->topics.empty())
            return;
        for (const auto& partition : answer->topics.front().partitions)
            if (partition.leaderId > 0)
                m_leaders[partition.partitionIndex] = partition.leaderId;
            else
                m_leaders.erase(partition.partitionIndex);
    });
}

void SimCluster::produce(std::size_t valueBytesMin) {
    const int partition = static_cast<int>(world().random().below(static_cast<std::uint64_t>(options().partitions)));
    const auto leader = m_leaders.find(partition);
    if (leader == m_leaders.end())
        return refresh();
    std::string value = fmt::format("value-{}", ++m_nextValue);
    value.resize(std::max(value.size(), valueBytesMin), ' ');
    protocol::RecordBatchBuilder builder;
    builder.append(m_clientScheduler->wallNow(), std::nullopt, asBytes(value));
    protocol::ProduceRequest request;
    const bool all = world().random().below(4) != 0;
    request.acks = all ? -1 : 1; // with acks=1 nothing is promised, but what a consumer has read must stay
    request.timeoutMs = 3000;
    auto& topic = request.topicData.emplace_back();
    topic.name = kTopic;
    auto& data = topic.partitionData.emplace_back();
    data.index = partition;
    data.records = protocol::Records(builder.build());
    channel(leader->second)
        .call<protocol::ProduceResponse>(request, kProduceVersion, seconds(4), [this, partition, value, all](Result<protocol::ProduceResponse> answer) {
            if (!answer || answer->responses.empty() || answer->responses.front().partitionResponses.empty())
                return refresh();
            const auto& result = answer->responses.front().partitionResponses.front();
            if (result.errorCode != 0)
                return refresh();
            if (!all)
                return;
            const auto [it, fresh] = m_acknowledged.try_emplace({partition, result.baseOffset}, value);
            if (!fresh)
                broken(fmt::format("offset {} of partition {} was acknowledged for {:.20} and for {:.20}",
                                   result.baseOffset, partition, it->second, value));
        });
}

bool SimCluster::everyPartitionLed() const {
    return m_leaders.size() == static_cast<std::size_t>(options().partitions);
}

protocol::FetchRequest SimCluster::fetchRequest(int partition, Offset from, std::int32_t maxWaitMs) {
    protocol::FetchRequest request;
    request.maxWaitMs = maxWaitMs;
    request.minBytes = 1;
    request.maxBytes = 1 << 20;
    auto& topic = request.topics.emplace_back();
    topic.topic = kTopic;
    auto& asked = topic.partitions.emplace_back();
    asked.partition = partition;
    asked.fetchOffset = from;
    asked.partitionMaxBytes = 1 << 20;
    return request;
}

void SimCluster::remember(int partition, Offset offset, const std::string& value) {
    const auto [it, fresh] = m_consumed.try_emplace({partition, offset}, value);
    if (!fresh && it->second != value)
        broken(fmt::format("offset {} of partition {} was read as {} and then as {}", offset, partition, it->second, value));
}

void SimCluster::consume() {
    const int partition = static_cast<int>(world().random().below(static_cast<std::uint64_t>(options().partitions)));
    const auto leader = m_leaders.find(partition);
    if (leader == m_leaders.end() || !m_consuming.insert(partition).second)
        return;
    // Now and then from the start again: then the whole log is compared with what was read before.
    const Offset from = world().random().below(10) == 0 ? 0 : m_consumeFrom[partition];
    channel(leader->second)
        .call<protocol::FetchResponse>(fetchRequest(partition, from, 100), kFetchVersion, seconds(2), [this, partition, from](Result<protocol::FetchResponse> answer) {
            m_consuming.erase(partition);
            if (!answer || answer->errorCode != 0 || answer->responses.empty() || answer->responses.front().partitions.empty())
                return refresh();
            const auto& result = answer->responses.front().partitions.front();
            if (result.errorCode != 0)
                return refresh();
            const Slice bytes = result.records.slice();
            protocol::BatchWalker walker(bytes.bytes());
            while (auto batch = walker.next()) {
                static_cast<void>(protocol::forEachRecord(*batch, [&](const protocol::RecordView& record) {
                    if (record.offset >= from && record.value)
                        remember(partition, record.offset, std::string(asText(*record.value)));
                    return true;
                }));
                m_consumeFrom[partition] = std::max(m_consumeFrom[partition], batch->nextOffset());
            }
        });
}

void SimCluster::fetchPartition(int partition, Offset from) {
    const auto request = fetchRequest(partition, from, 100);
    const auto again = [this, partition, from] {
        refresh();
        m_clientScheduler->after(milliseconds(50), [this, partition, from] { fetchPartition(partition, from); });
    };
    const auto leader = m_leaders.find(partition);
    if (leader == m_leaders.end())
        return again();
    channel(leader->second)
        .call<protocol::FetchResponse>(request, kFetchVersion, seconds(3), [this, partition, from, again](Result<protocol::FetchResponse> answer) {
            if (!answer || answer->errorCode != 0 || answer->responses.empty() || answer->responses.front().partitions.empty() ||
                answer->responses.front().partitions.front().errorCode != 0)
                return again();
            const auto& result = answer->responses.front().partitions.front();
            Offset next = from;
            const Slice bytes = result.records.slice();
            protocol::BatchWalker walker(bytes.bytes());
            while (auto batch = walker.next()) {
                static_cast<void>(protocol::forEachRecord(*batch, [&](const protocol::RecordView& record) {
                    if (record.offset >= from && record.value)
                        m_read[{partition, record.offset}] = std::string(asText(*record.value));
                    return true;
                }));
                next = batch->nextOffset();
            }
            if (next >= result.highWatermark && next > from)
                m_clientScheduler->after(milliseconds(1), [this, partition, next] { fetchPartition(partition, next); });
            else if (next > from)
                fetchPartition(partition, next);
            else if (from >= result.highWatermark && !promisedFrom(partition, from))
                m_readDone[partition] = true;
            else
                again(); // a new leader's high watermark may be behind for a moment (KIP-207): what was promised must come
        });
}

bool SimCluster::promisedFrom(int partition, Offset from) const {
    for (const auto* promises : {&m_acknowledged, &m_consumed})
        if (const auto it = promises->lower_bound({partition, from}); it != promises->end() && it->first.first == partition)
            return true;
    return false;
}

std::string SimCluster::verify(Duration limit) {
    m_read.clear();
    m_readDone.clear();
    for (int partition = 0; partition < options().partitions; ++partition)
        fetchPartition(partition, 0);
    const bool read =
        runUntil(limit, [&] { return m_readDone.size() == static_cast<std::size_t>(options().partitions); });
    if (!violation().empty())
        return violation();
    for (const auto& [where, value] : m_acknowledged) {
        const auto it = m_read.find(where);
        if (it == m_read.end() || it->second != value)
            return fmt::format("offset {} of partition {} was acknowledged as {:.20} and is {:.20}", where.second,
                               where.first, value, it == m_read.end() ? "gone" : it->second);
    }
    for (const auto& [where, value] : m_consumed) {
        const auto it = m_read.find(where);
        if (it == m_read.end() || it->second != value)
            return fmt::format("offset {} of partition {} was read as {} and is {}", where.second, where.first, value,
                               it == m_read.end() ? "gone" : it->second);
    }
    if (!read)
        return "the partitions cannot be read to their end";
    return {};
}

} // namespace tests::simulation
