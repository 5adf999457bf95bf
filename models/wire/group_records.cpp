#include "models/wire/group_records.h"

#include "embedded-broker/base/java_hash.h"
#include "embedded-broker/protocol/messages/consumer_group_current_member_assignment_value.h"
#include "embedded-broker/protocol/messages/consumer_group_member_metadata_value.h"
#include "embedded-broker/protocol/messages/consumer_group_metadata_value.h"
#include "embedded-broker/protocol/messages/group_metadata_value.h"
#include "embedded-broker/protocol/messages/legacy_offset_commit_value.h"
#include "embedded-broker/protocol/messages/offset_commit_value.h"
#include "embedded-broker/protocol/messages/share_group_current_member_assignment_value.h"
#include "embedded-broker/protocol/messages/share_group_member_metadata_value.h"
#include "embedded-broker/protocol/messages/share_group_metadata_value.h"
#include "embedded-broker/protocol/messages/streams_group_current_member_assignment_value.h"
#include "embedded-broker/protocol/messages/streams_group_member_metadata_value.h"
#include "embedded-broker/protocol/messages/streams_group_metadata_value.h"
#include "embedded-broker/protocol/messages/streams_group_topology_value.h"
#include "embedded-broker/protocol/record_frame.h"
#include "models/wire/batch_view.h"
#include "models/wire/conversions.h"

#include <map>

namespace models::wire {
namespace {

/// A batch with a higher offset is damaged.
constexpr qint64 kRecordOffsetMax = qint64{1} << 62;

/// Turns the records of a fetch into values.
class GroupRecordScan {
public:
    GroupRecordScan(const GroupRecordFilter& filter, GroupRecords& found)
        : m_filter(filter)
        , m_wanted(filter.group.toStdString())
        , m_found(found) {}

    void take(const protocol::RecordBatchView& batch, qint64 end) {
        const qint64 next = std::min<qint64>(batch.nextOffset(), end);
        auto piece = scanBatchOf(batch, m_filter.partition, m_found.to, next);
        if (!unpack(batch, piece))
            return skipUnreadable(next);
        m_producerId = batch.isTransactional() ? batch.producerId() : -1;
        const qsizetype countBefore = m_found.records.size();
        RecordCursor cursor(piece);
        RawRecord raw;
        while (cursor.next(raw)) {
            if (raw.offset < m_found.to)
                return skipUnreadable(next);
            skipMissing(raw.offset);
            if (m_found.wholeFrom == raw.offset)
                m_found.wholeFromMs = raw.timestampMs;
            m_found.to = raw.offset + 1;
            if (!(batch.isControl() ? takeMarker(raw) : takeRecord(raw)))
                skipUnreadable(raw.offset + 1);
        }
        const bool hasTaken = m_found.records.size() != countBefore;
        if (cursor.broken() || (hasTaken && !batch.crcValid()))
            return skipUnreadable(next);
        if (m_producerId >= 0 && !hasTaken && batch.recordCount() > 0)
            m_found.records.append(recordAt(raw, Kind::OtherTransaction));
        skipMissing(next);
    }

    void skipUnreadable(qint64 next) {
        m_found.to = m_found.wholeFrom = m_found.readableFrom = next;
        m_found.wholeFromMs = -1;
        m_found.records.clear();
    }

private:
    using Kind = GroupRecord::Kind;
    static constexpr std::size_t kUnpackedBytesMax = 64 << 20;
    static constexpr int kPlacementChecks = 200;

    void skipMissing(qint64 next) {
        if (next <= m_found.to)
            return;
        m_found.to = m_found.wholeFrom = next;
        m_found.wholeFromMs = -1;
    }

    bool unpack(const protocol::RecordBatchView& batch, ScanBatch& piece) {
        if (batch.codec() == protocol::Codec::None || batch.recordCount() == 0)
            return true;
        m_unpacked.clear();
        if (!protocol::decompress(batch.codec(), batch.compressedRecords(), kUnpackedBytesMax, m_unpacked))
            return false;
        piece.records = broker::asText(m_unpacked);
        return true;
    }

    [[nodiscard]] GroupRecord recordAt(const RawRecord& raw, Kind kind) const {
        return {.kind = kind, .offset = raw.offset, .timeMs = raw.timestampMs, .producerId = m_producerId};
    }

