#pragma once
// The cluster that the demo load writes to. workbench_target.cpp opens it as every other command does. A build without
// Qt has no saved connections, and uses plain_target.cpp instead.

#include "app/demo/load.h"

#include <memory>

namespace app::demo {

/// What the command line says about the cluster.
struct TargetOptions {
    std::string localCluster;                                    ///< CLUSTER
    std::string name;                                            ///< -c
    std::string servers;                                         ///< -b
    std::string settingsFile;                                    ///< -F
    std::vector<std::pair<std::string, std::string>> properties; ///< -X
    std::string unlock;
};

class Target {
public:
    /// Fills in the servers, properties and lock of `options`, which are valid as long as this object. Returns an exit
    /// code, and has printed the reason if that is not kOk.
    int open(TargetOptions wanted, LoadOptions& options);

private:
    std::shared_ptr<void> m_state;
};

// The rest is shared by the two implementations.

/// Prints the message and returns the code.
int failWith(int code, const std::string& message);
/// Removes the properties that name brokers and returns the last one's value, so that the lock sees where messages go.
std::string takeServers(std::vector<std::pair<std::string, std::string>>& properties);
/// Decides between brokers and a local cluster: afterwards, exactly one of `servers` and `localCluster` is set.
/// `configured` are the brokers in the settings. Fails if the local cluster is unknown or down.
int chooseCluster(TargetOptions& wanted, const std::string& configured);

} // namespace app::demo
