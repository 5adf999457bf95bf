#include "embedded-broker/cluster/cluster_file.h"

#include "embedded-broker/base/file_copy.h"
#include "embedded-broker/cluster/disks.h"
#include "embedded-broker/cluster/files.h"
#include "embedded-broker/cluster/listeners.h"
#include "embedded-broker/cluster/path_values.h"
#include "embedded-broker/cluster/registry_process.h"
#include "embedded-broker/cluster/stored_marks.h"
#include "embedded-broker/control/json_input.h"
#include "embedded-broker/platform/device_names.h"
#include "embedded-broker/platform/system.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace broker::cluster {

using nlohmann::json;

namespace {

constexpr int kFileVersion = 1;

Error corrupt(const ClusterPaths& paths, std::string_view why) {
    return {ErrorCode::Corrupt, fmt::format("{} cannot be read ({}); remove the directory {} to start over",
                                            paths.file(), why, paths.directory)};
}

Result<void> checkLayout(const ClusterFile& file) {
    if (file.logDirectories < 1 || file.logDirectories > kLogDirectoriesMax)
        return fail(ErrorCode::InvalidArgument, fmt::format("a local broker has 1 to {} log directories, not {}",
                                                            kLogDirectoriesMax, file.logDirectories));
    if (file.racks < 0 || file.racks > kBrokersMax)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("a local cluster has 0 to {} racks, not {}", kBrokersMax, file.racks));
    return {};
}

/// A disk that ignores case opens "dev" for "DEV", but locks and connections know a cluster by one spelling.
Result<void> checkSpelling(const ClusterPaths& paths, const std::string& name) {
    const std::filesystem::path folder(paths.directory);
    if (platform::backEnd() == platform::BackEnd::Linux || folder.filename() != name)
        return {};
    std::error_code error;
    for (std::filesystem::directory_iterator it(folder.parent_path(), error), end; it != end; it.increment(error))
        if (it->path().filename() == name)
            return {};
    return fail(
        ErrorCode::InvalidArgument,
        fmt::format("'{}' differs from an existing name only by case; 'samsa cluster list' shows the spelling", name));
}

} // namespace

std::vector<std::string> ClusterPaths::logDirectories(NodeId id, int count) const {
    std::vector<std::string> all{logDirectory(id)};
    for (int number = 2; number <= count; ++number)
        all.push_back(fmt::format("{}-{}", logDirectory(id), number));
    return all;
}

Result<void> checkName(const std::string& name) {
    const bool letters = std::ranges::all_of(name, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-';
    });
    if (name.empty() || name.size() > 64 || !letters || name.front() == '.' || name.front() == '-')
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("'{}' is not a valid cluster name: use 1 to 64 letters, digits, '.', '_' or '-', "
                                "beginning with a letter, a digit or '_'",
                                name));
    if (platform::kHasWindowsFileRules && name.back() == '.')
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("'{}' cannot be a folder's name on Windows: leave out the last dot", name));
    if (platform::kHasWindowsFileRules && platform::isDeviceName(name))
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("'{}' cannot be a folder's name on Windows, where it names a device", name));
    return {};
}

