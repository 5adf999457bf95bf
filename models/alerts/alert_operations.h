#pragma once
// What the `alert` and `webhook` commands share. They change samsa.db, which an open window follows.

#include "models/alerts/alert_rows.h"
#include "models/operations/operation.h"

namespace models::alerts {

inline constexpr operations::Needs kAlertNeeds{.savedSettings = true};

using AlertWrite = std::function<Result<void>(store::Connection&, const QString& key)>;

/// Invalid for a cluster that is neither saved nor local, because no window would ever check its rules.
Result<StoredAlerts> storedAlerts(const operations::Context& context);
/// The cluster's rules, with those that it has by default. It fails as storedAlerts() does.
Result<QList<Rule>> storedRules(const operations::Context& context);
/// Runs `write` in one transaction.
Result<void> writeAlerts(const operations::Context& context, const AlertWrite& write);
/// Returns null if there is no rule with the same ID.
const Rule* findRule(const QList<Rule>& rules, const Rule& rule);

/// The rule's name in a plan's fingerprint. The audit log keeps those for undoing, so this form must not change.
QString fingerprintNameOf(const Rule& rule);

/// The positional parameter "alert", --group and --topic.
QList<operations::Parameter> ruleParameters(bool required);
/// The default rule of the kind and pattern that the arguments name.
Result<Rule> namedRule(const operations::Arguments& arguments);
/// The words that name the rule in a command.
QStringList ruleWords(const Rule& rule);

} // namespace models::alerts
