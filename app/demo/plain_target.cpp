// The demo load's cluster in a build without Qt, which has no saved connections and therefore no locks.
#include "app/common/exit_code.h"
#include "app/common/settings_file.h"
#include "app/demo/target.h"
#include "embedded-broker/cluster/cluster.h"

namespace app::demo {

int Target::open(TargetOptions wanted, LoadOptions& options) {
    if (!wanted.name.empty())
        wanted.localCluster = wanted.name;
    const auto addSettings = [&options](const std::string& path) -> broker::Result<void> {
        const auto settings = TRY(common::readSettings(path));
        options.properties.insert(options.properties.begin(), settings.begin(), settings.end());
        return {};
    };
    options.properties = wanted.properties;
    if (!wanted.settingsFile.empty())
        if (const auto added = addSettings(wanted.settingsFile); !added)
            return failWith(kUsage, added.error().message);
    if (const int code = chooseCluster(wanted, takeServers(options.properties)); code != kOk)
        return code;
    options.bootstrapServers = wanted.servers;
    if (wanted.localCluster.empty())
        return kOk;

    const auto status = broker::cluster::clusterStatus(wanted.localCluster);
    if (!status)
        return failWith(kFailure, status.error().message);
    options.bootstrapServers = status->bootstrapServers;
    options.local = true;
    if (!status->secure || !wanted.settingsFile.empty())
        return kOk;
    // The load logs in as the super user, as anyone may who can read the cluster's files.
    const auto access = broker::cluster::clusterAccess(wanted.localCluster);
    if (!access || access->librdkafkaSettings.empty() || !addSettings(access->librdkafkaSettings.front()))
        return failWith(kFailure,
                        "the client settings of the secure cluster '" + wanted.localCluster + "' are missing");
    takeServers(options.properties);
    return kOk;
}

} // namespace app::demo
