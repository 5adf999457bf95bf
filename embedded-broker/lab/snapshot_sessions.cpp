// Ends what clients had under way in a snapshot: their transactions and their membership of groups.
#include "embedded-broker/lab/snapshot_logs.h"

#include "embedded-broker/protocol/messages/group_metadata_value.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/transactions/transaction_records.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::lab {

namespace {

constexpr std::int16_t kEmptyGroupValueVersion = 3;
constexpr std::size_t kSessionBatchBytes = 32U << 10;

Result<void> appendOffline(storage::Log& log, const Slice& batch, LeaderEpoch epoch) {
    const auto appended = log.appendAsLeader(batch, epoch, {.origin = storage::AppendOptions::Origin::Coordinator});
    if (!appended)
        return fail(ErrorCode::IoError, fmt::format("{}: {}", log.directory(), appended.error().message));
    return {};
}

Result<void> appendKeyedRecords(storage::Log& log, const std::vector<groups::GroupRecord>& records, LeaderEpoch epoch,
                                WallMs now) {
    for (auto record = records.begin(); record != records.end();) {
        protocol::RecordBatchBuilder builder;
        for (; record != records.end() && builder.sizeInBytes() < kSessionBatchBytes; ++record)
            builder.append(now, record->key.bytes(),
                           record->value ? std::optional(record->value->bytes()) : std::nullopt);
        TRY(appendOffline(log, builder.build(), epoch));
    }
    return {};
}

/// Transactions whose commit was decided are committed, and all others aborted. Every transactional ID is then
/// forgotten: its producer gets a new producer ID, and cannot commit a transaction that has lost records.
Result<void> endStoredTransactions(OfflineLogs& open, LeaderEpoch epoch) {
    const WallMs now = open.loop.wallNow();
    const auto logs = open.logs.logs();
    std::map<ProducerId, ProducerEpoch> committing;
    for (const auto& log : logs) {
        if (log->topicPartition().topic != kStoredTransactionsTopic || log->logEndOffset() == 0)
            continue;
        const auto stored = TRY(readStoredTransactions(open.disk, log->directory()));
        std::vector<groups::GroupRecord> tombstones;
        tombstones.reserve(stored.size());
        for (const auto& [id, transaction] : stored) {
            if (transaction.state == transactions::State::PrepareCommit)
                committing.emplace(transaction.producer.id, transaction.producer.epoch);
            tombstones.push_back({transactions::transactionTombstone(id).key, std::nullopt});
        }
        TRY(appendKeyedRecords(*log, tombstones, epoch, now));
    }
    for (const auto& log : logs) {
        for (const auto& producer : log->activeProducers(now)) {
            if (producer.currentTxnFirstOffset < 0)
                continue;
            const auto decided = committing.find(producer.producerId);
            const bool commit = decided != committing.end();
            const auto producerEpoch = commit ? std::max(decided->second, producer.epoch) : producer.epoch;
            TRY(appendOffline(
                *log, protocol::endTransactionBatch(producer.producerId, producerEpoch, commit, epoch, now), epoch));
        }
    }
    return {};
}

groups::GroupRecord emptyClassicGroup(const std::string& id, const groups::GroupEntry::Value& group,
                                      std::int32_t generation, WallMs now) {
    protocol::GroupMetadataValue value;
    value.protocolType = group.protocolType;
    value.generation = generation;
    value.protocol = std::nullopt;
    value.leader = std::nullopt;
    value.currentStateTimestamp = group.members.empty() ? group.stateTimestamp : now; // Offsets expire from then on.
    protocol::Writer writer;
    writer.int16(kEmptyGroupValueVersion);
    value.encode(writer, kEmptyGroupValueVersion);
    return {groups::groupTombstone(id).key, writer.finishAsSlice()};
}

/// Returns the highest generation of the partition's groups. Without a `floor`, empty groups are left alone.
Result<std::int32_t> emptyStoredGroups(storage::Log& log, const StoredGroups& stored, LeaderEpoch epoch,
                                       std::optional<std::int32_t> floor, WallMs now) {
    std::int32_t highest = stored.highestGeneration;
    const auto after = [&](std::int32_t generation) {
        const std::int32_t next = std::max(generation, floor.value_or(0)) + 1;
        highest = std::max(highest, next);
        return next;
    };
    std::vector<groups::GroupRecord> records;
    for (const auto& [id, group] : stored.classic)
        if (!stored.consumer.contains(id) && !stored.streams.contains(id) && (floor || !group.members.empty()))
            records.push_back(emptyClassicGroup(id, group, after(group.generation), now));
    for (const auto& [id, group] : stored.consumer) {
        if (!floor && group.members().empty())
            continue;
        for (const auto& [member, state] : group.members())
            std::ranges::move(groups::memberTombstones(id, member), std::back_inserter(records));
        for (const auto& [regex, topics] : group.regexTopics)
            records.push_back(groups::regexTombstone(id, regex));
        const std::int32_t groupEpoch = after(group.epoch);
        records.push_back(groups::groupEpochRecord(id, groupEpoch, 0));
        records.push_back(groups::assignmentEpochRecord(id, groupEpoch, 0));
    }
    for (const auto& [id, group] : stored.streams)
        if (floor || !group.members().empty())
            std::ranges::move(groups::emptyStreamsGroupRecords(id, group, after(group.epoch)),
                              std::back_inserter(records));
    // Share state needs no change. It names only committed records, and the new leader epoch is above its own.
    for (const auto& [id, group] : stored.share) {
        if (!floor && group.members.empty())
            continue;
        for (const auto& [member, state] : group.members)
            std::ranges::move(groups::shareMemberTombstones(id, member), std::back_inserter(records));
        const std::int32_t groupEpoch = after(group.epoch);
        records.push_back(groups::shareEpochRecord(id, groupEpoch, 0));
        records.push_back(groups::shareAssignmentEpochRecord(id, groupEpoch, 0));
    }
    TRY(appendKeyedRecords(log, records, epoch, now));
    return highest;
}

} // namespace

Result<void> endSessions(OfflineLogs& open, LeaderEpoch epoch, RewindMarks* marks) {
    const auto floor = marks != nullptr ? std::optional(marks->generation) : std::nullopt;
    for (const auto& log : open.logs.logs()) {
        if (log->topicPartition().topic != kStoredOffsetsTopic || log->logEndOffset() == 0)
            continue;
        const auto stored = TRY(readStoredGroups(open.disk, log->directory()));
        const auto highest = TRY(emptyStoredGroups(*log, stored, epoch, floor, open.loop.wallNow()));
        if (marks != nullptr)
            marks->generation = std::max(marks->generation, highest);
    }
    return endStoredTransactions(open, epoch);
}

} // namespace broker::lab