Result<ClusterFile> loadCluster(const ClusterPaths& paths, const std::string& name) {
    const auto text = readFile(paths.file(), 1 << 20);
    if (!text) {
        if (text.error().code == ErrorCode::NotFound)
            return fail(ErrorCode::NoSuchCluster,
                        fmt::format("there is no cluster named '{}'; 'samsa cluster list' shows existing clusters, "
                                    "'samsa cluster up {}' creates one",
                                    name, name));
        return std::unexpected(text.error());
    }
    TRY(checkSpelling(paths, name));
    const json root = control::parseInput<json>(*text);
    if (!root.is_object())
        return std::unexpected(corrupt(paths, "it is not a JSON object"));
    try {
        if (const int version = root.at("version").get<int>(); version != kFileVersion)
            return fail(ErrorCode::Unsupported, fmt::format("{} has version {}, but this program supports version {}",
                                                            paths.file(), version, kFileVersion));
        ClusterFile file;
        file.name = name;
        file.engine = root.at("engine").get<std::string>() == toString(Engine::Apache) ? Engine::Apache : Engine::Samsa;
        file.kafkaHome = root.value("kafkaHome", std::string());
        file.clusterId = root.at("clusterId").get<std::string>();
        file.ephemeral = root.value("ephemeral", false);
        file.secure = root.value("secure", false);
        file.verbatim = root.value("verbatim", false);
        file.openToAllUsers = root.value("openToAllUsers", false);
        file.replicationFactor = root.at("replicationFactor").get<int>();
        file.minInsyncReplicas = root.at("minInsyncReplicas").get<int>();
        for (const auto& pair : root.at("settings"))
            file.settings.emplace_back(pair.at(0).get<std::string>(), pair.at(1).get<std::string>());
        bool isInRange = true;
        const auto checked = [&isInRange](const json& number) {
            isInRange = isInRange && std::in_range<std::uint16_t>(number.get<std::int64_t>());
            return number.get<std::uint16_t>();
        };
        for (const auto& node : root.at("nodes"))
            file.nodes.push_back({checked(node.at("id")), checked(node.at("port")), checked(node.at("controllerPort")),
                                  node.at("controller").get<bool>(), node.value("formatted", false),
                                  node.value("replaceDisk", false)});
        for (const auto& listener : root.value("listeners", json::array()))
            file.listeners.push_back({listener.at("name").get<std::string>(), listener.at("address").get<std::string>(),
                                      checked(listener.at("port")), listener.at("host").get<std::string>(),
                                      checked(listener.at("hostPort"))});
        file.registryPort = checked(root.value("registryPort", json(0)));
        if (!isInRange)
            return std::unexpected(corrupt(paths, "a port or a node ID is not between 0 and 65535"));
        file.logDirectories = root.value("logDirectories", 1);
        file.racks = root.value("racks", 0);
        for (const auto& jump : root.value("clock", json::array()))
            file.clock.jumps.push_back({jump.at("atMs").get<WallMs>(), jump.at("byMs").get<std::int64_t>()});
        if (const auto layout = checkLayout(file); !layout)
            return std::unexpected(corrupt(paths, layout.error().message));
        // Files of the first release do not say it: they started all nodes together, so where one has run all have.
        if (!root.at("nodes").empty() && !root.at("nodes").front().contains("formatted")) {
            const bool started =
                std::ranges::any_of(file.nodes, [&](const NodePlan& node) { return hasRun(paths, node.id); });
            for (auto& node : file.nodes)
                node.formatted = started;
        }
        if (file.nodes.empty() || file.nodes.size() > static_cast<std::size_t>(kBrokersMax))
            return std::unexpected(corrupt(paths, "it has no nodes, or too many"));
        return file;
    } catch (const json::exception& e) {
        return std::unexpected(corrupt(paths, e.what()));
    }
}

Result<void> saveCluster(const ClusterPaths& paths, const ClusterFile& file) {
    json settings = json::array();
    for (const auto& [key, value] : file.settings)
        settings.push_back(json::array({key, value}));
    json nodes = json::array();
    for (const auto& node : file.nodes)
        nodes.push_back({{"id", node.id},
                         {"port", node.port},
                         {"controllerPort", node.controllerPort},
                         {"controller", node.controller},
                         {"formatted", node.formatted},
                         {"replaceDisk", node.replaceDisk}});
    json listeners = json::array();
    for (const auto& listener : file.listeners)
        listeners.push_back({{"name", listener.name},
                             {"address", listener.address},
                             {"port", listener.port},
                             {"host", listener.host},
                             {"hostPort", listener.hostPort}});
    json root{{"version", kFileVersion},
              {"engine", toString(file.engine)},
              {"kafkaHome", file.kafkaHome},
              {"clusterId", file.clusterId},
              {"ephemeral", file.ephemeral},
              {"secure", file.secure},
              {"replicationFactor", file.replicationFactor},
              {"minInsyncReplicas", file.minInsyncReplicas},
              {"settings", settings},
              {"listeners", listeners},
              {"registryPort", file.registryPort},
              {"logDirectories", file.logDirectories},
              {"racks", file.racks},
              {"nodes", nodes}};
    if (file.verbatim)
        root["verbatim"] = true;
    if (file.openToAllUsers)
        root["openToAllUsers"] = true;
    for (const auto& jump : file.clock.jumps)
        root["clock"].push_back({{"atMs", jump.atMs}, {"byMs", jump.byMs}});
    return replaceFile(paths.file(), root.dump(2, ' ', false, json::error_handler_t::replace) + '\n');
}

