#include "ui/shell/sidebar.h"

#include "ui/shell/pieces.h"
#include "ui/shell/saved_places.h"
#include "ui/shell/sidebar_rows.h"
#include "ui/shell/switcher_menu.h"
#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/card.h"
#include "ui/widgets/short_names.h"

#include <QListView>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QRegularExpression>
#include <QStyledItemDelegate>
#include <QVBoxLayout>

namespace ui::shell {

using namespace Qt::StringLiterals;

namespace {

constexpr int kEntryExtra = 2; ///< An entry is this much higher than a row of a table.
constexpr int kTopicLess = 2;
constexpr int kSectionGap = 10;
constexpr int kTopicIndent = 12;
constexpr int kTopicRowsMin = 3; ///< In a very low window, the list scrolls instead.
constexpr int kSavedRowsMax = 5;

int heightOfRow(const SidebarRow& row, const theme::Theme& t) {
    return t.rowHeight() + (row.isTopic || row.isHeading ? -kTopicLess : kEntryExtra) +
           (row.startsSection ? kSectionGap : 0);
}

/// The icon and the name, a stretch, and the note.
PieceLine lineOfRow(const SidebarRow& row, int width, const theme::Theme& t) {
    using theme::Face;
    const Piece name = Piece::text(row.text, row.current ? Face::Medium : Face::Text, row.current ? t.ink : t.ink2, 1);
    const bool isTrouble = row.tone != theme::Tone::Neutral;
    const Piece note = Piece::figure(row.note, isTrouble ? t.toneInk(row.tone) : t.ink3, row.isNoteDoubted);
    if (row.isHeading)
        return {{Piece::text(row.text, Face::Small, t.ink3, 1), Piece::stretch(), note}, 8};
    const Piece icon = row.isCluster ? Piece::mark(row.location.cluster, 15)
                                     : Piece::icon(row.icon, row.current ? t.accent : t.ink2, row.isTopic ? 12 : 15);
    PieceLine line{{icon, name, Piece::stretch(), note}, row.isTopic ? 7 : 8};
    // A note that does not fit shrinks to an icon, and trouble keeps its number. The tooltip has the words.
    if (line.width(t) > width - (row.isTopic ? kTopicIndent : 0) && !row.note.isEmpty()) {
        static const QRegularExpression number(u"\\d([\\d.,]*\\d)?"_s);
        line.pieces.last() = Piece::icon(isTrouble ? u"warning"_s : u"info"_s, note.color, 13);
        if (isTrouble)
            line.pieces.append(Piece::figure(number.match(row.note).captured(), note.color, row.isNoteDoubted));
    }
    return line;
}

/// Shortens the name in a row's `line` so that it can be told from those of the other rows.
void shortenName(PieceLine& line, int width, const QList<SidebarRow>& rows, const theme::Theme& t) {
    const int excess = line.width(t) - width;
    if (excess <= 0)
        return;
    QStringList names;
    for (const SidebarRow& row : rows)
        names.append(row.text);
    Piece& name = line.pieces[1];
    const QFont font = t.font(name.face);
    name.value = widgets::elidedApart(name.value, names, font, theme::textWidth(font, name.value) - excess);
}

/// The part of a row's `rect` in which a click opens what its note counts. It is empty if there is none.
QRect badgeRect(const SidebarRow& row, const QRect& rect, const QWidget* list) {
    constexpr qsizetype kPiecesBeforeNote = 3;
    if (row.counted.isEmpty())
        return {};
    const auto& t = theme::of(list);
    PieceLine note = lineOfRow(row, rect.width(), t);
    note.pieces.remove(0, kPiecesBeforeNote);
    const QRect box = rect.adjusted(0, row.startsSection ? kSectionGap : 0, 0, 0);
    return QStyle::alignedRect(list->layoutDirection(), Qt::AlignTrailing, {note.width(t), box.height()}, box);
}

/// A button as wide as the sidebar, which paints its action's icon, text and note.
class SidebarButton : public widgets::Button {
public:
    /// With `isField`, it looks like a search field and shows its key as the note.
    SidebarButton(QAction* action, bool isField, QWidget* parent)
        : Button(action, theme::ButtonKind::Quiet, parent)
        , m_isField(isField) {
        setAttribute(Qt::WA_Hover);
        setFocusPolicy(Qt::TabFocus);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        const auto followNote = [this, action] {
            if (action->isEnabled())
                setAccessibleDescription(action->data().toString());
            update();
        };
        connect(action, &QAction::changed, this, followNote);
        followNote();
    }
    QSize sizeHint() const override { return {100, theme::of(this).rowHeight() + kEntryExtra}; }
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent*) override {
        if (action() == nullptr)
            return;
        constexpr int kIcon = 15, kIconEnd = 23;
        const auto& t = theme::of(this);
        QPainter painter(this);
        if (m_isField)
            theme::drawBox(&painter, rect(), t.panel, underMouse() ? t.ink3 : t.line2);
        else if (underMouse() && isEnabled())
            theme::drawBox(&painter, rect(), theme::mix(t.ink, t.sunken, 0.05), {});
        const auto mirrored = [this](const QRect& part) { return QStyle::visualRect(layoutDirection(), rect(), part); };
        action()->icon().paint(&painter, mirrored({kIconEnd - kIcon, (height() - kIcon) / 2, kIcon, kIcon}));
        const QString key = action()->shortcut().toString(QKeySequence::NativeText).replace(u'+', u' ');
        PieceLine line{{Piece::text(text(), theme::Face::Text, isEnabled() ? t.ink2 : t.ink3, 1), Piece::stretch(),
                        m_isField ? Piece{Piece::Kind::KeyCap, key}
                                  : Piece::text(action()->data().toString(), theme::Face::Small, t.ink3)},
                       4,
                       m_isField ? 6 : 8};
        const QRect box = rect().adjusted(kIconEnd, 0, 0, 0);
        if (line.width(t) > box.width())
            line.pieces.removeLast();
        line.paint(&painter, mirrored(box), layoutDirection(), t);
        if (hasFocus())
            theme::drawFocusRing(&painter, rect(), t);
    }

private:
    bool m_isField;
};

/// Only trouble has a color.
theme::Tone troubleOf(const SidebarCluster& cluster) {
    return cluster.off || cluster.tone == theme::Tone::Good ? theme::Tone::Neutral : cluster.tone;
}

} // namespace

