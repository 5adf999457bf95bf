#include "tests/simulation/swarm/client.h"

#include "embedded-broker/protocol/messages/fetch_request.h"
#include "embedded-broker/protocol/messages/fetch_response.h"
#include "embedded-broker/protocol/messages/find_coordinator_request.h"
#include "embedded-broker/protocol/messages/find_coordinator_response.h"
#include "embedded-broker/protocol/messages/list_offsets_request.h"
#include "embedded-broker/protocol/messages/list_offsets_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "embedded-broker/protocol/messages/offset_fetch_request.h"
#include "embedded-broker/protocol/messages/offset_fetch_response.h"

#include <charconv>
#include <cstdio>

namespace tests::swarm {

void Stage::fail(std::string rule, const std::string& text) {
    if (!finding)
        finding = Finding{std::move(rule), fmt::format("{} (at {} ms)", text, broker::toMs(now().sinceStart))};
    nodes.broken(text);
}

void Stage::print(int process, std::string_view text) const {
    if (tracing)
        fmt::print("{:10.3f} {:>3} {}\n", static_cast<double>(now().sinceStart.count()) / 1e6, process, text);
}

bool isRetriable(KafkaError error) {
    using enum KafkaError;
    constexpr std::array kRetriable{NotLeaderOrFollower,    LeaderNotAvailable,        UnknownTopicOrPartition,
                                    UnknownTopicId,         NotEnoughReplicas,         NotEnoughReplicasAfterAppend,
                                    RequestTimedOut,        NetworkException,          KafkaStorageError,
                                    ConcurrentTransactions, CoordinatorLoadInProgress, CoordinatorNotAvailable,
                                    NotCoordinator};
    return std::ranges::count(kRetriable, error) > 0;
}

std::optional<Seen> seenIn(const protocol::RecordBatchView& batch, const protocol::RecordView& record) {
    if (batch.isControl())
        return {};
    const auto numberIn = [](const std::optional<broker::Bytes>& bytes) {
        Id number = -1;
        const auto text = bytes ? broker::asText(*bytes) : std::string_view();
        std::from_chars(text.data(), text.data() + text.size(), number);
        return number;
    };
    const auto headers = record.headers();
    const Id write = headers.empty() ? -1 : numberIn(headers.front().value);
    const bool intact = !record.value || numberIn(record.value) == write;
    return Seen{record.offset, intact ? write : -1, static_cast<int>(numberIn(record.key)), !record.value};
}

Client::Client(Stage& shared, Line spec, int number)
    : stage(shared)
    , m_spec(std::move(spec))
    , m_number(number)
    , m_timeout(milliseconds(m_spec.number("timeout", 1000)))
    , m_random(broker::makeSeededRandom(stage.nodes.world().random().next()))
    , m_scheduler(stage.nodes.world(), kFirstClientProcess + number)
    , m_stack(stage.nodes.net(), m_scheduler, kFirstClientProcess + number) {}

bool Client::done() const {
    return std::ranges::all_of(m_work, &Async<>::done);
}

void Client::disconnect() {
    for (const auto& [node, channel] : m_channels)
        channel->reset("the brokers have stopped");
}

broker::node::PeerChannel& Client::channel(int node) {
    auto& channel = m_channels[node];
    if (!channel) {
        broker::node::PeerChannel::Options options;
        options.clientId = name();
        options.probeAfterClose = false;
        options.connectTimeout = m_timeout;
        const auto port =
            node > kControllerOf ? simulation::controllerPort(node - kControllerOf) : simulation::clientPort(node);
        channel = std::make_unique<broker::node::PeerChannel>(m_stack, m_scheduler, broker::Endpoint{"127.0.0.1", port},
                                                              options);
    }
    return *channel;
}

Pending<bool> Client::sleep(Duration time) {
    const Pending<bool> pending;
    m_scheduler.after(time, [pending] { pending.resolve(true); });
    return pending;
}

Async<> Client::think() {
    const int pauseMs = m_spec.number("pause");
    const Instant until = pauseMs > 0 ? stage.now() + milliseconds(between(0, pauseMs)) : kNever;
    while (!stage.finishing && stage.now() < until && (pauseMs > 0 || m_prompts == 0))
        co_await sleep(std::min<Duration>(until - stage.now(), milliseconds(pauseMs > 0 ? 200 : 10)));
    m_prompts = 0;
    co_return true;
}

Pending<bool> Client::backOff() {
    return sleep(milliseconds(between(10, 20 << std::min(m_failures++, 4))));
}

Async<> Client::refresh() {
    protocol::MetadataRequest request;
    request.topics.reset();
    const auto answer = co_await call<protocol::MetadataResponse>(anyNode(), request, 12);
    if (!answer)
        co_return false;
    topics.clear();
    for (const auto& topic : answer->topics) {
        auto& view = topics[topic.name.value_or("")];
        view.id = topic.topicId;
        for (const auto& each : topic.partitions)
            view.partitions[each.partitionIndex] = {each.leaderId, each.replicaNodes, each.isrNodes};
    }
    co_return true;
}

Async<Client::Route> Client::route(std::string topic, int partition) {
    for (int attempt = 0; topics[topic].partitions[partition].leader <= 0; ++attempt) {
        if (attempt > 0)
            co_await backOff();
        co_await refresh();
    }
    Route found{topics[topic].partitions[partition].leader, {topic, topics[topic].id, partition}};
    co_return found;
}

Async<int> Client::findCoordinator(std::string key, bool transactional) {
    protocol::FindCoordinatorRequest request;
    request.keyType = transactional ? 1 : 0;
    request.coordinatorKeys.push_back(std::move(key));
    for (;;) {
        const auto answer = co_await call<protocol::FindCoordinatorResponse>(anyNode(), request, 4);
        if (answer && answer->coordinators.at(0).errorCode == 0 && answer->coordinators[0].nodeId > 0)
            co_return answer->coordinators[0].nodeId;
        co_await backOff();
    }
}

namespace {

/// Leaves out aborted transactions as Kafka's consumer does.
template <class PartitionData>
bool takeRecords(const PartitionData& data, Offset from, Read& read) {
    std::multimap<Offset, broker::ProducerId> ahead;
    if (read.committedOnly && data.abortedTransactions)
        for (const auto& aborted : *data.abortedTransactions)
            ahead.emplace(aborted.firstOffset, aborted.producerId);
    std::set<broker::ProducerId> aborting;
    const auto bytes = data.records.slice();
    protocol::BatchWalker walker(bytes.bytes());
    while (const auto batch = walker.next()) {
        for (; !ahead.empty() && ahead.begin()->first <= batch->lastOffset(); ahead.erase(ahead.begin()))
            aborting.insert(ahead.begin()->second);
        const bool hidden = batch->isTransactional() && aborting.contains(batch->producerId());
        const auto walked = protocol::forEachRecord(*batch, [&](const protocol::RecordView& record) {
            const auto seen = seenIn(*batch, record);
            if (!seen && protocol::controlRecordType(record.key) == protocol::ControlRecordType::Abort)
                aborting.erase(batch->producerId());
            if (seen && !hidden && record.offset >= from)
                read.records.push_back(*seen);
            return true;
        });
        if (!walked || !batch->crcValid() || batch->nextOffset() <= read.next)
            return false;
        read.next = batch->nextOffset();
    }
    return true;
}

} // namespace

Async<std::expected<Offset, KafkaError>> Client::fetch(Read& read, Offset from) {
    protocol::FetchRequest request;
    request.maxWaitMs = read.whole ? 0 : 50;
    request.minBytes = 1;
    request.isolationLevel = read.committedOnly ? 1 : 0;
    request.topics.emplace_back().topicId = read.place.topicId;
    auto& asked = request.topics.back().partitions.emplace_back();
    asked.partition = read.place.partition;
    asked.fetchOffset = read.next = from;
    asked.partitionMaxBytes = read.whole || between(0, 3) > 0 ? 1 << 20 : 200;
    const auto answer = co_await call<protocol::FetchResponse>(read.node, request, 13, milliseconds(50));
    if (errorOf(answer) != KafkaError::None)
        co_return std::unexpected(errorOf(answer));
    const auto& data = answer->responses.at(0).partitions.at(0);
    if (data.errorCode != 0)
        co_return std::unexpected(static_cast<KafkaError>(data.errorCode));
    if (!takeRecords(data, from, read))
        stage.fail("corrupt", fmt::format("broker {} served a damaged or misplaced batch of {}-{} for offset {}",
                                          read.node, read.place.topic, read.place.partition, read.next));
    read.logStart = std::max(read.logStart, data.logStartOffset);
    read.end = stage.now();
    if (stage.tracing && (read.next > from || read.whole)) {
        std::string list;
        for (const auto& seen : read.records)
            list += seen.offset >= from ? fmt::format(" {}:{}", seen.offset, seen.write) : "";
        trace("read {}-{} [{}, {}) from {}, stable {} of {}:{}", read.place.topic, read.place.partition, from,
              read.next, read.node, data.lastStableOffset, data.highWatermark, list);
    }
    co_return data.highWatermark;
}

Async<std::optional<Offset>> Client::listOffset(Route to, int which) {
    protocol::ListOffsetsRequest request;
    request.replicaId = -1;
    request.topics.emplace_back().name = to.place.topic;
    auto& asked = request.topics.back().partitions.emplace_back();
    asked.partitionIndex = to.place.partition;
    asked.timestamp = which;
    const auto answer = co_await call<protocol::ListOffsetsResponse>(to.node, request, 7);
    if (!answer || answer->topics.at(0).partitions.at(0).errorCode != 0)
        co_return std::nullopt;
    co_return answer->topics[0].partitions[0].offset;
}

Async<> Client::fetchOffsets(int coordinator, std::string group, Instant freshAsOf) {
    protocol::OffsetFetchRequest request;
    request.groupId = group;
    request.requireStable = true;
    auto& topic = request.topics.emplace().emplace_back();
    topic.name = "log";
    for (int partition = 0; partition < stage.partitions(); ++partition)
        topic.partitionIndexes.push_back(partition);
    const auto answer = co_await call<protocol::OffsetFetchResponse>(coordinator, request, 7);
    if (errorOf(answer) != KafkaError::None)
        co_return false;
    bool all = true;
    for (const auto& each : answer->topics.at(0).partitions) {
        trace("{} has {} for partition {} on {} (error {})", group, each.committedOffset, each.partitionIndex,
              coordinator, each.errorCode);
        if (each.errorCode == 0)
            stage.history.fetchedOffsets.push_back(
                {group, each.partitionIndex, each.committedOffset, freshAsOf, stage.now()});
        all = all && each.errorCode == 0;
    }
    co_return all;
}

} // namespace tests::swarm
