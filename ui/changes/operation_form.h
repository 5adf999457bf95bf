#pragma once
// A form that is generated from an operation's parameters and leads to the plan of its change.

#include "ui/changes/change_flow.h"

namespace ui::changes {

/// `initial` fills in fields. `operationId` names an operation that makes a change, such as "partition balance".
void openOperationForm(const QString& operationId, const models::operations::Arguments& initial, ChangeFlow* flow,
                       QWidget* parent);

} // namespace ui::changes
