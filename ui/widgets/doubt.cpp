#include "ui/widgets/doubt.h"

#include "models/base/snapshot_table_model.h"
#include "ui/theme/style.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/table_delegate.h"

#include <QHeaderView>
#include <QPainter>
#include <QScrollBar>
#include <QTableView>
#include <QTextDocument>
#include <QToolTip>

namespace ui::widgets {
namespace {

constexpr int kDoubtMargin = 4; ///< The focus ring needs this much room beside the text.

QRect titleRectOf(const QHeaderView& header, int column) {
    const auto about = [&](int role) { return header.model()->headerData(column, Qt::Horizontal, role); };
    const QFontMetrics metrics(theme::of(&header).font(theme::Face::SmallMedium));
    const QRect section(header.sectionViewportPosition(column), 0, header.sectionSize(column), header.height() - 1);
    const QRect room = theme::besideHeaderButton(&header, column, section)
                           .adjusted(TableDelegate::kCellPad, 0, -TableDelegate::kCellPad, 0);
    const bool isNumeric = about(models::SnapshotTableModelBase::NumericRole).toBool();
    const QSize size(metrics.horizontalAdvance(about(Qt::DisplayRole).toString()), metrics.height() + kDoubtMargin);
    return QStyle::alignedRect(header.layoutDirection(),
                               (isNumeric ? Qt::AlignTrailing : Qt::AlignLeading) | Qt::AlignVCenter, size, room);
}

} // namespace

Doubt::Doubt(const QString& subject, const QString& reason, QWidget* parent)
    : QWidget(parent) {
    setFocusPolicy(Qt::TabFocus);
    setAccessibleRole(this, QAccessible::StaticText);
    setAccessibleName(subject);
    setAccessibleDescription(reason);
    setToolTip(Qt::convertFromPlainText(reason, Qt::WhiteSpaceNormal));
}

void Doubt::paintEvent(QPaintEvent*) {
    const theme::Theme& colors = theme::of(this);
    QPainter painter(this);
    painter.setPen(QPen(colors.ink2, 1, Qt::DotLine));
    painter.drawLine(kDoubtMargin, height() - 2, width() - kDoubtMargin, height() - 2);
    if (hasFocus())
        theme::drawFocusRing(&painter, rect(), colors, kDoubtMargin);
}

void Doubt::focusInEvent(QFocusEvent* event) {
    QWidget::focusInEvent(event);
    QToolTip::showText(mapToGlobal(rect().bottomLeft()), toolTip(), this);
}

void Doubt::focusOutEvent(QFocusEvent* event) {
    QWidget::focusOutEvent(event);
    QToolTip::hideText();
}

Doubt* doubtColumn(QTableView* table, int column, const QString& reason) {
    auto* header = table->horizontalHeader();
    auto* doubt = new Doubt(table->model()->headerData(column, Qt::Horizontal).toString(), reason, header->viewport());
    const auto follow = [header, doubt, column] {
        doubt->setGeometry(titleRectOf(*header, column).adjusted(-kDoubtMargin, 0, kDoubtMargin, 0));
        doubt->setVisible(!header->isSectionHidden(column));
    };
    // The header announces a change before it has laid out its sections.
    QObject::connect(header, &QHeaderView::sectionResized, doubt, follow, Qt::QueuedConnection);
    QObject::connect(header, &QHeaderView::sectionMoved, doubt, follow, Qt::QueuedConnection);
    QObject::connect(header, &QHeaderView::geometriesChanged, doubt, follow, Qt::QueuedConnection);
    QObject::connect(table->horizontalScrollBar(), &QScrollBar::valueChanged, doubt, follow, Qt::QueuedConnection);
    follow();
    return doubt;
}

} // namespace ui::widgets
