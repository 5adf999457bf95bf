#pragma once
// The client quotas of a cluster, and which of them apply to a given client.

#include "models/client/admin_types.h"
#include "ui/changes/list_state.h"
#include "ui/changes/polled_page.h"

class QLineEdit;

namespace ui::widgets {
class Card;
class SearchField;
} // namespace ui::widgets

namespace ui::maintenance {

class QuotasPage : public changes::PolledPage {
    Q_OBJECT
public:
    QuotasPage(shell::PageContext& context, models::session::ClusterSession* session,
               models::changes::ChangeService* changes, QWidget* parent);

    void setContent(const QList<models::client::Quota>& quotas);
    [[nodiscard]] shell::PageHeader header() const override;
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::Location location() const override { return m_listState.applyTo(PolledPage::location()); }
    [[nodiscard]] QString tabTitle() const override { return tr("Quotas"); }
    [[nodiscard]] QWidget* firstFocus() override { return m_table; }

private:
    void makeCheck();
    void check();
    void showAnswer(const models::operations::Answer& answer) override;
    void updateActions() override;
    void removeSelected();
    [[nodiscard]] QList<models::client::Quota> selected() const;

    QList<models::client::Quota> m_quotas;
    widgets::SearchField* m_search;
    widgets::PlainTableView* m_table;
    widgets::Card* m_checkCard = nullptr;
    widgets::PlainTableView* m_effective = nullptr;
    QLineEdit* m_user = nullptr;
    QLineEdit* m_client = nullptr;
    QLineEdit* m_address = nullptr;
    shell::Action* m_add;
    shell::Action* m_edit;
    shell::Action* m_remove;
    changes::ListState m_listState;
};

} // namespace ui::maintenance
