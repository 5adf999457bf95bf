#pragma once
// The way into a cluster's lab. control/README.md lists the calls, whose arguments and results are JSON objects.

#include "embedded-broker/cluster/cluster.h"

#include <memory>
#include <nlohmann/json_fwd.hpp>

namespace broker::control {
class Channel;
}

namespace broker::cluster {

/// Its calls block. It connects when a call first needs the supervisor; calls that only read files also work while the
/// cluster is down. One thread at a time.
class LabClient {
public:
    explicit LabClient(std::string cluster);
    ~LabClient();
    LabClient(const LabClient&) = delete;
    LabClient& operator=(const LabClient&) = delete;

    [[nodiscard]] const std::string& cluster() const { return m_cluster; }

    /// NoSuchCluster; Unavailable if the cluster is down; InvalidArgument for a bad rule, script or tag.
    Result<nlohmann::json> call(std::string_view name, const nlohmann::json& arguments);
    /// The same with JSON as text.
    Result<std::string> callWithText(std::string_view name, std::string_view arguments);
    /// For calls that run in this process and need the supervisor for some of their steps.
    Result<nlohmann::json> askSupervisor(std::string_view name, const nlohmann::json& arguments, Duration timeout);

private:
    Result<void> connect();

    std::string m_cluster;
    std::unique_ptr<control::Channel> m_channel;
};

// The calls that run in the caller's process, because they read or copy files.
using LocalCall = Result<nlohmann::json> (*)(LabClient& lab, const nlohmann::json& arguments);
/// Each returns null for a name that is not one of its calls.
LocalCall snapshotCall(std::string_view name);
LocalCall logFileCall(std::string_view name);

} // namespace broker::cluster
