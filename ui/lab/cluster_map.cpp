#include "ui/lab/cluster_map.h"

#include "models/base/format.h"
#include "ui/lab/rows.h"
#include "ui/shell/pieces.h"
#include "ui/theme/icons.h"
#include "ui/theme/keyboard_use.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/accessible.h"

#include <QHelpEvent>
#include <QMenu>
#include <QPainter>
#include <QToolTip>

namespace ui::lab {

using namespace Qt::StringLiterals;

namespace {

bool hasFault(const MapItem& item) {
    return item.tone == theme::Tone::Warn || item.tone == theme::Tone::Bad;
}

QString sentenceOf(const MapItem& item) {
    return (QStringList{item.title} + item.lines).join(u", "_s);
}

QRect labelBoxOf(const MapItem& link, const theme::Theme& t, const QRect& within) {
    const QFont font = t.font(theme::Face::SmallMedium);
    QRect box(0, 0, std::min(200, theme::textWidth(font, link.label) + (link.betweenBrokers ? 14 : 32)),
              QFontMetrics(font).height() + 6);
    box.moveCenter(link.path.pointAtPercent(link.betweenBrokers ? 0.5 : 0.36).toPoint());
    box.moveLeft(std::clamp(box.left(), 4, std::max(4, within.width() - box.width() - 4)));
    return box;
}

} // namespace

ClusterMap::ClusterMap(QWidget* parent)
    : QWidget(parent) {
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setLayoutDirection(Qt::LeftToRight);
    setAccessibleName(tr("Map of brokers and clients"));
    widgets::setAccessibleRole(this, QAccessible::Chart);
}

void ClusterMap::setInput(MapInput input) {
    m_input = std::move(input);
    layOut();
}

void ClusterMap::layOut() {
    m_items = layOutMap(m_input, size(), theme::of(this));
    if (m_current.isEmpty()) {
        QStringList sentences;
        for (const auto& item : std::as_const(m_items))
            if (item.kind != MapItem::Kind::Link)
                sentences.append(sentenceOf(item));
        setAccessibleDescription(sentences.join(u". "_s));
    }
    update();
}

void ClusterMap::resizeEvent(QResizeEvent*) {
    layOut();
}

const MapItem* ClusterMap::current() const {
    const auto found = std::ranges::find(m_items, m_current, &MapItem::key);
    return found != m_items.end() ? &*found : m_items.isEmpty() ? nullptr : &m_items.first();
}

void ClusterMap::setCurrent(const MapItem& item) {
    m_current = item.key;
    setAccessibleDescription(tr("%1. Enter adds a fault here.").arg(sentenceOf(item)));
    update();
}

const MapItem* ClusterMap::itemAt(const QPoint& position) const {
    for (const auto& item : m_items)
        if (item.box.contains(position) ||
            (!item.label.isEmpty() && labelBoxOf(item, theme::of(this), rect()).contains(position)))
            return &item;
    for (const int reach : {4, 14}) { // Where links cross, the nearest wins.
        QPainterPathStroker stroker;
        stroker.setWidth(reach);
        for (const auto& item : m_items)
            if (item.kind == MapItem::Kind::Link && stroker.createStroke(item.path).contains(position))
                return &item;
    }
    return nullptr;
}

void ClusterMap::setHovered(const QString& key) {
    if (std::exchange(m_hovered, key) == key)
        return;
    setCursor(key.isEmpty() ? Qt::ArrowCursor : Qt::PointingHandCursor);
    update();
}

bool ClusterMap::event(QEvent* event) {
    if (event->type() == QEvent::Leave) {
        setHovered({});
    } else if (event->type() == QEvent::FocusIn) {
        const auto reason = static_cast<QFocusEvent*>(event)->reason();
        m_showsFocus = reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason ||
                       (m_showsFocus && reason != Qt::MouseFocusReason);
    } else if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        const MapItem* item = itemAt(help->pos());
        QToolTip::showText(help->globalPos(), item != nullptr ? shell::plainToolTip(sentenceOf(*item)) : QString(),
                           this);
        return true;
    }
    return QWidget::event(event);
}

void ClusterMap::mouseMoveEvent(QMouseEvent* event) {
    const MapItem* item = itemAt(event->pos());
    setHovered(item != nullptr ? item->key : QString());
}

void ClusterMap::mouseReleaseEvent(QMouseEvent* event) {
    if (const MapItem* item = itemAt(event->pos()); item != nullptr && event->button() == Qt::LeftButton) {
        m_showsFocus = false;
        setCurrent(*item);
        activate(MapItem(*item));
    }
}