bool SidebarCluster::needsProductionNote() const {
    return production && !name.contains(u"production", Qt::CaseInsensitive);
}

QString SidebarCluster::nameWithRole() const {
    return needsProductionNote() ? Sidebar::tr("%1 · production").arg(name) : name;
}

class Sidebar::Model : public QAbstractListModel {
public:
    using QAbstractListModel::QAbstractListModel;
    int rowCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : static_cast<int>(m_rows.size()); }
    QVariant data(const QModelIndex& index, int role) const override {
        const SidebarRow& row = m_rows[index.row()];
        switch (role) {
        case Qt::DisplayRole: return row.text;
        case Qt::ToolTipRole:
            return row.tip.isEmpty() ? QVariant() : plainToolTip(row.tip);
        case Qt::AccessibleTextRole:
            return row.note.isEmpty() ? row.text : row.text + u", "_s + row.note;
        case Qt::AccessibleDescriptionRole: return row.tip;
        default: return {};
        }
    }
    void set(const QList<SidebarRow>& rows) {
        if (!std::ranges::equal(rows, m_rows, {}, &SidebarRow::location, &SidebarRow::location)) {
            beginResetModel();
            m_rows = rows;
            endResetModel();
            return;
        }
        for (int i = 0; i < rows.size(); ++i)
            if (std::exchange(m_rows[i], rows[i]) != rows[i])
                emit dataChanged(index(i), index(i));
    }
    [[nodiscard]] const QList<SidebarRow>& rows() const { return m_rows; }

private:
    QList<SidebarRow> m_rows;
};

