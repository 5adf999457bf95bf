#include "tests/models/past/offsets_topic_model.h"

#include "embedded-broker/protocol/messages/consumer_group_current_member_assignment_key.h"
#include "embedded-broker/protocol/messages/consumer_group_current_member_assignment_value.h"
#include "embedded-broker/protocol/messages/consumer_group_member_metadata_key.h"
#include "embedded-broker/protocol/messages/consumer_group_member_metadata_value.h"
#include "embedded-broker/protocol/messages/consumer_group_metadata_key.h"
#include "embedded-broker/protocol/messages/consumer_protocol_assignment.h"
#include "embedded-broker/protocol/messages/group_metadata_key.h"
#include "embedded-broker/protocol/messages/group_metadata_value.h"
#include "embedded-broker/protocol/messages/offset_commit_key.h"
#include "embedded-broker/protocol/messages/offset_commit_value.h"
#include "embedded-broker/protocol/record_frame.h"

namespace tests {

using namespace Qt::StringLiterals;
namespace protocol = broker::protocol;

namespace {

protocol::RecordBatchView batchIn(const broker::Slice& bytes) {
    return protocol::RecordBatchView::parse(bytes.bytes()).value();
}

template <class Key>
broker::Slice keyOfMember(const std::string& id) {
    Key key;
    key.groupId = "billing";
    key.memberId = id;
    return protocol::encodeCoordinatorKey(key);
}

} // namespace

OffsetsTopicModel::Entry OffsetsTopicModel::commit(int partition, qint64 offset, int version,
                                                   const std::string& group) {
    protocol::OffsetCommitKey key;
    key.group = group;
    key.topic = "orders";
    key.partition = partition;
    protocol::OffsetCommitValue value;
    value.offset = offset;
    return {protocol::encodeCoordinatorKey(key), protocol::encodeCoordinatorValue(value, std::int16_t(version))};
}

OffsetsTopicModel::Entry OffsetsTopicModel::classic(int generation, const Members& members, int version,
                                                    const std::string& type) {
    protocol::GroupMetadataKey key;
    key.group = "billing";
    protocol::GroupMetadataValue value;
    value.protocolType = type;
    value.generation = generation;
    for (const auto& [id, partitions] : members.asKeyValueRange()) {
        protocol::ConsumerProtocolAssignment assignment;
        auto& topic = assignment.assignedPartitions.emplace_back();
        topic.topic = "orders";
        topic.partitions.assign(partitions.begin(), partitions.end());
        auto& member = value.members.emplace_back();
        member.memberId = id.toStdString();
        member.clientId = "client-" + member.memberId;
        member.clientHost = "/10.0.0.1";
        member.assignment = protocol::encodeCoordinatorValue(assignment, 1);
    }
    return {protocol::encodeCoordinatorKey(key), protocol::encodeCoordinatorValue(value, std::int16_t(version))};
}

OffsetsTopicModel::Entry OffsetsTopicModel::member(const std::string& id) {
    protocol::ConsumerGroupMemberMetadataValue value;
    value.clientId = "client-" + id;
    value.clientHost = "/10.0.0.1";
    return {keyOfMember<protocol::ConsumerGroupMemberMetadataKey>(id), protocol::encodeCoordinatorValue(value, 0)};
}

OffsetsTopicModel::Entry OffsetsTopicModel::assignment(const std::string& id, int previousEpoch,
                                                       const std::vector<int>& partitions) {
    protocol::ConsumerGroupCurrentMemberAssignmentValue value;
    value.previousMemberEpoch = previousEpoch;
    auto& topic = value.assignedPartitions.emplace_back();
    topic.topicId = broker::reservedUuid(7);
    topic.partitions = partitions;
    return {keyOfMember<protocol::ConsumerGroupCurrentMemberAssignmentKey>(id),
            protocol::encodeCoordinatorValue(value, 0)};
}

OffsetsTopicModel::Entries OffsetsTopicModel::departure(const std::string& id) {
    return {tombstone(assignment(id, 0, {})), tombstone(member(id))};
}

OffsetsTopicModel::Entry OffsetsTopicModel::consumerGroupTombstone() {
    protocol::ConsumerGroupMetadataKey key;
    key.groupId = "billing";
    return {protocol::encodeCoordinatorKey(key)};
}

models::client::GroupMember OffsetsTopicModel::described(const QString& id, const QList<int>& partitions) {
    models::client::GroupMember member{id, {}, u"client-"_s + id, u"/10.0.0.1"_s, {}};
    for (const int partition : partitions)
        member.assignment.append({u"orders"_s, partition});
    return member;
}

qint64 OffsetsTopicModel::end() const {
    return m_batches.isEmpty() ? 0 : batchIn(m_batches.last()).nextOffset();
}

void OffsetsTopicModel::write(qint64 timeMs, const Entries& entries, qint64 producerId) {
    protocol::RecordBatchBuilder builder(
        {.baseOffset = end(), .codec = codec, .producerId = producerId, .transactional = producerId >= 0});
    for (const auto& [key, value] : entries)
        builder.append(timeMs, key.bytes(), value ? std::optional(value->bytes()) : std::nullopt);
    m_batches.append(builder.build());
}

void OffsetsTopicModel::endTransaction(qint64 timeMs, qint64 producerId, bool commits) {
    const auto marker = protocol::endTransactionBatch(producerId, 0, commits, 0, timeMs);
    std::vector<std::byte> bytes(marker.bytes().begin(), marker.bytes().end());
    protocol::setBaseOffset(bytes, end());
    m_batches.append(broker::Slice::take(std::move(bytes)));
}

void OffsetsTopicModel::writeNeighbour(qint64 timeMs, int bytes, const std::string& group) {
    constexpr int kRecordBytes = 55;
    constexpr int kBatchRecords = 100;
    const Entries entries(kBatchRecords, commit(0, 1, 4, group));
    for (int written = 0; written < bytes; written += kBatchRecords * kRecordBytes)
        write(timeMs, entries);
}

void OffsetsTopicModel::compact() {
    std::map<std::string, qint64> lastOffsets;
    const auto keyOf = [](const protocol::RecordView& record) { return std::string(broker::asText(*record.key)); };
    for (const auto& bytes : std::as_const(m_batches))
        protocol::forEachRecord(batchIn(bytes), [&](const protocol::RecordView& record) {
            lastOffsets[keyOf(record)] = record.offset;
            return true;
        }).value();
    for (const auto& bytes : std::exchange(m_batches, {})) {
        const auto batch = batchIn(bytes);
        protocol::RecordBatchBuilder builder({.baseOffset = batch.baseOffset()});
        protocol::forEachRecord(batch, [&](const protocol::RecordView& record) {
            if (lastOffsets[keyOf(record)] == record.offset)
                builder.appendAt(record.offset, record.timestamp, record.key, record.value);
            return true;
        }).value();
        if (builder.empty())
            continue;
        builder.coverUntil(batch.lastOffset());
        m_batches.append(builder.build());
    }
}

void OffsetsTopicModel::rewindTo(qint64 timeMs) {
    m_batches.removeIf([timeMs](const broker::Slice& bytes) { return batchIn(bytes).maxTimestamp() > timeMs; });
}

void OffsetsTopicModel::setPresent(const QMap<int, qint64>& offsets, const Members& members) {
    present = {};
    present.description.state = members.isEmpty() ? u"Empty"_s : u"Stable"_s;
    present.description.coordinator.id = 1;
    for (const auto& [partition, offset] : offsets.asKeyValueRange())
        present.offsets.append({{u"orders"_s, partition}, offset, -1, {}, {}});
    for (const auto& [id, partitions] : members.asKeyValueRange())
        present.description.members.append(described(id, partitions));
}

models::Result<models::wire::OffsetsTopicLayout> OffsetsTopicModel::layout() {
    if (layoutError)
        return std::unexpected(*layoutError);
    return shown;
}

models::Result<models::wire::OffsetsTopicPositions> OffsetsTopicModel::positions(int /*partition*/,
                                                                                 const QList<qint64>& timesMs) {
    models::wire::OffsetsTopicPositions found{logStart, end()};
    for (const qint64 timeMs : timesMs) {
        const auto later = std::ranges::find_if(m_batches, [&](const broker::Slice& bytes) {
            return batchIn(bytes).maxTimestamp() > timeMs && batchIn(bytes).baseOffset() >= logStart;
        });
        found.offsets.append(later == m_batches.end() ? end() : batchIn(*later).baseOffset());
    }
    return found;
}

models::Result<void> OffsetsTopicModel::fetch(int /*partition*/, qint64 offset, qint64 bytesMax,
                                              const std::function<void(std::string_view)>& take) {
    if (++fetchCount > fetchesBeforeError && fetchError)
        return std::unexpected(*fetchError);
    if (offset < logStart)
        return models::fail(models::ErrorCode::Refused, {}, u"OFFSET_OUT_OF_RANGE"_s);
    if (isThrottled && isThrottled(bytesMax))
        return {};
    std::string answer;
    for (const auto& bytes : std::as_const(m_batches)) {
        if (batchIn(bytes).nextOffset() <= offset)
            continue;
        // Like Kafka, it returns the first batch whole, and cuts the last.
        const auto room = answer.empty() ? bytes.size() : static_cast<std::size_t>(bytesMax) - answer.size();
        answer += bytes.text().substr(0, room);
        if (std::ssize(answer) >= bytesMax)
            break;
    }
    take(answer);
    return {};
}

models::Result<models::wire::PresentGroup> OffsetsTopicModel::group(const QString& /*id*/) {
    if (groupError)
        return std::unexpected(*groupError);
    auto answer = present;
    if (const auto action = std::exchange(afterDescribing, {}))
        action();
    return answer;
}

models::Result<QHash<QString, QString>> OffsetsTopicModel::topicNames() {
    return QHash<QString, QString>{{QString::fromStdString(broker::reservedUuid(7).toString()), u"orders"_s}};
}

} // namespace tests
