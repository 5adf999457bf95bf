#pragma once

#include "models/workbench/services.h"

class QWidget;

namespace app::desktop {

/// Opens the form for a new local cluster, filled in from `proposal`, and starts the cluster. A name that is taken gets
/// a number. `note` replaces the form's introduction unless it is empty.
///
/// `started` gets the name of the cluster once it serves, even if the form or `parent` has gone by then. A failure is
/// shown in the form, or as a notice of the window if the form was closed.
void startLocalCluster(models::workbench::Services& services, const models::localcluster::StartOptions& proposal,
                       const QString& note, QWidget* parent, const std::function<void(const QString& name)>& started);

} // namespace app::desktop