class Sidebar::Delegate : public QStyledItemDelegate {
public:
    Delegate(Model* model, QListView* view)
        : QStyledItemDelegate(view)
        , m_model(model)
        , m_view(view) {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override {
        return {100, heightOfRow(m_model->rows()[index.row()], theme::of(m_view))};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const auto& t = theme::of(m_view);
        const SidebarRow& row = m_model->rows()[index.row()];
        const QRect box = option.rect.adjusted(0, row.startsSection ? kSectionGap : 0, 0, 0);
        painter->save();
        if (row.current)
            theme::drawBox(painter, box, t.select, {});
        else if (option.state & QStyle::State_MouseOver)
            theme::drawBox(painter, box, theme::mix(t.ink, t.sunken, 0.05), {});
        const QRect inner =
            QStyle::visualRect(option.direction, box, box.adjusted(row.isTopic ? kTopicIndent : 0, 0, 0, 0));
        if (const QRect badge = badgeRect(row, option.rect, m_view);
            option.state.testFlag(QStyle::State_MouseOver) &&
            badge.contains(m_view->viewport()->mapFromGlobal(QCursor::pos())))
            theme::drawBox(painter, badge, theme::mix(t.toneInk(row.tone), t.sunken, 0.14), {});
        PieceLine line = lineOfRow(row, box.width(), t);
        if (row.isTopic || row.isCluster)
            shortenName(line, inner.width(), m_model->rows(), t);
        line.paint(painter, inner, option.direction, t);
        if (m_view->hasFocus() && m_view->currentIndex() == index)
            theme::drawFocusRing(painter, box, t);
        painter->restore();
    }

private:
    Model* m_model;
    QListView* m_view;
};

/// The card with the current cluster's name and state. Its badge counts the problems of the other clusters.
class Sidebar::Switcher : public widgets::Button {
public:
    Switcher(QAction* action, QWidget* parent)
        : Button(action, theme::ButtonKind::Normal, parent) {
        setAttribute(Qt::WA_Hover);
        setFocusPolicy(Qt::TabFocus);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        setContextMenuPolicy(Qt::CustomContextMenu);
    }
    void set(const SidebarCluster& cluster, const ProblemBadge& elsewhere) {
        if (cluster == m_cluster && elsewhere == m_elsewhere)
            return;
        m_cluster = cluster;
        m_elsewhere = elsewhere;
        QString state = cluster.stateText.isEmpty() ? cluster.summary : cluster.stateText;
        if (elsewhere.count > 0)
            state = Sidebar::tr("%1; %Ln problem(s) in other clusters", nullptr, elsewhere.count).arg(state);
        setAccessibleDescription(Sidebar::tr("%1: %2").arg(cluster.name, state));
        setToolTip(plainToolTip(accessibleDescription()));
        update();
    }
    QSize sizeHint() const override { return {100, 2 * theme::of(this).rowHeight() - 4}; }
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent*) override {
        const auto& t = theme::of(this);
        QPainter painter(this);
        theme::drawBox(&painter, rect(), t.panel, underMouse() ? t.line2 : t.line, 7);
        const int half = (height() - 12) / 2;
        const Piece mark =
            m_cluster.key.isEmpty() ? Piece::icon(u"overview"_s, t.ink2, 12) : Piece::mark(m_cluster.key);
        const PieceLine name{{mark, Piece::text(m_cluster.name, theme::Face::Strong, t.ink, 1),
                              Piece::icon(m_cluster.lockIcon, t.ink2, 12), Piece::stretch(),
                              Piece::icon(u"switch"_s, t.ink2, 12)},
                             7,
                             9};
        name.paint(&painter, QRect(0, 7, width(), half), layoutDirection(), t);
        PieceLine state{{Piece::text(m_cluster.summary, theme::Face::Small, t.toneInk(troubleOf(m_cluster)), 1)}, 3, 9};
        if (state.width(t) > width() && troubleOf(m_cluster) != theme::Tone::Neutral)
            state.pieces.first().value = m_cluster.note;
        state.pieces << Piece::stretch() << m_elsewhere.piece(t, u"+"_s);
        state.paint(&painter, QRect(0, 6 + half, width(), half), layoutDirection(), t);
        if (hasFocus())
            theme::drawFocusRing(&painter, rect(), t, 7);
    }

private:
    SidebarCluster m_cluster;
    ProblemBadge m_elsewhere;
};

