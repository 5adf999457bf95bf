#pragma once

#include "ui/lab/lab_page.h"
#include "ui/shell/cluster_page.h"

namespace ui::lab {

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services,
                                 const std::function<BytesView(QWidget* parent)>& makeBytesView);

/// The state that all of a cluster's lab pages share. It is made by the first call, and lives as long as the session.
models::lab::LabState* labOf(models::workbench::Services& services, models::session::ClusterSession* session);

} // namespace ui::lab
