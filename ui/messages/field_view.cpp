#include "ui/messages/field_view.h"

#include "ui/messages/field_tree.h"
#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"

#include <QHeaderView>
#include <QMouseEvent>
#include <QPainter>
#include <QStyledItemDelegate>

namespace ui::messages {
namespace {

constexpr int kFieldIndent = 14, kFieldInset = 9, kOfferIcon = 12, kOfferPad = 5, kValueRoomLeast = 90;

class FieldHeights : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        return {0, theme::of(option.widget).rowHeight() + (index.parent().isValid() ? -4 : 4)};
    }
};

} // namespace

FieldView::FieldView(QWidget* parent)
    : QTreeWidget(parent)
    , m_fields(new FieldTree(this)) {
    setAccessibleName(tr("Fields"));
    setLayoutDirection(Qt::LeftToRight);
    setHeaderHidden(true);
    setColumnCount(2);
    setFrameShape(QFrame::NoFrame);
    setRootIsDecorated(false);
    setIndentation(kFieldIndent);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setItemDelegate(new FieldHeights(this));
    header()->setStretchLastSection(true);
    setMouseTracking(true);
}

QString FieldView::textOf(Offer offer) {
    return offer == Offer::Find ? tr("Find") : offer == Offer::Copy ? tr("Copy") : QString();
}

QRect FieldView::rowRect(const QTreeWidgetItem* item) const {
    const QRect cell = visualItemRect(item);
    return {0, cell.top(), viewport()->width(), cell.height()};
}

QMap<FieldView::Offer, QRect> FieldView::offersOf(const QTreeWidgetItem* item) const {
    QMap<Offer, QRect> offers;
    if (item == nullptr || (item->parent() == nullptr && !item->data(0, WholeRole).isValid()))
        return offers;
    const QRect row = rowRect(item);
    int right = row.right() - kOfferPad;
    for (const auto offer : {Offer::Copy, Offer::Find, Offer::Column}) {
        const QString text = textOf(offer);
        const int width =
            kOfferIcon + 2 * kOfferPad +
            (text.isEmpty() ? 0 : kOfferPad + theme::textWidth(theme::of(this).font(theme::Face::Small), text));
        if (offer == Offer::Find && (!FieldTree::canFind(item) || m_fields->maskedText(item)))
            continue;
        if (offer == Offer::Column &&
            (!m_fields->serves(&FieldTree::columnToggled) || FieldTree::pathOf(item).isEmpty() ||
             right - width - columnWidth(0) < kValueRoomLeast))
            continue;
        right -= width;
        offers.insert(offer, {right, row.top(), width, row.height()});
    }
    return offers;
}

int FieldView::drawOffers(QPainter* painter, const QTreeWidgetItem* item) const {
    const theme::Theme& theme = theme::of(this);
    int left = viewport()->width();
    const auto offers = offersOf(item);
    for (const auto& [offer, box] : offers.asKeyValueRange()) {
        const bool lit =
            box.contains(m_pointer) || (offer == Offer::Column && m_fields->isColumn(FieldTree::pathOf(item)));
        const QColor color = lit ? theme.accent : theme.ink2;
        theme::drawIcon(painter,
                        {box.left() + kOfferPad, box.center().y() - kOfferIcon / 2 + 1, kOfferIcon, kOfferIcon},
                        QLatin1String(offer == Offer::Find   ? "search"
                                      : offer == Offer::Copy ? "copy"
                                                             : "columns"),
                        color);
        painter->setPen(color);
        theme::drawLine(painter, theme.font(theme::Face::Small), box.adjusted(kOfferIcon + 2 * kOfferPad, 0, 0, 0),
                        Qt::AlignLeft | Qt::AlignVCenter, textOf(offer));
        left = std::min(left, box.left());
    }
    return left;
}

