#include "embedded-broker/cluster/preflight.h"

#include "embedded-broker/base/random.h"
#include "embedded-broker/base/uuid.h"
#include "embedded-broker/cluster/changed_settings.h"
#include "embedded-broker/cluster/engine.h"
#include "embedded-broker/cluster/files.h"
#include "embedded-broker/cluster/home.h"
#include "embedded-broker/cluster/listeners.h"
#include "embedded-broker/cluster/port_move.h"
#include "embedded-broker/cluster/secrets.h"
#include "embedded-broker/cluster/settings_check.h"
#include "embedded-broker/platform/socket.h"

#include <algorithm>
#include <cerrno>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

namespace broker::cluster {

namespace {

/// What `file` listens on beyond localhost and `before` (null: nothing) did not.
std::vector<std::string> newlyOpen(const ClusterFile& file, const ClusterFile* before) {
    auto addresses = outsideAddresses(file);
    if (before != nullptr) {
        const auto known = outsideAddresses(*before);
        std::erase_if(addresses,
                      [&](const std::string& address) { return std::ranges::find(known, address) != known.end(); });
    }
    return addresses;
}

/// Ports that clusters have claimed, running or not. Each may grow to kBrokersMax nodes.
std::set<std::uint16_t> claimedPorts() {
    std::set<std::uint16_t> claimed;
    for (const auto& name : clusterNames()) {
        const auto file = loadCluster(pathsOf(name), name);
        if (!file)
            continue; // just being removed, or broken: whether its ports are in use is seen all the same
        for (const auto port : portsOfBlock(file->nodes.front().port))
            claimed.insert(port);
        for (const auto& listener : listenersOf(*file, file->nodes.front()))
            for (int i = 0; i < kBrokersMax; ++i)
                claimed.insert(static_cast<std::uint16_t>(listener.port + i));
        claimed.insert(file->registryPort);
    }
    return claimed;
}

/// The client ports must be free of every cluster's claim and of every program that listens now, at `address` too.
/// Named clusters get the lowest block. Temporary ones and forks begin anywhere, which leaves the low blocks to the
/// stopped clusters of other state directories. A block is reserved before it is probed, because a probe listens.
Result<std::uint16_t> choosePorts(const std::set<std::uint16_t>& claimed, bool anywhere, PortReservations& reservations,
                                  const std::string& address = "127.0.0.1") {
    constexpr int blocks = (kLastSearchedPort - kFirstPort) / kPortBlock;
    const int start = anywhere ? static_cast<int>(makeSystemRandom()->next() % blocks) : 0;
    for (int i = 0; i < blocks; ++i) {
        const int first = kFirstPort + (start + i) % blocks * kPortBlock;
        const auto ports = portsOfBlock(static_cast<std::uint16_t>(first));
        if (std::ranges::any_of(ports, [&](std::uint16_t port) { return claimed.contains(port); }))
            continue;
        auto reservation = reservePorts(static_cast<std::uint16_t>(first));
        const auto taken = [&](std::uint16_t port) { return !checkPortFree(address, port); };
        if (!reservation || std::ranges::any_of(ports, taken))
            continue;
        reservations.push_back(std::move(*reservation));
        return static_cast<std::uint16_t>(first);
    }
    return fail(ErrorCode::Busy,
                fmt::format("there is no block of free ports from {} to {}; specify a port with --port", kFirstPort,
                            kLastSearchedPort));
}

/// The listeners that were asked for, with their ports: those that `file` has already stay where they are.
Result<void> placeListeners(std::vector<ExtraListener> wanted, ClusterFile& file, bool anywhere,
                            PortReservations& reservations) {
    auto claimed = claimedPorts();
    for (const auto port : portsOfBlock(file.nodes.front().port))
        claimed.insert(port);
    for (auto& listener : wanted) {
        const auto before = std::ranges::find(file.listeners, listener.name, &ExtraListener::name);
        const bool known = before != file.listeners.end() && before->address == listener.address;
        if (listener.port == 0 && known)
            listener.port = before->port;
        if (listener.port == 0) {
            // First the address itself: "no free ports" would be said of one that this machine does not have.
            if (const auto there = checkPortFree(listener.address, 0); !there) {
                const std::string addresses = machineAddresses();
                return fail(ErrorCode::InvalidArgument,
                            fmt::format("--listen: {}{}{}", there.error().message,
                                        addresses.empty() ? "" : "; available addresses: ", addresses));
            }
            const auto chosen = TRY(choosePorts(claimed, anywhere, reservations, listener.address));
            listener.port = chosen;
        } else if (listener.port + kBrokersMax > 65536) {
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("--listen: port {} leaves no room for the other brokers' ports", listener.port));
        }
        for (int i = 0; i < kBrokersMax; ++i)
            claimed.insert(static_cast<std::uint16_t>(listener.port + i));
        if (listener.hostPort == 0)
            listener.hostPort = listener.port;
    }
    file.listeners = std::move(wanted);
    return {};
}

/// Whoever reaches an open cluster may read, change and delete all it has: that is said aloud first.
Result<void> checkConfirmed(const ClusterSpec& spec, const ClusterFile& file, const ClusterFile* before) {
    const auto addresses = file.secure || spec.withoutPassword ? std::vector<std::string>{} : newlyOpen(file, before);
    if (addresses.empty())
        return {};
    return fail(ErrorCode::InvalidArgument,
                fmt::format("this cluster has no passwords: anyone who can reach {} could read, change and delete all "
                            "its data. Create it with --secure, or pass --listen-without-password if this is intended",
                            fmt::join(addresses, " and ")));
}

Result<ClusterFile> planMove(const ClusterFile& file, const ClusterPaths& paths, std::uint16_t firstPort,
                             PortReservations& reservations) {
    auto claimed = claimedPorts();
    const auto claim = [&claimed](std::uint16_t first) {
        for (const auto port : portsOfBlock(first))
            claimed.insert(port);
    };
    if (firstPort != kAnyPort) {
        TRY(planCluster({}, firstPort, {})); // It checks that the block fits.
        claim(firstPort);
    }
    return withOtherPorts(file, paths, firstPort, [&](const std::string& address) {
        const auto first = choosePorts(claimed, false, reservations, address);
        if (first)
            claim(*first);
        return first;
    });
}

} // namespace

