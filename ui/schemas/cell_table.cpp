#include "ui/schemas/cell_table.h"

#include "models/serdes/decode.h"
#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/pill.h"
#include "ui/widgets/row_links.h"
#include "ui/widgets/table_delegate.h"

#include <QContextMenuEvent>
#include <QHeaderView>
#include <QMenu>
#include <QPainter>
#include <QScrollBar>
#include <QTextLayout>
#include <QTimer>
#include <cmath>

namespace ui::schemas {
namespace {

using namespace Qt::StringLiterals;

constexpr int kCellPad = widgets::TableDelegate::kCellPad;
constexpr int kIndentWidth = 14, kIconWidth = 18, kTickWidth = 24, kBarWidth = 44, kPillPadding = 18;
constexpr qsizetype kShownMax = 400; ///< The tooltip has the rest of a longer text.

QString shownText(const QString& text) {
    return models::serdes::safeText(text.size() > kShownMax ? QString(text.left(kShownMax) + u'…') : text);
}

/// Lets a line break between the steps of a path such as "items[].sku", and not only within a name.
QString withBreaksAfterDots(QString text) {
    return text.replace(u'.', u".\u200b"_s);
}

/// The width of what comes before the text.
int leadOf(const Cell& cell) {
    return cell.indent * kIndentWidth + (cell.icon ? kIconWidth : 0) + (cell.isTicked ? kTickWidth : 0) +
           (cell.share ? kBarWidth + theme::kGap : 0);
}

int widthOnOneLine(const Cell& cell, const theme::Theme& look) {
    const QFont font = look.font(cell.pill ? theme::Face::SmallMedium : cell.face);
    int width = 2 * kCellPad + leadOf(cell) + theme::textWidth(font, shownText(cell.text)) + 2;
    if (!cell.note.isEmpty())
        width += theme::textWidth(look.font(theme::Face::Small), u"  "_s + shownText(cell.note)) + 2;
    return width + (cell.pill ? kPillPadding : 0);
}

/// Returns the height of the lines.
int layOutCell(QTextLayout& layout, const Cell& cell, const theme::Theme& look, int width, Qt::Alignment alignment) {
    const bool isPath = cell.face == theme::Face::Mono;
    const QString text = isPath ? withBreaksAfterDots(shownText(cell.text)) : shownText(cell.text);
    const QString note = cell.note.isEmpty() ? QString() : u"  "_s + shownText(cell.note);
    QTextCharFormat small;
    small.setFont(look.font(theme::Face::Small));
    small.setForeground(look.ink2);
    QTextOption option(alignment);
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setText(text + note);
    layout.setFont(look.font(cell.face));
    layout.setFormats({{static_cast<int>(text.size()), static_cast<int>(note.size()), small}});
    layout.setTextOption(option);
    layout.beginLayout();
    qreal height = 0;
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(std::max(width, kIconWidth));
        line.setPosition({0, height});
        height += line.height();
    }
    layout.endLayout();
    return static_cast<int>(std::ceil(height));
}

class CellDelegate : public widgets::TableDelegate {
public:
    explicit CellDelegate(CellTable* table)
        : TableDelegate(table)
        , m_table(table) {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const theme::Theme& look = theme::of(m_table);
        const Cell& cell = m_table->cellAt(index);
        const QRect whole = option.rect;
        painter->save();
        painter->setLayoutDirection(option.direction);
        if (option.state.testFlag(QStyle::State_Selected) && m_table->hasFocus())
            painter->fillRect(whole, look.select);
        painter->fillRect(whole.left(), whole.bottom(), whole.width(), 1, theme::mix(look.line, look.panel, 0.55));
        QRect rest = whole.adjusted(kCellPad + cell.indent * kIndentWidth, 0, -kCellPad, -1);
        const auto take = [&](int advance, const QSize& size) { // from the first line of what is left
            const QRect part(rest.left(), rest.top() + (look.rowHeight() - size.height()) / 2, size.width(),
                             size.height());
            rest.setLeft(rest.left() + advance);
            return QStyle::visualRect(option.direction, whole, part);
        };
        if (cell.isTicked) {
            QStyleOptionButton box;
            box.rect = take(kTickWidth, {16, 16});
            box.state = QStyle::State_Enabled | (*cell.isTicked ? QStyle::State_On : QStyle::State_Off);
            m_table->style()->drawPrimitive(QStyle::PE_IndicatorCheckBox, &box, painter, m_table);
        }
        if (cell.icon) {
            const QRect box = take(kIconWidth, {14, 14});
            if (!cell.icon->isEmpty())
                theme::drawIcon(painter, box, *cell.icon, look.colour(cell.ink));
        }
        if (cell.share) {
            QRectF bar = take(kBarWidth + theme::kGap, {kBarWidth, 5});
            theme::drawBox(painter, bar, look.line, {}, 2.5);
            bar.setWidth(std::max(3.0, kBarWidth * *cell.share));
            theme::drawBox(painter, bar, look.accent, {}, 2.5);
        }
        if (cell.pill) {
            widgets::drawPill(painter, take(0, {rest.width(), look.rowHeight()}), cell.text, *cell.pill, look);
        } else {
            const auto side = Qt::Alignment(index.data(Qt::TextAlignmentRole).toInt()) & Qt::AlignHorizontal_Mask;
            QTextLayout layout;
            layOutCell(layout, cell, look, rest.width(), QStyle::visualAlignment(option.direction, side));
            painter->setPen(look.colour(cell.ink));
            const QSize firstLine(rest.width(), static_cast<int>(std::ceil(layout.lineAt(0).height())));
            layout.draw(painter, take(0, firstLine).topLeft());
        }
        painter->restore();
    }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override {
        const theme::Theme& look = theme::of(m_table);
        const Cell& cell = m_table->cellAt(index);
        const int room = m_table->columnWidth(index.column()), wanted = widthOnOneLine(cell, look);
        if (wanted <= room || cell.pill)
            return {wanted, look.rowHeight()};
        QTextLayout layout;
        const int height = layOutCell(layout, cell, look, room - 2 * kCellPad - leadOf(cell), Qt::AlignLeft);
        return {room, look.rowHeight() + height - static_cast<int>(std::ceil(layout.lineAt(0).height()))};
    }

private:
    CellTable* m_table;
};

} // namespace

