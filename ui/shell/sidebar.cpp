#include "ui/shell/sidebar.h"

#include "ui/shell/pieces.h"
#include "ui/theme/icons.h"
#include "ui/theme/style.h"

#include <QListView>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QVBoxLayout>

namespace ui::shell {

using namespace Qt::StringLiterals;

namespace {

struct SidebarRow {
    enum class Kind { Heading, Page, Cluster };
    Kind kind = Kind::Heading;
    QString text = {};
    QString note = {};
    QString icon = {};
    Location location = {};
    QString tip = {};
    theme::Tone tone = theme::Tone::Neutral;
    bool current = false;
    bool atBottom = false; ///< This heading takes the spare height, which moves the rows below it to the bottom.
    bool operator==(const SidebarRow&) const = default;
};

QString sectionTitle(Section section) {
    switch (section) {
    case Section::Top:
        break;
    case Section::Data:
        return Sidebar::tr("Data");
    case Section::Pipelines:
        return Sidebar::tr("Pipelines");
    case Section::Cluster:
        return Sidebar::tr("Cluster");
    case Section::Lab:
        return Sidebar::tr("Lab");
    }
    return {};
}

/// Only trouble has a color.
theme::Tone troubleOf(const SidebarCluster& cluster) {
    return cluster.off || cluster.tone == theme::Tone::Good ? theme::Tone::Neutral : cluster.tone;
}

} // namespace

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
    Qt::ItemFlags flags(const QModelIndex& index) const override {
        const bool heading = !index.isValid() || m_rows[index.row()].kind == SidebarRow::Kind::Heading;
        return heading ? Qt::NoItemFlags : Qt::ItemIsEnabled | Qt::ItemIsSelectable;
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
        const SidebarRow& row = m_model->rows()[index.row()];
        int spare = row.atBottom ? m_view->height() : 0;
        for (qsizetype i = 0; spare > 0 && i < m_model->rows().size(); ++i)
            spare -= heightOf(m_model->rows()[i]);
        return {100, heightOf(row) + std::max(0, spare)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        using theme::Face;
        const auto& t = theme::of(m_view);
        const SidebarRow& row = m_model->rows()[index.row()];
        QRect box = option.rect;
        if (row.kind == SidebarRow::Kind::Heading) {
            box.setTop(box.bottom() - t.rowHeight() + 5);
            PieceLine{{Piece::text(row.text, Face::SmallStrong, t.ink3, 1)}}.paint(painter, box, option.direction, t);
            return;
        }
        painter->save();
        if (row.current)
            theme::drawBox(painter, box, t.select, {});
        else if (option.state & QStyle::State_MouseOver)
            theme::drawBox(painter, box, theme::mix(t.ink, t.sunken, 0.05), {});
        const Piece name =
            Piece::text(row.text, row.current ? Face::Medium : Face::Text, row.current ? t.ink : t.ink2, 1);
        const Piece note =
            Piece::text(row.note, Face::Small, row.tone == theme::Tone::Neutral ? t.ink3 : t.toneInk(row.tone), 2);
        PieceLine line{{Piece::icon(row.icon, row.current ? t.accent : t.ink2), name, Piece::stretch(), note}, 8};
        if (row.kind == SidebarRow::Kind::Cluster) {
            line = {{Piece::mark(row.location.cluster, 15), name, Piece::icon(row.icon, t.ink2, 12), Piece::stretch(),
                     note},
                    7};
        }
        // A count or a warning that does not fit shrinks to an icon. The tooltip has the words.
        if (line.width(t) > box.width()) {
            const QString neutral = row.kind == SidebarRow::Kind::Page && !row.note.isEmpty() ? u"info"_s : QString();
            line.pieces.last() = Piece::icon(row.tone == theme::Tone::Neutral ? neutral : u"warning"_s, note.color, 13);
        }
        line.paint(painter, box, option.direction, t);
        if (m_view->hasFocus() && m_view->currentIndex() == index)
            theme::drawFocusRing(painter, box, t);
        painter->restore();
    }

private:
    /// In a low window the rows move closer together, so that the other clusters stay in view.
    [[nodiscard]] int heightOf(const SidebarRow& row) const {
        const int usual = theme::of(m_view).rowHeight();
        const auto& rows = m_model->rows();
        const auto headings = static_cast<int>(std::ranges::count(rows, SidebarRow::Kind::Heading, &SidebarRow::kind));
        const int missing = static_cast<int>(rows.size()) * usual + headings * kHeadingSpace - m_view->height();
        // A heading gives twice as much as another row.
        const int shares = static_cast<int>(rows.size()) + headings;
        const int cut = std::clamp((missing + shares - 1) / shares, 0, kRowCutMax);
        return row.kind == SidebarRow::Kind::Heading ? usual + kHeadingSpace - 2 * cut : usual - cut;
    }
    static constexpr int kHeadingSpace = 4, kRowCutMax = 4;
    Model* m_model;
    QListView* m_view;
};

/// The card with the current cluster's name and state.
class Sidebar::Switcher : public widgets::Button {
public:
    Switcher(QAction* action, QWidget* parent)
        : Button(action, theme::ButtonKind::Normal, parent) {
        setAttribute(Qt::WA_Hover);
        setFocusPolicy(Qt::TabFocus);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        setContextMenuPolicy(Qt::CustomContextMenu);
    }
    void set(const SidebarCluster& cluster) {
        if (std::exchange(m_cluster, cluster) == cluster)
            return;
        const QString state = cluster.stateText.isEmpty() ? cluster.summary : cluster.stateText;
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
        const PieceLine name{{Piece::mark(m_cluster.key), Piece::text(m_cluster.name, theme::Face::Strong, t.ink, 1),
                              Piece::icon(m_cluster.lockIcon, t.ink2, 12), Piece::stretch(),
                              Piece::icon(u"switch"_s, t.ink2, 12)},
                             7,
                             9};
        name.paint(&painter, QRect(0, 7, width(), half), layoutDirection(), t);
        PieceLine state{{Piece::text(m_cluster.summary, theme::Face::Small, t.toneInk(troubleOf(m_cluster)), 1)}, 0, 9};
        if (state.width(t) > width() && troubleOf(m_cluster) != theme::Tone::Neutral)
            state.pieces.first().value = m_cluster.note;
        state.paint(&painter, QRect(0, 6 + half, width(), half), layoutDirection(), t);
        if (hasFocus())
            theme::drawFocusRing(&painter, rect(), t, 7);
    }

private:
    SidebarCluster m_cluster;
};

Sidebar::Sidebar(const QList<QAction*>& additions, QWidget* parent)
    : QWidget(parent)
    , m_additions(additions)
    , m_model(new Model(this)) {
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(8, 8, 9, 8);
    layout->setSpacing(0);
    m_switcher = new Switcher(widgets::localAction(this, tr("Switch cluster"), [this] { showSwitcher(); }), this);
    connect(m_switcher, &QWidget::customContextMenuRequested, this,
            [this](const QPoint& at) { showClusterMenu(m_cluster, m_switcher->mapToGlobal(at)); });
    layout->addWidget(m_switcher);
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
    m_list->setAccessibleName(tr("Clusters"));
    m_list->viewport()->setAutoFillBackground(false);
    m_list->setTabKeyNavigation(false);
    m_list->installEventFilter(this);
    m_list->viewport()->installEventFilter(this);
    connect(m_list, &QWidget::customContextMenuRequested, this, [this](const QPoint& at) {
        const SidebarRow row = m_model->rows().value(m_list->indexAt(at).row());
        showClusterMenu(row.location.cluster, m_list->viewport()->mapToGlobal(at));
    });
    layout->addWidget(m_list, 1);

    auto* addAction = new QAction(tr("Add cluster"), this);
    const auto plus = [addAction](const theme::Theme& t, bool) {
        return PieceLine{{Piece::icon(u"plus"_s, t.ink2), Piece::text(addAction->text(), theme::Face::Text, t.ink2, 1)},
                         7};
    };
    auto* add = new FlatButton(addAction, plus, this);
    add->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    add->setMinimumHeight(26);
    connect(addAction, &QAction::triggered, this, [this, add] {
        QMenu* menu = newMenu(add->text());
        menu->addActions(m_additions);
        menu->popup(add->mapToGlobal(QPoint(0, -menu->sizeHint().height() - 2)));
    });
    layout->addWidget(add);
    fill();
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
    fill();
}

void Sidebar::setCurrent(const QString& cluster, const QString& kind) {
    m_cluster = cluster;
    m_kind = kind;
    fill();
    const auto current = std::ranges::find(m_model->rows(), true, &SidebarRow::current);
    if (current != m_model->rows().end())
        m_list->setCurrentIndex(m_model->index(static_cast<int>(current - m_model->rows().begin())));
}

void Sidebar::fill() {
    using Kind = SidebarRow::Kind;
    QList<SidebarRow> rows, others;
    const SidebarCluster* shown = cluster(m_cluster);
    Section section = Section::Top;
    for (const auto& place : shown != nullptr ? shown->places : QList<SidebarEntry>()) {
        if (std::exchange(section, place.section) != place.section)
            rows.append({Kind::Heading, sectionTitle(section)});
        const bool countsFaults = place.section == Section::Lab && !place.count.isEmpty();
        rows.append({.kind = Kind::Page,
                     .text = place.title,
                     .note = place.count,
                     .icon = place.icon,
                     .location = place.location,
                     .tip = place.count,
                     .tone = countsFaults ? theme::Tone::Warn : theme::Tone::Neutral,
                     .current = place.location.kind == m_kind});
    }
    for (const auto& group : std::as_const(m_sections))
        for (const auto& one : group.clusters)
            if (one.key != m_cluster)
                others.append({Kind::Cluster,
                               one.name,
                               one.note,
                               one.lockIcon,
                               {one.key, {}, {}, {}},
                               one.stateText.isEmpty() ? one.name : tr("%1: %2").arg(one.name, one.stateText),
                               troubleOf(one)});
    std::ranges::stable_partition(others,
                                  [this](const SidebarRow& row) { return cluster(row.location.cluster)->production; });
    if (!others.isEmpty())
        rows.append({.text = shown != nullptr ? tr("Other clusters") : tr("Clusters"), .atBottom = shown != nullptr});
    rows += others;

    SidebarCluster none;
    none.name = tr("No cluster");
    none.summary = others.isEmpty() ? tr("Add one to begin") : tr("Choose one");
    m_switcher->set(shown != nullptr ? *shown : none);
    const Location before = m_model->rows().value(m_list->currentIndex().row()).location;
    m_model->set(rows);
    m_list->setFocusPolicy(rows.isEmpty() ? Qt::NoFocus : Qt::TabFocus);
    for (int i = 0; i < rows.size() && !m_list->currentIndex().isValid(); ++i)
        if (rows[i].kind != Kind::Heading && (rows[i].current || rows[i].location == before))
            m_list->setCurrentIndex(m_model->index(i));
}

void Sidebar::choose(const QModelIndex& index) {
    const SidebarRow row = m_model->rows().value(index.row()); // Going there replaces the rows.
    if (row.kind == SidebarRow::Kind::Page)
        emit chosen(row.location);
    else if (row.kind == SidebarRow::Kind::Cluster)
        emit clusterChosen(row.location.cluster);
}

bool Sidebar::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_list && event->type() == QEvent::Resize)
        m_list->doItemsLayout(); // The spare height has changed.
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
            choose(m_list->indexAt(mouse->pos()));
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

QMenu* Sidebar::newMenu(const QString& name) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(name);
    return menu;
}

void Sidebar::showClusterMenu(const QString& key, const QPoint& globalPosition) {
    if (cluster(key) == nullptr || !m_fillMenu)
        return;
    QMenu* menu = newMenu(cluster(key)->name);
    m_fillMenu(menu, key);
    menu->popup(globalPosition);
}

void Sidebar::showSwitcher() {
    QMenu* menu = newMenu(tr("Switch cluster"));
    for (const auto& section : std::as_const(m_sections)) {
        menu->addSeparator();
        for (const auto& one : section.clusters) {
            const QString text = plainMenuText(one.name) + u'\t' + one.note;
            QAction* action = menu->addAction(theme::clusterIcon(one.key), text, this,
                                              [this, key = one.key] { emit clusterChosen(key); });
            if (one.key == m_cluster)
                menu->setActiveAction(action);
        }
    }
    menu->addSeparator();
    if (const SidebarCluster* shown = cluster(m_cluster); shown != nullptr && m_fillMenu)
        m_fillMenu(menu->addMenu(tr("Manage %1").arg(plainMenuText(shown->name))), m_cluster);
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
