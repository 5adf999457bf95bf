#pragma once
// Two clusters that are compared: the source, whose state counts as declared, and the target. If MirrorMaker copies
// between them with a prefix, a topic has another name on each. The calls block.

#include "models/mirrors/mirror_flow.h"
#include "models/state/reading.h"

namespace models::state {

struct ClusterPair {
    operations::Context source;                       ///< It is only for reading.
    std::optional<mirrors::MirrorFlow> toTarget = {}; ///< Only a flow that gives its copies a prefix.
    std::optional<mirrors::MirrorFlow> toSource = {};
    bool isMirrored = false;       ///< MirrorMaker copies between them, whatever it calls the copies.
    bool hasRenamedCopies = false; ///< It is also true if the caller has asked to compare the same names.

    /// What a topic of one side is called on the other. It is empty for a topic that no flow should copy.
    [[nodiscard]] QString onTarget(const QString& topicOfSource) const;
    [[nodiscard]] QString onSource(const QString& topicOfTarget) const;

    /// The source's state as a state file would declare it for the target.
    [[nodiscard]] ClusterState declaredBy(ClusterState ofSource) const;
    /// Removes the target's topics and ACLs that have no name on the source.
    void leaveOutUnpaired(ClusterState& ofTarget) const;
};

/// `source` is a name that -c takes. With `sameNames`, no topic is paired with its copy.
Result<ClusterPair> pairWith(operations::Context& target, const QString& source, bool sameNames);

/// Whether the ACL's name is a topic's, or a prefix of topics, so that it differs between the sides as topics do.
bool namesTopics(const client::AclRule& rule);

} // namespace models::state
