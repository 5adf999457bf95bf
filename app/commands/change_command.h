#pragma once
// What every change does once it has a plan: show it, pass the lock, ask, apply, and report.

#include "app/commands/syntax.h"

namespace app::commands {

/// `pipeline` is the one that made the plan. Returns the exit code.
int confirmAndApply(models::workbench::Cluster& cluster, const models::changes::Pipeline& pipeline,
                    models::operations::Plan plan, const Parsed& parsed);

/// For `produce`, `replay` and `import`, which show their plan themselves and need no --yes. It gives the plan what
/// --allow names, and fails for a lock or for any other harm. If the plan has warnings, a terminal is asked.
models::Result<void> confirmSending(models::workbench::Cluster& cluster, const models::changes::Pipeline& pipeline,
                                    models::operations::Plan& plan, const Parsed& parsed);

/// The JSON of a change that has neither a plan nor an outcome.
QJsonObject unappliedJson();

} // namespace app::commands