void ClusterMap::activate(const MapItem& item) {
    if (item.kind != MapItem::Kind::MoreClients) {
        emit faultWanted(item.target);
        return;
    }
    auto* menu = makeMenu(item.title, this);
    for (const auto& client : item.clients) {
        const bool isShared = std::ranges::count(m_input.clients, client.name, &models::lab::Client::name) > 1;
        const FaultTarget target{.client = client.name, .pid = isShared ? client.pid : -1};
        const QString text =
            isShared ? tr("%1, process %2").arg(client.name, QString::number(client.pid)) : client.name;
        menu->addAction(shell::plainMenuText(text.left(80)), this, [this, target] { emit faultWanted(target); });
    }
    menu->popup(mapToGlobal(item.box.bottomLeft()));
}

void ClusterMap::keyPressEvent(QKeyEvent* event) {
    const MapItem* from = current();
    const int key = event->key();
    if (from == nullptr || (event->modifiers() & ~Qt::KeypadModifier) != Qt::NoModifier)
        return QWidget::keyPressEvent(event);
    if (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space)
        return activate(MapItem(*from));
    if (key < Qt::Key_Left || key > Qt::Key_Down)
        return QWidget::keyPressEvent(event);
    // The rows are the clients, their links, the brokers, and the links between brokers.
    const auto rowOf = [](const MapItem& item) {
        if (item.kind == MapItem::Kind::Link)
            return item.betweenBrokers ? 3 : 1;
        return item.kind == MapItem::Kind::Broker ? 2 : 0;
    };
    const auto xOf = [](const MapItem& item) {
        return item.kind == MapItem::Kind::Link ? item.path.pointAtPercent(0.5).x() : item.box.center().x();
    };
    const int step = key == Qt::Key_Left || key == Qt::Key_Up ? -1 : 1;
    const MapItem* next = nullptr;
    if (key == Qt::Key_Left || key == Qt::Key_Right) {
        const qsizetype index = from - m_items.constData() + step;
        if (index >= 0 && index < m_items.size() && rowOf(m_items.at(index)) == rowOf(*from))
            next = &m_items.at(index);
    } else {
        const auto distance = [&](const MapItem& item) {
            return std::pair((rowOf(item) - rowOf(*from)) * step, std::abs(xOf(item) - xOf(*from)));
        };
        for (const auto& item : std::as_const(m_items))
            if (distance(item).first > 0 && (next == nullptr || distance(item) < distance(*next)))
                next = &item;
    }
    setCurrent(std::exchange(m_showsFocus, true) && next != nullptr ? *next : *from);
}

void ClusterMap::contextMenuEvent(QContextMenuEvent* event) {
    const MapItem* item = event->reason() == QContextMenuEvent::Mouse ? itemAt(event->pos()) : current();
    if (item == nullptr)
        return;
    auto* menu = makeMenu(item->title, this);
    menu->addAction(tr("Add a fault here…"), this, [this, item = *item] { activate(item); });
    for (const auto& client : item->clients.mid(0, 20))
        menu->addAction(shell::plainMenuText(tr("Show the traffic of %1").arg(client.name.left(80))), this,
                        [this, client] { emit trafficWanted(client.key, client.name); });
    menu->popup(event->globalPos());
}

void ClusterMap::paintLink(QPainter& painter, const MapItem& link) const {
    const auto& t = theme::of(this);
    if (theme::showsFocus(this) && &link == current())
        painter.strokePath(link.path, QPen(theme::mix(t.accent, t.panel, 0.45), 7, Qt::SolidLine, Qt::FlatCap));
    QPen pen(theme::mix(t.line2, t.panel, 0.6), link.betweenBrokers ? 1.5 : 1);
    if (link.tone != theme::Tone::Neutral)
        pen = QPen(t.toneInk(link.tone), link.betweenBrokers ? 2 : 1.6);
    if (link.key == m_hovered)
        pen = QPen(link.tone == theme::Tone::Neutral ? t.ink : pen.color(), 3);
    pen.setCapStyle(Qt::FlatCap);
    if (link.tone == theme::Tone::Bad)
        pen.setDashPattern({2.5, 2});
    painter.strokePath(link.path, pen);
}

