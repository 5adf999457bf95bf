// The lab's calls for snapshots, rewinds and forks. They copy in the caller's process. A running cluster's supervisor
// holds the brokers meanwhile (supervisor_snapshots.cpp); a stopped cluster is held by its lock.
#include "embedded-broker/base/file_copy.h"
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/cluster/fork.h"
#include "embedded-broker/cluster/home.h"
#include "embedded-broker/cluster/lab_client.h"
#include "embedded-broker/cluster/rewind_clients.h"
#include "embedded-broker/cluster/rewind_commit.h"
#include "embedded-broker/cluster/snapshot_copy.h"
#include "embedded-broker/control/channel.h"
#include "embedded-broker/platform/device_names.h"
#include "embedded-broker/platform/files.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::cluster {

using control::Json;

namespace {

/// The supervisor gives up on a broker that does not stop or start before this.
constexpr Duration kSnapshotStepTimeout = seconds(300);
/// A member notices a rewind at its next heartbeat, which is at most 5 s away by default. Kafka then waits 3 s more.
constexpr std::int32_t kRejoinMs = 15'000;
constexpr int kCopyAttemptsMax = 5;

struct SnapshotTarget {
    ClusterPaths paths;
    ClusterFile file;
};

Result<SnapshotTarget> snapshotTarget(const LabClient& lab) {
    TRY(checkName(lab.cluster()));
    const auto paths = pathsOf(lab.cluster());
    return SnapshotTarget{paths, TRY(loadCluster(paths, lab.cluster()))};
}

Result<std::string> textArgument(const Json& arguments, const char* name) {
    const auto found = arguments.find(name);
    if (found == arguments.end() || !found->is_string())
        return fail(ErrorCode::InvalidArgument, fmt::format("the call needs '{}' as text", name));
    return found->get<std::string>();
}

Json snapshotJson(const Snapshot& snapshot) {
    Json value{{"tag", snapshot.tag}, {"atMs", snapshot.atMs}, {"bytes", snapshot.bytes}};
    if (snapshot.damaged)
        value["damaged"] = true;
    return value;
}

/// Keeps the brokers of a cluster from writing, until release() or its own end.
class BrokerHold {
public:
    BrokerHold(LabClient& lab, SnapshotTarget& target)
        : m_lab(lab)
        , m_target(target)
        , m_stopped(lockFile(target.paths.lock(), false)) {}
    // NOLINTNEXTLINE(bugprone-exception-escape): building the message throws only if its own literals are malformed
    ~BrokerHold() {
        if (m_held)
            static_cast<void>(release(Json::object()));
    }
    BrokerHold(const BrokerHold&) = delete;
    BrokerHold& operator=(const BrokerHold&) = delete;

    [[nodiscard]] bool isRunning() const { return !m_stopped; }

    /// Freezes the brokers, or stops them, and reads the cluster's file again.
    Result<void> take(bool stop) {
        if (!m_stopped && m_stopped.error().code != ErrorCode::Busy)
            return std::unexpected(m_stopped.error());
        m_held = isRunning(); // Also if the answer never comes.
        if (m_held)
            TRY(m_lab.askSupervisor("hold-brokers", {{"stop", stop}}, kSnapshotStepTimeout));
        m_target.file = TRY(loadCluster(m_target.paths, m_lab.cluster()));
        return isRunning() ? Result<void>() : finishRewind(m_target.paths, m_target.file);
    }

    /// Fails if the supervisor has let the brokers go before.
    Result<void> release(const Json& arguments) {
        if (std::exchange(m_held, false))
            TRY(m_lab.askSupervisor("release-brokers", arguments, kSnapshotStepTimeout));
        return {};
    }

private:
    LabClient& m_lab;
    SnapshotTarget& m_target;
    Result<Descriptor> m_stopped;
    bool m_held = false;
};

Result<void> checkNewTag(const SnapshotTarget& target, const std::string& tag) {
    const bool onlyLastDot = tag.ends_with('.') && checkName(tag + '_');
    if (platform::kHasWindowsFileRules && (onlyLastDot || platform::isDeviceName(tag)))
        return checkName(tag);
    if (!checkName(tag))
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("'{}' is not a valid tag: use 1 to 64 letters, digits, '.', '_' or '-', beginning with "
                                "a letter, a digit or '_'",
                                tag));
    if (tag == kBeforeRewindTag)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("the tag '{}' is kept for the state that a rewind abandons; choose another", tag));
    if (tag == kBeforeResetTag)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("the tag '{}' is kept for the data that a reset removes; choose another", tag));
    if (!pathExists(snapshotPaths(target.paths, tag).directory))
        return {};
    std::string taken;
    for (const auto& snapshot : listSnapshots(target.paths))
        taken += (taken.empty() ? "" : ", ") + snapshot.tag;
    return fail(ErrorCode::AlreadyExists,
                fmt::format("the cluster '{}' already has a snapshot '{}'; delete it, or choose a tag other than: {}",
                            target.file.name, tag, taken));
}

