#pragma once
// The rules that an operation lists or changes. They can be managed while the cluster is down and without its secrets,
// so Kafka is asked only briefly, and never with a login that lacks them. The calls block.

#include "models/client/kafka_types.h"
#include "models/masking/cluster_rules.h"
#include "models/masking/saved_masks.h"

namespace models::masking {

struct ManagedRules {
    RuleOwners owners;
    QList<SavedRule> saved;                          ///< The rules of these owners, oldest first.
    std::optional<client::ClusterMetadata> metadata; ///< It is set if the cluster was asked and has answered.
};

enum class RuleUse {
    List,     ///< Asks the cluster for its ID.
    Change,   ///< Asks it, and remembers the answer for the steps that follow.
    Continue, ///< Goes by what is remembered.
};
Result<ManagedRules> managedRules(const operations::Context& context, RuleUse use);

/// Saves the inheritedRules() of one topic in the context's cluster. A copy calls it before it sends its first message.
Result<void> saveInheritedRules(const operations::Context& context, const QList<Rule>& rules);

} // namespace models::masking
