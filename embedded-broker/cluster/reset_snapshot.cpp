#include "embedded-broker/cluster/reset_snapshot.h"

#include "embedded-broker/base/file_copy.h"
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/cluster/port_move.h"
#include "embedded-broker/cluster/snapshot_store.h"

#include <algorithm>

namespace broker::cluster {

namespace {

constexpr std::uint64_t kResetBytesPerBrokerMax = 100'000'000;

/// Renames the log directories that exist. It undoes that if one of them cannot be renamed.
Result<void> moveLogDirectories(const ClusterFile& file, const ClusterPaths& from, const ClusterPaths& to) {
    std::vector<std::pair<std::string, std::string>> moved;
    for (const auto& node : file.nodes) {
        const auto sources = from.logDirectories(node.id, file.logDirectories);
        const auto targets = to.logDirectories(node.id, file.logDirectories);
        for (std::size_t i = 0; i < sources.size(); ++i) {
            if (!pathExists(sources[i]))
                continue;
            if (auto done = movePath(sources[i], targets[i]); !done) {
                for (const auto& [source, target] : moved)
                    static_cast<void>(movePath(target, source));
                return done;
            }
            moved.emplace_back(sources[i], targets[i]);
        }
    }
    return {};
}

} // namespace

bool fitsResetSnapshot(const ClusterPaths& paths, const ClusterFile& file) {
    const auto fits = [&](const NodePlan& node) {
        std::uint64_t bytes = 0;
        for (const auto& directory : paths.logDirectories(node.id, file.logDirectories))
            bytes += bytesBelow(directory);
        return bytes <= kResetBytesPerBrokerMax;
    };
    return checkSnapshotsPossible(file) && checkDataIsMovable(paths, file) && hasDataToKeep(paths, file) &&
           std::ranges::all_of(file.nodes, fits);
}

Result<bool> replaceResetSnapshot(const ClusterPaths& paths, const ClusterFile& file, bool keeps) {
    const ClusterPaths place = snapshotPaths(paths, kBeforeResetTag);
    if (!keeps || !fitsResetSnapshot(paths, file)) {
        if (hasDataToKeep(paths, file) && pathExists(place.directory))
            TRY(removeTree(place.directory));
        return false;
    }
    const auto work = TRY(SnapshotWork::create(paths));
    Snapshot kept{.tag = kBeforeResetTag, .paths = {work.directory() + "/kept"}, .atMs = wallMs()};
    kept.dynamicQuorum = hasDynamicQuorum(file, paths);
    TRY(makeOneDirectory(kept.paths.directory));
    for (const auto& node : file.nodes) {
        TRY(makeOneDirectory(kept.paths.node(node.id)));
        for (const auto& directory : paths.logDirectories(node.id, file.logDirectories))
            kept.bytes += bytesBelow(directory);
    }
    TRY(copyClusterFiles(paths, kept.paths));
    TRY(writeSnapshotFile(kept));
    // The snapshot gets its name before the data, because what stays in `work` is deleted.
    if (pathExists(place.directory))
        TRY(movePath(place.directory, work.directory() + "/replaced"));
    TRY(movePath(kept.paths.directory, place.directory));
    TRY(moveLogDirectories(file, paths, place));
    TRY(syncForCluster(file, place.directory));
    return true;
}

} // namespace broker::cluster
