#pragma once
// Translates a container's variables and mounted files into the settings of its node, as Kafka's images do.

#include "app/container/start_topics.h"
#include "embedded-broker/base/error.h"
#include "embedded-broker/base/ids.h"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace app::container {

using Settings = std::map<std::string, std::string>;

/// Returns an empty text for a name that is not set.
std::string valueOf(const Settings& settings, const std::string& name);
/// Like valueOf(), but it also removes the setting.
std::string takeValue(Settings& settings, const std::string& name);

struct Container {
    std::map<std::string, std::string> variables;
    std::string hostName;
    std::string settingsFile; ///< The variables override it. If it is empty, a mounted file is used.
    std::string root;         ///< Tests put it in front of the image's fixed paths.
    /// Containers on the host's network share its ports.
    std::function<bool(std::uint16_t)> isPortFree = [](std::uint16_t) { return true; };

    /// Returns an empty text for a variable that is not set.
    [[nodiscard]] std::string variable(const std::string& name) const;
    /// Whether a variable shows that it was written for Bitnami's image, whose defaults differ.
    [[nodiscard]] bool isForBitnami() const;
};

struct NodeSettings {
    Settings settings;
    broker::NodeId id = 1;
    bool isController = true;
    bool formsOwnQuorum = false;   ///< Its settings name no controllers, so it has made itself the only one.
    std::string zooKeeper;         ///< The value of zookeeper.connect, which the engine does not get.
    bool looksForSiblings = false; ///< Other containers may have been meant to form one cluster with it.
    std::string signOfSiblings;    ///< If it is not empty, it says why the node must not run alone.
    std::string proposedClusterId; ///< Unlike CLUSTER_ID, it counts only for new data.
    std::string linkSecret;        ///< If it is empty, the node gets a random one.
    std::string scramUsers;        ///< Each line has the form of `kafka-storage format --add-scram`.
    bool hasRegistry = false;
    std::vector<StartTopic> topics;
    std::vector<std::string> logDirectories;
    std::vector<std::string> skipped;     ///< The variables and settings that only the JVM or a vendor's tools need.
    std::vector<std::string> unusedFiles; ///< Mounted settings files that another file or the variables replace.
    std::vector<std::string> notes;       ///< Sentences for the log.

    /// Whether it is a broker and the only voter. Further brokers may still join it.
    [[nodiscard]] bool isOnlyController() const;
    /// Whether no other container can join it.
    [[nodiscard]] bool isAlone() const;
};

/// Refuses any security setting that would have no effect, and data that the node cannot use. It also
/// runs the commands of variables such as HOSTNAME_COMMAND. Errors never contain a password.
broker::Result<NodeSettings> translate(const Container& container);

} // namespace app::container
