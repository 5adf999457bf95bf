#include "ui/widgets/table_delegate.h"

#include "models/base/doubt_role.h"
#include "models/base/format.h"
#include "models/base/snapshot_table_model.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/name_column.h"
#include "ui/widgets/pill.h"
#include "ui/widgets/table_view.h"

#include <QHelpEvent>
#include <QPainter>
#include <QPainterPath>
#include <QTextLayout>
#include <QToolTip>
#include <QtMath>
#include <algorithm>
#include <cmath>

namespace ui::widgets {

namespace {

constexpr int kDotWidth = 15;
constexpr int kPillPadding = 18;
constexpr qsizetype kCellCharactersMax = 512;

theme::Face faceOfCell(const CellStyle& look, int column, bool numeric) {
    return look.face.value_or(column == 0 && !numeric ? theme::Face::Medium : theme::Face::Text);
}

/// A cell is one line: breaks and other control characters become spaces.
QString lineOfCell(const QString& text) {
    QString line = models::format::inOrder(text.left(kCellCharactersMax));
    for (auto& c : line)
        if (c < u' ')
            c = u' ';
    return line;
}

/// Breaks the text between words, and inside a word that is wider than the cell. Returns its height.
int layOutWrapped(QTextLayout& layout, QString text, const QFont& font, int width, Qt::LayoutDirection direction) {
    QTextOption wrapping(Qt::AlignLeading);
    wrapping.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    wrapping.setTextDirection(direction);
    layout.setText(text.replace(u'\n', QChar::LineSeparator));
    layout.setFont(font);
    layout.setTextOption(wrapping);
    int height = 0;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(std::max(1, width));
        line.setPosition(QPointF(0, height));
        height += qCeil(line.height());
    }
    layout.endLayout();
    return height;
}

} // namespace

TableDelegate::TableDelegate(TableView* view) : QStyledItemDelegate(view), m_view(view) {}

void TableDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const theme::Theme& t = theme::of(m_view);
    const CellStyle look = m_view->m_cellStyle ? m_view->m_cellStyle(m_view->sourceIndex(index)) : CellStyle{};
    painter->save();
    painter->setLayoutDirection(option.direction);
    const QRect r = option.rect;
    const bool selected = option.state & QStyle::State_Selected;
    if (selected)
        painter->fillRect(r, t.select);
    else if (m_view->m_hovered.isValid() && m_view->m_hovered.row() == index.row())
        painter->fillRect(r, theme::mix(t.ink, t.panel, 0.035));
    painter->fillRect(QRect(r.left(), r.bottom(), r.width(), 1), theme::mix(t.line, t.panel, 0.55));
    QRect box = r.adjusted(kCellPad, 0, -kCellPad, -1);
    const bool numeric = index.model()->headerData(index.column(), Qt::Horizontal, models::SnapshotTableModelBase::NumericRole).toBool();
    if (numeric) // Numbers stay beneath their title.
        box = theme::besideHeaderButton(m_view->horizontalHeader(), index.column(), box);
    if (look.bar && *look.bar > 0) {
        QRectF bar(box.left(), box.bottom() - 4, box.width() * std::min(1.0, *look.bar), 3);
        if ((option.direction == Qt::RightToLeft) != numeric)
            bar.moveRight(box.right());
        theme::drawBox(painter, bar, theme::mix(t.accent, t.panel, 0.5), {}, 1.5);
    }
    if (!look.stack.isEmpty()) {
        drawStack(painter, QRectF(box.left(), box.center().y() - 7, box.width(), 15), look.stack, t, option.direction == Qt::RightToLeft);
        painter->restore();
        return;
    }
    if (!look.spark.isEmpty()) {
        drawSpark(painter, QRectF(box).adjusted(0, 4, 0, -4), look.spark, t.series[0]);
        painter->restore();
        return;
    }
    const QString text = index.data(Qt::DisplayRole).toString();
    const bool isDoubted = !index.data(models::kDoubtRole).toString().isEmpty();
    if (look.pill && !text.isEmpty()) {
        constexpr int kPillEnd = 8;
        const QSize size(drawPill(painter, box, text, *look.pill, t),
                         QFontMetrics(t.font(theme::Face::SmallMedium)).height());
        const QRect pill = QStyle::alignedRect(option.direction, Qt::AlignLeading | Qt::AlignVCenter, size, box);
        if (isDoubted)
            drawDoubtLine(painter, pill.adjusted(kPillEnd, 0, -kPillEnd, 0), t);
        painter->restore();
        return;
    }
    if (look.dot) {
        const bool rtl = option.direction == Qt::RightToLeft;
        drawDot(painter, QPointF(rtl ? box.right() - 4 : box.left() + 4, box.center().y() + 0.5), *look.dot, false, t);
        rtl ? box.setRight(box.right() - kDotWidth) : box.setLeft(box.left() + kDotWidth);
    }
    const theme::Face face = faceOfCell(look, index.column(), numeric);
    const QFont font = t.font(face);
    painter->setPen(t.colour(look.ink.value_or(theme::Ink::Primary)));
    if (look.wraps) {
        QTextLayout layout;
        const int height = layOutWrapped(layout, text, font, box.width(), option.direction);
        layout.draw(painter, QPointF(box.left(), box.top() + std::max(0, box.height() - height) / 2.0));
        painter->restore();
        return;
    }
    QString line = lineOfCell(text);
    // Names of one cluster begin alike: they are cut in the middle. JSON is not, nor a text whose end was left out
    // above.
    const bool isDocument = text.size() > kCellCharactersMax || text.startsWith(u'{') || text.startsWith(u'[');
    const bool name = !numeric && !isDocument && (face == theme::Face::Medium || face == theme::Face::Mono);
    if (name && theme::textWidth(font, line) > box.width())
        line = NameColumn::shortened(m_view, index.column(), line);
    QString shown = theme::elided(font, line, name ? Qt::ElideMiddle : Qt::ElideRight, box.width());
    const QVariant number = index.data(models::NumberRole);
    // "at least 1 min" is one as well as "9,876"; a text in a column of numbers is none.
    const bool figure = !line.isEmpty() && (line.front().isDigit() || QStringLiteral("+-\u2212").contains(line.front())
        || (number.isValid() && std::any_of(line.begin(), line.end(), [](QChar c) { return c.isDigit(); })));
    if (numeric && figure && shown != line) {
        // "9,876,5…" would be read as another number: in short, or not at all. The tooltip has the whole.
        const bool plain = number.isValid() && !std::any_of(line.begin(), line.end(), [](QChar c) { return c.isLetter(); });
        // A sign such as "≤" says that the number is only a bound, so it stays.
        const auto sign = std::find_if(line.begin(), line.end(), [](QChar c) { return c.isDigit(); }) - line.begin();
        shown = plain ? line.left(sign) + models::format::countShort(std::abs(number.toDouble())) : QString();
        if (shown.isEmpty() || theme::textWidth(font, shown) > box.width())
            shown = QStringLiteral("\u2026");
    }
    theme::drawLine(painter, font, box, (numeric ? Qt::AlignTrailing : Qt::AlignLeading) | Qt::AlignVCenter, shown);
    if (look.struck)
        painter->fillRect(QStyle::alignedRect(option.direction,
                                              (numeric ? Qt::AlignTrailing : Qt::AlignLeading) | Qt::AlignVCenter,
                                              {theme::textWidth(font, shown), 1}, box.translated(0, 1)),
                          painter->pen().color());
    if (isDoubted)
        drawDoubtLine(painter,
                      QStyle::alignedRect(option.direction,
                                          (numeric ? Qt::AlignTrailing : Qt::AlignLeading) | Qt::AlignVCenter,
                                          {theme::textWidth(font, shown), QFontMetrics(font).height() + 2}, box),
                      t);
    painter->restore();
}

std::optional<int> TableDelegate::neededWidth(const QModelIndex& sourceIndex) const {
    const auto is = [&sourceIndex](int role) {
        return sourceIndex.model()->headerData(sourceIndex.column(), Qt::Horizontal, role).toBool();
    };
    const CellStyle look = m_view->m_cellStyle ? m_view->m_cellStyle(sourceIndex) : CellStyle{};
    if (is(models::SnapshotTableModelBase::PictureRole) || !look.spark.isEmpty() || !look.stack.isEmpty())
        return std::nullopt;
    const theme::Face face = faceOfCell(look, sourceIndex.column(), is(models::SnapshotTableModelBase::NumericRole));
    const QString whole = sourceIndex.data().toString();
    int text = 0;
    for (const auto& line : look.wraps ? whole.split(u'\n') : QStringList{whole})
        text = std::max(text, theme::textWidth(theme::of(m_view).font(face), lineOfCell(line)));
    const int mark = look.dot ? kDotWidth : 0;
    return text + (look.pill ? kPillPadding : mark) + 2 * kCellPad + 2;
}

