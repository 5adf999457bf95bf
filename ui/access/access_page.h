#pragma once
// Who may do what on one cluster: a question and its answer, and the ACLs by principal or by resource.
//
// The Location's name is the principal that is asked about. The view's keys: host, resource ("Topic"), of (the
// resource's name), operation, show ("resource"), about ("1" lists only related ACLs), filter and selected. A place
// with the key grant opens "Give access" for that topic; location() never has this key, so it opens only once.

#include "models/access/access_service.h"
#include "models/access/rule_rows.h"
#include "ui/changes/list_state.h"

namespace models::changes {
class ChangeService;
struct AlterAcls;
}
namespace ui::changes {
class ChangeFlow;
}
namespace ui::widgets {
class PlainLabel;
class SearchField;
class SegmentedChoice;
class StateStack;
class StateView;
class TableView;
} // namespace ui::widgets

namespace ui::access {

class QuestionPanel;

class AccessPage : public shell::Page {
    Q_OBJECT
public:
    AccessPage(shell::PageContext& context, models::session::ClusterSession* session, models::changes::ChangeService* changes, QWidget* parent = nullptr);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    enum Show { ByPrincipal, ByResource };
    QWidget* makeRules(QWidget* parent);
    void connectAll();
    void makeActions();
    void takeSnapshot(); ///< new rules or users
    void takeBrokerSecurity();
    void takeNames();    ///< other topics or groups exist now
    void showRules();    ///< the question changed: other notes, another mark
    void refresh();      ///< actions, states, header
    void refreshStates();
    void setShow(Show show);
    void refilter();
    void giveAccess(const QString& topic);
    void openLinkedGrant();
    void editRule(bool fresh);
    void openRuleDialog(const std::optional<models::client::AclRule>& edited, const models::client::AclRule& start);
    void deleteRules();
    void exportRules();
    void askAboutRule();
    void openResource();
    [[nodiscard]] const models::client::AclRule* chosenRule() const;
    [[nodiscard]] models::access::KnownNames knownNames() const;

    models::session::ClusterSession* m_session;
    models::changes::ChangeService* m_changes;
    models::access::AccessService* m_access;
    changes::ChangeFlow* m_flow;
    models::access::RuleTableModel* m_rules;
    models::access::RuleIndex m_ruleIndex;
    models::access::KnownNames m_known;
    std::optional<bool> m_allowsEveryone; ///< allow.everyone.if.no.acl.found, if the brokers reveal it.
    bool m_onlyIdle = false;              ///< only rules that match nothing are listed
    QSet<int> m_about;                    ///< rules about the question
    QuestionPanel* m_question = nullptr;
    widgets::SegmentedChoice* m_show = nullptr;
    widgets::SearchField* m_search = nullptr;
    QWidget* m_aboutButton = nullptr;
    widgets::StateStack* m_whole = nullptr;
    widgets::StateStack* m_ruleStack = nullptr;
    widgets::TableView* m_table = nullptr;
    widgets::PlainLabel* m_stale = nullptr;
    std::optional<QString> m_linkedGrant; ///< The topic of a link, until the ACLs have been loaded.
    QAction* m_copyAuthorizerSettings = nullptr;
    shell::Action* m_grant = nullptr;
    shell::Action* m_add = nullptr;
    shell::Action* m_edit = nullptr;
    shell::Action* m_delete = nullptr;
    shell::Action* m_providerAcls = nullptr; ///< Null unless the connection has a provider.
    shell::Action* m_ask = nullptr;
    shell::Action* m_open = nullptr;
    shell::Action* m_aboutOnly = nullptr;
    shell::Action* m_export = nullptr;
    shell::Action* m_import = nullptr;
    shell::Action* m_refreshAction = nullptr;
    changes::ListState m_listState;
    shell::Location m_place;
};

} // namespace ui::access
