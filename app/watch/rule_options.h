#pragma once
// The rules that the options of `samsa watch` ask for. It does no I/O.

#include "models/alerts/rule.h"
#include "models/workbench/workbench.h"

namespace app::watch {

/// Whether an option adds, removes or changes a rule.
bool changesRules(const models::operations::Arguments& given);
/// Applies the options to the cluster's `saved` rules, or to the recommended ones if it has none. With --once, it
/// starts from both, and every rule fires at once.
models::Result<QList<models::alerts::Rule>> rulesOf(const models::operations::Arguments& given,
                                                    const QList<models::alerts::Rule>& saved,
                                                    const models::client::ClientConfig& config);

} // namespace app::watch
