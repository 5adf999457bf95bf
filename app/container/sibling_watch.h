#pragma once
// Looks for a node's siblings in the container's own network, before the node starts and while it runs.

#include "app/container/siblings.h"

#include <memory>

namespace app::container {

/// A sibling is found in two ways, and neither is needed for the node to run. If the settings' ZooKeeper answers, each
/// broker leaves an ephemeral entry there. And each greets the containers with names like its own, at ZooKeeper's port,
/// which is the only one that siblings are sure to agree on. Its threads run until the program ends.
class SiblingWatch {
public:
    SiblingWatch(const Container& container, const NodeSettings& node);

    /// Whether it is too early for the node to start.
    [[nodiscard]] bool isUndecided() const;
    /// Fails once the node must not run. It first waits a moment for further siblings, so that the advice names all.
    [[nodiscard]] broker::Result<void> verdict() const;

private:
    class Search;
    NodeSettings m_node;
    std::shared_ptr<Search> m_search;
};

} // namespace app::container
