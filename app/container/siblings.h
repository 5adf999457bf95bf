#pragma once
// Siblings are brokers that were meant to form one cluster, but would each be a cluster of its own.

#include "app/container/node_settings.h"

#include <optional>
#include <set>

namespace app::container {

/// How a broker introduces itself to others.
struct Introduction {
    std::string family;   ///< Brokers of the same ZooKeeper have the same. It is empty without a ZooKeeper.
    std::string instance; ///< It is random, and differs with each start.
    broker::NodeId id = 0;
    std::string host; ///< The name under which other containers find it.

    /// The text is also a valid name in ZooKeeper.
    [[nodiscard]] std::string text() const;
    static std::optional<Introduction> parse(std::string_view text);
    /// Without a ZooKeeper, only different IDs show that two brokers belong together.
    [[nodiscard]] bool isSiblingOf(const Introduction& other) const;
};

/// Returns the names of this container that others may know, the most lasting first. `networkNames` are those that the
/// network's name server gives for its address.
std::vector<std::string> ownNames(const Container& container, const NodeSettings& node,
                                  const std::vector<std::string>& networkNames);
/// Returns the names that siblings usually have, such as kafka2 and kafka3 for kafka1. Replicas share their own.
std::set<std::string> siblingNames(const std::vector<std::string>& names);

/// Says why the node does not run, and which lines make one cluster of it and its siblings.
std::string siblingAdvice(const NodeSettings& node, const Introduction& own, std::vector<Introduction> siblings);

} // namespace app::container
