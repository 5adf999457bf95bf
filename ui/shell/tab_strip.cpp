#include "ui/shell/tab_strip.h"

#include "ui/shell/pieces.h"
#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/widgets/accessible.h"

#include <QApplication>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

namespace ui::shell {

using namespace Qt::StringLiterals;

namespace {
constexpr int kGroupGap = 10;
constexpr int kTabWidthMin = 96;
constexpr int kCurrentExtra = 60;
constexpr int kTabWidthMax = 240;
constexpr int kLabelWidthMax = 190;
constexpr int kTabPadding = 11;
constexpr int kCloseSize = 12;
constexpr int kClosableFrom = 120; ///< On a narrower tab, the close button would hide the title when it is hovered.
} // namespace

/// It paints one Item and names it for screen readers. The strip handles the mouse.
class TabStrip::Cell : public QWidget {
public:
    explicit Cell(TabStrip* strip)
        : QWidget(strip)
        , m_strip(strip) {
        setAttribute(Qt::WA_TransparentForMouseEvents);
        widgets::setAccessibleRole(this, QAccessible::PageTab);
    }

    static PieceLine line(const TabStrip& strip, const Item& item, bool hovered) {
        using theme::Face;
        const auto& t = theme::of(&strip);
        const StripTab& tab = strip.m_tabs[item.index];
        if (item.isLabel) {
            const bool folded = item.hidden == strip.groupSize(item.index);
            const QString count =
                folded ? TabStrip::tr("%n tab(s)", nullptr, item.hidden) : TabStrip::tr("%1 more").arg(item.hidden);
            return {{Piece::icon(tab.clusterIcon, t.ink, 12), Piece::text(tab.clusterName, Face::SmallStrong, t.ink, 1),
                     tab.clusterBadge.piece(t), Piece::text(item.hidden > 0 ? count : QString(), Face::Small, t.ink2),
                     Piece::icon(item.hidden > 0 ? u"chevron-down"_s : QString(), t.ink, 12)},
                    5,
                    10};
        }
        const bool current = item.index == strip.m_current;
        return {
            {Piece::icon(tab.label.icon, t.clusterColor(tab.cluster)),
             Piece::text(tab.label.title, current ? Face::Medium : Face::Text, current || hovered ? t.ink : t.ink2, 1),
             Piece::text(tab.label.note, Face::Small, t.ink3, 2), Piece::stretch(),
             Piece::icon(current || (hovered && item.width >= kClosableFrom) ? u"close"_s : QString(), t.ink2,
                         kCloseSize)},
            6,
            kTabPadding};
    }

    /// In the strip's coordinates.
    [[nodiscard]] QRect closeRect() const {
        const QRect box(width() - kTabPadding - kCloseSize - 3, (height() - 18) / 2 + 1, 18, 18);
        const bool closable = !item.isLabel && (item.index == m_strip->m_current || item.width >= kClosableFrom);
        return !closable ? QRect() : QStyle::visualRect(layoutDirection(), rect(), box).translated(pos());
    }

