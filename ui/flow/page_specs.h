#pragma once

#include "ui/flow/connector_details.h"
#include "ui/shell/cluster_page.h"

namespace ui::flow {

using MakeConnectorDetails =
    std::function<ConnectorDetails(shell::PageContext&, const QString& cluster, QWidget* parent)>;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services, const MakeConnectorDetails& makeDetails);

} // namespace ui::flow
