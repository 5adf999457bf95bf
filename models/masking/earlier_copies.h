#pragma once
// A new rule also covers the topics to which Samsa has replayed its topic's originals within the cluster. It blocks.

#include "models/masking/managed_rules.h"

namespace models::masking {

/// The rules that such topics lack once `added` joins the cluster's `current` rules. Copies of copies count, too.
Result<QList<Rule>> rulesForEarlierCopies(const operations::Context& context, const ManagedRules& managed,
                                          const QList<Rule>& current, const QList<Rule>& added);

} // namespace models::masking
