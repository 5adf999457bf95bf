#pragma once
// Where the nodes of a cluster listen and what clients are told: always on this machine (localhost), and where somebody
// asked for it (--listen, or the settings listeners and advertised.listeners) also for containers, virtual machines and
// other machines. Pure apart from reading the machine's addresses.
//
// Every listener has a name, as in Kafka. A broker tells a client the addresses of the listener that the client came in
// by, so programs here and there use the cluster at the same time. Ports count up with the nodes: the second broker
// listens one above the first.

#include "embedded-broker/cluster/cluster_file.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace broker::cluster {

/// One listener of one node.
struct NodeListener {
    std::string name;     ///< "PLAINTEXT", "EXTERNAL"
    std::string protocol; ///< of listener.security.protocol.map; empty when a setting forgets it: the broker says so
    std::string address;  ///< where it listens; empty: everywhere
    std::uint16_t port = 0;
    std::string host; ///< what clients are told; empty for the quorum's
    std::uint16_t hostPort = 0;
    bool controller = false;
};

/// The listeners of `node`, clients' first. With what settings say of them; what these have that is no listener is left
/// out, for the broker to complain about.
std::vector<NodeListener> listenersOf(const ClusterFile& file, const NodePlan& node);

/// The properties that say so: listeners, advertised.listeners, listener.security.protocol.map,
/// inter.broker.listener.name, controller.listener.names, controller.quorum.voters. `file.settings` are worked in.
std::vector<std::pair<std::string, std::string>> listenerProperties(const ClusterFile& file, const NodePlan& node);

/// localhost, 127.x.y.z, ::1.
bool isLoopback(std::string_view address);
/// 0.0.0.0, :: or nothing: all addresses of this machine.
bool isEverywhere(std::string_view address);
/// As the whole of a --listen, it opens the cluster to every user of this machine.
inline constexpr const char* kAllUsersAddress = "127.0.0.1";
bool opensToAllUsers(const std::vector<ListenSpec>& specs);
/// Whether Samsa's brokers and registry refuse other users on their loopback addresses. A container's node never does.
bool isOwnerOnly(const ClusterFile& file);
/// Where others than its owner were invited to the cluster: an address, or "this machine" for all of them.
std::vector<std::string> outsideAddresses(const ClusterFile& file);
/// The names that a certificate for clients elsewhere must have.
std::vector<std::string> outsideHosts(const ClusterFile& file);

/// Reads what --listen and --advertise say. Ports that are 0 are to be found. InvalidArgument: a sentence with what to
/// do. Entries that say no more than "listen on localhost" are left out: every cluster does.
Result<std::vector<ExtraListener>> parseListen(const std::vector<ListenSpec>& specs);
/// "172.17.0.1 (docker0), 192.168.1.20 (eth0)"; without loopback.
std::string machineAddresses();

/// For `ClusterStatus`.
std::vector<ListenerStatus> listenerStatus(const ClusterFile& file);

} // namespace broker::cluster
