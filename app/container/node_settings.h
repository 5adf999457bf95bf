#pragma once
// Translates a container's variables and mounted files into the settings of its node, as Kafka's images do.

#include "embedded-broker/base/error.h"
#include "embedded-broker/base/ids.h"

#include <map>
#include <string>
#include <vector>

namespace app::container {

using Settings = std::map<std::string, std::string>;

struct Container {
    std::map<std::string, std::string> variables;
    std::string hostName;
    std::string settingsFile; ///< The variables override it. If it is empty, a mounted file is used.
    std::string root;         ///< Tests put it in front of the image's fixed paths.

    /// Returns an empty text for a variable that is not set.
    [[nodiscard]] std::string variable(const std::string& name) const;
};

struct NodeSettings {
    Settings settings;
    broker::NodeId id = 1;
    bool isController = true;
    std::string linkSecret; ///< If it is empty, the node gets a random one.
    bool hasRegistry = false;
    std::vector<std::string> logDirectories;
    std::vector<std::string> skipped;     ///< The names of variables and settings that this engine does not have.
    std::vector<std::string> unusedFiles; ///< Mounted settings files that another file or the variables replace.
};

/// Refuses ZooKeeper and any security setting that would have no effect. Errors never contain a password.
broker::Result<NodeSettings> translate(const Container& container);

} // namespace app::container
