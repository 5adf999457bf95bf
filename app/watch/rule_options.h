#pragma once
// The rules that the options of `samsa watch` ask for. It does no I/O.

#include "models/alerts/alert_rows.h"
#include "models/workbench/workbench.h"

namespace app::watch {

using Adjustment = std::function<models::alerts::Rule(const models::alerts::Rule&)>;

/// Whether an option adds or removes rules, or checks them only once.
bool hasOwnRules(const models::operations::Arguments& given);
/// The cluster's rules, and each recommended one that the user has neither removed nor replaced.
QList<models::alerts::Rule> watchedRules(models::alerts::StoredAlerts stored,
                                         const models::client::ClientConfig& config);
/// Applies the options to the watchedRules(). With --once, every rule fires at once.
models::Result<QList<models::alerts::Rule>> rulesOf(const models::operations::Arguments& given,
                                                    const QList<models::alerts::Rule>& watched,
                                                    const models::client::ClientConfig& config);
/// Applies --limit, --for and --mute to a rule, with mutes that begin now. It is null if none of them is given.
Adjustment adjustmentOf(const models::operations::Arguments& given);

} // namespace app::watch
