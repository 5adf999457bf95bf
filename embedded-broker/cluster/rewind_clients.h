#pragma once
// What a rewind does about the clients that are connected: it waits for members of groups, and names those that cannot
// carry on.

#include "embedded-broker/cluster/cluster_file.h"
#include "embedded-broker/cluster/lab_client.h"

#include <map>

namespace broker::cluster {

/// Adds to the `restart` of `result`, and sets `unheard` if some brokers could not name their clients. Returns the
/// other clients.
nlohmann::json findClientsToRestart(LabClient& lab, const ClusterFile& file, bool schemasChanged,
                                    nlohmann::json& result);

/// The number of members, by group and client ID.
using Members = std::map<std::pair<std::string, std::string>, int>;
/// The members that have the ID of one of these clients. Adds to the `unheard` of `result`.
Members connectedMembers(LabClient& lab, const ClusterFile& file, const nlohmann::json& clients,
                         nlohmann::json& result);
/// Until a member has joined again it keeps fetching, and afterwards it fetches the same messages once more. Those that
/// are not back in time are added to `restart`.
void awaitMembers(LabClient& lab, Members members, Duration timeout, nlohmann::json& restart);

} // namespace broker::cluster