    bool takeMarker(const RawRecord& raw) {
        const auto type = protocol::controlRecordType(broker::asBytes(raw.key));
        if (type == protocol::ControlRecordType::Commit)
            m_found.records.append(recordAt(raw, Kind::CommitMarker));
        else if (type == protocol::ControlRecordType::Abort)
            m_found.records.append(recordAt(raw, Kind::AbortMarker));
        return type.has_value();
    }

    /// Every key begins with the record's type and the group's ID. Returns false if the record cannot be decoded.
    bool takeRecord(const RawRecord& raw) {
        constexpr std::size_t kHeadBytes = 4;
        if (raw.key.size() < kHeadBytes)
            return true; // It names no group.
        const auto* head = broker::asBytes(raw.key).data();
        const std::string_view group = raw.key.substr(kHeadBytes, protocol::loadBig<std::uint16_t>(head + 2));
        if (m_checked < kPlacementChecks) {
            ++m_checked;
            if (broker::partitionOfId(group, m_filter.partitionCount) != m_filter.partition)
                m_found.hasMisplaced = true;
        }
        if (!m_wanted.empty() && group != m_wanted)
            return true;
        protocol::Reader key(broker::Slice(nullptr, broker::asBytes(raw.key.substr(kHeadBytes + group.size()))));
        auto record = recordAt(raw, Kind::Commit);
        record.group = shared(group);
        return decode(protocol::loadBig<std::uint16_t>(head), key, raw, record);
    }

    bool decode(int type, protocol::Reader& key, const RawRecord& raw, GroupRecord& record) {
        using namespace protocol;
        switch (type) {
        case LegacyOffsetCommitValue::kType:
        case OffsetCommitValue::kType:
            record.partition.topic = shared(key.string(false));
            record.partition.partition = key.int32();
            return key.ok() && add<OffsetCommitValue>(raw, record, Kind::Commit);
        case GroupMetadataValue::kType:
            return add<GroupMetadataValue>(raw, record, Kind::ClassicEnded);
        case ConsumerGroupMemberMetadataValue::kType:
            return addOfMember<ConsumerGroupMemberMetadataValue>(key, raw, record);
        case ConsumerGroupCurrentMemberAssignmentValue::kType:
            return addOfMember<ConsumerGroupCurrentMemberAssignmentValue>(key, raw, record);
        case ShareGroupMemberMetadataValue::kType:
            record.isShare = true;
            return addOfMember<ShareGroupMemberMetadataValue>(key, raw, record);
        case ShareGroupCurrentMemberAssignmentValue::kType:
            record.isShare = true;
            return addOfMember<ShareGroupCurrentMemberAssignmentValue>(key, raw, record);
        case StreamsGroupMemberMetadataValue::kType:
            return addOfMember<StreamsGroupMemberMetadataValue>(key, raw, record);
        case StreamsGroupCurrentMemberAssignmentValue::kType:
            return addOfMember<StreamsGroupCurrentMemberAssignmentValue>(key, raw, record);
        case ConsumerGroupMetadataValue::kType:
        case ShareGroupMetadataValue::kType:
        case StreamsGroupMetadataValue::kType:
            record.kind = Kind::GroupEnded;
            if (!raw.hasValue())
                m_found.records.append(record);
            return true;
        default: // The other known types hold the coordinator's plans, such as target assignments.
            return type <= StreamsGroupTopologyValue::kType;
        }
    }

    template <class Value>
    bool add(const RawRecord& raw, GroupRecord& record, Kind ofTombstone) {
        record.kind = ofTombstone;
        if (raw.hasValue()) {
            const auto value = protocol::decodeCoordinatorValue<Value>({nullptr, broker::asBytes(raw.value)});
            if (!value)
                return false;
            fill(record, *value);
        }
        m_found.records.append(std::move(record));
        return true;
    }

    template <class Value>
    bool addOfMember(protocol::Reader& key, const RawRecord& raw, GroupRecord& record) {
        record.members.emplaceBack().memberId = shared(key.string(false));
        return key.ok() && add<Value>(raw, record, Kind::MemberLeft);
    }

    static void fill(GroupRecord& record, const protocol::OffsetCommitValue& value) {
        record.committed = std::max<qint64>(value.offset, -1);
        record.epoch = value.leaderEpoch;
    }