void FieldView::drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const theme::Theme& theme = theme::of(this);
    const QTreeWidgetItem* item = itemFromIndex(index);
    const QRect row(0, option.rect.top(), viewport()->width(), option.rect.height());
    const bool isSection = item->parent() == nullptr, isPointedAt = row.contains(m_pointer);
    painter->save();
    if (item->isSelected() || isPointedAt)
        painter->fillRect(row, item->isSelected() ? theme.select : theme::mix(theme.select, theme.panel, 0.4));
    if (isSection && index.row() > 0)
        painter->fillRect(QRect(0, row.top(), row.width(), 1), theme.line);
    const int right = item->isSelected() || isPointedAt ? drawOffers(painter, item) : row.right() - kOfferPad;
    int x = kFieldInset;
    for (const auto* above = item->parent(); above != nullptr && above->parent() != nullptr; above = above->parent())
        x += kFieldIndent;
    if (item->childCount() > 0 || item->childIndicatorPolicy() == QTreeWidgetItem::ShowIndicator)
        theme::drawIcon(painter, {x, row.center().y() - kOfferIcon / 2 + 1, kOfferIcon, kOfferIcon},
                        QLatin1String(item->isExpanded() ? "chevron-down" : "chevron-right"), theme.ink3);
    x += kFieldIndent + (isSection ? 3 : 0);
    const auto put = [&](theme::Face face, const QColor& color, const QString& text, int until,
                         Qt::TextElideMode cut = Qt::ElideRight) {
        const QString shown = theme::elided(theme.font(face), text, cut, std::max(0, until - x));
        painter->setPen(color);
        theme::drawLine(painter, theme.font(face), QRect(x, row.top(), std::max(0, until - x), row.height()),
                        Qt::AlignLeft | Qt::AlignVCenter, shown);
        x += theme::textWidth(theme.font(face), shown) + theme::kGap;
    };
    const auto inkOf = [item](int column, const QColor& otherwise) {
        const QVariant brush = item->data(column, Qt::ForegroundRole);
        return brush.isValid() ? qvariant_cast<QBrush>(brush).color() : otherwise;
    };
    if (isSection) {
        put(theme::Face::Strong, theme.ink, item->text(0), right);
    } else {
        // Long names tend to share their beginning, as the headers of a dead letter do.
        put(theme::Face::Mono, inkOf(0, theme.info), item->text(0), columnWidth(0) - theme::kGap, Qt::ElideMiddle);
        x = columnWidth(0);
    }
    if (const auto masked = m_fields->maskedText(item)) {
        const int mark = theme::textWidth(theme.font(theme::Face::Small), tr("masked")) + theme::kGap + 1;
        // The last four characters are the ones that matter.
        put(theme::Face::Mono, theme.ink3,
            theme::elided(theme.font(theme::Face::Mono), *masked, Qt::ElideLeft, std::max(0, right - mark - x)),
            right - mark);
        put(theme::Face::Small, theme.ink3, tr("masked"), right);
    } else if (isSection || item->data(0, GroupRole).toBool()) {
        put(theme::Face::Small, isSection ? theme.ink2 : theme.ink3, item->text(1), right);
    } else {
        put(theme::Face::Mono, inkOf(1, theme.ink), item->text(1), right);
    }
    if (hasFocus() && item == currentItem())
        theme::drawFocusRing(painter, row, theme, 4);
    painter->restore();
}

std::optional<FieldView::Offer> FieldView::offerAt(const QPoint& position) const {
    const auto offers = offersOf(itemAt(position));
    for (const auto& [offer, box] : offers.asKeyValueRange())
        if (box.contains(position))
            return offer;
    return std::nullopt;
}

void FieldView::mousePressEvent(QMouseEvent* event) {
    auto* item = itemAt(event->pos());
    if (item == nullptr || event->button() != Qt::LeftButton)
        return QTreeWidget::mousePressEvent(event);
    setCurrentItem(item);
    const auto offer = offerAt(event->pos());
    if (offer == Offer::Find)
        emit m_fields->findRequested(FieldTree::placeOf(item));
    else if (offer == Offer::Copy)
        emit m_fields->copyRequested(item);
    else if (offer == Offer::Column)
        emit m_fields->columnToggled(FieldTree::pathOf(item));
    else if (item->childCount() > 0 || item->childIndicatorPolicy() == QTreeWidgetItem::ShowIndicator)
        item->setExpanded(!item->isExpanded());
    viewport()->update();
}

void FieldView::mouseDoubleClickEvent(QMouseEvent* event) {
    if (auto* item = itemAt(event->pos()); item != nullptr && !offerAt(event->pos()))
        emit itemActivated(item, 0);
}

void FieldView::mouseMoveEvent(QMouseEvent* event) {
    m_pointer = event->pos();
    viewport()->update();
}

void FieldView::leaveEvent(QEvent* event) {
    m_pointer = {-1, -1};
    viewport()->update();
    QTreeWidget::leaveEvent(event);
}

} // namespace ui::messages
