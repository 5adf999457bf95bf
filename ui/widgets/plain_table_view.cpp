#include "ui/widgets/plain_table_view.h"

namespace ui::widgets {

PlainTableView::PlainTableView(const QString& name, const models::PlainTable& table, const QHash<QString, int>& widths,
                               const QString& stretch, QWidget* parent)
    : TableView(parent)
    , m_table(new models::PlainTableModel(table.columns, this)) {
    setAccessibleName(name);
    setSource(m_table);
    auto initial = widths;
    QStringList lastFirst;
    for (const auto& column : table.columns) {
        initial.insert(column.id, widths.value(column.id, 104));
        lastFirst.prepend(column.id);
    }
    setInitialWidths(initial, stretch);
    setNarrow(widths, lastFirst.mid(0, std::max<qsizetype>(0, lastFirst.size() - 3)));
    setCellStyle([this](const QModelIndex& index) {
        using models::CellState;
        const auto& cell = m_table->rowAt(index.row()).cells.at(index.column());
        CellStyle look{.bar = cell.share};
        if (cell.state == CellState::Quiet)
            look.ink = theme::Ink::Secondary;
        else if (cell.state != CellState::Normal)
            look.pill = cell.state == CellState::Error     ? theme::Tone::Bad
                        : cell.state == CellState::Warning ? theme::Tone::Warn
                                                           : theme::Tone::Info;
        else if (cell.text.startsWith(u'/')) // paths differ at their ends, and this face is cut in the middle
            look.face = theme::Face::Mono;
        else if (index.column() == 0)
            look.face = theme::Face::Medium;
        return look;
    });
    setRows(table);
}

void PlainTableView::setRows(const models::PlainTable& table) {
    m_table->setRows(table.rows);
}

} // namespace ui::widgets