Sidebar::Sidebar(const PageRegistry& pages, WindowState& state, const QList<QAction*>& additions, QAction* find,
                 QWidget* parent)
    : QWidget(parent)
    , m_pages(pages)
    , m_topics(state)
    , m_additions(additions)
    , m_model(new Model(this)) {
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(8, 8, 9, 8);
    layout->setSpacing(0);
    m_switcher = new Switcher(widgets::localAction(this, tr("Switch cluster"), [this] { showSwitcher(); }), this);
    connect(m_switcher, &QWidget::customContextMenuRequested, this,
            [this](const QPoint& at) { showClusterMenu(m_here.cluster, m_switcher->mapToGlobal(at)); });
    layout->addWidget(m_switcher);
    layout->addSpacing(8);
    layout->addWidget(new SidebarButton(find, true, this));
    layout->addSpacing(8);

    m_list = new QListView(this);
    m_list->setModel(m_model);
    m_list->setItemDelegate(new Delegate(m_model, m_list));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setMouseTracking(true);
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_list->setContextMenuPolicy(Qt::CustomContextMenu);
    m_list->setAccessibleName(tr("Pages and topics"));
    m_list->viewport()->setAutoFillBackground(false);
    m_list->setTabKeyNavigation(false);
    m_list->installEventFilter(this);
    m_list->viewport()->installEventFilter(this);
    connect(m_list, &QWidget::customContextMenuRequested, this, &Sidebar::showRowMenu);
    layout->addWidget(m_list, 1);
    m_foot = new QVBoxLayout;
    layout->addLayout(m_foot);
    refresh();
}

QWidget* Sidebar::list() const { return m_list; }

const SidebarCluster* Sidebar::cluster(const QString& key) const {
    for (const auto& section : m_sections)
        for (const auto& one : section.clusters)
            if (one.key == key)
                return &one;
    return nullptr;
}

void Sidebar::setSections(const QList<SidebarSection>& sections) {
    m_sections = sections;
    refresh();
}

void Sidebar::setCurrent(const Location& place) {
    if (m_here.sameLocation(place))
        return;
    m_here = {place.cluster, place.kind, place.name, {}};
    const bool isAboutTopic = m_pages.familyOf(place.kind) == kTopicFamily || place.kind == u"send";
    if (isAboutTopic && hasTopic(place.name))
        m_topics.noteVisit(place.cluster, place.name);
    refresh();
    const auto current = std::ranges::find(m_model->rows(), true, &SidebarRow::current);
    if (current != m_model->rows().end())
        m_list->setCurrentIndex(m_model->index(static_cast<int>(current - m_model->rows().begin())));
}

bool Sidebar::hasTopic(const QString& topic) const {
    return !topic.isEmpty() && (!m_topicSource || m_topicSource(m_here.cluster, {topic}).contains(topic));
}

bool Sidebar::isPinned(const QString& topic) const {
    return m_topics.pinned(m_here.cluster).contains(topic);
}

void Sidebar::togglePin(const QString& topic) {
    m_topics.togglePin(m_here.cluster, topic);
    refresh();
    emit pinsChanged();
}

QStringList Sidebar::listedTopics() const {
    QStringList names;
    for (const SidebarRow& row : m_model->rows())
        if (row.isTopic)
            names.append(row.text);
    return names;
}

/// The height that the cluster's entries leave for topics and saved items.
int Sidebar::roomBeside(const SidebarCluster& cluster) const {
    const auto& t = theme::of(this);
    return m_list->height() - static_cast<int>(cluster.places.size()) * heightOfRow({}, t) - 2 * kSectionGap;
}

void Sidebar::setSaved(const QList<SidebarEntry>& entries) {
    if (std::exchange(m_saved, entries) != entries)
        refresh();
}

QList<SidebarCluster> Sidebar::allClusters() const {
    QList<SidebarCluster> all;
    for (const auto& section : m_sections)
        all += section.clusters;
    return all;
}

void Sidebar::refreshSwitcher() {
    const QList<SidebarCluster> all = allClusters();
    const bool showsAll = m_here.kind == kAllClusters;
    SidebarCluster shown;
    if (const SidebarCluster* current = cluster(m_here.cluster)) {
        shown = *current;
    } else {
        const auto connected = std::ranges::count(all, true, &SidebarCluster::isConnected);
        shown.name = showsAll ? tr("All clusters") : tr("No cluster");
        shown.summary = showsAll ? tr("%1 of %2 connected").arg(connected).arg(all.size()) : tr("Choose one");
    }
    if (all.isEmpty())
        shown.summary = tr("Add one to begin");
    m_switcher->set(shown, showsAll ? ProblemBadge() : ProblemBadge::of(problemsOf(all, m_here.cluster)));
}

