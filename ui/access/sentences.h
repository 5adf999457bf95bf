#pragma once
// Decisions in the user's words. Every name in them is a cluster's or a user's: plain text only.

#include "models/access/evaluator.h"

namespace ui::access {

/// "Write is denied by: Deny User:billing Write on Topic payments.eu. A denial wins over the 1 rule that would allow it."
QString sentenceFor(const models::access::Evaluator& evaluator, const models::access::Question& question, const models::access::Decision& decision);
/// For a question without a principal: one line for each of the main operations, "Write: User:billing, User:shop".
QString whoMay(const models::access::Evaluator& evaluator, const models::access::Question& question);
/// What the ACLs do not say. `superUsers`: none where the brokers do not report them.
QString reservation(const std::optional<QStringList>& superUsers);

} // namespace ui::access