    Item item;

protected:
    void paintEvent(QPaintEvent*) override {
        const auto& t = theme::of(this);
        const QColor color = t.clusterColor(m_strip->m_tabs[item.index].cluster);
        const bool hovered = geometry().contains(m_strip->m_pointer);
        const bool current = !item.isLabel && item.index == m_strip->m_current;
        const QRect aboveLine = rect().adjusted(0, 0, 0, -1);
        QPainter painter(this);
        if (item.isLabel)
            painter.fillRect(aboveLine, theme::mix(color, t.sunken, hovered ? 0.22 : 0.15));
        else if (current)
            painter.fillRect(rect(), t.dark() ? theme::mix(t.ink, t.panel, 0.08) : t.panel);
        else if (hovered)
            painter.fillRect(aboveLine, theme::mix(t.ink, t.sunken, 0.05));
        if (!item.isLabel)
            painter.fillRect(QStyle::visualRect(layoutDirection(), rect(), QRect(width() - 1, 0, 1, height())), t.line);
        painter.fillRect(QRect(0, 0, width(), current ? 3 : 2), color);
        if (closeRect().contains(m_strip->m_pointer))
            theme::drawBox(&painter, closeRect().translated(-pos()), theme::mix(t.ink, t.sunken, 0.12), {}, 4);
        line(*m_strip, item, hovered).paint(&painter, rect().adjusted(0, 2, 0, 0), layoutDirection(), t);
    }

private:
    TabStrip* m_strip;
};

TabStrip::TabStrip(QAction* newTab, QWidget* parent)
    : QWidget(parent)
    , m_newTab(newTab) {
    setMouseTracking(true);
    setAccessibleName(tr("Tabs"));
    widgets::setAccessibleRole(this, QAccessible::PageTabList);
    const auto plus = [](const theme::Theme& t, bool hovered) {
        return PieceLine{{Piece::icon(u"plus"_s, hovered ? t.ink : t.ink2)}, 0, 5};
    };
    m_newButton = new FlatButton(newTab, plus, this);
}

void TabStrip::setTabs(const QList<StripTab>& tabs, int current) {
    if (tabs == m_tabs && current == m_current)
        return;
    m_tabs = tabs;
    m_current = current;
    arrange();
}

QRect TabStrip::tabRect(int index) const {
    for (const Cell* cell : m_cells)
        if (!cell->item.isLabel && cell->item.index == index)
            return cell->geometry();
    return {};
}

int TabStrip::groupSize(int first) const {
    int end = first;
    while (end < m_tabs.size() && m_tabs[end].cluster == m_tabs[first].cluster)
        ++end;
    return end - first;
}

TabStrip::Item TabStrip::measured(Item item) const {
    const auto& t = theme::of(this);
    const int ofBadge = PieceLine{{m_tabs[item.index].clusterBadge.piece(t)}, 0, 0}.width(t);
    const int most = qRound(item.isLabel ? kLabelWidthMax * t.textScale + ofBadge : kTabWidthMax * t.textScale);
    item.width = std::min(most, Cell::line(*this, item, false).width(t));
    return item;
}

QList<TabStrip::Item> TabStrip::itemsFor(int room) const {
    const auto widthOf = [](const QList<Item>& items) {
        int all = 0;
        for (const Item& item : items)
            all += item.width + (item.isLabel ? kGroupGap : 0);
        return all;
    };
    const int shown = std::max(0, m_current);
    QList<Item> whole, labels, own;
    int ownFirst = 0;
    for (int first = 0; first < m_tabs.size(); first += groupSize(first)) {
        const int size = groupSize(first);
        const bool isOwn = shown >= first && shown < first + size;
        const bool hasLabel = !m_tabs[first].cluster.isEmpty() || size > 1;
        if (hasLabel)
            whole.append(measured({first, true}));
        labels.append(hasLabel || isOwn ? measured({first, true, isOwn ? 0 : size}) : measured({first}));
        for (int i = first; i < first + size; ++i) {
            whole.append(measured({i}));
            if (isOwn)
                own.append(whole.last());
        }
        ownFirst = isOwn ? first : ownFirst;
    }
    if (widthOf(whole) <= room || own.isEmpty())
        return whole;
    // Labels may take half of the room. The sidebar still leads to the clusters whose labels are dropped.
    for (qsizetype i = labels.size() - 1; i >= 0 && widthOf(labels) > std::max(room / 2, room - widthOf(own)); --i)
        if (labels[i].index != ownFirst)
            labels.removeAt(i);
    const qsizetype ownLabel = std::ranges::find(labels, ownFirst, &Item::index) - labels.begin();
    const auto narrowed = [&own, shown](int most) { // The current tab needs more room, because it has a close button.
        QList<Item> items = own;
        for (Item& item : items)
            item.width = std::min(item.width, item.index == shown ? most + kCurrentExtra : most);
        return items;
    };
    while (own.size() > 1 && widthOf(narrowed(kTabWidthMin)) > room - widthOf(labels)) {
        shown - own.first().index > own.last().index - shown ? own.removeFirst() : own.removeLast();
        labels[ownLabel] = measured({ownFirst, true, labels[ownLabel].hidden + 1});
    }
    int most = qRound(kTabWidthMax * theme::of(this).textScale); // The widest tabs give way first.
    while (most > kTabWidthMin && widthOf(narrowed(most)) > room - widthOf(labels))
        --most;
    return labels.first(ownLabel + 1) + narrowed(most) + labels.sliced(ownLabel + 1);
}

void TabStrip::arrange() {
    const QSize button = m_newButton->sizeHint();
    const QList<Item> items = itemsFor(width() - button.width() - kGroupGap);
    while (m_cells.size() > items.size())
        delete m_cells.takeLast();
    while (m_cells.size() < items.size())
        m_cells.append(new Cell(this));
    int x = 0;
    for (qsizetype i = 0; i < items.size(); ++i) {
        const StripTab& tab = m_tabs[items[i].index];
        if (i > 0 && tab.cluster != m_tabs[items[i - 1].index].cluster)
            x += kGroupGap;
        Cell* cell = m_cells[i];
        cell->item = items[i];
        cell->setGeometry(QStyle::visualRect(layoutDirection(), rect(), QRect(x, 0, items[i].width, height())));
        QStringList words{items[i].isLabel ? tr("Tabs of %1").arg(tab.clusterName) : tab.label.title};
        if (!items[i].isLabel && !tab.label.note.isEmpty())
            words.append(tab.label.note);
        if (items[i].isLabel && tab.clusterBadge.count > 0)
            words.append(tab.clusterBadge.words());
        cell->setAccessibleName(words.join(u", "_s));
        cell->setAccessibleDescription(!items[i].isLabel && items[i].index == m_current
                                           ? tr("Current tab of %1").arg(tab.clusterName)
                                           : tab.clusterName);
        cell->show();
        x += items[i].width;
    }
    const QPoint corner(std::min(x + 5, width() - button.width()), (height() - button.height()) / 2);
    m_newButton->setGeometry(QStyle::visualRect(layoutDirection(), rect(), QRect(corner, button)));
    update();
}

TabStrip::Cell* TabStrip::cellAt(const QPoint& position) const {
    for (Cell* cell : m_cells)
        if (cell->geometry().contains(position))
            return cell;
    return nullptr;
}

void TabStrip::hover(const QPoint& position) {
    const auto state = [this](const QPoint& at) {
        const Cell* cell = cellAt(at);
        return std::pair(cell, cell != nullptr && cell->closeRect().contains(at));
    };
    if (state(std::exchange(m_pointer, position)) != state(position))
        update();
}

bool TabStrip::event(QEvent* event) {
    switch (event->type()) {
    case QEvent::Resize:
    case QEvent::FontChange:
    case QEvent::LayoutDirectionChange:
        arrange();
        break;
    case QEvent::Leave:
        hover({-1, -1});
        break;
    case QEvent::ToolTip: {
        const auto* help = static_cast<QHelpEvent*>(event);
        if (const Cell* cell = cellAt(help->pos())) {
            const QString text = cell->closeRect().contains(help->pos()) ? tr("Close tab") : cell->accessibleName();
            QToolTip::showText(help->globalPos(), plainToolTip(text), this, cell->geometry());
        }
        return true;
    }
    default:
        break;
    }
    return QWidget::event(event);
}

void TabStrip::mousePressEvent(QMouseEvent* event) {
    m_pressedAt = event->pos();
    m_closing = -1;
    m_dragging = false;
    m_selectedByPress = false;
    const Cell* cell = cellAt(event->pos());
    m_pressedOnTab = cell != nullptr;
    if (cell == nullptr)
        return;
    const bool left = event->button() == Qt::LeftButton;
    if (cell->item.isLabel) {
        if (left)
            showGroupMenu(*cell);
    } else if (event->button() == Qt::MiddleButton || (left && cell->closeRect().contains(event->pos()))) {
        m_closing = cell->item.index;
    } else if (left) {
        m_dragging = true;
        m_selectedByPress = true;
        emit chosen(cell->item.index);
    }
}

void TabStrip::mouseMoveEvent(QMouseEvent* event) {
    hover(event->pos());
    if (!m_dragging || (event->pos() - m_pressedAt).manhattanLength() < QApplication::startDragDistance())
        return;
    const Cell* cell = cellAt({event->pos().x(), height() / 2});
    if (cell == nullptr || cell->item.isLabel || cell->item.index == m_current)
        return;
    // The tab moves once the pointer would still be on it afterwards. Otherwise two tabs would keep swapping.
    const QRect own = tabRect(m_current), other = cell->geometry();
    const int x = event->pos().x();
    if (other.left() > own.left() ? x > other.right() - own.width() : x < other.left() + own.width())
        emit moved(m_current, cell->item.index);
}

void TabStrip::mouseReleaseEvent(QMouseEvent* event) {
    m_dragging = false;
    if (const int index = std::exchange(m_closing, -1); tabRect(index).contains(event->pos()))
        emit closeWanted(index);
}

void TabStrip::mouseDoubleClickEvent(QMouseEvent* event) {
    if (cellAt(event->pos()) != nullptr &&
        !m_selectedByPress) // That click may have put a close button under the pointer.
        mousePressEvent(event);
    else if (event->button() == Qt::LeftButton && !m_pressedOnTab) // The first click may have closed the last tab.
        m_newTab->trigger();
}

void TabStrip::contextMenuEvent(QContextMenuEvent* event) {
    if (const Cell* cell = cellAt(event->pos()))
        cell->item.isLabel ? showGroupMenu(*cell) : emit menuWanted(cell->item.index, event->globalPos());
}

void TabStrip::showGroupMenu(const Cell& label) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(label.accessibleName());
    for (int i = label.item.index; i < label.item.index + groupSize(label.item.index); ++i) {
        const TabLabel& tab = m_tabs[i].label;
        const QString text = tab.note.isEmpty() ? tab.title : tr("%1 (%2)").arg(tab.title, tab.note);
        menu->addAction(theme::icon(tab.icon), plainMenuText(text.left(80)), this, [this, i] { emit chosen(i); });
    }
    menu->popup(label.mapToGlobal(label.rect().bottomLeft()));
}

} // namespace ui::shell