Result<Json> takeSnapshotCall(LabClient& lab, const Json& arguments) {
    const auto tag = TRY(textArgument(arguments, "tag"));
    auto target = TRY(snapshotTarget(lab));
    TRY(checkSnapshotsPossible(target.file));
    const bool dryRun = arguments.value("dryRun", false);
    const auto lock = TRY(lockSnapshots(target.paths, dryRun));
    TRY(checkNewTag(target, tag));
    if (dryRun)
        return Json::object();
    const auto work = TRY(SnapshotWork::create(target.paths));
    const ClusterPaths copy{work.directory() + "/copy"};
    Snapshot snapshot{.tag = tag, .paths = {work.directory() + "/snapshot"}};
    TRY(makeOneDirectory(snapshot.paths.directory));
    bool running = false;
    for (int attempt = 1;; ++attempt) {
        TRY(removeTree(copy.directory));
        TRY(makeOneDirectory(copy.directory));
        BrokerHold hold(lab, target);
        running = hold.isRunning();
        NodeCopy nodes(target.paths, copy);
        if (running)
            nodes.copyAhead(target.file);
        TRY(hold.take(false));
        snapshot.atMs = wallMs();
        const auto copied = nodes.finish(target.file);
        // On Windows, a broker that is frozen while it deletes a file keeps readers out until it runs again.
        if (!copied && copied.error().code == ErrorCode::IoError && platform::kHasWindowsFileRules &&
            attempt < kCopyAttemptsMax)
            continue;
        TRY(copied);
        TRY(copyClusterFiles(target.paths, snapshot.paths));
        TRY(hold.release(Json::object()));
        break;
    }
    snapshot.dynamicQuorum = TRY(settleCopy(target.file, copy, snapshot.paths.directory));
    TRY(removeTree(copy.directory)); // Before the sync, which would write it to the disk.
    snapshot.bytes = bytesBelow(snapshot.paths.directory);
    TRY(writeSnapshotFile(snapshot));
    TRY(syncForCluster(target.file, work.directory()));
    TRY(movePath(snapshot.paths.directory, snapshotPaths(target.paths, tag).directory));
    if (!target.file.ephemeral)
        platform::syncDirectory(snapshotsDirectory(target.paths));
    if (running)
        static_cast<void>(lab.askSupervisor("note-snapshot", {{"tag", tag}}, kSnapshotStepTimeout));
    return snapshotJson(snapshot);
}

Result<Json> listSnapshotsCall(LabClient& lab, const Json&) {
    Json all = Json::array();
    for (const auto& snapshot : listSnapshots(TRY(snapshotTarget(lab)).paths))
        all.push_back(snapshotJson(snapshot));
    return Json{{"snapshots", std::move(all)}};
}

Result<Json> deleteSnapshotCall(LabClient& lab, const Json& arguments) {
    const auto tag = TRY(textArgument(arguments, "tag"));
    const auto target = TRY(snapshotTarget(lab));
    const auto lock = TRY(lockSnapshots(target.paths, false));
    const auto snapshot = TRY(findSnapshot(target.paths, lab.cluster(), tag));
    // It needs no new directory, so it also works on a full disk.
    const auto trash = fmt::format("{}/.trash-{}", snapshotsDirectory(target.paths), monotonic().sinceStart.count());
    TRY(movePath(snapshot.paths.directory, trash));
    TRY(removeTree(trash));
    return Json::object();
}

/// Lays out what rewind_commit.h describes.
Result<void> prepareRewind(const SnapshotTarget& target, const Snapshot& snapshot, const std::string& settled,
                           const SnapshotWork& work, bool mayKeep) {
    TRY(stageSnapshot(settled, target.file, work.directory(), &target.paths));
    const ClusterPaths staged{work.directory() + "/new"};
    Snapshot kept{.tag = kBeforeRewindTag, .paths = {staged.directory + "/old"}, .atMs = wallMs()};
    kept.dynamicQuorum = snapshot.dynamicQuorum;
    TRY(makeOneDirectory(kept.paths.directory));
    for (const auto& node : target.file.nodes) {
        TRY(makeOneDirectory(kept.paths.node(node.id)));
        for (const auto& directory : target.paths.logDirectories(node.id, target.file.logDirectories))
            kept.bytes += bytesBelow(directory);
    }
    if (mayKeep && hasDataToKeep(target.paths, target.file)) {
        TRY(copyClusterFiles(target.paths, kept.paths));
        TRY(writeSnapshotFile(kept));
    }
    TRY(copyFile(snapshot.paths.file(), staged.file()));
    return syncForCluster(target.file, work.directory());
}

