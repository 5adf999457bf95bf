#include "models/wire/batch_pipeline.h"

#include "embedded-broker/protocol/kafka_error.h"
#include "models/base/reason.h"
#include "models/wire/batch_format.h"
#include "models/wire/kafka_error.h"
#include "models/wire/question.h"

namespace models::wire {
namespace {

constexpr std::size_t kUnacknowledgedBatchesMax = 5;
constexpr int kRequestsPerBrokerMax = 16;
constexpr qint64 kProduceRequestBytesMax = 1'000'000; ///< A larger batch goes alone.
constexpr std::chrono::seconds kProduceRetryTime{20};

BatchWriter::Deadline endOfRetries() {
    return std::chrono::steady_clock::now() + kProduceRetryTime;
}

template <class T>
bool isPending(const std::future<T>& future) {
    return future.valid() && future.wait_for(std::chrono::seconds(0)) == std::future_status::timeout;
}

Error lacksLeader(const QString& topic) {
    return kafkaError(Attempt::tr("send to %1").arg(topic), protocol::code(protocol::KafkaError::LeaderNotAvailable));
}

/// An error about the sequence means that the broker and the producer disagree, which no retry can repair.
bool isWorthRetrying(const Error& error) {
    return BatchWriter::mayPass(error) && !BatchWriter::rejectsSequence(error) &&
           error.kafkaCode != protocol::code(protocol::KafkaError::DuplicateSequenceNumber);
}

} // namespace

BatchPipeline::BatchPipeline(BatchWriter& writer, BatchWriter::TransactionalProducer producer)
    : m_writer(writer)
    , m_producer(std::move(producer)) {}

Result<void> BatchPipeline::learnLeaders(const client::ClusterMetadata& metadata, const QString& name) {
    const auto state = std::ranges::find(metadata.topics, name, &client::TopicState::name);
    if (state != metadata.topics.end() && state->error)
        return std::unexpected(*state->error);
    if (state == metadata.topics.end() || state->partitions.isEmpty())
        return std::unexpected(lacksLeader(name));
    Topic& topic = m_topics.try_emplace(name, Topic{state->topicId, {}}).first->second;
    if (!topic.id.isEmpty() && !state->topicId.isEmpty() && topic.id != state->topicId)
        return fail(ErrorCode::ChangedMeanwhile, Attempt::tr("send to %1").arg(name),
                    Reason::tr("the topic was deleted and created again while messages were sent to it"));
    m_brokers = metadata.brokers;
    topic.leaders.assign(static_cast<std::size_t>(state->partitions.size()), -1);
    for (const auto& partition : state->partitions)
        if (partition.partition >= 0 && partition.partition < state->partitions.size())
            topic.leaders[static_cast<std::size_t>(partition.partition)] = partition.leader;
    return {};
}

Result<void> BatchPipeline::findLeaders(const QString& topic) {
    const auto until = endOfRetries();
    for (int attempt = 0;; ++attempt) {
        const auto metadata = m_writer.metadata(topic);
        auto learned = metadata ? learnLeaders(*metadata, topic) : std::unexpected(metadata.error());
        if (learned || !BatchWriter::mayPass(learned.error()) || !m_writer.restBefore(until, attempt))
            return learned;
    }
}

Result<int> BatchPipeline::partitionCount(const QString& topic) {
    if (!m_topics.contains(topic))
        if (const auto known = m_writer.knownMetadata(); !known || !learnLeaders(*known, topic))
            TRY(findLeaders(topic));
    return static_cast<int>(m_topics.at(topic).leaders.size());
}

int BatchPipeline::leaderOf(const client::TopicPartition& partition) const {
    const auto& leaders = m_topics.at(partition.topic).leaders;
    const auto index = static_cast<std::size_t>(partition.partition);
    return index < leaders.size() ? leaders[index] : -1;
}

void BatchPipeline::beginTransaction() {
    m_stored.clear();
}

void BatchPipeline::add(const client::TopicPartition& partition, std::future<broker::Slice> batch, int count,
                        qint64 bytes) {
    m_lanes[partition].batches.push_back({std::move(batch), {}, count, bytes});
    m_bytes += bytes;
}

/// Asks the coordinator to add the partitions that have batches. The others keep sending meanwhile.
Result<void> BatchPipeline::joinTransaction() {
    if (isPending(m_joined))
        return {};
    if (m_joined.valid())
        TRY(m_joined.get());
    for (const auto& partition : std::exchange(m_joining, {}))
        m_stored.try_emplace(partition);
    for (const auto& [partition, lane] : m_lanes) {
        if (!lane.batches.empty() && !m_stored.contains(partition)) {
            TRY(partitionCount(partition.topic));
            m_joining.append(partition);
        }
    }
    if (!m_joining.isEmpty())
        m_joined = std::async(std::launch::async, [this, partitions = m_joining] {
            return m_writer.addPartitions(m_producer, partitions, endOfRetries());
        });
    return {};
}

bool BatchPipeline::canSend(const client::TopicPartition& partition, const Lane& lane) const {
    const std::size_t window = lane.isKnownToLeader ? kUnacknowledgedBatchesMax : 1;
    return lane.sent < std::min(window, lane.batches.size()) && !isPending(lane.batches[lane.sent].built) &&
           m_stored.contains(partition);
}

const broker::Payload& BatchPipeline::takeNext(Lane& lane) {
    Batch& batch = lane.batches[lane.sent++];
    if (batch.built.valid()) {
        batch.payload = signedBatch(batch.built.get(), m_producer, lane.nextSequence);
        lane.nextSequence = protocol::addSequence(lane.nextSequence, batch.count);
    }
    return batch.payload;
}

/// A request can hold one batch for each partition. Returns false if there was nothing to send.
bool BatchPipeline::sendRequest(const client::Node& leader) {
    if (std::ranges::count(m_requests, leader.id, &Request::leader) >= kRequestsPerBrokerMax)
        return false;
    BatchWriter::Batches batches;
    QList<client::TopicPartition> partitions;
    qint64 bytes = 0;
    for (auto& [partition, lane] : m_lanes) {
        if (!canSend(partition, lane) || leaderOf(partition) != leader.id)
            continue;
        bytes += lane.batches[lane.sent].bytes;
        if (!batches.empty() && bytes > kProduceRequestBytesMax)
            break;
        batches.emplace(partition, takeNext(lane));
        partitions.append(partition);
    }
    if (batches.empty())
        return false;
    m_requests.push_back({leader.id, partitions, m_writer.startWriting(m_producer, leader, std::move(batches))});
    return true;
}

Result<void> BatchPipeline::sendAll() {
    TRY(joinTransaction());
    for (const auto& leader : std::as_const(m_brokers))
        for (bool hasSent = true; hasSent;)
            hasSent = sendRequest(leader);
    for (const auto& [partition, lane] : m_lanes)
        if (canSend(partition, lane) && std::ranges::count(m_brokers, leaderOf(partition), &client::Node::id) == 0)
            m_failure = lacksLeader(partition.topic);
    return {};
}

Result<void> BatchPipeline::takeAnswer(const client::TopicPartition& partition,
                                       const Result<BatchWriter::Stored>& answer) {
    Lane& lane = m_lanes.at(partition);
    if (lane.hasFailed)
        return {};
    if (!answer) {
        if (!isWorthRetrying(answer.error()))
            return std::unexpected(answer.error());
        lane.hasFailed = true;
        m_failure = answer.error();
        return {};
    }
    const Batch& batch = lane.batches.front();
    const qint64 last = answer->offset < 0 ? client::kUnknown : answer->offset + batch.count - 1;
    m_stored.at(partition).push_back({answer->offset, last, batch.count});
    m_bytes -= batch.bytes;
    lane.batches.pop_front();
    --lane.sent;
    lane.isKnownToLeader = true;
    m_attempts = 0;
    return {};
}

/// It takes them in the order of the requests, so that each answer is about the first batch of its partition.
Result<void> BatchPipeline::takeAnswers() {
    while (!m_requests.empty() && !isPending(m_requests.front().answers)) {
        Request request = std::move(m_requests.front());
        m_requests.pop_front();
        const auto answers = request.answers.get();
        for (const auto& partition : std::as_const(request.partitions))
            TRY(takeAnswer(partition, answers.at(partition)));
    }
    return {};
}

/// No request is on its way.
Result<void> BatchPipeline::recover() {
    if (m_attempts == 0)
        m_retryUntil = endOfRetries();
    if (!m_writer.restBefore(m_retryUntil, m_attempts++))
        return std::unexpected(m_failure.value());
    for (const auto& [name, topic] : m_topics)
        TRY(findLeaders(name));
    for (auto& [partition, lane] : m_lanes) {
        lane.sent = 0;
        if (std::exchange(lane.hasFailed, false))
            lane.isKnownToLeader = false;
    }
    m_failure.reset();
    return {};
}

void BatchPipeline::awaitEvent() {
    constexpr std::chrono::milliseconds kSlice{20}; // Something else may be ready sooner.
    if (!m_requests.empty()) {
        m_requests.front().answers.wait_for(kSlice);
    } else if (m_joined.valid()) {
        m_joined.wait_for(kSlice);
    } else {
        for (const auto& [partition, lane] : m_lanes) {
            if (!lane.batches.empty() && lane.batches.front().built.valid()) {
                lane.batches.front().built.wait_for(kSlice);
                return;
            }
        }
    }
}

Result<void> BatchPipeline::advance(qint64 bytesMax, const std::function<bool()>& keepWaiting) {
    for (;;) {
        TRY(takeAnswers());
        if (m_failure && m_requests.empty())
            TRY(recover());
        if (!m_failure)
            TRY(sendAll());
        if (m_bytes <= bytesMax)
            return {};
        if (keepWaiting && !keepWaiting())
            return fail(ErrorCode::TimedOut, Attempt::tr("send to %1").arg(m_lanes.begin()->first.topic),
                        m_failure ? m_failure->why : Reason::tr("the brokers have not stored the messages in time"));
        awaitEvent();
    }
}

bool BatchPipeline::settle(BatchWriter::Deadline until) {
    const auto endsInTime = [until](const auto& future) {
        return !future.valid() || future.wait_until(until) == std::future_status::ready;
    };
    return endsInTime(m_joined) && std::ranges::all_of(m_requests, endsInTime, &Request::answers);
}

} // namespace models::wire
