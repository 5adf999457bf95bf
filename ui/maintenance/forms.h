#pragma once
// The forms of the Brokers and Quotas pages. Each opens over `near` and leads to a plan.

#include "models/client/admin_types.h"
#include "ui/changes/change_flow.h"

namespace ui::maintenance {

/// `present`: bytes per second; 0 = none, or not known.
void askForThrottle(qint64 present, changes::ChangeFlow* flow, QWidget* near);
/// Which replicas go from the directory `from` to which other one of the broker.
void askForDirectory(int broker, const QList<models::client::LogDirectory>& directories, const QString& from,
                     changes::ChangeFlow* flow, QWidget* near);
/// Edits `quota`; one without an entity is new.
void askForQuota(const models::client::Quota& quota, changes::ChangeFlow* flow, QWidget* near);

} // namespace ui::maintenance
