#pragma once
// Flow: where a cluster's messages come from and where they go, as a map or as a list.

#include "models/flow/selection.h"
#include "ui/flow/connector_details.h"
#include "ui/shell/page.h"

#include <memory>

class QMenu;
class QSplitter;
class QStackedWidget;

namespace models::changes {
class ChangeService;
}
namespace models::flow {
class FlowFeed;
}
namespace models::session {
class ClusterSession;
}
namespace ui::widgets {
class PlainLabel;
class PlainTableView;
class SearchField;
class SegmentedChoice;
class StateStack;
} // namespace ui::widgets

namespace ui::flow {

class MapView;
class NodePanel;
class ScopeChip;

class FlowPage : public shell::Page {
    Q_OBJECT
public:
    enum class Mode { Map, List };
    static QString kindOf(Mode mode);

    /// `makeConnectorDetails` is called when the first connector is selected.
    FlowPage(Mode mode, shell::PageContext& context, models::session::ClusterSession* session,
             models::changes::ChangeService* changes, std::function<ConnectorDetails(QWidget*)> makeConnectorDetails,
             QWidget* parent = nullptr);
    ~FlowPage() override;

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] models::Certainty certainty() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override { return m_place; }
    [[nodiscard]] QWidget* firstFocus() override;

    /// Writes the map as a PNG file, and says how that went.
    void exportPicture(const QString& path);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    struct Content;

    // flow_page.cpp
    QLayout* makeBar();
    QWidget* makeCard();
    [[nodiscard]] models::flow::Scope scope() const;
    [[nodiscard]] QString viewValue(const char* key) const { return m_place.view.value(QLatin1String(key)); }
    void setViewValue(const char* key, const QString& value);
    /// Makes a new entry in the history, so that Back leads to the wider map.
    void centerOn(const QString& id);
    void rebuild();
    void showContent(const std::shared_ptr<const Content>& content);
    void showState();
    void showSelection();
    void select(const QString& id);
    void selectFirstMatch();
    /// Returns null unless the node is shown.
    [[nodiscard]] const models::flow::Node* shownNode(const QString& id) const;
    [[nodiscard]] const models::flow::Node* selectedNode() const { return shownNode(viewValue("select")); }
    [[nodiscard]] QStringList notes() const;

    // flow_actions.cpp
    shell::Action* addCommand(const char* id, const QString& text, const QString& explanation,
                              const std::function<void()>& run, const QString& key = {});
    void makeActions();
    QWidget* makeZoomButton();
    QWidget* makeFilterButton();
    void updateActions();
    void fillMenu(QMenu* menu);
    void openNode(const QString& id, bool inNewTab);

    Mode m_mode;
    models::session::ClusterSession* m_session;
    QPointer<models::flow::FlowFeed> m_feed;
    std::function<ConnectorDetails(QWidget*)> m_makeConnectorDetails;
    shell::Location m_place;
    std::shared_ptr<const Content> m_content; ///< Null until the topics are known.
    bool m_isBuilding = false;
    bool m_buildsAgain = false;
    bool m_selectsMatch = false; ///< The user has left the search field before its result arrived.

    ScopeChip* m_chip = nullptr;
    widgets::SearchField* m_search = nullptr;
    widgets::SegmentedChoice* m_only = nullptr;
    QSplitter* m_splitter = nullptr;
    widgets::StateStack* m_stack = nullptr;
    MapView* m_map = nullptr; ///< Exactly one of these two exists.
    widgets::PlainTableView* m_list = nullptr;
    QWidget* m_noteBar = nullptr;
    widgets::PlainLabel* m_note = nullptr;
    QStackedWidget* m_details = nullptr;
    NodePanel* m_nodePanel = nullptr;
    ConnectorDetails m_connectorDetails;

    shell::Action* m_open = nullptr;
    shell::Action* m_center = nullptr;
    shell::Action* m_openGroup = nullptr;
    shell::Action* m_copyName = nullptr;
    shell::Action* m_internal = nullptr;
    shell::Action* m_clear = nullptr;
    shell::Action* m_refresh = nullptr;
    shell::Action* m_newConnector = nullptr;
    shell::Action* m_export = nullptr; ///< Only the map has this and the following.
    QList<QAction*> m_zoomActions;
};

} // namespace ui::flow
