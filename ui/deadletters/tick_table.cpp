#include "ui/deadletters/tick_table.h"

#include "ui/widgets/table_delegate.h"

#include <QAccessible>
#include <QCheckBox>
#include <QHeaderView>
#include <QKeyEvent>

namespace ui::deadletters {
namespace {

constexpr int kTickColumn = 0;
constexpr int kTickSize = 16;

QRect tickRect(const QRect& cell, Qt::LayoutDirection direction) {
    constexpr int kPad = widgets::TableDelegate::kCellPad;
    return QStyle::alignedRect(direction, Qt::AlignLeading | Qt::AlignVCenter, {kTickSize, kTickSize},
                               cell.adjusted(kPad, 0, -kPad, 0));
}

class TickDelegate : public widgets::TableDelegate {
public:
    using TableDelegate::TableDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        TableDelegate::paint(painter, option, index);
        QStyleOptionButton box;
        box.rect = tickRect(option.rect, option.direction);
        box.state = QStyle::State_Enabled |
                    (index.data(Qt::CheckStateRole).toInt() == Qt::Checked ? QStyle::State_On : QStyle::State_Off);
        option.widget->style()->drawPrimitive(QStyle::PE_IndicatorCheckBox, &box, painter, option.widget);
    }
};

} // namespace

TickTable::TickTable(QWidget* parent)
    : TableView(parent) {
    setItemDelegateForColumn(kTickColumn, new TickDelegate(this));
    m_all = new QCheckBox(horizontalHeader()->viewport());
    m_all->setAccessibleName(tr("Tick all"));
    connect(m_all, &QCheckBox::clicked, this, [this] { emit tickAllRequested(m_allState == Qt::Unchecked); });
    connect(horizontalHeader(), &QHeaderView::sectionMoved, this, &TickTable::placeHeaderBox);
}

void TickTable::showTicks(Qt::CheckState all) {
    m_allState = all;
    m_all->setCheckState(all);
    viewport()->update();
}

bool TickTable::isTicked(int row) const {
    return model()->index(row, kTickColumn).data(Qt::CheckStateRole).toInt() == Qt::Checked;
}

void TickTable::toggleSelected() {
    QList<int> rows;
    for (const auto& range : selectionModel()->selection())
        for (int row = range.top(); row <= range.bottom(); ++row)
            rows.append(sourceIndex(model()->index(row, kTickColumn)).row());
    if (rows.isEmpty())
        rows.append(sourceIndex(currentIndex()).row());
    emit tickRequested(rows, !isTicked(currentIndex().row()));
    if (!QAccessible::isActive())
        return;
    auto* table = QAccessible::queryAccessibleInterface(this)->tableInterface();
    if (auto* cell = table != nullptr ? table->cellAt(currentIndex().row(), kTickColumn) : nullptr) {
        QAccessible::State changed;
        changed.checked = true;
        QAccessibleStateChangeEvent event(cell, changed);
        QAccessible::updateAccessibility(&event);
    }
}

void TickTable::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Space && event->modifiers() == Qt::NoModifier && currentIndex().isValid())
        toggleSelected();
    else
        TableView::keyPressEvent(event);
}

bool TickTable::toggleAt(const QMouseEvent& event) {
    const QModelIndex index = indexAt(event.pos());
    if (event.button() != Qt::LeftButton || index.column() != kTickColumn)
        return false;
    emit tickRequested({sourceIndex(index).row()}, !isTicked(index.row()));
    return true;
}

void TickTable::mousePressEvent(QMouseEvent* event) {
    if (!toggleAt(*event))
        TableView::mousePressEvent(event);
}

void TickTable::mouseDoubleClickEvent(QMouseEvent* event) {
    if (!toggleAt(*event))
        TableView::mouseDoubleClickEvent(event);
}

void TickTable::placeHeaderBox() {
    if (m_all == nullptr)
        return;
    const auto* header = horizontalHeader();
    const QRect section(header->sectionViewportPosition(kTickColumn), 0, header->sectionSize(kTickColumn),
                        header->height());
    QRect box = tickRect(section, layoutDirection());
    box.setTop(section.top());
    box.setBottom(section.bottom());
    m_all->setGeometry(box);
    m_all->setVisible(!isColumnHidden(kTickColumn));
}

void TickTable::updateGeometries() {
    TableView::updateGeometries();
    placeHeaderBox();
}

void TickTable::scrollContentsBy(int dx, int dy) {
    TableView::scrollContentsBy(dx, dy);
    placeHeaderBox();
}

} // namespace ui::deadletters
