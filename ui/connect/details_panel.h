#pragma once
// The ConnectorPanel: a head line with the connector's actions, over its status, configuration or offsets.

#include "models/connect/connect_queries.h"
#include "ui/connect/connector_actions.h"
#include "ui/connect/connector_panel.h"

class QStackedWidget;
class QTimer;

namespace models::changes {
class Poller;
}
namespace models::session {
class ClusterSession;
}
namespace ui::widgets {
class Button;
class PillLabel;
class PlainLabel;
class PlainTableView;
class SegmentedChoice;
class StateStack;
} // namespace ui::widgets

namespace ui::connect {

class OffsetsView;
class StatusView;

class DetailsPanel : public ConnectorPanel {
    Q_OBJECT
public:
    /// If `actions` is null, the panel makes its own for the Flow page.
    DetailsPanel(shell::PageContext& context, models::session::ClusterSession* session,
                 models::changes::ChangeService* changes, ConnectorActions* actions, QWidget* parent);

    void showConnector(const QString& connectCluster, const QString& connector) override;
    /// Shows what a list knows about one connector until its details arrive, or the actions for several.
    void showSelection(const QList<models::connect::Connector>& connectors);
    void refresh();

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QLayout* makeHead(QWidget* card);
    QWidget* makeConfiguration();
    void select(const QString& connectCluster, const QString& connector);
    void poll();
    void takeOutcome();
    void showContent();
    void showHead();

    shell::PageContext& m_context;
    models::session::ClusterSession* m_session;
    ConnectorActions* m_actions;
    models::changes::Poller* m_poller;
    QTimer* m_settling; ///< Delays the first request, so that moving through a list asks for nothing.
    QString m_cluster;
    QString m_name;
    QList<models::connect::Connector> m_several;
    std::optional<models::connect::ConnectorDetails> m_details;
    qint64 m_describedMs = 0; ///< It is 0 while the details come from a list.
    std::optional<models::Error> m_error;

    widgets::PlainLabel* m_title = nullptr;
    widgets::SegmentedChoice* m_tabs = nullptr;
    widgets::PillLabel* m_pill = nullptr;
    widgets::Button* m_more = nullptr;
    widgets::Button* m_edit = nullptr;
    widgets::Button* m_pause = nullptr;
    widgets::Button* m_resume = nullptr;
    widgets::Button* m_restart = nullptr;
    widgets::StateStack* m_stack = nullptr;
    QStackedWidget* m_views = nullptr;
    StatusView* m_status = nullptr;
    widgets::PlainTableView* m_config = nullptr;
    QAction* m_copy = nullptr;
    OffsetsView* m_offsets = nullptr;
};

} // namespace ui::connect
