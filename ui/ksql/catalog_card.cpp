#include "ui/ksql/catalog_card.h"

#include "ui/shell/error_text.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/state_view.h"

#include <QMenu>

namespace ui::ksql {

using namespace Qt::StringLiterals;

CatalogCard::CatalogCard(QWidget* parent)
    : Card(parent)
    , m_choice(new widgets::SegmentedChoice({tr("Streams"), tr("Tables"), tr("Queries")}, this))
    , m_lists(new QStackedWidget(this))
    , m_stack(new widgets::StateStack(m_lists, this)) {
    m_choice->setAccessibleName(tr("List"));
    auto* filter = new widgets::SearchField(tr("Filter"), this, {});
    head()->insertWidget(0, m_choice);
    head()->addWidget(filter);
    for (const auto& section : models::ksql::sectionsOf({})) {
        const QString first = section.table.columns.first().id;
        auto* table = new widgets::PlainTableView(section.title, section.table, {{first, 150}}, first, m_lists);
        table->setEmptyText(section.emptyText);
        m_lists->addWidget(table);
        m_tables.append(table);
        connect(table, &widgets::TableView::currentKeyChanged, this, &CatalogCard::selectionChanged);
        connect(table, &widgets::TableView::rowActivated, this, &CatalogCard::activated);
        connect(filter, &widgets::SearchField::searched, table, &widgets::TableView::setFilterText);
    }
    connect(filter, &widgets::SearchField::leftDown, this, [this] { m_lists->currentWidget()->setFocus(); });
    connect(m_choice, &widgets::SegmentedChoice::chosen, m_lists, &QStackedWidget::setCurrentIndex);
    connect(m_lists, &QStackedWidget::currentChanged, this, &CatalogCard::selectionChanged);
    m_stack->state()->asSecond();
    fill(m_stack);
    showLoading();
}

void CatalogCard::showCatalog(const models::ksql::Catalog& catalog) {
    m_catalog = catalog;
    const auto sections = models::ksql::sectionsOf(catalog);
    for (int list = 0; list < sections.size(); ++list) {
        const auto& table = sections[list].table;
        m_tables[list]->setRows(table);
        if (std::ranges::find(table.rows, m_wanted, &models::PlainRow::key) == table.rows.end())
            continue;
        m_choice->setCurrent(list);
        m_lists->setCurrentIndex(list);
        m_tables[list]->selectKey(std::exchange(m_wanted, {}));
    }
    m_stack->showContent();
    emit selectionChanged();
}

void CatalogCard::showLoading() {
    showCatalog({});
    m_stack->state()->showLoading(tr("Asking ksqlDB for its lists"));
    m_stack->showState();
}

void CatalogCard::showFailure(const models::Error& error, QAction* retry) {
    m_stack->state()->showFailed(tr("The lists could not be loaded"), shell::whatFailed(error),
                                 tr("Check the server's address and login in the connection."), retry);
}

void CatalogCard::select(const QString& name) {
    m_wanted = name;
    if (m_stack->showsContent())
        showCatalog(m_catalog);
}

void CatalogCard::setRowActions(const QList<QAction*>& ofSources, const QList<QAction*>& ofQueries) {
    for (auto* table : std::as_const(m_tables))
        table->setRowMenu([actions = table == m_tables.last() ? ofQueries : ofSources](QMenu* menu, const QString&) {
            menu->addActions(actions);
        });
}

bool CatalogCard::showsQueries() const {
    return m_lists->currentWidget() == m_tables.last();
}

const models::ksql::Source* CatalogCard::source() const {
    return showsQueries() ? nullptr : m_catalog.find(m_tables[m_lists->currentIndex()]->currentKey());
}

const models::ksql::RunningQuery* CatalogCard::query() const {
    const auto found =
        std::ranges::find(m_catalog.queries, m_tables.last()->currentKey(), &models::ksql::RunningQuery::id);
    return showsQueries() && found != m_catalog.queries.end() ? &*found : nullptr;
}

} // namespace ui::ksql
