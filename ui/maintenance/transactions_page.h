#pragma once
// Open and hanging transactions, and the producers that the partitions remember.

#include "models/maintenance/transaction_report.h"
#include "ui/maintenance/polled_page.h"

namespace ui::widgets {
class SearchField;
}

namespace ui::maintenance {

class TransactionsPage : public PolledPage {
    Q_OBJECT
public:
    /// Made off the interface thread.
    struct Content {
        Content(models::maintenance::TransactionReport from, qint64 nowMs);
        models::maintenance::TransactionReport report;
        models::PlainTable transactions;
        models::PlainTable producers;
    };
    TransactionsPage(shell::PageContext& context, models::session::ClusterSession* session,
                     models::changes::ChangeService* changes, QWidget* parent);

    void setContent(const Content& content);
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] QWidget* firstFocus() override { return m_transactions; }

private:
    void updateActions() override;
    [[nodiscard]] std::optional<models::operations::Change> abortOfSelected() const;

    Content m_content{{}, 0};
    widgets::SearchField* m_search;
    widgets::PlainTableView* m_transactions;
    widgets::PlainTableView* m_producers;
    shell::Action* m_abort;
};

} // namespace ui::maintenance
