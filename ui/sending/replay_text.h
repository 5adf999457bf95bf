#pragma once
// The plan and the result of a replay, as the card beside its form shows them.

#include "models/operations/change.h"
#include "models/replay/replay_run.h"
#include "models/session/group_snapshot.h"
#include "ui/widgets/plan_body.h"

namespace ui::sending {

widgets::PlanText cardText(const models::operations::Plan& plan, const QList<models::replay::Prepared>& parts);
/// For a plan that was refused. `refusal` says why, unless the findings do.
widgets::PlanText refusedText(const QList<models::replay::Prepared>& parts, const QString& refusal);
/// Where the messages are, and which groups have committed past them. `groups` is null while they are unknown.
widgets::PlanText resultText(const models::operations::Plan& plan, const models::replay::Report& report,
                             const models::session::GroupsSnapshot* groups);

} // namespace ui::sending
