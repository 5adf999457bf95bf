#pragma once
// Open and hanging transactions, and the producers that the partitions remember.

#include "models/applications/folds.h"
#include "models/maintenance/queries.h"
#include "ui/changes/list_state.h"
#include "ui/changes/polled_page.h"

namespace ui::changes {
class SummaryCard;
}
namespace ui::widgets {
class Card;
class SearchField;
} // namespace ui::widgets

namespace ui::maintenance {

class TransactionsPage : public changes::PolledPage {
    Q_OBJECT
public:
    using Content = models::maintenance::TransactionsDetail;
    TransactionsPage(shell::PageContext& context, models::session::ClusterSession* session,
                     models::changes::ChangeService* changes, QWidget* parent);

    void setContent(const Content& content);
    [[nodiscard]] shell::PageHeader header() const override;
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::Location location() const override { return m_listState.applyTo(PolledPage::location()); }
    [[nodiscard]] QString tabTitle() const override { return tr("Transactions"); }
    [[nodiscard]] QWidget* firstFocus() override;

private:
    void showAnswer(const models::operations::Answer& answer) override;
    void updateActions() override;
    void filterProducers();
    [[nodiscard]] std::optional<models::operations::Change> abortOfSelected() const;

    Content m_content{{}, 0};
    models::applications::Folds m_folds;
    QSet<QString> m_unfolded; ///< The IDs of applications.
    widgets::SearchField* m_search;
    changes::SummaryCard* m_summary;
    widgets::Card* m_openCard; ///< It is hidden while no transaction is open.
    widgets::PlainTableView* m_transactions;
    widgets::PlainTableView* m_producers;
    shell::Action* m_abort;
    changes::ListState m_listState;
};

} // namespace ui::maintenance