template <class T>
Result<T> orKeepData(Result<T> result) {
    if (!result)
        result.error().message +=
            result.error().message.ends_with('.') ? " The cluster keeps its data" : ". The cluster keeps its data";
    return result;
}

Result<Json> rewindCall(LabClient& lab, const Json& arguments) {
    const auto tag = TRY(textArgument(arguments, "tag"));
    const bool dryRun = arguments.value("dryRun", false);
    const bool mayKeep = arguments.value("keep", true);
    const Duration wait = milliseconds(arguments.value("waitMs", kRejoinMs));
    auto target = TRY(snapshotTarget(lab));
    TRY(checkSnapshotsPossible(target.file));
    const auto lock = TRY(lockSnapshots(target.paths, dryRun));
    auto snapshot = TRY(findSnapshot(target.paths, lab.cluster(), tag));
    const auto then = TRY(clusterOfSnapshot(snapshot, lab.cluster()));
    TRY(checkDataIsMovable(target.paths, target.file));
    TRY(orKeepData(checkSnapshotFiles(snapshot, then)));
    Json result{{"snapshot", snapshotJson(snapshot)}, {"restart", Json::array()}};
    if (mayKeep && hasDataToKeep(target.paths, target.file))
        result["kept"] = kBeforeRewindTag;
    Json clients = Json::array();
    if (ClusterClient::connect(lab.cluster())) {
        const auto idsIn = [](const ClusterPaths& paths) {
            return readFile(paths.registryIds(), 1 << 20).value_or("");
        };
        clients = findClientsToRestart(lab, target.file, idsIn(target.paths) != idsIn(snapshot.paths), result);
    }
    if (dryRun)
        return result;
    const Members members = connectedMembers(lab, target.file, clients, result);

    // If the disk fills up, the work has to go before the hold ends, or the brokers have no room to start.
    BrokerHold hold(lab, target);
    const auto work = TRY(SnapshotWork::create(target.paths));
    std::vector<std::string> emptied;
    const auto settled = TRY(orKeepData(settledForm(snapshot, then, work.directory(), &emptied)));
    if (!emptied.empty())
        result["emptied"] = emptied;
    TRY(hold.take(true));
    TRY(orKeepData(prepareRewind(target, snapshot, settled, work, mayKeep)));
    if (hold.isRunning()) {
        TRY(hold.release({{"rewind", work.name()}, {"tag", tag}}));
        awaitMembers(lab, members, wait, result["restart"]);
    } else {
        TRY(commitRewind(target.paths, work.name()));
        TRY(finishRewind(target.paths, target.file));
    }
    return result;
}

Result<Json> forkCall(LabClient& lab, const Json& arguments) {
    ClusterSpec spec;
    spec.name = TRY(textArgument(arguments, "name"));
    spec.from = lab.cluster() + '@' + TRY(textArgument(arguments, "tag"));
    if (arguments.value("dryRun", false)) {
        TRY(Fork::open(spec));
        return Json{{"name", spec.name}, {"bootstrapServers", ""}};
    }
    auto client = TRY(ClusterClient::start(spec));
    const auto status = client.call({.action = Action::Start}, kSnapshotStepTimeout);
    if (!status)
        return fail(status.error().code,
                    fmt::format("the fork '{}' was created, but did not start: {}", spec.name, status.error().message));
    return Json{{"name", spec.name}, {"bootstrapServers", status->bootstrapServers}};
}

} // namespace

LocalCall snapshotCall(std::string_view name) {
    constexpr std::array<std::pair<std::string_view, LocalCall>, 5> kCalls{{{"snapshot", takeSnapshotCall},
                                                                            {"snapshots", listSnapshotsCall},
                                                                            {"delete-snapshot", deleteSnapshotCall},
                                                                            {"rewind", rewindCall},
                                                                            {"fork", forkCall}}};
    for (const auto& [known, call] : kCalls)
        if (known == name)
            return call;
    return nullptr;
}

} // namespace broker::cluster
