#pragma once
// Decisions as sentences. They contain names that others chose, so show them as plain text.

#include "models/access/evaluator.h"

namespace models::access {

/// "Write is denied by: Deny User:billing Write on Topic payments.eu. A denial wins over the 1 rule that would allow
/// it." A question without a name is about several.
QString sentenceFor(const Evaluator& evaluator, const Question& question, const Decision& decision);
/// It is empty unless one of the names has no ACL, and the brokers do not reveal whether they then allow everyone.
QString noAclCaveat(const Evaluator& evaluator, client::AclResource resource, const QStringList& names);
/// "a, b, c and 5 more", with up to twelve names.
QString firstNames(const QStringList& names);
/// What the ACLs do not say. `superUsers`: none where the brokers do not report them.
QString reservation(const std::optional<QStringList>& superUsers);

} // namespace models::access