control::RewindMarks loadRewindMarks(const ClusterPaths& paths) {
    return control::RewindMarks::fromJson(
        control::parseInput<json>(readFile(paths.directory + '/' + kRewindMarksFile, 1 << 16).value_or("")));
}

Result<void> saveRewindMarks(const ClusterPaths& paths, const control::RewindMarks& marks) {
    return replaceFile(paths.directory + '/' + kRewindMarksFile, marks.toJson().dump(2) + '\n');
}

Result<ClusterFile> planCluster(const ClusterSpec& spec, std::uint16_t firstPort, std::string clusterId) {
    const int brokers = spec.brokers.value_or(kBrokersDefault);
    if (brokers < 1 || brokers > kBrokersMax)
        return fail(ErrorCode::InvalidArgument, fmt::format("a local cluster has 1 to {} brokers, not {}", kBrokersMax, brokers));
    if (firstPort < 1 || firstPort + kPortBlock > 65536)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("the first port must leave room for {} ports: choose one from 1 to {}", kPortBlock, 65536 - kPortBlock));
    ClusterFile file;
    file.name = spec.name;
    file.engine = spec.engine.value_or(Engine::Samsa);
    file.kafkaHome = spec.kafkaHome;
    file.clusterId = std::move(clusterId);
    file.ephemeral = spec.ephemeral;
    file.secure = spec.secure;
    file.replicationFactor = std::min(3, brokers);
    file.minInsyncReplicas = brokers >= 3 ? 2 : 1;
    file.settings = spec.settings;
    file.logDirectories = spec.logDirectories.value_or(1);
    file.racks = spec.racks.value_or(0);
    TRY(checkLayout(file));
    const int controllers = brokers >= 3 ? 3 : 1;
    for (int i = 0; i < brokers; ++i)
        file.nodes.push_back({i + 1, static_cast<std::uint16_t>(firstPort + i),
                              static_cast<std::uint16_t>(firstPort + kControllerPortOffset + i), i < controllers});
    planRegistry(file, spec.registry.value_or(false), spec.registryPort);
    return file;
}

Result<NodePlan> planNextNode(const ClusterFile& file) {
    if (file.verbatim)
        return fail(ErrorCode::Unsupported, "a container runs one node; start another container to add one");
    if (file.nodes.size() >= static_cast<std::size_t>(kBrokersMax))
        return fail(ErrorCode::OutOfRange,
                    fmt::format("the cluster already has the maximum of {} brokers", kBrokersMax));
    const auto& first = file.nodes.front();
    const auto& last = file.nodes.back();
    const int step = last.id - first.id + 1;
    return NodePlan{last.id + 1, static_cast<std::uint16_t>(first.port + step), static_cast<std::uint16_t>(first.controllerPort + step),
                    false};
}

void planRegistry(ClusterFile& file, bool wanted, std::uint16_t port) {
    if (!wanted)
        file.registryPort = 0;
    else if (port != 0)
        file.registryPort = port;
    else if (file.registryPort == 0)
        file.registryPort = static_cast<std::uint16_t>(file.nodes.front().port + kRegistryPortOffset);
}

std::vector<std::uint16_t> portsOfBlock(std::uint16_t firstPort) {
    std::vector<std::uint16_t> ports{static_cast<std::uint16_t>(firstPort + kRegistryPortOffset)};
    for (int i = 0; i < kBrokersMax; ++i) {
        ports.push_back(static_cast<std::uint16_t>(firstPort + i));
        ports.push_back(static_cast<std::uint16_t>(firstPort + kControllerPortOffset + i));
    }
    return ports;
}

