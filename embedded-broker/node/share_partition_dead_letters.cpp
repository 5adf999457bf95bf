#include "embedded-broker/node/share_partition_dead_letters.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/base/timeline.h"
#include "embedded-broker/handlers/replication_answers.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"
#include "embedded-broker/share/dead_letter_batch.h"
#include "embedded-broker/share/fetched_batches.h"
#include "embedded-broker/storage/payload_cursor.h"

#include <algorithm>

namespace broker::node {

using protocol::KafkaError;

namespace {

constexpr std::string_view kDeadLetterTopicSetting = "errors.deadletterqueue.group.enable";
constexpr std::size_t kDeadLetterBatchBytes = 1U << 20;
constexpr Duration kDeadLetterTimeout = seconds(10);
/// The records hold back the share partition's start offset, so the writer does not try forever.
constexpr Duration kDeadLetterPatience = seconds(60);

/// Empty if the group's settings allow dead letters in its topic.
std::string deadLetterProblem(const metadata::MetadataImage& image, const share::GroupSettings& settings) {
    const auto& name = settings.deadLetterTopic;
    if (name.empty())
        return "the group no longer has a dead-letter topic";
    if (name.starts_with("__"))
        return fmt::format("{} is the name of an internal topic", name);
    if (!name.starts_with(settings.deadLetterPrefix))
        return fmt::format("{} does not start with errors.deadletterqueue.topic.name.prefix, which is '{}'", name,
                           settings.deadLetterPrefix);
    if (image.topic(name) == nullptr)
        return settings.deadLetterAutoCreate ? "" : fmt::format("the topic {} does not exist", name);
    if (image.topicConfig(name, kDeadLetterTopicSetting) != "true")
        return fmt::format("the topic {} does not have {}=true", name, kDeadLetterTopicSetting);
    return {};
}

bool refusesDeadLetters(KafkaError error) {
    return error == KafkaError::MessageTooLarge || error == KafkaError::RecordListTooLarge ||
           error == KafkaError::InvalidRecord || error == KafkaError::InvalidTimestamp ||
           error == KafkaError::CorruptMessage || error == KafkaError::TopicAuthorizationFailed;
}

} // namespace

DeadLetterWriter::DeadLetterWriter(const BrokerConfig& config, handlers::BrokerContext& broker, Network& network,
                                   std::shared_ptr<const security::ByteVector> linkSecret)
    : m_broker(broker)
    , m_network(network)
    , m_listener(config.interBrokerListener)
    , m_linkSecret(std::move(linkSecret))
    , m_topicConfigs(config.nodeId, config.givenValues()) {}

void DeadLetterWriter::add(const share::StateKey& source, LeaderEpoch epoch, share::DeadLetterRange range, Task done) {
    auto& queue = m_queues[source];
    if (!queue || queue->epoch != epoch) {
        queue = std::make_shared<Queue>(Queue{.source = source, .epoch = epoch});
        workAfter(queue, {});
    }
    queue->items.push_back({range, std::move(done)});
}

void DeadLetterWriter::workAfter(const QueuePtr& queue, Duration delay) {
    m_broker.scheduler.after(delay, [this, weak = std::weak_ptr(queue)] {
        if (const auto alive = weak.lock())
            work(alive);
    });
}

void DeadLetterWriter::work(const QueuePtr& queue) {
    const auto image = m_broker.image;
    const auto& key = queue->source;
    const auto* sourceTopic = image->topic(key.topicId);
    const auto source = sourceTopic != nullptr ? m_broker.replicas->find({sourceTopic->name, key.partition}) : nullptr;
    if (queue->items.empty() || !source ||
        source->check(queue->epoch, key.topicId) != replication::ReplicaError::None) {
        m_queues.erase(key);
        return;
    }
    const auto settings = m_broker.shareSettings->of(key.groupId);
    if (const auto problem = deadLetterProblem(*image, settings); !problem.empty())
        return giveUp(queue, problem);
    const auto* topic = image->topic(settings.deadLetterTopic);
    if (topic == nullptr || topic->partitions.empty())
        return createTopic(queue, settings.deadLetterTopic);
    const auto built = build(*queue, *source, settings);
    if (built.batch.empty())
        return retry(queue, "the original records could not be read");
    send({topic->name, key.partition % static_cast<PartitionIndex>(topic->partitions.size())}, built.batch,
         [this, weak = std::weak_ptr(queue), built, name = topic->name](KafkaError error) {
             const auto alive = weak.lock();
             if (!alive)
                 return;
             if (error == KafkaError::None)
                 return written(alive, built);
             const auto why = fmt::format("writing to {} failed with {}", name, protocol::name(error));
             if (refusesDeadLetters(error))
                 giveUp(alive, why);
             else
                 retry(alive, why);
         });
}

void DeadLetterWriter::createTopic(const QueuePtr& queue, const std::string& topic) {
    m_broker.controllerGate->createConfiguredTopics(
        {{.name = topic,
          .configs = {{std::string(kDeadLetterTopicSetting), "true"}, {"message.timestamp.type", "CreateTime"}}}},
        [this, weak = std::weak_ptr(queue)](const std::vector<handlers::ControllerGate::TopicCreation>& results) {
            // After a success, too, this broker's metadata needs a moment.
            if (const auto alive = weak.lock())
                retry(alive, fmt::format("the dead-letter topic could not be created{}{}", results.empty() ? "" : ": ",
                                         results.empty() ? "" : protocol::name(results.front().error)));
        });
}

DeadLetterWriter::Built DeadLetterWriter::build(const Queue& queue, replication::Partition& source,
                                                const share::GroupSettings& settings) const {
    const auto limit = m_topicConfigs.logConfig(*m_broker.image, settings.deadLetterTopic).maxMessageBytes;
    share::DeadLetterBatch batch(queue.source.groupId, source.topicPartition(), m_broker.scheduler.wallNow(),
                                 static_cast<std::size_t>(limit));
    Built built;
    std::size_t bytesRead = 0;
    for (const auto& item : queue.items) {
        auto range = item.range;
        std::vector<std::byte> originals;
        const Offset from = std::max(range.first, source.log().logStartOffset());
        if (settings.deadLetterCopiesRecord && from <= range.last) {
            if (bytesRead >= kDeadLetterBatchBytes)
                break;
            const share::FetchedBatches fetched(
                source, {.from = from, .offsets = range.last - from + 1, .maxBytes = kDeadLetterBatchBytes});
            if (fetched.isLoading() || from >= source.highWatermark())
                break;
            const Payload records = fetched.between(from, range.last);
            originals.resize(records.size());
            if (!storage::PayloadCursor(records).read(0, originals))
                originals.clear();
            if (!fetched.batches().empty())
                range.last = std::min(range.last, fetched.batches().back().last);
            bytesRead += originals.size();
        }
        const Offset next = batch.add(range, originals);
        if (next <= item.range.last) {
            built.next = next;
            break;
        }
        ++built.items;
    }
    if (!batch.empty())
        built.batch = batch.build();
    return built;
}

void DeadLetterWriter::send(const TopicPartition& target, Slice batch, Sent sent) {
    constexpr std::int16_t kProduceVersion = 12;
    const NodeId leader = m_broker.image->partition(target.topic, target.partition)->leader;
    if (leader == m_broker.settings.nodeId) {
        replication::AppendRequest request;
        request.entries.push_back({target, std::move(batch)});
        request.timeout = kDeadLetterTimeout;
        return m_broker.replicas->append(
            std::move(request),
            [sent = std::move(sent)](const std::vector<replication::AppendOutcome>& outcomes) mutable {
                sent(handlers::toKafka(outcomes.front().error));
            });
    }
    auto* channel = channelTo(leader);
    if (channel == nullptr)
        return sent(KafkaError::LeaderNotAvailable);
    protocol::ProduceRequest request;
    request.acks = -1;
    request.timeoutMs = static_cast<std::int32_t>(toMs(kDeadLetterTimeout));
    auto& topic = request.topicData.emplace_back();
    topic.name = target.topic;
    auto& partition = topic.partitionData.emplace_back();
    partition.index = target.partition;
    partition.records = protocol::Records(std::move(batch));
    channel->call<protocol::ProduceResponse>(
        request, kProduceVersion, kDeadLetterTimeout + seconds(2),
        [sent = std::move(sent)](const Result<protocol::ProduceResponse>& response) mutable {
            if (!response || response->responses.empty() || response->responses.front().partitionResponses.empty())
                return sent(KafkaError::NetworkException);
            sent(static_cast<KafkaError>(response->responses.front().partitionResponses.front().errorCode));
        });
}

PeerChannel* DeadLetterWriter::channelTo(NodeId node) {
    const auto* broker = m_broker.image->broker(node);
    const auto* endpoint = broker != nullptr ? broker->endpoint(m_listener) : nullptr;
    if (endpoint == nullptr)
        return nullptr;
    const Endpoint at{endpoint->host, endpoint->port};
    auto& channel = m_channels[{node, at}];
    if (!channel)
        channel = std::make_unique<PeerChannel>(m_network, m_broker.scheduler, at,
                                                PeerChannel::Options{.clientId = "dead-letter-writer",
                                                                     .probeAfterClose = false,
                                                                     .linkSecret = m_linkSecret,
                                                                     .target = node});
    return channel.get();
}

void DeadLetterWriter::written(const QueuePtr& queue, const Built& built) {
    queue->failingSince.reset();
    queue->backoff = {};
    for (std::size_t i = 0; i < built.items; ++i) {
        auto done = std::move(queue->items.front().done);
        queue->items.pop_front();
        done();
    }
    if (built.next != kNoOffset)
        queue->items.front().range.first = built.next;
    workAfter(queue, {});
}

void DeadLetterWriter::retry(const QueuePtr& queue, std::string_view why) {
    const Instant now = m_broker.scheduler.now();
    const Instant since = queue->failingSince.value_or(now);
    queue->failingSince = since;
    if (now - since >= kDeadLetterPatience)
        return giveUp(queue, why);
    queue->backoff = std::clamp<Duration>(queue->backoff * 2, milliseconds(5), seconds(1));
    workAfter(queue, queue->backoff);
}

void DeadLetterWriter::giveUp(const QueuePtr& queue, std::string_view why) {
    const auto& key = queue->source;
    const auto* topic = m_broker.image->topic(key.topicId);
    const std::string name = topic != nullptr ? topic->name : std::string();
    const Offset offset = queue->items.front().range.first;
    const auto text =
        fmt::format("Share group {} archived messages of {}-{} from offset {} without dead letters, because {}",
                    key.groupId, name, key.partition, offset, why);
    log::warning("share", "{}", text);
    timeline::add(
        {.kind = "queue",
         .text = text,
         .details = {
             {"group", key.groupId}, {"topic", name}, {"partition", std::int64_t{key.partition}}, {"offset", offset}}});
    written(queue, {.batch = {}, .items = queue->items.size()});
}

} // namespace broker::node
