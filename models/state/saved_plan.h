#pragma once
// The file that `state plan --output` writes and `state apply --saved` reads. It holds the plan for reviewers, the
// state without secrets, and what the plan relies on.

#include "models/state/apply_state.h"

namespace models::state {

/// Refused if the plan sets a connector's secret, because the file may hold none.
Result<QString> savedPlanText(operations::Context& context, const ApplyState& change);
Result<ApplyState> readSavedPlan(const QString& text);

/// ChangedMeanwhile unless `now` has the steps of the saved plan, on the same cluster in the same state.
Result<void> checkSavedPlan(operations::Context& context, const QJsonObject& saved,
                            const Result<operations::Plan>& now);

} // namespace models::state
