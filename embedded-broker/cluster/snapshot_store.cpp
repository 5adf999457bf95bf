#include "embedded-broker/cluster/snapshot_store.h"

#include "embedded-broker/base/file_copy.h"
#include "embedded-broker/cluster/disks.h"
#include "embedded-broker/cluster/engine.h"
#include "embedded-broker/cluster/listeners.h"
#include "embedded-broker/cluster/program_output.h"
#include "embedded-broker/cluster/secrets.h"
#include "embedded-broker/cluster/snapshot_copy.h"
#include "embedded-broker/cluster/stored_marks.h"
#include "embedded-broker/control/channel.h"
#include "embedded-broker/control/json_input.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fmt/format.h>

namespace broker::cluster {

using control::Json;

namespace {

constexpr int kSnapshotFileVersion = 1;
constexpr std::size_t kSmallJsonBytesMax = 1 << 16;

std::vector<std::string> namesIn(const std::string& directory) {
    std::vector<std::string> names;
    std::error_code error;
    for (std::filesystem::directory_iterator it(directory, error), end; !error && it != end; it.increment(error))
        names.push_back(it->path().filename().string());
    return names;
}

Snapshot readSnapshotFile(const ClusterPaths& cluster, const std::string& tag) {
    Snapshot snapshot{.tag = tag, .paths = snapshotPaths(cluster, tag)};
    try {
        const Json file = control::parseInput<Json>(
            readFile(snapshot.paths.directory + "/snapshot.json", kSmallJsonBytesMax).value_or(""));
        snapshot.atMs = file.at("atMs").get<WallMs>();
        snapshot.bytes = file.at("bytes").get<std::uint64_t>();
        snapshot.dynamicQuorum = file.value("dynamicQuorum", false);
        snapshot.damaged = file.at("version") != kSnapshotFileVersion || !loadCluster(snapshot.paths, tag);
    } catch (const Json::exception&) {
        snapshot.damaged = true;
    }
    return snapshot;
}

void removeUnfinishedSnapshots(const ClusterPaths& cluster) {
    const std::string directory = snapshotsDirectory(cluster) + '/';
    for (const auto& name : namesIn(directory)) {
        // The supervisor may still be about to commit the rewind of a caller that was killed. It must find all or none.
        const std::string trash = name.starts_with(".work-") ? ".trash" + name.substr(5) : name;
        if (trash.starts_with(".trash-") && movePath(directory + name, directory + trash))
            static_cast<void>(removeTree(directory + trash));
    }
}

Result<Json> runSnapshotJob(const Json& job) {
    const auto output =
        TRY(outputOf({programPath("SAMSA_BROKER", "samsa-broker"), "--die-with-parent", "--snapshot-job", "/dev/stdin"},
                     control::toText(job)));
    const std::string line = output.lastLine();
    Json result = Json::parse(line, nullptr, false);
    if (!output.succeeded || !result.is_object())
        return fail(ErrorCode::IoError, fmt::format("samsa-broker could not process the snapshot: {}",
                                                    line.empty() ? "it was killed" : line));
    if (result.contains("error"))
        return fail(static_cast<ErrorCode>(result.value("code", 0)), result.value("error", ""));
    return result;
}

Json nodesForJob(const ClusterFile& file, const ClusterPaths& paths) {
    Json nodes = Json::array();
    for (const auto& node : file.nodes) {
        Json listeners = Json::array();
        for (const auto& each : listenersOf(file, node))
            if (!each.controller)
                listeners.push_back(
                    {{"name", each.name}, {"host", each.host}, {"port", each.hostPort}, {"protocol", each.protocol}});
        nodes.push_back({{"id", node.id},
                         {"controller", node.controller},
                         {"listeners", std::move(listeners)},
                         {"directories", paths.logDirectories(node.id, file.logDirectories)}});
    }
    return nodes;
}

/// "before-rewind" is not: it has the nodes' directories as they were.
bool isSettled(const Snapshot& snapshot, const ClusterFile& then) {
    return !pathExists(snapshot.paths.node(then.nodes.front().id));
}

} // namespace

std::string snapshotsDirectory(const ClusterPaths& cluster) {
    return cluster.directory + "/snapshots";
}

ClusterPaths snapshotPaths(const ClusterPaths& cluster, const std::string& tag) {
    return {snapshotsDirectory(cluster) + '/' + tag};
}

std::vector<Snapshot> listSnapshots(const ClusterPaths& cluster) {
    std::vector<Snapshot> all;
    for (const auto& tag : namesIn(snapshotsDirectory(cluster)))
        if (checkName(tag))
            all.push_back(readSnapshotFile(cluster, tag));
    std::ranges::sort(
        all, [](const Snapshot& a, const Snapshot& b) { return std::tie(b.atMs, a.tag) < std::tie(a.atMs, b.tag); });
    return all;
}

Result<Snapshot> findSnapshot(const ClusterPaths& cluster, const std::string& name, const std::string& tag) {
    std::string choices;
    for (auto& snapshot : listSnapshots(cluster)) {
        if (snapshot.tag == tag)
            return std::move(snapshot);
        choices += (choices.empty() ? "" : ", ") + snapshot.tag;
    }
    if (choices.empty())
        return fail(
            ErrorCode::NotFound,
            fmt::format("the cluster '{0}' has no snapshots; 'samsa cluster snapshot {0} TAG' takes one", name));
    return fail(ErrorCode::NotFound,
                fmt::format("the cluster '{}' has no snapshot '{}'; it has: {}", name, tag, choices));
}

Result<ClusterFile> clusterOfSnapshot(const Snapshot& snapshot, const std::string& name) {
    auto file = loadCluster(snapshot.paths, name);
    if (snapshot.damaged || !file)
        return fail(ErrorCode::Corrupt,
                    fmt::format("the snapshot '{}' is damaged, or a newer Samsa took it; delete it or choose another",
                                snapshot.tag));
    return file;
}

Result<void> checkSnapshotsPossible(const ClusterFile& file) {
    if (file.engine != Engine::Samsa)
        return fail(ErrorCode::Unsupported,
                    fmt::format("snapshots need Samsa's engine, and the cluster '{}' runs Apache Kafka", file.name));
    if (livesElsewhere(file))
        return fail(ErrorCode::Unsupported,
                    fmt::format("snapshots need the data in the cluster's own directory, and the cluster '{}' sets "
                                "log.dirs, log.dir or metadata.log.dir",
                                file.name));
    return {};
}

Result<void> checkDataIsMovable(const ClusterPaths& paths, const ClusterFile& file) {
    const auto home = platform::factsOf(paths.directory).value_or(platform::FileFacts());
    for (const auto& node : file.nodes) {
        auto directories = paths.logDirectories(node.id, file.logDirectories);
        directories.push_back(paths.node(node.id));
        for (const auto& directory : directories)
            if (const auto facts = platform::factsOf(directory, platform::Links::DoNotFollow);
                facts && (facts->kind != platform::FileFacts::Kind::Directory || facts->device != home.device))
                return fail(ErrorCode::Unsupported,
                            fmt::format("a rewind cannot replace {}, which is a link, a file or another file system; "
                                        "fork the snapshot instead",
                                        directory));
    }
    return {};
}

bool hasDataToKeep(const ClusterPaths& paths, const ClusterFile& file) {
    return std::ranges::any_of(file.nodes, [&paths](const NodePlan& node) {
        return pathExists(paths.logDirectory(node.id) + "/__cluster_metadata-0");
    });
}

Result<Descriptor> lockSnapshots(const ClusterPaths& cluster, bool shared) {
    const std::string directory = snapshotsDirectory(cluster);
    TRY(makeOneDirectory(directory));
    Descriptor lock = platform::openDirectoryLock(directory);
    if (!lock || !platform::lock(lock.get(), shared ? platform::Lock::Shared : platform::Lock::Exclusive, true))
        return std::unexpected(systemError("lock", directory, errno));
    return lock;
}

SnapshotWork::SnapshotWork(ClusterPaths cluster, std::string name)
    : m_cluster(std::move(cluster))
    , m_name(std::move(name)) {}

SnapshotWork::SnapshotWork(SnapshotWork&& other) noexcept
    : m_cluster(std::move(other.m_cluster))
    , m_name(std::exchange(other.m_name, {})) {}

SnapshotWork::~SnapshotWork() {
    if (!m_name.empty())
        removeUnfinishedSnapshots(m_cluster);
}

Result<SnapshotWork> SnapshotWork::create(const ClusterPaths& cluster) {
    removeUnfinishedSnapshots(cluster);
    const std::string path = platform::makeUniqueDirectory(snapshotsDirectory(cluster) + "/.work-");
    if (path.empty())
        return std::unexpected(systemError("create a directory in", snapshotsDirectory(cluster), errno));
    return SnapshotWork(cluster, path.substr(path.rfind('/') + 1));
}

Result<void> copyClusterFiles(const ClusterPaths& from, const ClusterPaths& to) {
    if (const SecretPaths secrets{from.directory}; pathExists(secrets.security()))
        TRY(copyTree(secrets.security(), SecretPaths{to.directory}.security()));
    if (pathExists(from.registryIds()))
        TRY(copyFile(from.registryIds(), to.registryIds()));
    return copyFile(from.file(), to.file());
}

Result<void> writeSnapshotFile(const Snapshot& snapshot) {
    const Json file{{"version", kSnapshotFileVersion},
                    {"atMs", snapshot.atMs},
                    {"bytes", snapshot.bytes},
                    {"dynamicQuorum", snapshot.dynamicQuorum}};
    return replaceFile(snapshot.paths.directory + "/snapshot.json", file.dump(2) + '\n');
}

std::uint64_t bytesBelow(const std::string& directory) {
    std::uint64_t bytes = 0;
    std::error_code error;
    for (std::filesystem::recursive_directory_iterator it(directory, error), end; !error && it != end;
         it.increment(error)) {
        std::error_code notAFile;
        if (const auto size = it->file_size(notAFile); !notAFile)
            bytes += size;
    }
    return bytes;
}

Result<void> syncForCluster(const ClusterFile& file, const std::string& directory) {
    if (!file.ephemeral && !platform::syncTree(directory))
        return std::unexpected(systemError("sync", directory, errno));
    return {};
}

Result<bool> settleCopy(const ClusterFile& file, const ClusterPaths& copy, const std::string& into,
                        std::vector<std::string>* emptied) {
    const Json result = TRY(runSnapshotJob(
        {{"job", "settle"}, {"nodes", nodesForJob(file, copy)}, {"into", into}, {"mayEmpty", emptied != nullptr}}));
    if (emptied != nullptr)
        *emptied = result.value("emptied", std::vector<std::string>());
    return result.value("dynamicQuorum", false);
}

Result<void> checkSnapshotFiles(const Snapshot& snapshot, const ClusterFile& then) {
    if (isSettled(snapshot, then))
        TRY(runSnapshotJob({{"job", "check"}, {"snapshot", snapshot.paths.directory}}));
    return {};
}

Result<std::string> settledForm(const Snapshot& snapshot, const ClusterFile& then, const std::string& work,
                                std::vector<std::string>* emptied) {
    if (isSettled(snapshot, then))
        return snapshot.paths.directory;
    const ClusterPaths copy{work + "/copy"};
    std::string settled = work + "/settled";
    TRY(makeOneDirectory(copy.directory));
    TRY(makeOneDirectory(settled));
    TRY(NodeCopy(snapshot.paths, copy).finish(then));
    const auto done = settleCopy(then, copy, settled, emptied);
    if (done)
        return settled;
    const auto& [code, reason] = std::pair(done.error().code, done.error().message);
    if (code != ErrorCode::Corrupt && code != ErrorCode::Unavailable)
        return std::unexpected(done.error());
    // The advice after the semicolon is meant for a cluster that can still be repaired.
    return fail(code, fmt::format("{} cannot be restored, because the cluster was damaged when it was saved ({}); "
                                  "choose another snapshot",
                                  snapshot.tag, reason.substr(0, reason.find(';'))));
}

Result<void> stageSnapshot(const std::string& settled, const ClusterFile& file, const std::string& work,
                           const ClusterPaths* rewound) {
    const ClusterPaths staged{work + "/new"};
    TRY(makeOneDirectory(staged.directory));
    for (const auto& node : file.nodes)
        TRY(makeOneDirectory(staged.node(node.id)));
    Json job{{"job", "restore"},
             {"snapshot", settled},
             {"work", work},
             {"clusterId", file.clusterId},
             {"nodes", nodesForJob(file, staged)}};
    if (rewound == nullptr) {
        TRY(runSnapshotJob(job));
        return {};
    }
    job["marks"] = loadRewindMarks(*rewound).toJson();
    job["abandoned"] = nodesForJob(file, *rewound);
    return saveRewindMarks(*rewound, control::RewindMarks::fromJson(TRY(runSnapshotJob(job))));
}

} // namespace broker::cluster
