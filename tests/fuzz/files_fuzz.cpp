// What a broker reads from its log directories.
#include "embedded-broker/groups/consumer_records.h"
#include "embedded-broker/groups/group_migration.h"
#include "embedded-broker/groups/share_group.h"
#include "embedded-broker/groups/streams_records.h"
#include "embedded-broker/inspect/segment_reader.h"
#include "embedded-broker/metadata/bootstrap.h"
#include "embedded-broker/metadata/metadata_delta.h"
#include "embedded-broker/protocol/record_print.h"
#include "embedded-broker/raft/election_store.h"
#include "embedded-broker/raft/metadata_snapshot.h"
#include "embedded-broker/share/state_records.h"
#include "embedded-broker/storage/checkpoint_files.h"
#include "embedded-broker/storage/epoch_cache.h"
#include "embedded-broker/transactions/transaction_records.h"
#include "tests/embedded-broker/storage/compaction_rig.h"
#include "tests/fuzz/fuzzer.h"

namespace tests::fuzz {
namespace {

using namespace broker;
using namespace std::string_literals;

using Files = std::vector<std::pair<std::string, std::string>>;

storage::LogManagerOptions smallJournal() {
    storage::LogManagerOptions options;
    options.journalBytes = 16384;
    options.directLogsMax = 0;
    return options;
}

/// A log directory with two segments, a committed and an aborted transaction, and an open one.
Files logDirectory(bool stoppedCleanly) {
    CompactionRig rig(smallJournal());
    require(rig.open().has_value(), "an empty log directory opens");
    {
        const auto log = rig.create();
        for (ProducerId producer = 1; producer <= 3; ++producer) {
            rig.append(*log, {.records = {{"a", "1"}, {"b", std::nullopt}}});
            rig.append(
                *log,
                {.records = {{"a", "2"}}, .producerId = producer, .epoch = 0, .sequence = 0, .transactional = true});
            if (producer < 3)
                rig.mark(*log, producer, producer == 1);
            if (producer == 2)
                rig.roll(*log);
        }
        rig.settle();
        rig.manager->writeCheckpoints();
        rig.settle();
    }
    if (stoppedCleanly)
        require(rig.manager->shutdown(1).has_value(), "the logs stop cleanly");
    rig.kill();
    Files files;
    for (const auto& path : rig.disk.files())
        files.emplace_back(path, *rig.disk.content(path));
    return files;
}

template <bool StoppedCleanly>
const Files& logFiles() {
    static const Files files = logDirectory(StoppedCleanly);
    return files;
}

/// Replaces the file that the first byte chooses. Then the log is opened, read, written and compacted.
template <bool StoppedCleanly>
bool openLogs(std::string_view input) {
    const Files& files = logFiles<StoppedCleanly>();
    CompactionRig rig(smallJournal());
    const auto& replaced = files[takeChoice(input, files.size())].first;
    for (const auto& [path, content] : files) {
        require(rig.disk.createDirectories(path.substr(0, path.rfind('/'))).has_value(), "a directory can be created");
        rig.disk.setContent(path, path == replaced ? input : content);
    }
    if (const auto file = rig.disk.open(replaced, OpenMode::Read); file && replaced.ends_with(".log"))
        (void)inspect::readBatches(**file, 0, [](const auto&, std::uint64_t) { return true; });
    const auto log = rig.open() ? rig.log() : nullptr;
    if (log) {
        rig.settle();
        for (Offset offset = 0; offset < 12; offset += 3)
            (void)log->readBytes(offset, 1 << 20, log->logEndOffset());
        (void)log->offsetForTimestamp(1'700'000'000'000, log->logEndOffset());
        (void)log->abortedTransactions(0, log->logEndOffset());
        (void)log->endOffsetForEpoch(0);
        (void)log->appendAsLeader(keyedBatch({.records = {{"a", "3"}}}), 1);
        rig.roll(*log);
        rig.compact();
    }
    rig.kill();
    return log != nullptr;
}

template <bool StoppedCleanly>
Seeds logSeeds() {
    Seeds seeds;
    for (const auto& [path, content] : logFiles<StoppedCleanly>())
        seeds.push_back(withChoice(seeds.size(), content.substr(0, 4096))); // The rest of a journal is zeros.
    return seeds;
}

/// The small text files, and the names of files.
bool parseCheckpoint(std::string_view input) {
    const auto offsets = storage::decodeOffsets(input);
    if (offsets)
        require(storage::decodeOffsets(storage::encodeOffsets(*offsets)).value() == *offsets,
                "a checkpoint is read back");
    return any(offsets, storage::EpochCache::decode(input), storage::decodePartitionMetadata(input),
               storage::parseDirectoryName(input), raft::parseElectionState(input), raft::parseSnapshotName(input));
}

Seeds checkpointSeeds() {
    return {storage::encodeOffsets({{{"orders", 0}, 17}, {{"payments", 3}, 0}}),
            "0\n2\n0 0\n3 17\n",
            storage::encodePartitionMetadata(topicIdOf(1)),
            "orders-12",
            raft::printElectionState({.epoch = 3, .leader = 1, .voted = 1}, {1, 2, 3}),
            raft::printElectionState({.epoch = 3, .voted = 2, .votedDirectory = topicIdOf(2), .dynamic = true}, {}),
            raft::snapshotName({17, 3})};
}

/// A metadata snapshot or a bootstrap file, with its records applied to an image.
bool parseMetadata(std::string_view input) {
    (void)metadata::parseBootstrap(input);
    const auto snapshot = raft::parseSnapshot(Slice::copy(input), {17, 3}, "snapshot");
    if (!snapshot)
        return false;
    metadata::MetadataDelta delta(std::make_shared<metadata::MetadataImage>());
    bool accepted = true;
    for (const auto& bytes : snapshot->records) {
        (void)protocol::printMetadataRecord(bytes);
        if (const auto record = metadata::decodeRecord(bytes))
            delta.apply(*record);
        else
            accepted = false;
    }
    delta.finish(16, 3);
    return accepted;
}

Seeds metadataSeeds() {
    auto records = metadata::bootstrapRecords({});
    protocol::TopicRecord topic;
    topic.name = "orders";
    topic.topicId = topicIdOf(1);
    protocol::PartitionRecord partition;
    partition.topicId = topic.topicId;
    partition.partitionId = 0;
    partition.replicas = partition.isr = {1, 2};
    partition.directories = {topicIdOf(8), topicIdOf(9)};
    records.insert(records.end(), {topic, partition});

    // Each seed ends with a record of another type.
    Seeds seeds;
    const auto add = [&](metadata::Record last) {
        auto all = records;
        all.push_back(std::move(last));
        const raft::VoterSet voters{{.key = {1, topicIdOf(9)}, .listeners = {{}}}};
        seeds.push_back(raft::buildSnapshot({17, 3}, 0, 0, metadata::encodeRecords(all), voters));
    };
    [&]<class... Types>(std::type_identity<std::variant<Types...>>) {
        (add(Types{}), ...);
    }(std::type_identity<metadata::Record::Body>{});
    return seeds;
}

/// The records of the coordinators' topics, as a key and a value by turns. An empty value is a tombstone.
bool parseCoordinatorRecords(std::string_view input) {
    groups::ConsumerGroupMap consumerGroups;
    groups::ShareGroupMap shareGroups;
    groups::StreamsGroupMap streamsGroups;
    std::optional<share::StateEntry> shareState;
    bool accepted = false;
    while (!input.empty()) {
        const Slice key = Slice::copy(takeField(input));
        const std::string bytes = takeField(input);
        const auto value = bytes.empty() ? std::nullopt : std::optional(Slice::copy(bytes));
        using enum protocol::CoordinatorTopic;
        for (const auto topic : {Groups, Transactions, Share})
            accepted |= protocol::printCoordinatorRecord(topic, key, value).has_value();
        (void)groups::parseRecord(key, value);
        (void)groups::applyConsumerRecord(consumerGroups, {key, value});
        (void)groups::applyShareRecord(shareGroups, {key, value});
        (void)groups::applyStreamsRecord(streamsGroups, {key, value});
        (void)transactions::parseRecord(key, value);
        if (auto record = share::parseStateRecord({key, value}))
            share::applyStateRecord(shareState, std::move(*record), 0);
    }
    return accepted;
}

Seeds coordinatorSeeds() {
    const auto pair = [](const auto& record) {
        return joinFields({record.key.text(), record.value.value_or(Slice()).text()});
    };
    const share::StateKey queue{"workers", topicIdOf(1), 0};
    share::StateEntry state;
    state.state.batches.emplace_back();
    return {pair(groups::offsetCommitRecord("billing", {"orders", 0}, {})),
            pair(groups::groupTombstone("billing")),
            joinFields({pair(groups::groupEpochRecord("billing", 3, 0)),
                        pair(groups::assignmentEpochRecord("billing", 3, 0)),
                        pair(groups::memberMetadataRecord("billing", "m", {})),
                        pair(groups::targetAssignmentRecord("billing", "m", {})),
                        pair(groups::currentAssignmentRecord("billing", "m", {}))}),
            pair(groups::regexRecord("billing", "order.*", {"orders"}, 1, 0)),
            joinFields({pair(groups::shareEpochRecord("workers", 3, 0)),
                        pair(groups::shareAssignmentEpochRecord("workers", 3, 0))}),
            joinFields({pair(groups::streamsEpochRecord("counts", 3, {})),
                        pair(groups::streamsTopologyRecord("counts", {})),
                        pair(groups::streamsMemberRecord("counts", "m", {})),
                        pair(groups::streamsTargetRecord("counts", "m", {})),
                        pair(groups::streamsCurrentRecord("counts", "m", {}))}),
            pair(transactions::transactionRecord("transfer", {}, 1)),
            joinFields({pair(share::stateSnapshotRecord(queue, state)),
                        pair(share::stateUpdateRecord(queue, 0, state.state))})};
}

/// What clients embed in the requests of groups: a classic subscription, and the key of a share coordinator.
bool parseEmbedded(std::string_view input) {
    return any(groups::readSubscription(Slice::copy(input), {}), share::parseCoordinatorKey(input));
}

Seeds embeddedSeeds() {
    return {"\0\1\0\0\0\1\0\6orders\xff\xff\xff\xff\0\0\0\1\0\6orders\0\0\0\1\0\0\0\2"s,
            "workers:" + topicIdOf(1).toString() + ":0"};
}

} // namespace

std::vector<Entry> entries() {
    return {{"stopped-logs", openLogs<true>, logSeeds<true>},
            {"crashed-logs", openLogs<false>, logSeeds<false>},
            {"checkpoints", parseCheckpoint, checkpointSeeds},
            {"metadata", parseMetadata, metadataSeeds},
            {"coordinators", parseCoordinatorRecords, coordinatorSeeds},
            {"subscriptions", parseEmbedded, embeddedSeeds}};
}

} // namespace tests::fuzz
