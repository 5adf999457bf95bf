#pragma once
// A cluster's alert rules with their status, the history of what fired, and its webhook.

#include "ui/alerts/webhook_dialog.h"
#include "ui/changes/list_state.h"
#include "ui/shell/page.h"

namespace ui::widgets {
class Button;
class Card;
class StateStack;
class TableView;
} // namespace ui::widgets

namespace ui::alerts {

class HistoryTable;
class RuleTable;

class AlertsPage : public shell::Page {
    Q_OBJECT
public:
    AlertsPage(shell::PageContext& context, AlertTools tools, QWidget* parent = nullptr);

    /// The place's name is the id of a rule to select.
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override { return m_listState.applyTo(m_place); }
    [[nodiscard]] QString tabTitle() const override { return tr("Alerts"); }
    [[nodiscard]] QWidget* firstFocus() override;

private:
    void makeActions();
    QWidget* makeWebhookCard();
    QWidget* makeRulesCard();
    QWidget* makeHistoryCard();
    void refresh();
    void refreshWebhook();
    [[nodiscard]] std::optional<models::alerts::Rule> currentRule() const;
    [[nodiscard]] QList<models::alerts::Rule> missingRecommendedRules() const;
    void addRecommendedRules();
    void removeCurrentRule();

    AlertTools m_tools;
    changes::ChangeFlow* m_flow;
    shell::Location m_place;
    RuleTable* m_rules;
    HistoryTable* m_history;
    widgets::TableView* m_ruleView = nullptr;
    widgets::StateStack* m_stack = nullptr;
    widgets::Card* m_historyCard = nullptr;
    widgets::TableView* m_historyView = nullptr;
    widgets::Card* m_webhookCard = nullptr;
    widgets::PlainLabel* m_webhookText = nullptr;
    widgets::Button* m_unlock = nullptr;
    shell::Action* m_add = nullptr;
    shell::Action* m_recommended = nullptr;
    shell::Action* m_edit = nullptr;
    shell::Action* m_remove = nullptr;
    shell::Action* m_mute = nullptr;
    shell::Action* m_webhook = nullptr;
    int m_firingCount = 0;
    changes::ListState m_listState;
};

} // namespace ui::alerts