class CellTable::Model : public models::SnapshotTableModel<CellRow> {
public:
    using SnapshotTableModel::SnapshotTableModel;

    void setTitle(int column, const QString& title) {
        m_titles.insert(column, title);
        emit headerDataChanged(Qt::Horizontal, column, column);
    }
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override {
        if (role == Qt::DisplayRole && orientation == Qt::Horizontal && m_titles.contains(section))
            return m_titles.value(section);
        return SnapshotTableModel::headerData(section, orientation, role);
    }

protected:
    [[nodiscard]] QString keyOf(const CellRow& row) const override { return row.key; }
    [[nodiscard]] QVariant cell(const CellRow& row, int column, int role) const override {
        const Cell& shown = row.cells.at(column);
        if (role == models::SortRole)
            return row.position;
        if (role == Qt::CheckStateRole && shown.isTicked)
            return *shown.isTicked ? Qt::Checked : Qt::Unchecked;
        const bool isShortened = std::max(shown.text.size(), shown.note.size()) > kShownMax;
        if (role == Qt::DisplayRole || (role == Qt::ToolTipRole && isShortened))
            return models::serdes::safeText(QString(shown.text + u' ' + shown.note).trimmed());
        return {};
    }

private:
    QHash<int, QString> m_titles;
};

CellTable::CellTable(const QString& name, const QList<models::Column>& columns, int stretch, int rowsMax,
                     QWidget* parent)
    : TableView(parent)
    , m_model(new Model(columns, this))
    , m_refit(new QTimer(this))
    , m_stretchColumn(stretch)
    , m_rowsMax(rowsMax) {
    setAccessibleName(name);
    setItemDelegate(new CellDelegate(this));
    setSource(m_model);
    // TableView does not measure pictures, so it keeps the widths that shareWidth() chooses.
    setCellStyle([](const QModelIndex&) { return widgets::CellStyle{.stack = {widgets::StackPart()}, .wraps = true}; });
    setSortingEnabled(false);
    setSelectionMode(SingleSelection);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    horizontalHeader()->setSectionsMovable(false);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setContextMenuPolicy(Qt::NoContextMenu);
    m_refit->setSingleShot(true);
    connect(m_refit, &QTimer::timeout, this, &CellTable::fitHeight);
    connect(horizontalHeader(), &QHeaderView::sectionResized, m_refit, qOverload<>(&QTimer::start));
    connect(this, &TableView::shownCountChanged, m_refit, qOverload<>(&QTimer::start));
}

void CellTable::makeRowsClickable() {
    widgets::openRowsByClick(this);
    connect(this, &TableView::rowActivated, this,
            [this](const QString& key) { emit chosen(key, currentIndex().column()); });
}

const Cell& CellTable::cellAt(const QModelIndex& index) const {
    return m_model->rowAt(sourceIndex(index).row()).cells.at(index.column());
}

void CellTable::setRows(QList<CellRow> rows) {
    for (int i = 0; i < rows.size(); ++i)
        rows[i].position = i;
    if (rows == m_model->rows())
        return;
    const QString current = currentKey();
    const int scrolled = verticalScrollBar()->value();
    m_model->setRows({}); // A table under the pointer would otherwise keep the earlier order.
    m_model->setRows(rows);
    hideEmptyColumns();
    shareWidth();
    fitHeight();
    if (!current.isEmpty() && m_model->rowOfKey(current) >= 0)
        selectKey(current);
    updateGeometries();
    verticalScrollBar()->setValue(scrolled);
}

