#pragma once
// The connectors of all Connect clusters, trouble first, over the panel of the selected one. The editor takes the
// place of both. The page needs no Kafka, except for lag and for finding the message that a sink failed on.

#include "ui/changes/list_state.h"
#include "ui/connect/connector_actions.h"
#include "ui/shell/page_registry.h"

class QStackedWidget;

namespace models::session {
class ClusterSession;
}
namespace ui::widgets {
class PlainTableView;
class StateStack;
} // namespace ui::widgets

namespace ui::connect {

class ConnectorEditor;
class ConnectorFeed;
class DetailsPanel;

class ConnectorsPage : public shell::Page {
    Q_OBJECT
public:
    ConnectorsPage(shell::PageContext& context, models::session::ClusterSession* session,
                   models::changes::ChangeService* changes, QWidget* parent);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] models::Certainty certainty() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] shell::Location link() const override;
    [[nodiscard]] shell::Pill banner() const override;
    [[nodiscard]] QWidget* firstFocus() override;
    [[nodiscard]] QString workInProgress() const override;

signals:
    /// "1 failed", the number of connectors, or an empty text if neither is known.
    void counted(const ui::shell::PageCount& count);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* makeList();
    void makeActions();
    ConnectorEditor* editor();
    void poll();
    void showConnectors();
    void showState();
    void selectWanted();
    void followSelection();
    void updateActions();
    void openEditor(const shell::Location& place);
    void leaveEditor();
    void showList(const shell::Location& place);
    [[nodiscard]] bool isEditing() const;
    /// A saved connection that the user has not connected has not fetched its secrets either.
    [[nodiscard]] bool isDisconnected() const;
    [[nodiscard]] QList<models::connect::Connector> allConnectors() const;
    [[nodiscard]] QString currentCluster() const;
    [[nodiscard]] shell::Location draftPlace() const;

    models::session::ClusterSession* m_session;
    ConnectorFeed* m_feed;
    ConnectorActions* m_actions;
    changes::ListState m_listState;
    shell::Location m_place;
    bool m_isSeeking = false; ///< The connector that m_place names has not been listed yet.
    bool m_hasSelected = false;
    int m_count = 0;
    int m_failed = 0;
    int m_troubled = 0;
    shell::Location m_firstFailure; ///< The table keeps its order while it has the focus, so a pill leads there.
    shell::Location m_firstTrouble;
    shell::Pill m_shownBanner;

    QStackedWidget* m_views = nullptr;
    widgets::StateStack* m_stack = nullptr;
    widgets::SearchField* m_search = nullptr;
    widgets::PlainTableView* m_table = nullptr;
    DetailsPanel* m_panel = nullptr;
    ConnectorEditor* m_editor = nullptr; ///< It is made when it is first needed.
    shell::Action* m_new = nullptr;
    shell::Action* m_restartAll = nullptr;
    shell::Action* m_plugins = nullptr;
    shell::Action* m_loggers = nullptr;
    shell::Action* m_setUp = nullptr;
    shell::Action* m_refresh = nullptr;
    shell::Action* m_cancel = nullptr;
    shell::Action* m_check = nullptr;
    shell::Action* m_review = nullptr;
};

} // namespace ui::connect
