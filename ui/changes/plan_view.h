#pragma once
// Turns a plan into its dialog. ChangeFlow uses it, and so do pages that apply a plan themselves.

#include "models/changes/change_service.h"
#include "ui/shell/page.h"
#include "ui/widgets/plan_dialog.h"

namespace ui::changes {

widgets::PlanText planText(const models::operations::Plan& plan, const QString& clusterName);

/// Opens the dialog, which follows the cluster's lock. Connect to its approved() signal to apply the plan. `changed`
/// says why the plan replaces an earlier one.
widgets::PlanDialog* openPlan(const models::operations::Plan& plan, models::changes::ChangeService* service,
                              shell::PageContext& context, QWidget* near, const QString& changed = {});

/// The place that the page around `widget` shows. Empty if it is on no page.
shell::Location placeOf(const QWidget* widget);

} // namespace ui::changes
