#pragma once
// A column of a table that holds dotted names. A name that has no room there first loses the parts that the column's
// names share. Only the painting changes, so tooltips, copying, sorting and filters use the whole name.

#include "ui/widgets/short_names.h"

#include <QObject>
#include <optional>

class QAbstractItemModel;
class QAbstractItemView;

namespace ui::widgets {

class NameColumn : public QObject {
    Q_OBJECT
public:
    /// Marks a column of `view`, which must have its model already.
    static void add(QAbstractItemView* view, int column);
    /// Returns `name` unchanged if the column is not marked.
    static QString shortened(const QAbstractItemView* view, int column, const QString& name);

private:
    NameColumn(QAbstractItemView* view, int column);
    const ShortNames& names();

    const QAbstractItemModel* m_model;
    int m_column;
    std::optional<ShortNames> m_names; ///< They are found again after the rows have changed.
};

} // namespace ui::widgets