void Sidebar::refresh() {
    refreshSwitcher();
    QList<SidebarRow> rows;
    if (const SidebarCluster* shown = cluster(m_here.cluster)) {
        const auto& t = theme::of(this);
        const int topicHeight = heightOfRow({.isTopic = true}, t);
        int room = roomBeside(*shown);
        const int savedRoom =
            room - kTopicRowsMin * topicHeight - heightOfRow({.startsSection = true, .isHeading = true}, t);
        const auto saved = savedRows(shown->key, m_saved, std::clamp(savedRoom / heightOfRow({}, t), 1, kSavedRowsMax));
        for (const SidebarRow& row : saved)
            room -= heightOfRow(row, t);
        const SidebarTopics topics{m_topics.pinned(shown->key), m_topics.recent(shown->key), m_topicSource,
                                   std::max(kTopicRowsMin, room / topicHeight)};
        rows = sidebarRows(*shown, m_pages, topics, m_here) + saved;
    } else if (m_here.kind == kAllClusters) {
        rows = allClustersRows(allClusters());
    }
    const Location before = m_model->rows().value(m_list->currentIndex().row()).location;
    m_model->set(rows);
    m_list->setFocusPolicy(rows.isEmpty() ? Qt::NoFocus : Qt::TabFocus);
    auto focused = std::ranges::find(rows, before, &SidebarRow::location);
    if (focused == rows.end())
        focused = std::ranges::find(rows, true, &SidebarRow::current);
    if (!m_list->currentIndex().isValid() && focused != rows.end())
        m_list->setCurrentIndex(m_model->index(static_cast<int>(focused - rows.begin())));
    fillFoot();
}

void Sidebar::fillFoot() {
    QList<QPointer<QAction>> actions;
    for (QAction* action : m_footSource ? m_footSource(m_here.cluster) : QList<QAction*>())
        actions.append(action);
    if (std::exchange(m_footActions, actions) == actions)
        return;
    while (const QLayoutItem* item = m_foot->takeAt(0)) {
        if (QWidget* widget = item->widget()) {
            widget->hide();
            widget->deleteLater(); // A click on it may have led here.
        }
        delete item;
    }
    if (actions.isEmpty())
        return;
    m_foot->addWidget(widgets::hairline(this));
    m_foot->addSpacing(6);
    QWidget* before = m_list;
    for (QAction* action : std::as_const(actions)) {
        auto* button = new SidebarButton(action, false, this);
        connect(button, &QAbstractButton::clicked, action, [button, action] {
            if (QMenu* menu = QMenu::menuInAction(action))
                menu->popup(button->mapToGlobal(QPoint(0, -menu->sizeHint().height() - 2)));
        });
        m_foot->addWidget(button);
        button->setVisible(action->isVisible());
        setTabOrder(std::exchange(before, button), button);
    }
}

void Sidebar::choose(const QModelIndex& index) {
    const SidebarRow row = m_model->rows().value(index.row()); // Going there replaces the rows.
    if (row.isCluster)
        emit clusterChosen(row.location.cluster);
    else if (!row.location.isEmpty())
        emit chosen(row.location);
}

bool Sidebar::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_list && event->type() == QEvent::Resize)
        refresh(); // The room for topics has changed.
    if (watched == m_list && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space) {
            choose(m_list->currentIndex());
            return true;
        }
    }
    // The first click may have replaced the row under the pointer, so a double click counts as one.
    if (watched == m_list->viewport() && event->type() == QEvent::MouseButtonDblClick)
        return true;
    if (watched == m_list->viewport() && event->type() == QEvent::MouseButtonPress) {
        const auto* mouse = static_cast<QMouseEvent*>(event);
        if (mouse->button() == Qt::LeftButton || mouse->button() == Qt::MiddleButton) {
            const QModelIndex index = m_list->indexAt(mouse->pos());
            const SidebarRow row = m_model->rows().value(index.row());
            if (badgeRect(row, m_list->visualRect(index), m_list).contains(mouse->pos()))
                emit chosen(row.counted);
            else
                choose(index);
            return true;
        }
    }
    if (watched == m_list->viewport() && event->type() == QEvent::MouseMove) // The pointer may have reached a badge.
        m_list->update(m_list->indexAt(static_cast<QMouseEvent*>(event)->pos()));
    return QWidget::eventFilter(watched, event);
}