    void fill(GroupRecord& record, const protocol::GroupMetadataValue& value) {
        record.kind = Kind::ClassicMembers;
        record.epoch = value.generation;
        for (const auto& member : value.members)
            record.members.append(
                {shared(member.memberId), shared(member.groupInstanceId.value_or("")), shared(member.clientId),
                 shared(member.clientHost),
                 assignmentOf(value.protocolType == "consumer" ? member.assignment : broker::Slice())});
    }

    template <class Value>
        requires requires(Value value) { value.clientHost; }
    void fill(GroupRecord& record, const Value& value) {
        record.kind = Kind::Member;
        auto& member = record.members.first();
        member.clientId = shared(value.clientId);
        member.host = shared(value.clientHost);
        if constexpr (requires { value.instanceId; })
            member.instanceId = shared(value.instanceId.value_or(""));
    }

    template <class Value>
        requires requires(Value value) { value.assignedPartitions; }
    void fill(GroupRecord& record, const Value& value) {
        record.kind = Kind::Assignment;
        record.epoch = value.previousMemberEpoch;
        for (const auto& topic : value.assignedPartitions)
            for (const int partition : topic.partitions)
                record.members.first().assignment.append({shared(topic.topicId.toString()), partition});
    }

    void fill(GroupRecord& record, const protocol::StreamsGroupCurrentMemberAssignmentValue& value) {
        record.kind = Kind::Tasks;
        record.epoch = value.previousMemberEpoch;
        auto& member = record.members.first();
        for (const auto& tasks : value.activeTasks)
            for (const int partition : tasks.partitions)
                member.assignment.append({shared(tasks.subtopologyId), partition});
    }

    /// Names repeat in nearly every record, so all records share one copy of each.
    QString shared(std::string_view text) {
        const auto known = m_names.find(text);
        if (known != m_names.end())
            return known->second;
        return m_names[std::string(text)] = QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
    }

    const GroupRecordFilter& m_filter;
    const std::string m_wanted;
    GroupRecords& m_found;
    qint64 m_producerId = -1; ///< Of the batch, if that is part of a transaction.
    int m_checked = 0;
    std::vector<std::byte> m_unpacked;
    std::map<std::string, QString, std::less<>> m_names;
};

} // namespace

void GroupRecords::prepend(GroupRecords older) {
    if (wholeFrom == from && readableFrom < 0) {
        wholeFrom = older.wholeFrom;
        if (older.wholeFromMs >= 0)
            wholeFromMs = older.wholeFromMs;
    }
    if (readableFrom < 0) {
        readableFrom = older.readableFrom;
        older.records.append(std::move(records));
        records = std::move(older.records);
    }
    hasMisplaced = hasMisplaced || older.hasMisplaced;
    from = older.from;
}

qint64 scanGroupRecords(std::string_view batches, const GroupRecordFilter& filter, qint64 end, GroupRecords& found) {
    GroupRecordScan scan(filter, found);
    protocol::BatchWalker walker(broker::asBytes(batches));
    qint64 usedBytes = 0;
    while (found.to < end) {
        const auto batch = walker.next();
        const bool isDamaged = batch ? batch->baseOffset() < 0 || batch->baseOffset() > kRecordOffsetMax
                                     : walker.error() && walker.error()->code != broker::ErrorCode::OutOfRange;
        if (isDamaged)
            scan.skipUnreadable(end);
        if (isDamaged || !batch)
            break;
        if (batch->nextOffset() <= found.to)
            continue;
        usedBytes += static_cast<qint64>(batch->sizeInBytes());
        scan.take(*batch, end);
    }
    return usedBytes;
}

QList<BatchEnd> batchEndsIn(std::string_view batches) {
    QList<BatchEnd> ends;
    protocol::BatchWalker walker(broker::asBytes(batches));
    while (const auto batch = walker.next()) {
        if (batch->baseOffset() < 0 || batch->baseOffset() > kRecordOffsetMax ||
            (!ends.isEmpty() && batch->nextOffset() < ends.last().nextOffset))
            break;
        ends.append({batch->nextOffset(), static_cast<qint64>(walker.position())});
    }
    return ends;
}

} // namespace models::wire
