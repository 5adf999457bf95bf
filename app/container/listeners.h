#pragma once
// Completes the listeners and the quorum of a node.

#include "app/container/node_settings.h"

namespace app::container {

struct Listener {
    std::string name;
    std::string host;
    std::string port;

    [[nodiscard]] bool hasName(std::string_view other) const;
};

/// Reads `listeners` or `advertised.listeners`.
broker::Result<std::vector<Listener>> listenersIn(const Settings& settings, const std::string& setting);
/// Reads controller.quorum.voters. Each name is a node's ID, and invalid entries are left for the engine to refuse.
std::vector<Listener> votersIn(const Settings& settings);
/// Returns it in lower case. A listener that the map leaves out is named after its protocol, or has none yet.
std::string protocolOf(const Settings& settings, std::string_view listener);
std::string interBrokerListener(const Settings& settings);
std::string controllerListener(const Settings& settings);

/// Afterwards, the first listener is the one for the registry and the commands in the container.
broker::Result<void> completeListeners(const Container& container, NodeSettings& node);

} // namespace app::container