QMenu* Sidebar::newMenu(const QString& name) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(name);
    return menu;
}

void Sidebar::showRowMenu(const QPoint& position) {
    const SidebarRow row = m_model->rows().value(m_list->indexAt(position).row());
    const QPoint globalPosition = m_list->viewport()->mapToGlobal(position);
    if (row.location.kind == kSaved && !row.isHeading) {
        QMenu* menu = newMenu(row.text);
        for (const auto& [text, verb] : {std::pair(tr("Rename…"), u"rename"_s), std::pair(tr("Delete…"), u"delete"_s),
                                         std::pair(tr("Export to a team's folder…"), u"export"_s)})
            menu->addAction(text, this, [this, place = Location{m_here.cluster, kSaved, row.text, {{u"do"_s, verb}}}] {
                emit chosen(place);
            });
        return menu->popup(globalPosition);
    }
    if (!row.isTopic)
        return showClusterMenu(row.isCluster ? row.location.cluster : m_here.cluster, globalPosition);
    QMenu* menu = newMenu(row.text);
    menu->addAction(isPinned(row.text) ? tr("Unpin") : tr("Pin"), this, [this, row] { togglePin(row.text); });
    for (const bool isButton : {false, true}) {
        menu->addSeparator();
        for (const PageSpec* spec : isButton ? m_pages.topicButtons() : m_pages.subTabsAt(row.location))
            menu->addAction(isButton ? spec->topicLink.text : spec->subTab.title, this,
                            [this, place = spec->placeFor(m_here.cluster, row.text)] { emit chosen(place); });
    }
    menu->popup(globalPosition);
}

void Sidebar::showClusterMenu(const QString& key, const QPoint& globalPosition) {
    if (cluster(key) == nullptr || !m_fillMenu)
        return;
    QMenu* menu = newMenu(cluster(key)->name);
    m_fillMenu(menu, key);
    menu->popup(globalPosition);
}

void Sidebar::showSwitcher() {
    auto* menu = new SwitcherMenu(this);
    menu->setAccessibleName(tr("Switch cluster"));
    if (const auto all = allClusters(); !all.isEmpty() && m_pages.find(kAllClusters) != nullptr) {
        QAction* action =
            menu->addRow(theme::icon(u"overview"_s), tr("All clusters"), {}, ProblemBadge::of(problemsOf(all)));
        connect(action, &QAction::triggered, this, [this] { emit chosen({{}, kAllClusters, {}, {}}); });
        if (m_here.kind == kAllClusters)
            menu->setActiveAction(action);
    }
    for (const auto& section : std::as_const(m_sections)) {
        menu->addSeparator();
        for (const auto& one : section.clusters) {
            QAction* action =
                menu->addRow(theme::clusterIcon(one.key), one.name, one.note, ProblemBadge::of(one.problems));
            connect(action, &QAction::triggered, this, [this, key = one.key] { emit clusterChosen(key); });
            if (one.key == m_here.cluster)
                menu->setActiveAction(action);
        }
    }
    menu->addSeparator();
    if (const SidebarCluster* shown = cluster(m_here.cluster); shown != nullptr && m_fillMenu)
        m_fillMenu(menu->addMenu(tr("Manage %1").arg(plainMenuText(shown->name))), m_here.cluster);
    menu->addActions(m_additions);
    menu->popup(m_switcher->mapToGlobal(QPoint(0, m_switcher->height() + 2)));
}

void Sidebar::paintEvent(QPaintEvent*) {
    const auto& t = theme::of(this);
    QPainter painter(this);
    painter.fillRect(rect(), t.sunken);
    painter.fillRect(QStyle::visualRect(layoutDirection(), rect(), QRect(width() - 1, 0, 1, height())), t.line);
}

} // namespace ui::shell