std::optional<Descriptor> reservePorts(std::uint16_t first) {
    Descriptor reservation = platform::holdUdpPort(first);
    if (!reservation && errno == EADDRINUSE) // Where UDP is forbidden, clusters start without a reservation.
        return {};
    return reservation;
}

Result<ClusterFile> planNewCluster(const ClusterSpec& spec, const ClusterPaths& paths, PortReservations& reservations) {
    TRY(checkEngine(spec.engine.value_or(Engine::Samsa), spec.kafkaHome));
    std::uint16_t first = spec.firstPort.value_or(kAnyPort);
    const bool isGiven = first != kAnyPort;
    if (isGiven) {
        reservations.push_back(reservePorts(first).value_or(Descriptor()));
    } else {
        const auto chosen = TRY(choosePorts(claimedPorts(), spec.ephemeral || !spec.from.empty(), reservations));
        first = chosen;
    }
    const auto random = makeSystemRandom();
    auto file = TRY(planCluster(spec, first, Uuid::random(*random).toString()));
    if (isGiven) {
        for (const auto& node : file.nodes)
            if (auto free = checkPortFree(node.port); !free)
                return fail(free.error().code,
                            fmt::format("{}; choose another with --port, or omit --port to use a free one",
                                        free.error().message));
    }
    if (spec.listen) {
        auto wanted = TRY(parseListen(*spec.listen));
        TRY(placeListeners(std::move(wanted), file, spec.ephemeral, reservations));
        file.openToAllUsers = opensToAllUsers(*spec.listen);
    }
    TRY(checkConfirmed(spec, file, nullptr));
    TRY(checkSettings(file, paths));
    return file;
}

