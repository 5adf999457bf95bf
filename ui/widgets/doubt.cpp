#include "ui/widgets/doubt.h"

#include "models/base/doubt_role.h"
#include "models/base/snapshot_table_model.h"
#include "ui/theme/keyboard_use.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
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
    const QSize size(metrics.horizontalAdvance(about(Qt::DisplayRole).toString()), metrics.height() + 2);
    return QStyle::alignedRect(header.layoutDirection(),
                               (isNumeric ? Qt::AlignTrailing : Qt::AlignLeading) | Qt::AlignVCenter, size, room);
}

QString doubtToolTip(const QString& reason) {
    return reason.isEmpty() ? QString() : Qt::convertFromPlainText(reason, Qt::WhiteSpaceNormal);
}

} // namespace

void drawDoubtLine(QPainter* painter, const QRect& text, const theme::Theme& theme) {
    constexpr int kDotDistance = 3;
    for (int x = text.left(); x < text.right(); x += kDotDistance)
        painter->fillRect(x, text.bottom(), 2, 1, theme.ink2);
}

Doubt::Doubt(QWidget* parent, Line line)
    : QWidget(parent)
    , m_line(line) {
    setFocusPolicy(Qt::TabFocus);
    setAccessibleRole(this, QAccessible::StaticText);
    hide();
}

void Doubt::mark(const QRect& text, const QString& subject, const QString& reason) {
    if (reason != accessibleDescription()) {
        setAccessibleDescription(reason);
        setToolTip(doubtToolTip(reason));
    }
    if (!reason.isEmpty() && subject != accessibleName())
        setAccessibleName(subject);
    const QRect area = text.adjusted(-kDoubtMargin, 0, kDoubtMargin, 0) & parentWidget()->rect();
    if (const bool isHiding = reason.isEmpty() || area.isEmpty(); isHiding != isHidden())
        setHidden(isHiding);
    if (isHidden())
        return;
    setGeometry(area);
    if (const QRect own = (text & area).translated(-area.topLeft()); std::exchange(m_text, own) != own)
        update();
}

void Doubt::paintEvent(QPaintEvent*) {
    const theme::Theme& colors = theme::of(this);
    QPainter painter(this);
    if (m_line == Line::Dotted)
        drawDoubtLine(&painter, m_text, colors);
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

DoubtedLabel::DoubtedLabel(QWidget* parent, theme::Face face, theme::Ink ink)
    : PlainLabel({}, parent, face, ink)
    , m_textFace(face)
    , m_doubt(new Doubt(this)) {}

void DoubtedLabel::set(const QString& text, const QString& reason, const QString& part) {
    setText(text);
    m_reason = reason;
    m_part = part;
    placeDoubt();
}

void DoubtedLabel::resizeEvent(QResizeEvent* event) {
    PlainLabel::resizeEvent(event);
    placeDoubt();
}

void DoubtedLabel::placeDoubt() {
    if (m_reason.isEmpty())
        return m_doubt->mark({}, {}, {});
    const QFont font = theme::of(this).font(m_textFace);
    const QString shown = wordWrap() ? text() : shownIn(width());
    const int textWidth = theme::textWidth(font, shown);
    const int textHeight = wordWrap() ? heightForWidth(width()) : QFontMetrics(font).height();
    QRect area =
        QStyle::alignedRect(layoutDirection(), alignment(), {std::min(textWidth, width()), textHeight}, rect());
    const qsizetype start = m_part.isEmpty() ? -1 : shown.indexOf(m_part);
    if (start >= 0 && textWidth <= width() && !isRightToLeft()) {
        area.setLeft(area.left() + theme::textWidth(font, shown.left(start)));
        area.setWidth(theme::textWidth(font, m_part));
    }
    m_doubt->mark(area.adjusted(0, 0, 0, 1), m_part.isEmpty() ? text() : m_part, m_reason);
}

void showDoubtsOfCurrentRow(QTableView* table) {
    const QModelIndex current = table->currentIndex();
    if (!current.isValid() || !theme::showsFocus(table))
        return;
    QStringList reasons;
    QRect cell;
    for (int column = 0; column < table->model()->columnCount(); ++column) {
        const QModelIndex index = current.siblingAtColumn(column);
        const QString reason = table->isColumnHidden(column) ? QString() : index.data(models::kDoubtRole).toString();
        if (reason.isEmpty() || reasons.contains(reason))
            continue;
        reasons.append(reason);
        cell = cell.isNull() ? table->visualRect(index) : cell;
    }
    // An empty text hides the reasons of the row before.
    QToolTip::showText(table->viewport()->mapToGlobal(cell.bottomLeft()), doubtToolTip(reasons.join(u' ')), table);
}

Doubt* doubtColumn(QTableView* table, int column, const QString& reason) {
    auto* header = table->horizontalHeader();
    auto* doubt = new Doubt(header->viewport());
    const auto follow = [header, doubt, column, reason] {
        doubt->mark(titleRectOf(*header, column), header->model()->headerData(column, Qt::Horizontal).toString(),
                    header->isSectionHidden(column) ? QString() : reason);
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
