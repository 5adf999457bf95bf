#pragma once

#include "models/state/cluster_comparison.h"
#include "ui/changes/change_flow.h"

namespace ui::state {

/// Shows the plan that promotes one of the comparison's items. If a topic leaves choices, a form asks about them first.
void startPromotion(const models::state::ComparedItem& item, const models::state::ClusterComparison& comparison,
                    const models::state::CompareOptions& options, changes::ChangeFlow* flow, QWidget* parent);

} // namespace ui::state
