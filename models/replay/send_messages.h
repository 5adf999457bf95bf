#pragma once

#include "models/operations/change.h"
#include "models/replay/replay_run.h"

namespace models::replay {

/// Sends messages to this cluster, from the source that its order names: a topic, a file, a draft, or lines as they
/// come. It is done when the last message has arrived, or when it is stopped.
struct SendMessages {
    Order order;
    std::shared_ptr<ReplayContext> progress;
    /// The cluster that the messages come from. Without it, the plan knows only the address of another cluster.
    operations::ClusterInfo source = {};
    /// They provide the source's masking rules. Without them, the plan reads the rules that are saved for its key.
    std::shared_ptr<operations::Backends> sourceBackends = {};
    QList<Order> further = {}; ///< The other topics of a copy of several.

    /// Sets `order` and `further` to copy each of the topics to the topic of the same name.
    void spreadOver(const QStringList& topics);
    /// `source`, or what the order says about it.
    [[nodiscard]] operations::ClusterInfo sourceCluster(const operations::ClusterInfo& target) const;
    void stop() const;
    SAMSA_CHANGE(SendMessages);
    [[nodiscard]] QString auditKind() const;
};

} // namespace models::replay
