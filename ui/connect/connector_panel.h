#pragma once
// The details of one connector, for the lower half of a page: its tasks and why they failed, its configuration, its
// offsets, and the actions on it. The panel asks Connect for what it shows, and only while it is visible.

#include "ui/shell/page.h"

#include <QWidget>

namespace models::workbench {
struct Services;
}

namespace ui::connect {

class ConnectorPanel : public QWidget {
    Q_OBJECT
public:
    using QWidget::QWidget;

    /// `connectCluster` is the NAME of `connect.NAME.url`. It may be empty if the connection has only one.
    /// An empty `connector` clears the panel. Showing the same connector again changes nothing.
    virtual void showConnector(const QString& connectCluster, const QString& connector) = 0;

signals:
    void changed(); ///< A change of the connector was applied, so a list or a map around the panel should reload.
};

/// The panel draws its own card. It needs about 240 pixels of height, and fits the page of the smallest window.
/// `cluster` is the key of the Kafka cluster, as in a Location. Its actions belong to the page kind "flow".
ConnectorPanel* makeConnectorPanel(models::workbench::Services& services, shell::PageContext& context,
                                   const QString& cluster, QWidget* parent);

} // namespace ui::connect
