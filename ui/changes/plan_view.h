#pragma once
// Turns a plan into its dialog. ChangeFlow uses it, and so do pages that apply a plan themselves.

#include "models/changes/change_service.h"
#include "ui/shell/page.h"
#include "ui/widgets/plan_body.h"
#include "ui/widgets/plan_dialog.h"

namespace ui::changes {

/// For a widgets::PlanBody. It says no sentence twice, and names options only under Details.
widgets::PlanText planText(const models::operations::Plan& plan);

/// Opens the dialog, which follows the cluster's lock. When it emits approved(), the user has allowed every
/// harm, so apply the plan withHarmsAllowed().
widgets::PlanDialog* openPlan(const models::operations::Plan& plan, models::changes::ChangeService* service,
                              shell::PageContext& context, QWidget* near);
/// The same with a `text` that the caller has added to.
widgets::PlanDialog* openPlan(const models::operations::Plan& plan, widgets::PlanText text,
                              models::changes::ChangeService* service, shell::PageContext& context, QWidget* near);

/// The place that the page around `widget` shows. Empty if it is on no page.
shell::Location placeOf(const QWidget* widget);

} // namespace ui::changes
