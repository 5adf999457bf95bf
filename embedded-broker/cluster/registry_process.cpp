#include "embedded-broker/cluster/registry_process.h"

#include "embedded-broker/cluster/listeners.h"
#include "embedded-broker/cluster/secrets.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::cluster {

namespace {

/// The listeners that somebody beyond this machine's loopback can reach.
std::vector<NodeListener> outside(const ClusterFile& file) {
    auto listeners = listenersOf(file, file.nodes.front());
    std::erase_if(listeners, [](const NodeListener& each) { return each.controller || isLoopback(each.address); });
    return listeners;
}

std::string urlOf(const ClusterFile& file, const std::string& host) {
    const bool v6 = host.find(':') != std::string::npos;
    return fmt::format("{}://{}{}{}:{}", file.secure ? "https" : "http", v6 ? "[" : "", host, v6 ? "]" : "",
                       file.registryPort);
}

} // namespace

std::optional<RegistryStatus> registryStatus(const ClusterFile& file, const ClusterPaths& paths) {
    if (file.registryPort == 0)
        return {};
    RegistryStatus status;
    status.url = urlOf(file, "localhost");
    status.port = file.registryPort;
    status.logFile = paths.registryLog();
    for (const auto& listener : outside(file))
        if (!isLoopback(listener.host))
            status.elsewhere.emplace_back(listener.name, urlOf(file, listener.host));
    return status;
}

Result<Command> registryCommand(const ClusterFile& file, const ClusterPaths& paths) {
    Command command;
    const std::string program = programPath("SAMSA_REGISTRY", "samsa-registry");
    if (!platform::mayExecute(program))
        return fail(
            ErrorCode::NotFound,
            fmt::format("{} is missing: install samsa-registry beside this program, or set SAMSA_REGISTRY", program));
    command.argv = {program,
                    "--bootstrap-servers",
                    listenerStatus(file).front().bootstrapServers,
                    "--port",
                    std::to_string(file.registryPort),
                    "--replicas",
                    std::to_string(file.replicationFactor),
                    "--id-file",
                    paths.registryIds(),
                    "--ready-fd",
                    "3",
                    "--listen",
                    "localhost"};
    const auto listeners = outside(file);
    for (const auto& listener : listeners)
        command.argv.insert(command.argv.end(),
                            {"--listen", isEverywhere(listener.address) ? "0.0.0.0" : listener.address});
    for (const auto& host : outsideHosts(file))
        command.argv.insert(command.argv.end(), {"--host-name", host});
    if (file.verbatim) // A container cannot know the names that its network gives it.
        command.argv.emplace_back("--any-host-name");
    if (isOwnerOnly(file))
        command.argv.emplace_back("--owner-only");
    if (file.secure) {
        const SecretPaths secrets{paths.directory};
        command.argv.insert(
            command.argv.end(),
            {"--client-settings", secrets.librdkafkaSettings(kAdminUser), "--users", secrets.users(), "--certificate",
             listeners.empty() || outsideHosts(file).empty() ? secrets.keystore() : secrets.outsideKeystore()});
    }
    return command;
}

Result<void> checkRegistryPort(const ClusterFile& file) {
    if (const auto free = checkPortFree(file.registryPort); !free)
        return fail(free.error().code,
                    fmt::format("{}. Stop that program (find it with 'ss -ltnp sport = :{}'), or run 'samsa cluster up "
                                "{} --registry-port PORT' with a different port",
                                free.error().message, file.registryPort, file.name));
    return {};
}

} // namespace broker::cluster
