#include "ui/backups/point_strip.h"

#include "models/backup/archive.h"
#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"

#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>

namespace ui::backups {

using namespace Qt::StringLiterals;

namespace {

enum PointRole { IdRole = Qt::UserRole, NoteRole, ToneRole, MissedRole, IsReadRole };

constexpr int kPointWidth = 96;
constexpr int kPointHeight = 84;

QString dayOfPoint(qint64 ms) {
    const QDate date = models::zone::at(ms).date(), today = models::zone::today();
    if (date == today)
        return PointStrip::tr("Today");
    constexpr int kDaysWithoutYear = 180;
    return std::abs(date.daysTo(today)) > kDaysWithoutYear
               ? models::format::day(date, true)
               : QLocale().dayName(date.dayOfWeek(), QLocale::ShortFormat) + u' ' + models::format::day(date);
}

class PointDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex&) const override {
        return {theme::scaled(option.widget, kPointWidth), theme::scaled(option.widget, kPointHeight)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const theme::Theme& t = theme::of(option.widget);
        const QRect cell = option.rect;
        const bool isChosen = option.state.testFlag(QStyle::State_Selected);
        const auto row = [&](int top, int height) {
            return QRectF(cell.left() + 2, cell.top() + theme::scaled(option.widget, top), cell.width() - 4,
                          theme::scaled(option.widget, height));
        };
        painter->save();
        if (isChosen || option.state.testFlag(QStyle::State_MouseOver))
            theme::drawBox(painter, cell.adjusted(2, 0, -2, 0),
                           isChosen ? t.accentBg : theme::mix(t.ink, t.panel, 0.035), {});
        if (isChosen && option.widget->hasFocus())
            theme::drawFocusRing(painter, cell.adjusted(3, 1, -3, -1), t);

        painter->setRenderHint(QPainter::Antialiasing);
        const QPointF center = row(28, 20).center();
        const bool isMirrored = option.direction == Qt::RightToLeft;
        const auto drawSpan = [&](bool toLeft, const QModelIndex& later) {
            painter->setPen(later.data(MissedRole).toBool() ? QPen(t.warn, 2, Qt::DotLine, Qt::FlatCap)
                                                            : QPen(t.line2, 2, Qt::SolidLine, Qt::FlatCap));
            painter->drawLine(center, QPointF(toLeft ? cell.left() : cell.right() + 1, center.y()));
        };
        drawSpan(!isMirrored, index);
        drawSpan(isMirrored, index.siblingAtRow(index.row() + 1));
        const auto tone = static_cast<theme::Tone>(index.data(ToneRole).toInt());
        const bool isFine = tone == theme::Tone::Accent || tone == theme::Tone::Neutral;
        const bool isHollow = isChosen || tone == theme::Tone::Neutral;
        painter->setPen(QPen(t.toneInk(tone), isChosen ? 5 : 1.5));
        painter->setBrush(isHollow ? t.panel : t.toneInk(tone));
        painter->drawEllipse(center, isChosen ? 5.5 : 4.5, isChosen ? 5.5 : 4.5);

        const auto write = [&](const QRectF& box, theme::Face face, const QColor& color, const QString& text) {
            painter->setPen(color);
            theme::drawLine(painter, t.font(face), box, Qt::AlignCenter,
                            theme::elided(t.font(face), text, Qt::ElideRight, static_cast<int>(box.width())));
        };
        const qint64 ms = models::backup::timeOfPoint(index.data(IdRole).toString());
        const QColor ink = isChosen ? t.ink : t.ink2;
        write(row(4, 22), isChosen ? theme::Face::Strong : theme::Face::Text, ink, dayOfPoint(ms));
        write(row(48, 16), theme::Face::Small, ink, models::format::clock(ms, false));
        write(row(63, 16), isFine ? theme::Face::Small : theme::Face::SmallMedium, isFine ? t.ink2 : t.toneInk(tone),
              index.data(NoteRole).toString());
        painter->restore();
    }
};

} // namespace

