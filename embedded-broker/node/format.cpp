#include "embedded-broker/node/format.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/metadata/bootstrap.h"
#include "embedded-broker/metadata/features.h"
#include "embedded-broker/node/security_setup.h"
#include "embedded-broker/raft/metadata_snapshot.h"
#include "embedded-broker/raft/wire.h"
#include "embedded-broker/storage/checkpoint_files.h"
#include "embedded-broker/storage/directory.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::node {

namespace {

/// Beside meta.properties, in the directory with the quorum's log.
constexpr std::string_view kEmptiedFile = "samsa.emptied";

/// In each log directory that has replaced a lost one.
constexpr std::string_view kReplacedFile = "samsa.replaced";

std::string emptiedFile(const BrokerConfig& config) {
    return fmt::format("{}/{}", config.metadataLogDir, kEmptiedFile);
}

/// A formatted directory in which a node has run, and whose quorum log is gone all the same.
bool lostQuorumLog(const BrokerConfig& config, Disk& disk) {
    const auto has = [&](std::string_view name) {
        return disk.exists(fmt::format("{}/{}", config.metadataLogDir, name));
    };
    return config.isController && !has("__cluster_metadata-0") && !has(kEmptiedFile) &&
           (has(".kafka_cleanshutdown") || has("samsa.broker-epoch") || has(storage::kRecoveryPointFile));
}

std::unexpected<Error> lost(const BrokerConfig& config, const std::string& what) {
    return fail(ErrorCode::InvalidArgument,
                fmt::format("{}, though node {} has run before. Nothing was changed. If its disk is just unmounted, "
                            "mount it and start the node again. If it is lost, replace it: 'samsa cluster replace-disk "
                            "NAME {}' (samsa-broker --replace-disk) restores the node from the others.",
                            what, config.nodeId, config.nodeId));
}

} // namespace

Result<void> formatIfNeeded(Disk& disk, Random& random, WallMs now, const BrokerConfig& config,
                            const std::string& clusterId, std::string_view scramUsers, Unformatted unformatted) {
    const auto& dirs = config.logDirs;
    if (std::ranges::count(dirs, config.metadataLogDir) == 0)
        return fail(ErrorCode::InvalidArgument, "metadata.log.dir must be one of log.dirs.");
    std::vector<std::string> missing;
    for (const std::string& dir : dirs) {
        const auto found = TRY(storage::readMetaProperties(disk, dir));
        if (!found) {
            missing.push_back(dir);
            continue;
        }
        if (!clusterId.empty() && found->clusterId != clusterId)
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("{} belongs to the cluster {}, not to {}. Nothing was changed: give this node "
                                    "another directory, or restore its original one.",
                                    dir, found->clusterId, clusterId));
        if (found->nodeId != config.nodeId)
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("{} belongs to node {}, not to node {}. Nothing was changed: give this node "
                                    "another directory, or restore its original one.",
                                    dir, found->nodeId, config.nodeId));
    }
    const bool quorumDirectory = std::ranges::count(missing, config.metadataLogDir) > 0;
    const bool quorumLog = quorumDirectory || lostQuorumLog(config, disk);
    if (!missing.empty() && clusterId.empty())
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("{} is not formatted. Start with --cluster-id ID to format it.", missing.front()));
    if (unformatted == Unformatted::Lost && !missing.empty())
        return lost(config, fmt::format("{} is empty or not formatted", missing.front()));
    if (unformatted != Unformatted::Replaced && quorumDirectory && missing.size() < dirs.size())
        return lost(config, fmt::format("{} is empty or not formatted", config.metadataLogDir));
    if (unformatted != Unformatted::Replaced && quorumLog && !quorumDirectory)
        return lost(config, fmt::format("{}/__cluster_metadata-0 is missing", config.metadataLogDir));
    const bool emptied = unformatted == Unformatted::Replaced && quorumLog && config.isController;
    if (emptied && !config.voters.empty() && config.voters.size() < 3)
        return fail(
            ErrorCode::InvalidArgument,
            fmt::format(
                "{} cannot be replaced: it held the cluster's metadata, and the controllers that still have a copy are "
                "not a majority. Restore the disk or a backup, or start over: 'samsa cluster reset NAME'.",
                config.metadataLogDir));
    for (const std::string& dir : missing) {
        storage::MetaProperties properties;
        properties.clusterId = clusterId;
        properties.nodeId = config.nodeId;
        properties.directoryId = storage::newDirectoryId(random);
        std::vector<std::pair<std::string, std::string>> extra;
        if (unformatted == Unformatted::Replaced)
            extra.emplace_back(kReplacedFile, "");
        if (dir == config.metadataLogDir && emptied) {
            extra.emplace_back(kEmptiedFile, "");
        } else if (dir == config.metadataLogDir && unformatted == Unformatted::New) {
            auto records = metadata::bootstrapRecords(config.givenValues());
            auto users = TRY(parseScramUsers(scramUsers));
            std::ranges::move(users, std::back_inserter(records));
            extra.emplace_back(metadata::kBootstrapFile, metadata::printBootstrap(records, now));
        }
        TRY(storage::formatDirectory(disk, dir, properties, extra));
        log::info("node", "formatted {} for the cluster {}", dir, clusterId);
        if (unformatted == Unformatted::Replaced && !(emptied && dir == config.metadataLogDir))
            log::notice("node",
                        "a log directory was replaced, and its partitions will be restored from any other replicas: {}",
                        dir);
    }
    if (emptied && !quorumDirectory)
        TRY(writeFileAtomically(disk, emptiedFile(config), ""));
    if (emptied)
        log::notice("node",
                    "the disk of node {} was replaced: the node will follow the other controllers and vote once it has "
                    "their metadata. Its partitions are restored from other replicas; those without one start empty.",
                    config.nodeId);
    return {};
}

