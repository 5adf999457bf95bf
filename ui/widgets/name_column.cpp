#include "ui/widgets/name_column.h"

#include <QAbstractItemView>

namespace ui::widgets {

NameColumn::NameColumn(QAbstractItemView* view, int column)
    : QObject(view)
    , m_model(view->model())
    , m_column(column) {
    const auto forget = [this, view] {
        if (std::exchange(m_names, std::nullopt))
            view->viewport()->update();
    };
    connect(m_model, &QAbstractItemModel::modelReset, this, forget);
    connect(m_model, &QAbstractItemModel::rowsInserted, this, forget);
    connect(m_model, &QAbstractItemModel::rowsRemoved, this, forget);
}

void NameColumn::add(QAbstractItemView* view, int column) {
    new NameColumn(view, column);
}

QString NameColumn::shortened(const QAbstractItemView* view, int column, const QString& name) {
    for (auto* marked : view->findChildren<NameColumn*>(Qt::FindDirectChildrenOnly))
        if (marked->m_column == column)
            return marked->names().elided(name);
    return name;
}

const ShortNames& NameColumn::names() {
    if (!m_names) {
        QStringList all;
        for (int row = 0; row < m_model->rowCount(); ++row)
            all.append(m_model->index(row, m_column).data().toString());
        m_names = ShortNames::ofMost(all);
    }
    return *m_names;
}

} // namespace ui::widgets
