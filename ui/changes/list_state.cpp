#include "ui/changes/list_state.h"

#include "ui/widgets/fields.h"
#include "ui/widgets/table_view.h"

#include <QScopedValueRollback>

namespace ui::changes {

using namespace Qt::StringLiterals;

void ListState::attach(shell::Page* page, widgets::TableView* table, widgets::SearchField* search) {
    m_table = table;
    m_search = search;
    connect(table, &widgets::TableView::currentKeyChanged, this, [this, page](const QString& key) {
        if (!key.isEmpty())
            m_wanted.clear();
        if (!m_restoring)
            emit page->locationChanged();
    });
    if (search == nullptr)
        return;
    connect(search, &widgets::SearchField::searched, this, [this, page](const QString& text) {
        m_table->setFilterText(text);
        if (!m_restoring)
            emit page->locationChanged();
    });
    connect(search, &widgets::SearchField::leftDown, this, [this] { m_table->setFocus(); });
}

void ListState::restore(const shell::Location& place) {
    const QScopedValueRollback restoring(m_restoring, true);
    if (m_search != nullptr) {
        const QString filter = place.view.value(u"filter"_s);
        if (m_search->text() != filter)
            m_search->setText(filter);
        m_table->setFilterText(filter);
    }
    const QString row = place.view.value(u"selected"_s);
    m_wanted = row.isEmpty() || m_table->selectKey(row) ? QString() : row;
}

shell::Location ListState::applyTo(shell::Location place) const {
    const auto keep = [&place](const QString& key, const QString& value) {
        if (value.isEmpty())
            place.view.remove(key);
        else
            place.view.insert(key, value);
    };
    if (m_search != nullptr)
        keep(u"filter"_s, m_search->text());
    keep(u"selected"_s, m_wanted.isEmpty() ? m_table->currentKey() : m_wanted);
    return place;
}

} // namespace ui::changes