Result<void> reconcile(const ClusterSpec& spec, const ClusterPaths& paths, ClusterFile file, bool running,
                       PortReservations& reservations) {
    const auto differs = [&](std::string what) {
        return fail(ErrorCode::AlreadyExists,
                    fmt::format("the cluster '{0}' exists and {1}; remove it with 'samsa cluster down {0} --delete', "
                                "or choose another name",
                                spec.name, what));
    };
    if (spec.ephemeral)
        return differs("cannot be used as a temporary cluster");
    if (spec.brokers && *spec.brokers != static_cast<int>(file.nodes.size()))
        return fail(ErrorCode::AlreadyExists, fmt::format("the cluster '{0}' exists and has {1} brokers, not {2}; "
                                                          "'samsa cluster add {0}' adds one, 'samsa cluster down "
                                                          "{0} --delete' removes the cluster",
                                                          spec.name, file.nodes.size(), *spec.brokers));
    const bool wantsOtherPorts = spec.firstPort && *spec.firstPort != file.nodes.front().port;
    if (wantsOtherPorts && running && *spec.firstPort != kAnyPort)
        return fail(ErrorCode::AlreadyExists,
                    fmt::format("the cluster '{0}' is running, and its first port is {1}; to move it, run 'samsa "
                                "cluster down {0}' first, which keeps its data",
                                spec.name, file.nodes.front().port));
    if (spec.engine && *spec.engine != file.engine)
        return differs(fmt::format("its engine is {}", toString(file.engine)));
    if (spec.secure && !file.secure)
        return differs("is not secure");
    if (spec.logDirectories && *spec.logDirectories != file.logDirectories)
        return differs(fmt::format("was created with --log-dirs {}", file.logDirectories));
    if (spec.racks && *spec.racks != file.racks)
        return differs(file.racks == 0 ? "has no racks" : fmt::format("was created with --racks {}", file.racks));
    const ClusterFile before = file;
    if (spec.onlySettings)
        std::erase_if(file.settings, [&](const auto& each) {
            return std::ranges::find(spec.settings, each.first, &std::pair<std::string, std::string>::first) ==
                   spec.settings.end();
        });
    bool changed = file.settings.size() != before.settings.size();
    for (const auto& [key, value] : spec.settings) {
        const auto same = std::ranges::find(file.settings, key, &std::pair<std::string, std::string>::first);
        if (same != file.settings.end() && same->second == value)
            continue;
        changed = true;
        if (same != file.settings.end())
            same->second = value;
        else
            file.settings.emplace_back(key, value);
    }
    if (!spec.kafkaHome.empty() && spec.kafkaHome != file.kafkaHome) {
        changed = true;
        file.kafkaHome = spec.kafkaHome;
    }
    if (spec.listen) {
        auto wanted = TRY(parseListen(*spec.listen));
        TRY(placeListeners(std::move(wanted), file, false, reservations));
        file.openToAllUsers = opensToAllUsers(*spec.listen);
        changed = changed || file.listeners != before.listeners || file.openToAllUsers != before.openToAllUsers;
    }
    if (wantsOtherPorts && !running) {
        file = TRY(planMove(file, paths, *spec.firstPort, reservations));
        changed = true;
    }
    // The supervisor of a running cluster does this itself, and leaves the brokers alone.
    if (spec.registry && !running) {
        planRegistry(file, *spec.registry, spec.registryPort);
        changed = changed || file.registryPort != before.registryPort;
    }
    TRY(checkConfirmed(spec, file, &before));
    TRY(checkEngine(file.engine, file.kafkaHome));
    if (changed)
        TRY(checkSettings(file, paths));
    if (changed && running)
        return fail(
            ErrorCode::Busy,
            fmt::format("the cluster '{0}' is running with different settings; run 'samsa cluster down {0}' first",
                        spec.name));
    if (!running) {
        reservations.push_back(reservePorts(file.nodes.front().port).value_or(Descriptor()));
        TRY(noteChangedSettings(spec, before, file, paths));
    }
    return changed ? saveCluster(paths, file) : Result<void>{};
}

std::vector<std::string> openAddresses(const ClusterSpec& spec) {
    // Without ports and without the disk's refusals: start() finds what is wrong with the rest.
    const auto wanted = spec.listen ? parseListen(*spec.listen) : Result<std::vector<ExtraListener>>{};
    const auto existing = loadCluster(pathsOf(spec.name), spec.name);
    auto file = existing ? existing : planCluster(spec, kFirstPort, "");
    if (!file || file->secure || !wanted)
        return {};
    if (spec.listen) {
        file->listeners = *wanted;
        file->openToAllUsers = opensToAllUsers(*spec.listen);
    }
    for (const auto& [key, value] : spec.settings) {
        std::erase_if(file->settings, [&](const auto& each) { return each.first == key; });
        file->settings.emplace_back(key, value);
    }
    return newlyOpen(*file, existing ? &*existing : nullptr);
}

} // namespace broker::cluster
