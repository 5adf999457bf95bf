#pragma once
// A verdict on the brokers, their table, and one table of details. The view key "show" says which: "directories",
// "settings", "quorum", "features" or "moves".

#include "models/maintenance/broker_summary.h"
#include "models/maintenance/broker_tables.h"
#include "ui/changes/list_state.h"
#include "ui/changes/polled_page.h"

class QStackedWidget;

namespace ui::changes {
class SummaryCard;
}
namespace ui::widgets {
class Button;
class SegmentedChoice;
} // namespace ui::widgets

namespace ui::maintenance {

class BrokersPage : public changes::PolledPage {
    Q_OBJECT
public:
    using Content = models::maintenance::BrokersDetail;
    BrokersPage(shell::PageContext& context, models::session::ClusterSession* session,
                models::changes::ChangeService* changes, QWidget* parent);

    void setContent(const Content& content);
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override { return m_listState.applyTo(PolledPage::location()); }
    [[nodiscard]] QWidget* firstFocus() override { return m_brokers; }

private:
    void makeActions();
    [[nodiscard]] QWidget* makeDetails();
    /// Follows the session, which knows sooner and better than the report which brokers answer.
    void takeBrokerStates();
    void showSummary();
    void showQuorum();
    void showSettings();
    void showTab(int tab);
    /// Shows the buttons of the open table that can be used now.
    void showTabButtons();
    void showAnswer(const models::operations::Answer& answer) override;
    void updateActions() override;
    void movePartitions();
    void cancelMoves(const QStringList& keys);
    [[nodiscard]] std::optional<models::maintenance::BrokerFacts> selectedBroker() const;
    [[nodiscard]] std::optional<QString> throttle() const;
    [[nodiscard]] shell::Location tabLocation(const QString& tab) const;

    Content m_content{models::maintenance::BrokerReport()};
    models::maintenance::SettingDifferences m_differences;
    QList<models::session::BrokerState> m_states; ///< As the table shows them.
    bool m_hasQuorum = true;
    changes::SummaryCard* m_summary;
    widgets::PlainTableView* m_brokers;
    widgets::PlainTableView* m_directories = nullptr;
    widgets::PlainTableView* m_settings = nullptr;
    widgets::PlainTableView* m_quorum = nullptr;
    widgets::PlainTableView* m_features = nullptr;
    widgets::PlainTableView* m_moves = nullptr;
    widgets::SegmentedChoice* m_tabs = nullptr;
    QStackedWidget* m_details = nullptr;
    QList<std::pair<widgets::Button*, QWidget*>> m_tabButtons; ///< each with the table it belongs to
    shell::Action* m_move = nullptr;
    shell::Action* m_assign = nullptr;
    shell::Action* m_reassign = nullptr;
    shell::Action* m_balance = nullptr;
    shell::Action* m_elect = nullptr;
    shell::Action* m_electUnclean = nullptr;
    shell::Action* m_unregister = nullptr;
    shell::Action* m_moveReplicas = nullptr;
    shell::Action* m_cancel = nullptr;
    shell::Action* m_cancelSelected = nullptr;
    shell::Action* m_throttle = nullptr;
    shell::Action* m_unthrottle = nullptr;
    changes::ListState m_listState;
};

} // namespace ui::maintenance