bool wasReplaced(const BrokerConfig& config, Disk& disk) {
    return std::ranges::any_of(config.logDirs,
                               [&](const auto& dir) { return disk.exists(fmt::format("{}/{}", dir, kReplacedFile)); });
}

Result<void> forgetReplaced(const BrokerConfig& config, Disk& disk) {
    for (const auto& dir : config.logDirs) {
        if (const auto file = fmt::format("{}/{}", dir, kReplacedFile); disk.exists(file)) {
            TRY(disk.remove(file));
            TRY(disk.syncDirectory(dir));
        }
    }
    return {};
}

bool isEmptied(const BrokerConfig& config, Disk& disk) {
    return disk.exists(emptiedFile(config));
}

Result<void> noteEmptied(const BrokerConfig& config, Disk& disk) {
    return config.isController && !isEmptied(config, disk) ? writeFileAtomically(disk, emptiedFile(config), "")
                                                           : Result<void>{};
}

bool wasVoter(const BrokerConfig& config, Disk& disk) {
    return !readWholeFile(disk, emptiedFile(config)).value_or("").empty();
}

Result<void> noteWasVoter(const BrokerConfig& config, Disk& disk) {
    return writeFileAtomically(disk, emptiedFile(config), "voter\n");
}

Result<void> forgetEmptied(const BrokerConfig& config, Disk& disk) {
    if (auto removed = disk.remove(emptiedFile(config)); !removed && removed.error().code != ErrorCode::NotFound)
        return removed;
    return disk.syncDirectory(config.metadataLogDir);
}

Result<std::vector<metadata::Record>> firstRecords(const BrokerConfig& config, Disk& disk) {
    std::string file = config.metadataLogDir + "/" + std::string(metadata::kBootstrapFile);
    if (!disk.exists(file)) // kafka-storage.sh of 4.4 puts them where a snapshot of the empty log would be
        file = fmt::format("{}/{}-0/{}", config.metadataLogDir, raft::kMetadataTopic, raft::snapshotName({0, 0}));
    if (!disk.exists(file))
        return metadata::bootstrapRecords(config.givenValues());
    const auto content = TRY(readWholeFile(disk, file));
    auto records = metadata::parseBootstrap(content);
    if (!records && records.error().code == ErrorCode::Corrupt)
        return fail(ErrorCode::Corrupt,
                    fmt::format("{} is damaged; without it, a new cluster starts with the default features.", file));
    if (records)
        for (const auto& record : *records)
            if (const auto* feature = record.get<protocol::FeatureLevelRecord>();
                feature != nullptr && feature->name == metadata::kMetadataVersionFeature)
                TRY(metadata::checkMetadataVersion(feature->featureLevel));
    return records;
}

} // namespace broker::node
