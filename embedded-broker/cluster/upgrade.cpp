// Feature levels of a running cluster: raised by a samsa-broker that speaks as one of its nodes.
#include "embedded-broker/cluster/cluster_file.h"
#include "embedded-broker/cluster/engine.h"
#include "embedded-broker/cluster/program_output.h"

#include <fmt/format.h>
#include <sstream>

namespace broker::cluster {

Result<std::vector<FeatureLevel>> upgradeFeatures(const std::string& name, const std::vector<std::string>& wanted) {
    const auto cluster = TRY(clusterStatus(name));
    if (cluster.engine == Engine::Apache)
        return fail(ErrorCode::Unsupported,
                    fmt::format("the cluster '{}' runs Apache Kafka: raise its feature levels with Kafka's own "
                                "'bin/kafka-features.sh --bootstrap-server {} upgrade'",
                                name, cluster.bootstrapServers));
    if (!cluster.serving())
        return fail(ErrorCode::Unavailable,
                    fmt::format("not every node of the cluster '{0}' is running, and all of them must support a new "
                                "feature level; start the cluster with 'samsa cluster up {0}'",
                                name));
    std::vector<std::string> command{programPath("SAMSA_BROKER", "samsa-broker"), "--upgrade-features",
                                     cluster.nodes.front().propertiesFile};
    for (const auto& feature : wanted)
        command.insert(command.end(), {"--feature", feature});
    const auto ran = TRY(outputOf(command));
    if (!ran.succeeded)
        return fail(ErrorCode::Unavailable,
                    fmt::format("the feature levels of the cluster '{}' were not raised: {}", name, ran.lastLine()));
    std::vector<FeatureLevel> levels;
    std::istringstream lines(ran.text);
    for (std::string line; std::getline(lines, line);) {
        FeatureLevel level;
        std::string rest;
        if (std::istringstream words(line); words >> level.feature >> level.before >> level.after && !(words >> rest))
            levels.push_back(std::move(level));
    }
    return levels;
}

} // namespace broker::cluster