PointStrip::PointStrip(QWidget* parent)
    : QListWidget(parent) {
    setAccessibleName(tr("Points in time"));
    setItemDelegate(new PointDelegate(this));
    setFlow(LeftToRight);
    setUniformItemSizes(true);
    setFrameShape(NoFrame);
    setHorizontalScrollMode(ScrollPerPixel);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setAutoFillBackground(false);
    viewport()->setAttribute(Qt::WA_Hover);
    fitHeight();
    connect(horizontalScrollBar(), &QScrollBar::valueChanged, this, &PointStrip::viewChanged);
    connect(horizontalScrollBar(), &QScrollBar::rangeChanged, this, &PointStrip::fitHeight);
    connect(this, &QListWidget::currentItemChanged, this, [this] {
        if (!m_isFilling)
            emit chosen();
    });
    // Ctrl and a click would leave the chosen point without its mark.
    connect(this, &QListWidget::itemSelectionChanged, this, [this] {
        if (!m_isFilling && currentItem() != nullptr && selectedItems().isEmpty())
            currentItem()->setSelected(true);
    });
}

void PointStrip::fitHeight() {
    const auto* bar = horizontalScrollBar();
    setFixedHeight(theme::scaled(this, kPointHeight) + (bar->maximum() > 0 ? bar->sizeHint().height() : 0));
}

void PointStrip::setPoints(const QStringList& ids, const QString& chosen) {
    m_isFilling = true;
    const QSet<QString> wanted(ids.cbegin(), ids.cend());
    for (int row = count() - 1; row >= 0; --row)
        if (!wanted.contains(item(row)->data(IdRole).toString()))
            delete takeItem(row);
    for (int row = 0; row < ids.size(); ++row)
        if (row == count() || item(row)->data(IdRole) != ids[row]) {
            auto* added = new QListWidgetItem(models::format::dayAndClock(models::backup::timeOfPoint(ids[row])));
            added->setData(IdRole, ids[row]);
            insertItem(row, added);
        }
    if (chosenPoint() != chosen || selectedItems().isEmpty()) {
        setCurrentRow(static_cast<int>(ids.indexOf(chosen)), QItemSelectionModel::ClearAndSelect);
        scrollToItem(currentItem());
    }
    m_isFilling = false;
}

void PointStrip::describe(const QString& id, const models::Result<models::backup::ListedPoint>& point) {
    const auto found = model()->match(model()->index(0, 0), IdRole, id, 1, Qt::MatchExactly);
    if (found.isEmpty())
        return;
    const bool isDamaged = point ? !point->damaged.isEmpty() : models::backup::isDamage(point.error());
    const auto [note, tone] = isDamaged ? std::pair(tr("damaged"), theme::Tone::Bad)
                              : !point  ? std::pair(tr("unreadable"), theme::Tone::Bad)
                              : !point->gaps.isEmpty()
                                  ? std::pair(tr("has gaps"), theme::Tone::Warn)
                                  : std::pair(models::format::bytes(point->bytes), theme::Tone::Accent);
    auto* described = item(found.first().row());
    described->setData(NoteRole, note);
    described->setData(Qt::AccessibleDescriptionRole, note);
    described->setData(ToneRole, static_cast<int>(tone));
    described->setData(MissedRole, point && point->hasMissed);
    described->setData(IsReadRole, true);
    viewport()->update(); // The point before it draws half of the line between them.
}

void PointStrip::markUnread() {
    for (int row = 0; row < count(); ++row)
        item(row)->setData(IsReadRole, false);
}

QString PointStrip::chosenPoint() const {
    return currentIndex().data(IdRole).toString();
}

QString PointStrip::unreadInView() const {
    for (int row = count() - 1; row >= 0; --row)
        if (!item(row)->data(IsReadRole).toBool() && visualItemRect(item(row)).intersects(viewport()->rect()))
            return item(row)->data(IdRole).toString();
    return {};
}

void PointStrip::resizeEvent(QResizeEvent* event) {
    QListWidget::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        scrollToItem(currentItem());
    emit viewChanged();
}

void PointStrip::changeEvent(QEvent* event) {
    QListWidget::changeEvent(event);
    if (event->type() == QEvent::StyleChange || event->type() == QEvent::FontChange)
        fitHeight();
}

} // namespace ui::backups
