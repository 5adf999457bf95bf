#include "ui/maintenance/transactions_page.h"

#include "models/maintenance/abort_hanging_transaction.h"
#include "models/maintenance/abort_transaction.h"
#include "models/session/cluster_session.h"
#include "ui/changes/summary_card.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/row_links.h"

#include <QMenu>

namespace ui::maintenance {

using namespace Qt::StringLiterals;

using namespace models::maintenance;

TransactionsPage::TransactionsPage(shell::PageContext& context, models::session::ClusterSession* session,
                                   models::changes::ChangeService* changes, QWidget* parent)
    : PolledPage(u"transactions"_s, listTransactions, {}, context, session, changes, parent)
    , m_search(new widgets::SearchField(tr("ID or topic"), this))
    , m_summary(new ui::changes::SummaryCard(tr("Summary"), this))
    , m_openCard(new widgets::Card(tr("Open transactions"), {}, this)) {
    m_abort = addChange(u"abort"_s, tr("Abort transaction"),
                        tr("Discard its messages, so that read_committed consumers can continue"),
                        shell::Safety::Destructive, [this] {
                            if (const auto change = abortOfSelected())
                                flow()->start(*change);
                        });
    cards()->addWidget(m_summary);
    m_openCard->head()->addWidget((new widgets::Button(m_abort, theme::ButtonKind::Normal, m_openCard))->small());
    const auto add = [this](widgets::Card* card, const models::PlainTable& table) {
        auto* view = new widgets::PlainTableView(card->accessibleName(), table,
                                                 {{u"id"_s, 160}, {u"state"_s, 136}, {u"partitions"_s, 170}},
                                                 u"partitions"_s, card);
        view->setNarrow({{u"id"_s, 140}, {u"state"_s, 136}, {u"partitions"_s, 170}},
                        {u"timeout"_s, u"epoch"_s, u"producer"_s});
        card->fill(view);
        cards()->addWidget(card, 1);
        return view;
    };
    m_transactions = add(m_openCard, m_content.transactions);
    m_transactions->setEmptyText(tr("Nothing matches the filter."));
    m_producers = add(new widgets::Card(tr("Producers"), {}, this), m_content.producers);
    m_transactions->sortByColumn(2, Qt::DescendingOrder); // oldest first
    watch(m_transactions, {m_abort});
    m_search->setAccessibleName(tr("Filter by ID or topic"));
    m_search->hide(); // the header shows it
    m_listState.attach(this, m_transactions, m_search);
    connect(m_search, &widgets::SearchField::searched, this, &TransactionsPage::filterProducers);
    const auto toggle = [this](const QString& key) {
        if (const QString application = m_folds.applicationOfFold.value(key); !m_unfolded.remove(application))
            m_unfolded.insert(application);
        filterProducers();
    };
    widgets::openRowsByClick(m_producers);
    connect(m_producers, &widgets::TableView::rowActivated, this, toggle);
    m_producers->setRowMenu([this, toggle](QMenu* menu, const QString& key) {
        const QString application = m_folds.applicationOfFold.value(key);
        if (application.isEmpty())
            return;
        menu->addAction(m_unfolded.contains(application) ? tr("Hide its producers") : tr("Show its producers"), this,
                        [toggle, key] { toggle(key); });
        menu->addAction(tr("Open the application"), this, [this, application] {
            this->context().go({location().cluster, u"applications"_s, application, {}});
        });
    });
}

/// A filtered list has the producers themselves, so that each can be found.
void TransactionsPage::filterProducers() {
    m_producers->setFilterText(m_search->text());
    m_producers->setRowFilter([this, folds = m_search->text().trimmed().isEmpty()](int row) {
        const QString key = m_producers->source()->index(row, 0).data(models::KeyRole).toString();
        return m_folds.applicationOfFold.contains(key) ? folds : !folds || m_folds.shows(key, m_unfolded);
    });
}

void TransactionsPage::open(const shell::Location& place) {
    PolledPage::open(place);
    m_listState.restore(place);
    filterProducers();
}

void TransactionsPage::showAnswer(const models::operations::Answer& answer) {
    setContent(std::any_cast<const Content&>(answer.detail));
}

void TransactionsPage::setContent(const Content& content) {
    constexpr int kIdColumn = 1;
    const auto lacksIds = [](const Content& of) {
        return !of.producers.rows.isEmpty() && of.report.transactions.isEmpty();
    };
    if (lacksIds(content) != lacksIds(m_content))
        m_producers->setColumnHidden(kIdColumn, lacksIds(content));
    m_content = content;
    m_summary->setSummary(summarizeTransactions(content.report, cluster()->hasLimitedAccess()));
    m_transactions->setRows(content.transactions);
    m_openCard->setVisible(!content.transactions.rows.isEmpty());
    auto producers = content.producers;
    const auto groups = cluster()->groups();
    const auto folds = models::applications::foldProducers(
        content.report, groups ? *groups : models::session::GroupsSnapshot(), producers);
    if (std::exchange(m_folds, folds) != folds)
        filterProducers();
    m_producers->setRows(producers);
    m_producers->setEmptyText(!producers.rows.isEmpty() ? tr("Nothing matches the filter.")
                              : content.report.missing
                                  ? tr("None found, but the list is incomplete.")
                                  : tr("No idempotent or transactional producer has written recently."));
    contentArrived();
}

std::optional<models::operations::Change> TransactionsPage::abortOfSelected() const {
    const auto keys = m_transactions->selectedKeys();
    if (keys.size() != 1)
        return std::nullopt;
    for (const auto& each : m_content.report.strays)
        if (transactionKey(each.producer) == keys.first())
            return models::maintenance::AbortHangingTransaction{each.producer};
    for (const auto& each : m_content.report.transactions)
        if (each.isOpen() && transactionKey(each) == keys.first())
            return models::maintenance::AbortTransaction{each};
    return std::nullopt;
}

void TransactionsPage::updateActions() {
    allow(m_abort, abortOfSelected().has_value(), tr("Select a single transaction"));
}

shell::PageHeader TransactionsPage::header() const {
    shell::PageHeader header{tr("Transactions")};
    header.tools = m_search;
    header.quiet = {context().actions().find(u"transactions.again"_s)};
    header.actions = header.quiet;
    return header;
}

QWidget* TransactionsPage::firstFocus() {
    return m_openCard->isHidden() ? m_producers : m_transactions;
}

} // namespace ui::maintenance
