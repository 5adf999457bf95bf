// Decides how wide the columns of a TableView are, and which of them a narrow table hides.
#include "ui/widgets/table_view.h"

#include "models/base/arranged_rows.h"
#include "models/base/snapshot_table_model.h"
#include "ui/theme/style.h"
#include "ui/widgets/table_delegate.h"

#include <QHeaderView>
#include <QPushButton>
#include <QTextDocument>
#include <numeric>

namespace ui::widgets {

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

/// The longest text of each column of words, in a few thousand rows at most. Columns only grow by it: nothing jumps
/// when a row goes.
void TableView::measureTexts() {
    const auto* rows = source();
    if (!rows || std::exchange(m_measured, rows->rowCount()) == rows->rowCount())
        return;
    constexpr int kMeasured = 2000;
    constexpr int kNameMax = 480, kTextMax = 260; // one long value must not take the room of all
    const int step = std::max(1, rows->rowCount() / kMeasured);
    const theme::Theme& t = theme::of(this);
    for (const int column : shownColumns()) {
        const auto is = [&](int role) { return m_rows->headerData(column, Qt::Horizontal, role).toBool(); };
        if (is(models::SnapshotTableModelBase::NumericRole) || is(models::SnapshotTableModelBase::PictureRole))
            continue;
        QString longest;
        int longestRow = 0;
        for (int row = 0; row < rows->rowCount(); row += step)
            if (QString text = rows->index(row, column).data().toString(); text.size() > longest.size()) {
                longest = std::move(text);
                longestRow = row;
            }
        const CellStyle look =
            m_cellStyle && rows->rowCount() > 0 ? m_cellStyle(rows->index(longestRow, column)) : CellStyle{};
        const QFontMetrics metrics(t.font(look.face.value_or(column == 0 ? theme::Face::Medium : theme::Face::Text)));
        int& widest = m_texts[column];
        const int text = metrics.horizontalAdvance(longest.left(300)) + 2 * TableDelegate::kCellPad +
                         (look.pill || look.dot ? 18 : 2);
        widest = std::max(widest, std::min(text, column == 0 ? kNameMax : kTextMax));
    }
}

/// Words that are shorter than their column lend the rest to those that are cut; names come first.
void TableView::widenTextColumns(const QList<int>& columns, QHash<int, int>& wanted, const QHash<int, int>& least,
                                 int stretched) const {
    int room = widthForColumns();
    QMap<int, int> lent; ///< by column
    for (const int column : columns) {
        room -= wanted[column];
        if (const auto text = m_texts.constFind(column); text != m_texts.cend() && column != stretched)
            lent.insert(column, std::max(0, wanted[column] - std::max(*text, least[column])));
    }
    if (stretched >= 0 && m_texts.contains(stretched))
        lent.insert(stretched, std::max(0, wanted[stretched] - std::max(m_texts[stretched], least[stretched])));
    for (const int column : columns) {
        const auto text = m_texts.constFind(column);
        int missing = text == m_texts.cend() ? 0 : *text - wanted[column];
        if (missing <= 0)
            continue;
        const int spare = std::clamp(room, 0, missing);
        wanted[column] += spare;
        room -= spare;
        missing -= spare;
        for (auto lender = lent.begin(); lender != lent.end() && missing > 0; ++lender) {
            const int part = std::min(*lender, missing);
            wanted[lender.key()] -= part;
            wanted[column] += part;
            *lender -= part;
            missing -= part;
        }
    }
    // In a narrow window empty space goes before words do.
    for (auto lender = lent.begin(); lender != lent.end() && room < 0; ++lender) {
        const int part = std::min(*lender, -room);
        wanted[lender.key()] -= part;
        room += part;
    }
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
    int total = 0;
    int spare = 0; ///< what columns could give in a narrow window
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
    if (!m_sized && isVisible())
        widenTextColumns(columns, wanted, least, stretched);
    for (const int column : std::as_const(columns)) {
        total += wanted[column];
        spare += wanted[column] - least[column];
    }
    const int missing = total - widthForColumns();
    if (missing > 0 && !m_sized && spare > 0) {
        const double share = std::min(1.0, static_cast<double>(missing) / spare);
        for (const int column : columns)
            wanted[column] -= static_cast<int>((wanted[column] - least[column]) * share + 0.999);
    } else if (missing < 0 && stretched >= 0) {
        wanted[stretched] -= missing;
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
