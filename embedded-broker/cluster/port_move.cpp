#include "embedded-broker/cluster/port_move.h"

#include "embedded-broker/cluster/files.h"
#include "embedded-broker/cluster/listeners.h"
#include "embedded-broker/cluster/snapshot_store.h"
#include "embedded-broker/control/json_input.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace broker::cluster {

namespace {

constexpr const char* kLoopback = "127.0.0.1";
constexpr std::array<std::string_view, 4> kSettingsWithPorts{
    "listeners", "advertised.listeners", "controller.quorum.voters", "controller.quorum.bootstrap.servers"};

bool isTaken(const std::string& address, int port) {
    const auto free = checkPortFree(address, static_cast<std::uint16_t>(port));
    return !free && free.error().code != ErrorCode::NotFound; // Another port does not help with a missing address.
}

/// The ports on which the cluster listens at localhost, apart from those of its further listeners.
std::vector<int> portsInUse(const ClusterFile& file) {
    std::vector<int> ports;
    for (const auto& node : file.nodes) {
        ports.push_back(node.port);
        if (node.controller)
            ports.push_back(node.controllerPort);
    }
    if (file.registryPort != 0)
        ports.push_back(file.registryPort);
    return ports;
}

Result<void> checkSettingsAllowMove(const ClusterFile& file) {
    for (const auto& [key, value] : file.settings)
        if (std::ranges::count(kSettingsWithPorts, key) > 0)
            return fail(ErrorCode::Unsupported,
                        fmt::format("the cluster '{}' cannot move to other ports, because it sets {}; change the ports "
                                    "in that setting instead",
                                    file.name, key));
    return {};
}

/// A dynamic quorum has its voters' addresses in the metadata log, so they would never find each other again.
Result<void> checkQuorumAllowsMove(const ClusterFile& file, const ClusterPaths& paths) {
    if (hasDynamicQuorum(file, paths))
        return fail(ErrorCode::Unsupported,
                    fmt::format("the cluster '{}' cannot move to other ports, because its dynamic quorum stores the "
                                "controllers' addresses",
                                file.name));
    for (const auto& snapshot : listSnapshots(paths))
        if (snapshot.dynamicQuorum || hasDynamicQuorum(file, snapshot.paths))
            return fail(
                ErrorCode::Unsupported,
                fmt::format("the cluster '{}' cannot move to other ports, because its snapshot '{}' has a "
                            "dynamic quorum, which stores the controllers' addresses; delete that snapshot first",
                            file.name, snapshot.tag));
    return {};
}

/// A registry port that the user has chosen stays, unless it is taken.
void moveBlock(ClusterFile& file, std::uint16_t firstPort) {
    const int oldFirst = file.nodes.front().port;
    for (auto& node : file.nodes) {
        node.port = static_cast<std::uint16_t>(node.port - oldFirst + firstPort);
        node.controllerPort = static_cast<std::uint16_t>(node.controllerPort - oldFirst + firstPort);
    }
    const bool registryMoves = file.registryPort == oldFirst + kRegistryPortOffset ||
                               (file.registryPort != 0 && isTaken(kLoopback, file.registryPort));
    if (registryMoves)
        file.registryPort = static_cast<std::uint16_t>(firstPort + kRegistryPortOffset);
}

Result<void> checkBlockIsFree(const ClusterFile& file) {
    const auto ports = portsInUse(file);
    for (const int port : ports) {
        if (std::ranges::count(ports, port) > 1)
            return fail(ErrorCode::Busy, fmt::format("port {} belongs to the cluster's schema registry", port));
        if (const auto free = checkPortFree(static_cast<std::uint16_t>(port)); !free)
            return fail(free.error().code, fmt::format("{}; the cluster keeps its ports", free.error().message));
    }
    return {};
}

Result<void> moveTakenListeners(ClusterFile& file, const ChooseBlock& chooseBlock) {
    const auto own = portsInUse(file);
    for (auto& listener : file.listeners) {
        const bool isBlocked = std::ranges::any_of(file.nodes, [&](const NodePlan& node) {
            const int port = listener.port + node.id - file.nodes.front().id;
            return std::ranges::count(own, port) > 0 || isTaken(listener.address, port);
        });
        if (!isBlocked)
            continue;
        if (listener.hostPort != listener.port)
            return fail(ErrorCode::Busy,
                        fmt::format("the listener {} cannot move, because port {} is forwarded to its port {}; "
                                    "give it other ports with --listen",
                                    listener.name, listener.hostPort, listener.port));
        listener.port = TRY(chooseBlock(listener.address));
        listener.hostPort = listener.port;
    }
    return {};
}

} // namespace

bool hasDynamicQuorum(const ClusterFile& file, const ClusterPaths& paths) {
    return std::ranges::any_of(file.nodes, [&paths](const NodePlan& node) {
        const auto text = readFile(paths.logDirectory(node.id) + "/__cluster_metadata-0/quorum-state", 1 << 16);
        const auto state = control::parseInput<nlohmann::json>(text.value_or(""));
        return state.contains("data_version") && state.at("data_version") != 0;
    });
}

Result<ClusterFile> withOtherPorts(const ClusterFile& file, const ClusterPaths& paths, std::uint16_t firstPort,
                                   const ChooseBlock& chooseBlock) {
    TRY(checkSettingsAllowMove(file));
    const auto isTakenHere = [](int port) { return isTaken(kLoopback, port); };
    if (firstPort == kAnyPort && std::ranges::any_of(portsInUse(file), isTakenHere))
        firstPort = TRY(chooseBlock(kLoopback));
    ClusterFile moved = file;
    if (firstPort != kAnyPort) {
        TRY(checkQuorumAllowsMove(file, paths));
        moveBlock(moved, firstPort);
        TRY(checkBlockIsFree(moved));
    }
    TRY(moveTakenListeners(moved, chooseBlock));
    return moved;
}

} // namespace broker::cluster