std::string nodeProperties(const ClusterFile& file, const NodePlan& node, const ClusterPaths& paths,
                           const std::vector<std::pair<std::string, std::string>>& extra) {
    auto directories = paths.logDirectories(node.id, file.logDirectories);
    for (auto& directory : directories)
        directory = escapedProperty(asListItem(paths, node.id, directory));
    std::vector<std::pair<std::string, std::string>> all{
        {"process.roles", node.controller ? "broker,controller" : "broker"},
        {"node.id", std::to_string(node.id)},
        {"log.dirs", fmt::to_string(fmt::join(directories, ","))},
        {"num.partitions", "6"},
        {"default.replication.factor", std::to_string(file.replicationFactor)},
        {"min.insync.replicas", std::to_string(file.minInsyncReplicas)},
        {"offsets.topic.replication.factor", std::to_string(file.replicationFactor)},
        {"transaction.state.log.replication.factor", std::to_string(file.replicationFactor)},
        {"transaction.state.log.min.isr", std::to_string(file.minInsyncReplicas)},
        {"share.coordinator.state.topic.replication.factor", std::to_string(file.replicationFactor)},
        {"share.coordinator.state.topic.min.isr", std::to_string(file.minInsyncReplicas)},
        {"broker.session.timeout.ms", "1500"}, // a paused broker costs at most two seconds
        {"broker.heartbeat.interval.ms", "300"},
        {"group.initial.rebalance.delay.ms", "0"}};
    // Half of what a cluster without load does are fetches of followers that come back empty. Kafka wants them to be
    // shorter than the lag that is allowed. Apache Kafka keeps its 500 ms: it wakes no fetch for the record that aborts
    // a transaction, and gives that write only the transaction's own timeout. An idle broker could never abort one that
    // is shorter than a fetch's wait.
    if (file.engine == Engine::Samsa &&
        std::ranges::find(file.settings, "replica.lag.time.max.ms", &std::pair<std::string, std::string>::first) ==
            file.settings.end())
        all.emplace_back("replica.fetch.wait.max.ms", "2000");
    if (file.racks > 0) {
        all.emplace_back("broker.rack", fmt::format("rack-{}", (node.id - 1) % file.racks + 1));
        all.emplace_back("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector");
    }
    if (file.engine != Engine::Apache && pathExists(paths.directory + '/' + kRewindMarksFile)) {
        all.emplace_back("samsa.rewound", "true");
        all.emplace_back("samsa.first.producer.id", std::to_string(loadRewindMarks(paths).nextProducerId));
    }
    const auto listeners = listenerProperties(file, node);
    all.insert(all.begin() + 2, listeners.begin(), listeners.end());
    for (const auto& [key, value] : extra)
        all.emplace_back(key, escapedProperty(value));
    for (const auto& [key, value] : file.settings) {
        if (std::ranges::find(listeners, key, &std::pair<std::string, std::string>::first) != listeners.end())
            continue; // worked in
        const auto same = std::ranges::find(all, key, &std::pair<std::string, std::string>::first);
        if (same != all.end())
            same->second = value;
        else
            all.emplace_back(key, value);
    }
    if (file.verbatim)
        all = file.settings;
    std::string text = fmt::format("# Node {} of the cluster '{}'. Written at each start: change it with 'samsa cluster up {} --set KEY=VALUE'.\n",
                                   node.id, file.name, file.name);
    for (const auto& [key, value] : all)
        text += fmt::format("{}={}\n", key, value);
    return text;
}

ClusterStatus stoppedStatus(const ClusterFile& file, const ClusterPaths& paths) {
    ClusterStatus status;
    status.name = file.name;
    status.dataDirectory = paths.directory;
    status.clusterId = file.clusterId;
    status.engine = file.engine;
    status.ephemeral = file.ephemeral;
    status.secure = file.secure;
    status.ownerOnly = isOwnerOnly(file) && file.engine == Engine::Samsa;
    status.listeners = listenerStatus(file);
    status.bootstrapServers = status.listeners.front().bootstrapServers;
    status.registry = registryStatus(file, paths);
    for (const auto& node : file.nodes) {
        NodeStatus one;
        one.id = node.id;
        one.port = listenersOf(file, node).front().port;
        one.controller = node.controller;
        one.logDirectory = paths.logDirectory(node.id);
        one.logDirectories = paths.logDirectories(node.id, file.logDirectories);
        one.logFile = paths.logFile(node.id);
        one.propertiesFile = paths.properties(node.id);
        one.lastExit = node.replaceDisk
                           ? "its disk was replaced: its data will be restored from the other nodes at the next start"
                           : lostDisk(file, node, paths);
        status.nodes.push_back(std::move(one));
    }
    return status;
}

} // namespace broker::cluster
