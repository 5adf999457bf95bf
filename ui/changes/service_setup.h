#pragma once
// Lets the user give a cluster the addresses of Kafka Connect, ksqlDB and Prometheus.

#include "ui/changes/change_flow.h"

namespace ui::changes {

/// Opens a form for a local cluster, and the connection's dialog for any other. The session's settings change a moment
/// after the user has saved; Services::clustersChanged() says when.
void openServiceSetup(shell::PageContext& context, ChangeFlow* flow, QWidget* parent);

} // namespace ui::changes
