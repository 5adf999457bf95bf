#include "app/demo/target.h"

#include "app/common/exit_code.h"
#include "embedded-broker/cluster/cluster.h"

#include <cstdlib>
#include <fmt/format.h>

namespace app::demo {

int failWith(int code, const std::string& message) {
    fmt::print(stderr, "samsa demo: {}\n", message);
    return code;
}

std::string takeServers(std::vector<std::pair<std::string, std::string>>& properties) {
    std::string servers;
    std::erase_if(properties, [&servers](const auto& property) {
        const bool namesBrokers = property.first == "bootstrap.servers" || property.first == "metadata.broker.list";
        if (namesBrokers)
            servers = property.second;
        return namesBrokers;
    });
    return servers;
}

int chooseCluster(TargetOptions& wanted, const std::string& configured) {
    if (wanted.servers.empty() && wanted.localCluster.empty()) {
        const char* inherited = std::getenv("BOOTSTRAP_SERVERS");
        wanted.servers = configured.empty() && inherited != nullptr ? inherited : configured;
    }
    if (!wanted.servers.empty()) {
        wanted.localCluster.clear();
        return kOk;
    }
    if (wanted.localCluster.empty())
        wanted.localCluster = broker::cluster::kDefaultClusterName;
    const auto status = broker::cluster::clusterStatus(wanted.localCluster);
    if (!status)
        return failWith(status.error().code == broker::ErrorCode::NoSuchCluster ? kNoSuchCluster : kFailure,
                        status.error().message);
    if (!status->up())
        return failWith(kFailure, fmt::format("the cluster '{0}' is down; start it with 'samsa cluster up {0}'",
                                              wanted.localCluster));
    return kOk;
}

} // namespace app::demo
