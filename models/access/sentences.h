#pragma once
// Decisions as sentences. They contain names that others chose, so show them as plain text.

#include "models/access/evaluator.h"
#include "models/client/kafka_types.h"

namespace models::access {

/// "Write is denied by: Deny User:billing Write on Topic payments.eu. A denial wins over the 1 rule that would allow
/// it."
QString sentenceFor(const Evaluator& evaluator, const Question& question, const Decision& decision);
/// The principals that the ACLs about the question's resource name, sorted.
QStringList principalsAbout(const Evaluator& evaluator, const Question& question);
/// For a question without a principal: one line for each of the main operations, "Write: User:billing, User:shop".
QString whoMay(const Evaluator& evaluator, const Question& question);
/// Reads super.users from a broker's settings. Apache Kafka lists the setting but hides its value.
std::optional<QStringList> superUsersIn(const QList<client::ConfigEntry>& settings);
/// What the ACLs do not say. `superUsers`: none where the brokers do not report them.
QString reservation(const std::optional<QStringList>& superUsers);

} // namespace models::access