void ClusterMap::paintNode(QPainter& painter, const MapItem& node) const {
    const auto& t = theme::of(this);
    const bool isBroker = node.kind == MapItem::Kind::Broker;
    const QColor fill = hasFault(node) ? t.toneBg(node.tone) : t.raised;
    theme::drawBox(&painter, node.box, node.key == m_hovered ? theme::mix(t.ink, fill, 0.05) : fill,
                   hasFault(node) ? t.toneInk(node.tone) : t.line2, 7);
    if (hasFocus() && m_showsFocus && &node == current())
        theme::drawFocusRing(&painter, node.box, t, 7);
    const QFont strong = t.font(theme::Face::Strong), small = t.font(theme::Face::Small);
    const QFont mono = t.font(theme::Face::MonoSmall);
    const int inset = node.box.width() < 90 ? 5 : 9, pitch = qRound(16 * t.textScale);
    QRect line(node.box.left() + inset, node.box.top() + 5, node.box.width() - 2 * inset, qRound(20 * t.textScale));
    const auto write = [&painter](const QFont& font, const QColor& ink, const QRect& box, const QString& text) {
        painter.setPen(ink);
        theme::drawLine(&painter, font, box, Qt::AlignLeft | Qt::AlignVCenter,
                        theme::elided(font, models::format::inOrder(text), Qt::ElideRight, box.width()));
    };
    const int titleWidth = theme::textWidth(strong, node.title);
    const bool isShort = isBroker && titleWidth > line.width();
    const int indent = isShort || titleWidth + 21 <= line.width() ? 21 : 0;
    if (indent > 0)
        theme::drawIcon(&painter, QRect(line.left(), line.center().y() - 7, 15, 15),
                        isBroker ? u"brokers"_s : u"client"_s, t.ink2);
    write(strong, t.ink, line.adjusted(indent, 0, 0, 0),
          isShort ? QString::number(node.target.brokers.first()) : node.title);
    if (const int corner = theme::textWidth(mono, node.corner); titleWidth + indent + corner + 6 <= line.width())
        write(mono, t.ink2, line.adjusted(line.width() - corner, 0, 2, 0), node.corner);
    line = {line.left(), line.bottom(), line.width(), pitch};
    if (isBroker) {
        write(small, t.ink2, line, node.lines.first());
        write(small, t.colour(inkOf(node.tone)), line.translated(0, pitch), node.lines.last());
    } else if (!node.lines.isEmpty()) {
        const QString all = node.lines.join(u", "_s);
        write(small, t.ink2, line, theme::textWidth(small, all) <= line.width() ? all : node.lines.last());
    }
}

void ClusterMap::paintEvent(QPaintEvent*) {
    const auto& t = theme::of(this);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setLayoutDirection(Qt::LeftToRight);
    const QFont small = t.font(theme::Face::Small), medium = t.font(theme::Face::SmallMedium);
    if (m_input.clients.isEmpty()) {
        const QString text = !m_input.clientsKnown       ? tr("The clients are not known yet.")
                             : m_input.unheard.isEmpty() ? tr("Your clients appear here when they connect.")
                                                         : tr("No client is connected to the brokers that answer.");
        painter.setPen(t.ink2);
        painter.setFont(t.font(theme::Face::Text));
        painter.drawText(QRect(16, 11, width() - 32, 70), Qt::AlignCenter | Qt::TextWordWrap, text);
    }
    for (const bool faulted : {false, true})
        for (const auto& item : std::as_const(m_items))
            if (item.kind == MapItem::Kind::Link && hasFault(item) == faulted)
                paintLink(painter, item);
    QList<QRect> taken;
    for (const auto& item : std::as_const(m_items)) {
        if (item.kind != MapItem::Kind::Link) {
            paintNode(painter, item);
            continue;
        }
        if (item.label.isEmpty())
            continue;
        QRect box = labelBoxOf(item, t, rect());
        if (!hasFault(item)) {
            painter.setPen(t.ink2);
            theme::drawLine(&painter, small, box.translated(0, -10), Qt::AlignCenter, item.label);
            continue;
        }
        const auto isTaken = [&] {
            return std::ranges::any_of(taken, [&box](const QRect& other) { return other.intersects(box); });
        };
        if (isTaken() && !item.betweenBrokers)
            box.translate(0, box.height() + 2);
        if (isTaken())
            continue;
        taken.append(box);
        theme::drawBox(&painter, box, t.toneBg(item.tone), t.highContrast ? t.toneInk(item.tone) : QColor(),
                       box.height() / 2.0);
        if (!item.betweenBrokers) {
            theme::drawIcon(&painter, QRect(box.left() + 7, box.center().y() - 5, 12, 12), u"bolt"_s,
                            t.toneInk(item.tone));
            box.adjust(16, 0, 0, 0);
        }
        painter.setPen(t.toneInk(item.tone));
        theme::drawLine(&painter, medium, box, Qt::AlignCenter,
                        theme::elided(medium, item.label, Qt::ElideRight, box.width() - 12));
    }
}

} // namespace ui::lab