void CellTable::setColumnTitle(int column, const QString& title) {
    m_model->setTitle(column, title);
    horizontalHeader()->viewport()->update();
    shareWidth();
}

void CellTable::hideEmptyColumns() {
    const auto& rows = m_model->rows();
    for (int column = 1; column < m_model->columnCount(); ++column) {
        const auto isEmpty = [column](const CellRow& row) {
            return row.cells.at(column).text.isEmpty() && row.cells.at(column).note.isEmpty();
        };
        setColumnHidden(column, !rows.isEmpty() && std::ranges::all_of(rows, isEmpty));
    }
}

/// Narrow columns get what they need, and the widest ones share the rest and wrap.
void CellTable::shareWidth() {
    constexpr int kAroundTitle = 34, kWidthMax = 600, kMeasuredMax = 300;
    const theme::Theme& look = theme::of(this);
    const auto& columns = m_model->columns();
    QList<int> least, wanted;
    for (int column = 0; column < columns.size(); ++column) {
        const QString title = m_model->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
        least.append(theme::textWidth(look.font(theme::Face::SmallMedium), title) + kAroundTitle);
        least.last() = std::max(least.last(), horizontalHeader()->minimumSectionSize());
        wanted.append(0);
        for (const auto& row : m_model->rows().mid(0, kMeasuredMax)) {
            const Cell& cell = row.cells.at(column);
            int& width = cell.pill || cell.share ? least.last() : wanted.last(); // These cannot wrap.
            width = std::max(width, widthOnOneLine(cell, look));
        }
    }
    const auto widthAt = [&](int column, int limit) {
        return std::max(least.at(column), std::min(wanted.at(column), limit));
    };
    const auto spareAt = [&](int limit) {
        int spare = viewport()->width();
        for (int column = 0; column < columns.size(); ++column)
            spare -= isColumnHidden(column) ? 0 : widthAt(column, limit);
        return spare;
    };
    int limit = kWidthMax;
    while (limit > 0 && spareAt(limit) < 0)
        --limit;
    QHash<QString, int> widths; // TableView takes them at a text size of 100 %.
    for (int column = 0; column < columns.size(); ++column)
        widths.insert(columns.at(column).id, static_cast<int>(widthAt(column, limit) / std::max(1.0, look.textScale)));
    setNarrow(widths, {});
    int stretched = isColumnHidden(m_stretchColumn) ? m_model->columnCount() - 1 : m_stretchColumn;
    while (stretched > 0 && isColumnHidden(stretched))
        --stretched;
    setInitialWidths(widths, columns.at(stretched).id);
}

void CellTable::fitHeight() {
    resizeRowsToContents();
    const int row = theme::of(this).rowHeight();
    const int header = horizontalHeader()->isHidden() ? 0 : row;
    const bool scrollsAcross = horizontalHeader()->length() > viewport()->width();
    const bool scrollsDown = verticalHeader()->length() > m_rowsMax * row;
    setVerticalScrollBarPolicy(scrollsDown ? Qt::ScrollBarAlwaysOn : Qt::ScrollBarAlwaysOff);
    setFixedHeight(header + std::clamp(verticalHeader()->length(), row, m_rowsMax * row) +
                   (scrollsAcross ? horizontalScrollBar()->sizeHint().height() : 0));
}

void CellTable::keyPressEvent(QKeyEvent* event) {
    const bool chooses =
        event->key() == Qt::Key_Space || event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (chooses && !event->modifiers().testFlag(Qt::ControlModifier) && currentIndex().isValid())
        emit chosen(currentKey(), -1);
    else
        TableView::keyPressEvent(event);
}

void CellTable::contextMenuEvent(QContextMenuEvent* event) {
    QMenu menu(this);
    menu.addAction(tr("Copy row"), this, [this] { copy(); })->setEnabled(selectionModel()->hasSelection());
    menu.addAction(tr("Export all rows…"), this, [this] { exportRows(); })->setEnabled(shownCount() > 0);
    menu.exec(event->globalPos());
}

void CellTable::resizeEvent(QResizeEvent* event) {
    TableView::resizeEvent(event);
    if (event->size().width() != event->oldSize().width()) {
        shareWidth();
        m_refit->start();
    }
}

void CellTable::changeEvent(QEvent* event) {
    TableView::changeEvent(event);
    if (event->type() == QEvent::StyleChange || event->type() == QEvent::FontChange) {
        shareWidth();
        m_refit->start();
    }
}

} // namespace ui::schemas
