#pragma once
// What Samsa changed: when, where, the values before and after, the equivalent command. Of one cluster or of all. What
// can be undone is undone from here, also after a restart.
//
// The Location's cluster is the one that is shown at first, empty for all; its view may have `filter`, `kind` and
// `time`.

#include "models/audit/audit_log.h"
#include "ui/changes/list_state.h"
#include "ui/shell/page.h"

#include <QPointer>

class QComboBox;
class QTimer;

namespace models::audit {
class AuditTableModel;
}
namespace models::changes {
class ChangeService;
}
namespace models::operations {
class Registry;
}
namespace ui::changes {
class ChangeFlow;
}
namespace ui::widgets {
class Card;
class SearchField;
class StateStack;
class TableView;
} // namespace ui::widgets

namespace ui::audit {

class EntryView;

/// What app/ gives.
struct AuditTools {
    models::audit::AuditLog* log = nullptr; ///< null: there is no database, so nothing can be changed either
    /// The one way to change a cluster; null = it is not known any more.
    std::function<models::changes::ChangeService*(const QString& key)> changes;
    std::function<void(const QString& key)> connectTo;
    std::function<QStringList(const QString& key)>
        addresses; ///< "localhost:19092": what the command line may call a cluster
    const models::operations::Registry* registry = nullptr; ///< It has the titles of the kinds of change.
};

class AuditPage : public shell::Page {
    Q_OBJECT
public:
    AuditPage(shell::PageContext& context, AuditTools tools, QWidget* parent = nullptr);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override { return m_listState.applyTo(m_place); }
    [[nodiscard]] QWidget* firstFocus() override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    [[nodiscard]] QLayout* makeFilters();
    void makeList(QWidget* parent);
    void makeInspector(QWidget* parent);
    void makeActions();
    void showUsefulColumns();
    [[nodiscard]] bool isFiltered() const;
    void fillChoices();
    void search(); ///< by what the fields say
    void refresh();
    void undo();
    void exportFile();
    [[nodiscard]] const models::audit::AuditEntry* chosen() const;
    [[nodiscard]] QString undoProblem(const models::audit::AuditEntry& entry) const;

    AuditTools m_tools;
    models::audit::AuditTableModel* m_model;
    QPointer<changes::ChangeFlow> m_flow; ///< of the cluster whose change was undone last
    QComboBox* m_cluster = nullptr;
    QComboBox* m_kind = nullptr;
    QComboBox* m_time = nullptr;
    widgets::SearchField* m_search = nullptr;
    widgets::TableView* m_table = nullptr;
    widgets::StateStack* m_stack = nullptr;
    widgets::Card* m_card = nullptr;
    EntryView* m_entry = nullptr;
    QTimer* m_poll; ///< Commands write to the log, too.
    shell::Action* m_undo = nullptr;
    shell::Action* m_copy = nullptr;
    shell::Action* m_export = nullptr;
    shell::Action* m_again = nullptr;
    shell::Location m_place;
    models::audit::AuditChoices m_choices;
    QString m_entryOfPlace; ///< It is selected when the answer arrives.
    bool m_asked = false;   ///< another question, whose answer has not come yet
    changes::ListState m_listState;
};

} // namespace ui::audit
