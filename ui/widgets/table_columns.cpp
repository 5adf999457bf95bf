// Decides how wide the columns of a TableView are, and which of them a narrow table hides.
#include "ui/widgets/table_view.h"

#include "models/base/arranged_rows.h"
#include "models/base/snapshot_table_model.h"
#include "ui/theme/style.h"
#include "ui/widgets/column_widths.h"
#include "ui/widgets/table_delegate.h"

#include <QHeaderView>
#include <QPushButton>
#include <QTextDocument>
#include <numeric>

namespace ui::widgets {

namespace {

constexpr int kRowsMeasured = 2000;
constexpr int kShortText = 160; ///< Numbers, times and states are no wider. They say nothing once they are cut.

/// The row with the longest text in `column`, among a sample of the rows.
int longestRow(const QAbstractItemModel& rows, int column) {
    const int step = std::max(1, rows.rowCount() / kRowsMeasured);
    int found = 0;
    qsizetype longest = 0;
    for (int row = 0; row < rows.rowCount(); row += step)
        if (const qsizetype size = rows.index(row, column).data().toString().size(); size > longest) {
            longest = size;
            found = row;
        }
    return found;
}

} // namespace

void TableView::setInitialWidths(const QHash<QString, int>& widths, const QString& stretch) {
    m_initialWidths = widths;
    m_stretch = stretch;
    m_sized = false;
    fitColumns();
}

void TableView::setNarrow(const QHash<QString, int>& least, const QStringList& goFirst) {
    m_least = least;
    m_goFirst = goFirst;
    fitColumns();
}

void TableView::setColumnUseful(int column, bool isUseful) {
    const bool wasUseful = !m_useless.contains(column);
    if (isUseful == wasUseful)
        return;
    if (isUseful) {
        m_useless.remove(column);
        if (m_idle.remove(column))
            setColumnHidden(column, false);
    } else {
        m_useless.insert(column);
        hideUselessColumns();
    }
    m_measured = -1;
    measureTexts();
    fitColumns();
    if (!m_words.isEmpty())
        setFilterText(m_words);
}

void TableView::hideUselessColumns() {
    for (const int column : shownColumns())
        if (m_useless.contains(column) && !m_kept.contains(columnId(column))) {
            m_away.remove(column);
            m_idle.insert(column);
            setColumnHidden(column, true);
        }
}

/// Measures the rows in sight, and the longest text of each column if the number of rows has changed.
void TableView::measureTexts() {
    const auto* rows = source();
    const auto* cells = qobject_cast<const TableDelegate*>(itemDelegate());
    if (rows == nullptr || cells == nullptr || rows->rowCount() == 0)
        return;
    const bool measuresAll = std::exchange(m_measured, rows->rowCount()) != rows->rowCount();
    // Columns only grow, so that nothing jumps when a row goes, unless another column needs their room.
    const bool isAnyCut = std::ranges::any_of(shownColumns(), [this](int column) {
        return !isColumnHidden(column) && m_texts.value(column) > columnWidth(column);
    });
    if (measuresAll && isAnyCut && !m_hovered.isValid())
        m_texts.clear();
    const int first = std::max(0, rowAt(0));
    const int end = std::min(shownCount(), first + viewport()->height() / theme::of(this).rowHeight() + 2);
    for (const int column : shownColumns()) {
        const auto measure = [&](const QModelIndex& index) {
            if (const auto needed = index.isValid() ? cells->neededWidth(index) : std::nullopt)
                m_texts[column] = std::max(m_texts.value(column), *needed);
        };
        if (measuresAll &&
            !m_rows->headerData(column, Qt::Horizontal, models::SnapshotTableModelBase::PictureRole).toBool())
            measure(rows->index(longestRow(*rows, column), column));
        for (int row = first; row < end; ++row)
            measure(sourceIndex(m_rows->index(row, column)));
    }
}

/// Replaces the `wanted` widths by those that the texts and the room allow. What is left goes to `stretched`.
void TableView::widenTextColumns(const QList<int>& columns, QHash<int, int>& wanted, const QHash<int, int>& least,
                                 int stretched) const {
    QList<ColumnDemand> demands;
    for (const int column : columns)
        demands.append({.least = least[column],
                        .needed = std::max(titleWidth(column), m_texts.value(column, least[column])),
                        .usual = wanted[column]});
    const QList<int> widths = shareWidth(demands, widthForColumns(), theme::scaled(this, kShortText));
    for (qsizetype i = 0; i < columns.size(); ++i)
        wanted[columns[i]] = widths[i];
    if (stretched >= 0)
        wanted[stretched] += std::max(0, widthForColumns() - std::accumulate(widths.cbegin(), widths.cend(), 0));
}

int TableView::moreButtonWidth() const {
    if (m_away.isEmpty())
        return 0;
    constexpr int kAroundCount = 22; // The button's padding and its outer margin.
    const QFontMetrics metrics(theme::of(this).font(theme::Face::Medium));
    return metrics.horizontalAdvance(QStringLiteral("+%1").arg(m_away.size())) + kAroundCount;
}

/// The last column also gets the button's width, unless the user has chosen the widths.
int TableView::widthForColumns() const {
    return viewport()->width() - (m_sized ? 0 : moreButtonWidth());
}

int TableView::titleWidth(int column) const {
    const QFontMetrics header(theme::of(this).font(theme::Face::SmallMedium));
    return header.horizontalAdvance(m_rows->headerData(column, Qt::Horizontal).toString()) + 34;
}

/// Once the user has chosen the widths, columns come back when there is room, but no others are hidden.
void TableView::hideColumnsWithoutRoom(const QHash<int, int>& widths) {
    const QList<int> columns = shownColumns();
    const QSet<int> before = std::exchange(m_away, {});
    int needed = std::accumulate(widths.cbegin(), widths.cend(), 0);
    for (const auto& id : std::as_const(m_goFirst)) {
        const auto last =
            std::find_if(columns.rbegin(), columns.rend(), [this](int each) { return !m_away.contains(each); });
        const int forButton =
            m_sized || last == columns.rend() ? 0 : titleWidth(*last) + moreButtonWidth() - widths[*last];
        if (needed + std::max(0, forButton) <= viewport()->width())
            break;
        for (const int column : columns)
            if (columnId(column) == id && !m_kept.contains(id) && (!m_sized || before.contains(column))) {
                m_away.insert(column);
                needed -= widths[column];
            }
    }
    for (const int column : columns)
        if (isColumnHidden(column) != m_away.contains(column))
            setColumnHidden(column, m_away.contains(column));
}

void TableView::updateMoreButton() {
    theme::setHeaderButtonWidth(horizontalHeader(), moreButtonWidth());
    m_more->setVisible(!m_away.isEmpty());
    if (m_away.isEmpty())
        return;
    QStringList titles;
    for (const int column : shownColumns())
        if (m_away.contains(column))
            titles.append(m_rows->headerData(column, Qt::Horizontal).toString());
    const QString description = tr("Columns that do not fit: %1").arg(titles.join(u", "));
    m_more->setText(QStringLiteral("+%1").arg(m_away.size()));
    m_more->setAccessibleName(description);
    m_more->setToolTip(Qt::convertFromPlainText(description));
    const QRect header(viewport()->x() + 4, 0, viewport()->width() - 8, horizontalHeader()->height());
    m_more->setGeometry(
        QStyle::alignedRect(layoutDirection(), Qt::AlignTrailing | Qt::AlignVCenter, m_more->sizeHint(), header));
    m_more->raise();
}

void TableView::fitColumns() {
    if (m_fitting || !source())
        return;
    m_fitting = true;
    QList<int> columns = shownColumns();
    const double scale = std::max(1.0, theme::of(this).textScale);
    QHash<int, int> wanted, least;
    int stretched = -1;
    for (const int column : columns) {
        const int title = titleWidth(column);
        const bool sized = m_sized && !m_away.contains(column);
        const int width =
            sized ? columnWidth(column) : static_cast<int>(m_initialWidths.value(columnId(column), 96) * scale);
        const auto given = m_least.constFind(columnId(column));
        wanted[column] =
            sized ? width : std::max({width, title, given == m_least.cend() ? 0 : static_cast<int>(*given * scale)});
        least[column] = std::min(wanted[column],
                                 std::max(title, static_cast<int>((given == m_least.cend() ? 90 : *given) * scale)));
        if (columnId(column) == m_stretch) {
            stretched = column;
            wanted[column] = m_sized ? least[column] : wanted[column];
        }
    }
    if (isVisible())
        hideColumnsWithoutRoom(m_sized ? wanted : least);
    updateMoreButton();
    columns.removeIf([this](int column) { return m_away.contains(column); });
    if (stretched >= 0 && !columns.contains(stretched)) // names have what is left, then
        stretched = m_sized ? -1 : columns.value(0, -1);
    if (!m_sized) {
        const auto stretches = [this](int column) { return columnId(column) == m_stretch; };
        if (!columns.isEmpty() && std::any_of(m_idle.cbegin(), m_idle.cend(), stretches))
            stretched = columns.last();
        widenTextColumns(columns, wanted, least, stretched);
    } else if (stretched >= 0) {
        int room = widthForColumns();
        for (const int column : std::as_const(columns))
            room -= wanted[column];
        wanted[stretched] += std::max(0, room);
    }
    if (!m_sized && !m_away.isEmpty() && !columns.isEmpty()) {
        // The last column must hold its title beside the button. It grows further only where there is room.
        const int last = columns.last();
        int room = viewport()->width();
        for (const int column : columns)
            room -= wanted[column];
        const int button = moreButtonWidth();
        const int more = std::max(std::clamp(room, 0, button), titleWidth(last) + button - wanted[last]);
        wanted[last] += more;
        // If no other column can be hidden, the first one gives up a little rather than let the button cover a title.
        const int first = columns.first();
        if (const int excess = more - room; excess > 0 && excess <= button && first != last)
            wanted[first] = std::max(titleWidth(first), wanted[first] - excess);
    }
    for (const int column : columns)
        if (columnWidth(column) != wanted[column])
            setColumnWidth(column, std::max(20, wanted[column]));
    m_fitting = false;
}

} // namespace ui::widgets
