#pragma once
// The users that log in with SCRAM. The view's keys are filter and selected.

#include "models/access/access_service.h"
#include "models/access/rule_table_model.h"
#include "ui/changes/change_flow.h"
#include "ui/changes/list_state.h"

namespace ui::widgets {
class StateStack;
}

namespace ui::access {

class UsersPage : public shell::Page {
    Q_OBJECT
public:
    UsersPage(shell::PageContext& context, models::session::ClusterSession* session,
              models::changes::ChangeService* changes, QWidget* parent = nullptr);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QString tabTitle() const override { return tr("Users"); }
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override { return m_listState.applyTo(m_place); }
    [[nodiscard]] QWidget* firstFocus() override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void makeActions();
    void takeSnapshot();
    void refresh();
    void editUser(const models::client::ScramUser& user);
    void showClientSettings();
    void deleteUsers();
    /// The user's name is empty if no row is chosen.
    [[nodiscard]] models::client::ScramUser chosenUser() const;

    models::session::ClusterSession* m_session;
    models::access::AccessService* m_access;
    changes::ChangeFlow* m_flow;
    models::access::UserTableModel* m_users;
    widgets::SearchField* m_search;
    widgets::TableView* m_table;
    widgets::StateStack* m_stack;
    shell::Action* m_add = nullptr;
    shell::Action* m_password = nullptr;
    shell::Action* m_delete = nullptr;
    shell::Action* m_clientSettings = nullptr;
    shell::Action* m_showAcls = nullptr;
    shell::Action* m_export = nullptr;
    shell::Action* m_refresh = nullptr;
    changes::ListState m_listState;
    shell::Location m_place;
};

} // namespace ui::access
