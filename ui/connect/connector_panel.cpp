#include "ui/connect/connector_panel.h"

#include "models/workbench/services.h"
#include "ui/connect/details_panel.h"

namespace ui::connect {

ConnectorPanel* makeConnectorPanel(models::workbench::Services& services, shell::PageContext& context,
                                   const QString& cluster, QWidget* parent) {
    return new DetailsPanel(context, services.session(cluster), services.changes(cluster), nullptr, parent);
}

} // namespace ui::connect
