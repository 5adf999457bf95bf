#include "ui/compose/fitted_table.h"

#include "ui/theme/text_line.h"
#include "ui/widgets/row_links.h"
#include "ui/widgets/table_delegate.h"

#include <QHeaderView>

namespace ui::compose {

namespace {

constexpr int kFittedColumnMax = 260;
constexpr int kDataColumnMin = 70;
constexpr qsizetype kMeasuredLengthMax = 80;

bool hasSameColumns(const models::PlainTable& a, const models::PlainTable& b) {
    return std::ranges::equal(a.columns, b.columns, [](const models::Column& one, const models::Column& other) {
        return one.id == other.id && one.numeric == other.numeric;
    });
}

theme::Face faceOfColumn(const models::Column& column) {
    return column.id.startsWith(kDataColumn) ? theme::Face::Mono : theme::Face::Text;
}

} // namespace

FittedTable::FittedTable(const QString& name, QWidget* parent)
    : TableView(parent) {
    setAccessibleName(name);
    setSelectionMode(SingleSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setCellStyle([this](const QModelIndex& index) { return styleOf(index); });
    widgets::openRowsByClick(this);
    connect(this, &TableView::rowActivated, this,
            [this](const QString& key) { emit rowOpened(key, m_table.columns.value(currentIndex().column()).id); });
}

widgets::CellStyle FittedTable::styleOf(const QModelIndex& index) const {
    const auto& row = m_model->rowAt(index.row());
    widgets::CellStyle look{.face = faceOfColumn(m_table.columns.at(index.column()))};
    const auto state = row.cells.at(index.column()).state;
    if (state == models::CellState::Error)
        look.ink = theme::Ink::Bad;
    else if (state == models::CellState::Warning)
        look.ink = theme::Ink::Warn;
    else if (state == models::CellState::Quiet)
        look.ink = theme::Ink::Secondary;
    if (m_rowStyle)
        m_rowStyle(row, index.column(), look);
    return look;
}

void FittedTable::showTable(const models::PlainTable& table, const QString& stretch, const QStringList& goFirst) {
    viewport()->update(); // The rows' style may depend on more than their cells.
    const bool keepsColumns = hasSameColumns(m_table, table);
    if (keepsColumns && m_table.rows == table.rows)
        return;
    m_table = table;
    if (!keepsColumns) {
        auto* earlier = std::exchange(m_model, new models::PlainTableModel(table.columns, this));
        setSource(m_model);
        sortByColumn(-1, Qt::AscendingOrder);
        horizontalHeader()->setSortIndicatorShown(false);
        horizontalHeader()->setSectionsClickable(false);
        delete earlier;
    }
    m_model->setRows(table.rows);
    fitWidths(stretch, goFirst);
}

void FittedTable::fitWidths(const QString& stretch, const QStringList& goFirst) {
    const auto& theme = theme::of(this);
    QHash<QString, int> widths, least;
    for (qsizetype i = 0; i < m_table.columns.size(); ++i) {
        const auto& column = m_table.columns[i];
        const QFont font = theme.font(faceOfColumn(column));
        int text = 0;
        for (const auto& row : std::as_const(m_table.rows))
            text = std::max(text, theme::textWidth(font, row.cells[i].text.left(kMeasuredLengthMax)));
        // The table scales these widths with the text.
        const int width = qRound((text + 2 * widgets::TableDelegate::kCellPad + 4) / std::max(1.0, theme.textScale));
        widths.insert(column.id, std::min(width, kFittedColumnMax));
        const bool mayBeCut = column.id.startsWith(kDataColumn) || column.id == stretch;
        least.insert(column.id, mayBeCut ? std::min(width, kDataColumnMin) : widths[column.id]);
    }
    if (std::exchange(m_widths, widths) == widths)
        return;
    setInitialWidths(widths, stretch);
    setNarrow(least, goFirst);
}

void FittedTable::setRowsShown(int rows) {
    setFixedHeight(horizontalHeader()->sizeHint().height() + rows * theme::of(this).rowHeight());
}

} // namespace ui::compose