QSize TableDelegate::sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const {
    const theme::Theme& t = theme::of(m_view);
    const QString text = index.data(Qt::DisplayRole).toString();
    const QFontMetrics metrics(t.font(theme::Face::Medium));
    int height = t.rowHeight();
    if (const auto look = m_view->m_cellStyle ? m_view->m_cellStyle(m_view->sourceIndex(index)) : CellStyle{};
        look.wraps && !text.isEmpty()) {
        QTextLayout layout;
        const int all = layOutWrapped(layout, text, t.font(look.face.value_or(theme::Face::Text)),
                                      m_view->columnWidth(index.column()) - 2 * kCellPad, m_view->layoutDirection());
        height += all - qCeil(layout.lineAt(0).height());
    }
    return {std::min(420, metrics.horizontalAdvance(text) + 2 * kCellPad + 16), height};
}

bool TableDelegate::helpEvent(QHelpEvent* event, QAbstractItemView* view, const QStyleOptionViewItem& option, const QModelIndex& index) {
    if (event->type() == QEvent::ToolTip && index.isValid()) {
        // What the model says, else the whole text of a cell that is cut.
        QString tip = index.data(models::kDoubtRole).toString();
        if (tip.isEmpty())
            tip = index.data(Qt::ToolTipRole).toString();
        const QString text = index.data(Qt::DisplayRole).toString();
        if (tip.isEmpty() && QFontMetrics(theme::of(m_view).font(theme::Face::Medium)).horizontalAdvance(text) > option.rect.width() - 2 * kCellPad)
            tip = text;
        if (tip.isEmpty())
            QToolTip::hideText();
        else
            QToolTip::showText(event->globalPos(), QStringLiteral("<span>%1</span>").arg(models::format::inOrder(tip.left(2000)).toHtmlEscaped()), view);
        return true;
    }
    return QStyledItemDelegate::helpEvent(event, view, option, index);
}

void drawStack(QPainter* painter, const QRectF& box, const QList<StackPart>& parts, const theme::Theme& t, bool mirrored) {
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    QPainterPath shape;
    shape.addRoundedRect(box, 4, 4);
    painter->setClipPath(shape);
    painter->fillRect(box, t.sunken);
    double x = 0;
    for (const auto& part : parts) {
        // What is there is seen, however little it is.
        const double width = part.share <= 0 ? 0 : std::max(2.0, box.width() * part.share);
        QRectF piece(box.left() + x, box.top(), std::min(width, box.width() - x), box.height());
        if (mirrored)
            piece.moveLeft(box.right() - x - piece.width());
        x += piece.width();
        // Large areas in the colours of charts, which are told apart by everyone; red stays red.
        const QColor ink = part.tone == theme::Tone::Neutral ? t.line2
            : part.tone == theme::Tone::Good                 ? t.series[0]
            : part.tone == theme::Tone::Warn                 ? t.series[1]
            : part.tone == theme::Tone::Info                 ? t.series[2]
                                                             : t.toneInk(part.tone);
        painter->fillRect(piece, theme::mix(ink, t.panel, part.hatched ? 0.12 : 0.68));
        if (!part.hatched)
            continue;
        painter->save();
        painter->setClipRect(piece, Qt::IntersectClip);
        painter->setPen(QPen(theme::mix(ink, t.panel, 0.85), 2.2));
        for (double at = piece.left() - piece.height(); at < piece.right(); at += 6)
            painter->drawLine(QPointF(at, piece.bottom()), QPointF(at + piece.height(), piece.top()));
        painter->restore();
    }
    painter->restore();
}

void drawSpark(QPainter* painter, const QRectF& box, const QList<double>& values, const QColor& colour) {
    if (values.size() < 2)
        return;
    QPainterPath path;
    bool pen = false;
    for (qsizetype i = 0; i < values.size(); ++i) {
        if (std::isnan(values[i])) {
            pen = false;
            continue;
        }
        const QPointF at(box.left() + box.width() * static_cast<double>(i) / static_cast<double>(values.size() - 1),
                         box.bottom() - box.height() * std::clamp(values[i], 0.0, 1.0));
        pen ? path.lineTo(at) : path.moveTo(at);
        pen = true;
    }
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(QPen(colour, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter->setBrush(Qt::NoBrush);
    painter->drawPath(path);
    painter->restore();
}

} // namespace ui::widgets
