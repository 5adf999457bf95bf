#include "embedded-broker/cluster/fork.h"

#include "embedded-broker/base/file_copy.h"
#include "embedded-broker/cluster/changed_settings.h"
#include "embedded-broker/cluster/fork_origins.h"
#include "embedded-broker/cluster/home.h"
#include "embedded-broker/cluster/secrets.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace broker::cluster {

namespace {

/// With these, a fork would listen at the original's addresses, dial it, or pass as its peer.
constexpr std::array<std::string_view, 5> kSettingsOfTheOriginal{
    "listeners", "advertised.listeners", "controller.quorum.voters", "controller.quorum.bootstrap.servers",
    "samsa.link.secret.file"};

Result<void> checkForkShape(const ClusterSpec& spec, const ClusterFile& original) {
    const auto differs = [&spec](const std::string& what) {
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("a fork has the shape of its snapshot, and '{}' {}", spec.from, what));
    };
    if (spec.engine.value_or(Engine::Samsa) != Engine::Samsa)
        return fail(ErrorCode::Unsupported, "a fork needs Samsa's engine; leave out --engine");
    if (spec.brokers && *spec.brokers != std::ssize(original.nodes))
        return differs(fmt::format("has --brokers {}", original.nodes.size()));
    if (spec.secure && !original.secure)
        return differs("is not secure");
    if (spec.logDirectories && *spec.logDirectories != original.logDirectories)
        return differs(fmt::format("has --log-dirs {}", original.logDirectories));
    if (spec.racks && *spec.racks != original.racks)
        return differs(fmt::format("has --racks {}", original.racks));
    ClusterFile wanted;
    wanted.name = spec.name;
    wanted.settings = spec.settings;
    TRY(checkSnapshotsPossible(wanted));
    for (const auto& [key, value] : original.settings)
        if (std::ranges::count(kSettingsOfTheOriginal, key) > 0)
            return fail(ErrorCode::Unsupported,
                        fmt::format("'{}' cannot be forked, because its cluster sets {}, which a fork cannot share",
                                    spec.from, key));
    return {};
}

} // namespace

Result<void> checkNameIsFree(const std::string& name) {
    TRY(checkName(name));
    if (!pathExists(clusterDirectory(name)))
        return {};
    return fail(ErrorCode::AlreadyExists, fmt::format("the name '{}' is taken, and a fork needs a new one; the "
                                                      "clusters are: {}",
                                                      name, fmt::join(clusterNames(), ", ")));
}

Result<Fork> Fork::open(const ClusterSpec& spec) {
    const auto at = spec.from.find('@');
    const std::string name = spec.from.substr(0, at);
    if (at == std::string::npos || !checkName(name))
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("'{}' does not name a snapshot: write NAME@TAG, such as local@seeded", spec.from));
    const auto paths = pathsOf(name);
    if (const auto file = TRY(loadCluster(paths, name)); file.engine != Engine::Samsa)
        TRY(checkSnapshotsPossible(file));
    Fork fork;
    fork.m_lock = TRY(lockSnapshots(paths, true));
    fork.m_snapshot = TRY(findSnapshot(paths, name, spec.from.substr(at + 1)));
    fork.m_original = TRY(clusterOfSnapshot(fork.m_snapshot, name));
    const ClusterFile& original = fork.m_original;
    TRY(checkForkShape(spec, original));
    if (fork.m_snapshot.dynamicQuorum)
        return fail(ErrorCode::Unsupported,
                    fmt::format("'{}' cannot be forked, because its dynamic quorum stores the original's addresses",
                                spec.from));
    TRY(checkNameIsFree(spec.name));
    TRY(checkSnapshotFiles(fork.m_snapshot, original));
    fork.m_given = fork.m_spec = spec;
    fork.m_spec.brokers = static_cast<int>(original.nodes.size());
    fork.m_spec.secure = original.secure;
    fork.m_spec.logDirectories = original.logDirectories;
    fork.m_spec.racks = original.racks;
    fork.m_spec.registry = spec.registry.value_or(original.registryPort != 0);
    for (const auto& setting : original.settings)
        if (std::ranges::count(spec.settings, setting.first, &std::pair<std::string, std::string>::first) == 0)
            fork.m_spec.settings.push_back(setting);
    return fork;
}

void Fork::adjust(ClusterFile& file) const {
    file.replicationFactor = m_original.replicationFactor;
    file.minInsyncReplicas = m_original.minInsyncReplicas;
    file.clock = m_original.clock;
    for (std::size_t i = 0; i < file.nodes.size(); ++i) {
        file.nodes[i].controller = m_original.nodes[i].controller;
        file.nodes[i].formatted = true;
    }
}

Result<void> Fork::fill(const ClusterFile& file, const ClusterPaths& paths) const {
    // The original may itself be a fork that is still waiting for its rules.
    const std::string name = m_given.from.substr(0, m_given.from.find('@'));
    const auto earlier = readFile(forkOriginsFile(pathsOf(name)), kForkOriginsBytesMax);
    if (!earlier && earlier.error().code != ErrorCode::NotFound)
        return std::unexpected(earlier.error());
    TRY(replaceFile(forkOriginsFile(paths),
                    fmt::format("{}{} {}\n", earlier.value_or(""), name, m_original.clusterId)));
    if (file.secure)
        TRY(copySecrets(m_snapshot.paths, paths));
    if (pathExists(m_snapshot.paths.registryIds()))
        TRY(copyFile(m_snapshot.paths.registryIds(), paths.registryIds()));
    const std::string work = paths.directory + "/forking";
    TRY(makeOneDirectory(work));
    const auto settled = TRY(settledForm(m_snapshot, m_original, work));
    TRY(stageSnapshot(settled, file, work, nullptr));
    TRY(syncForCluster(file, paths.directory));
    for (const auto& node : file.nodes)
        TRY(movePath(ClusterPaths{work + "/new"}.node(node.id), paths.node(node.id)));
    TRY(removeTree(work));
    return noteChangedSettings(m_given, m_original, file, paths);
}

} // namespace broker::cluster
