#pragma once
// A page that repeats a query while it is visible. It shows loading and failure, and marks content that
// could not be refreshed.

#include "models/changes/poller.h"
#include "ui/changes/change_flow.h"
#include "ui/widgets/plain_table_view.h"

class QVBoxLayout;

namespace models::session {
class ClusterSession;
}
namespace ui::widgets {
class StateStack;
}

namespace ui::changes {

class PolledPage : public shell::Page {
    Q_OBJECT
public:
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::Location location() const override { return m_place; }
    [[nodiscard]] models::Certainty certainty() const override;

protected:
    /// The query runs on a worker and must not touch the page.
    PolledPage(QString kind, models::operations::Query query, models::operations::Arguments arguments,
               shell::PageContext& context, models::session::ClusterSession* session,
               models::changes::ChangeService* changes, QWidget* parent);
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

    /// Fills the tables from an answer, and then calls contentArrived().
    virtual void showAnswer(const models::operations::Answer& answer) = 0;
    /// The content, the selection or the permission to change has changed.
    virtual void updateActions() = 0;
    /// Call it after filling the tables.
    void contentArrived();
    /// Updates the actions when the selection in `table` changes, and offers `actions` in the menu of its rows.
    void watch(widgets::TableView* table, const QList<QAction*>& actions);
    shell::Action* addChange(const QString& id, const QString& text, const QString& explanation, shell::Safety safety,
                             const std::function<void()>& run);
    /// Disables the action if no plan can be made, or unless `possible`. It stays enabled on a locked cluster.
    void allow(shell::Action* action, bool possible = true, const QString& otherwise = {});
    /// Drops the answer of the running query, and runs this one from now on.
    void setQuery(models::operations::Query query, models::operations::Arguments arguments = {}) {
        m_poller->setQuery(std::move(query), std::move(arguments));
    }
    void setView(const QString& key, const QString& value);

    [[nodiscard]] bool hasContent() const { return m_contentMs > 0; }
    [[nodiscard]] QVBoxLayout* cards() const { return m_cards; }
    [[nodiscard]] ChangeFlow* flow() const { return m_flow; }
    [[nodiscard]] models::changes::ChangeService* changeService() const { return m_changes; }
    [[nodiscard]] models::session::ClusterSession* cluster() const { return m_session; }

private:
    void updatePage();

    QString m_kind;
    models::session::ClusterSession* m_session;
    models::changes::ChangeService* m_changes;
    ChangeFlow* m_flow;
    models::changes::Poller* m_poller;
    QVBoxLayout* m_cards;
    widgets::StateStack* m_stack;
    shell::Action* m_refresh;
    shell::Location m_place;
    qint64 m_contentMs = 0;
};

} // namespace ui::changes
