#include "ui/backups/saved_topic_table.h"

#include "models/backup/point.h"
#include "models/base/format.h"
#include "models/base/snapshot_table_model.h"
#include "models/session/cluster_session.h"
#include "ui/theme/style.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/table_delegate.h"

#include <QKeyEvent>
#include <QMenu>
#include <QPointer>

namespace ui::backups {

using namespace Qt::StringLiterals;
using models::backup::ListedTopic;
using models::session::ClusterSession;

enum class Presence { Unknown, Absent, Exists, CreatedAgain };
enum SavedTopicColumn { TickColumn, NameColumn, MessagesColumn, SizeColumn, SavedColumn, NowColumn, TargetColumn };

struct SavedTopicRow {
    ListedTopic saved;
    Presence presence = Presence::Unknown;
    bool operator==(const SavedTopicRow&) const = default;
};

/// The ticks are kept beside the rows, because a long list takes its rows only a moment later.
class SavedTopicModel : public models::SnapshotTableModel<SavedTopicRow> {
    Q_DECLARE_TR_FUNCTIONS(SavedTopicTable)
public:
    SavedTopicModel(std::function<void()> changed, QObject* parent)
        : SnapshotTableModel({{.id = u"tick"_s, .title = u"\u2713"_s, .picture = true},
                              {u"topic"_s, tr("Topic")},
                              {u"messages"_s, tr("Messages"), true},
                              {u"bytes"_s, tr("Size"), true},
                              {u"saved"_s, tr("Saved")},
                              {u"now"_s, tr("On the cluster")},
                              {u"target"_s, tr("Restore as")}},
                             parent)
        , m_changed(std::move(changed)) {
        setCellFunction(cellOf);
    }

    void setPoint(const models::backup::ListedPoint& point) {
        m_point = point;
        m_savedNames.clear();
        for (const auto& topic : point.topics)
            m_savedNames.insert(topic.name);
        m_targets.removeIf([this](const auto& each) { return !m_savedNames.contains(each.key()); });
        refresh();
    }

    void setTarget(ClusterSession* session) {
        if (m_session)
            m_session->disconnect(this);
        m_session = session;
        m_knowsTopics = false;
        connect(session, &ClusterSession::topicsChanged, this, [this] { refresh(); });
        connect(session, &ClusterSession::stateChanged, this, [this] { refresh(); });
        refresh();
    }

    void setTicked(const QStringList& names, bool isTicked) {
        QSet<QString> chosen(m_targets.cbegin(), m_targets.cend());
        for (const auto& name : names) {
            if (!isTicked) {
                m_targets.remove(name);
            } else if (!m_targets.contains(name) && m_savedNames.contains(name)) {
                chosen.insert(m_targets[name] = freeName(name, chosen));
                m_typed.remove(name);
            }
        }
        announce();
    }

    void rename(const QString& name, const QString& target) {
        if (!m_targets.contains(name))
            return;
        m_targets.insert(name, target);
        m_typed.insert(name);
        announce();
    }

    [[nodiscard]] const QMap<QString, QString>& targets() const { return m_targets; }
    [[nodiscard]] bool isWrong(const QString& target) const {
        return !models::backup::isTopicName(target) || m_doubles.contains(target);
    }
    [[nodiscard]] QList<TickedTopic> ticked() const {
        QList<TickedTopic> all;
        for (const auto& topic : m_point.topics)
            if (const auto target = m_targets.constFind(topic.name); target != m_targets.cend())
                all.append({topic, *target, onCluster(*target) != nullptr});
        return all;
    }

    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override {
        if (index.column() == TickColumn && role == Qt::CheckStateRole)
            return m_targets.contains(keyAt(index.row())) ? Qt::Checked : Qt::Unchecked;
        if (index.column() == TargetColumn && role == Qt::DisplayRole)
            return m_targets.value(keyAt(index.row()));
        return SnapshotTableModel::data(index, role);
    }
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex& index) const override {
        return SnapshotTableModel::flags(index).setFlag(Qt::ItemIsEditable, index.column() == TargetColumn);
    }

protected:
    [[nodiscard]] QString keyOf(const SavedTopicRow& row) const override { return row.saved.name; }

private:
    static QString textOf(const SavedTopicRow& row, int column) {
        const ListedTopic& saved = row.saved;
        switch (column) {
        case NameColumn:
            return saved.name;
        case MessagesColumn:
            return (saved.isExact ? QString() : u"\u2264 "_s) + models::format::count(saved.messages);
        case SizeColumn:
            return models::format::bytes(saved.bytes);
        case SavedColumn:
            return saved.isDamaged ? tr("damaged") : saved.gaps.isEmpty() ? tr("complete") : tr("has gaps");
        case NowColumn:
            return row.presence == Presence::Absent         ? tr("not there")
                   : row.presence == Presence::Exists       ? tr("exists")
                   : row.presence == Presence::CreatedAgain ? tr("created again")
                                                            : tr("unknown");
        default:
            return {};
        }
    }

    static QVariant cellOf(const SavedTopicRow& row, int column, int role) {
        if ((role == models::SortRole || role == models::NumberRole) &&
            (column == MessagesColumn || column == SizeColumn))
            return static_cast<double>(column == SizeColumn ? row.saved.bytes : row.saved.messages);
        if (role == Qt::ToolTipRole && column == SavedColumn)
            return row.saved.gaps.join(u' ');
        return role == Qt::DisplayRole || role == models::SortRole ? textOf(row, column) : QVariant();
    }

    [[nodiscard]] const models::session::Topic* onCluster(const QString& name) const {
        return m_session && m_session->topics() ? m_session->topics()->find(name) : nullptr;
    }

    [[nodiscard]] Presence presenceOf(const ListedTopic& saved) const {
        if (!m_session || !m_session->topics() || m_session->state() != models::session::SessionState::Connected)
            return Presence::Unknown;
        const auto* topic = onCluster(saved.name);
        if (topic == nullptr)
            return m_session->hasLimitedAccess() ? Presence::Unknown : Presence::Absent;
        const bool isAtHome = m_session->brokers() && m_session->brokers()->clusterId == m_point.clusterId;
        return isAtHome && !saved.id.isEmpty() && !topic->id.isEmpty() && topic->id != saved.id ? Presence::CreatedAgain
                                                                                                : Presence::Exists;
    }

    [[nodiscard]] QString freeName(const QString& name, const QSet<QString>& chosen) const {
        constexpr qsizetype kTopicNameMax = 249;
        QString free = name;
        for (int i = 1;
             onCluster(free) != nullptr || chosen.contains(free) || (free != name && m_savedNames.contains(free));
             ++i) {
            const QString suffix = i == 1 ? u"-restored"_s : u"-restored-%1"_s.arg(i);
            free = name.left(kTopicNameMax - suffix.size()) + suffix;
        }
        return free;
    }

    void refresh() {
        QList<SavedTopicRow> all;
        for (const auto& topic : std::as_const(m_point.topics))
            all.append({topic, presenceOf(topic)});
        setRows(all);
        // A name is filled in only once for each cluster, so that an interrupted restore can be continued under it.
        QStringList untyped;
        if (const bool knows = m_session && m_session->topics(); !std::exchange(m_knowsTopics, knows) && knows)
            untyped = m_targets.keys();
        untyped.removeIf([this](const QString& name) { return m_typed.contains(name); });
        for (const auto& name : std::as_const(untyped))
            m_targets.remove(name);
        setTicked(untyped, true);
    }

    void announce() {
        QSet<QString> seen;
        m_doubles.clear();
        for (const auto& target : std::as_const(m_targets))
            (seen.contains(target) ? m_doubles : seen).insert(target);
        m_changed();
    }

    std::function<void()> m_changed;
    models::backup::ListedPoint m_point;
    QPointer<ClusterSession> m_session;
    bool m_knowsTopics = false;
    QMap<QString, QString> m_targets; ///< By the names of the ticked topics.
    QSet<QString> m_savedNames, m_typed, m_doubles;
};

namespace {

class SavedTopicDelegate : public widgets::TableDelegate {
public:
    SavedTopicDelegate(SavedTopicTable* table, SavedTopicModel* topics)
        : TableDelegate(table)
        , m_topics(topics) {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        TableDelegate::paint(painter, option, index);
        const theme::Theme& t = theme::of(option.widget);
        const bool isTicked = m_topics->targets().contains(index.data(models::KeyRole).toString());
        if (index.column() == TickColumn) {
            QStyleOptionButton box;
            box.rect = option.rect;
            box.state = QStyle::State_Enabled | (isTicked ? QStyle::State_On : QStyle::State_Off);
            option.widget->style()->drawPrimitive(QStyle::PE_IndicatorCheckBox, &box, painter, option.widget);
        } else if (index.column() == TargetColumn && isTicked) {
            theme::drawBox(painter, fieldIn(option), {}, m_topics->isWrong(index.data().toString()) ? t.bad : t.line2);
        }
    }

    QWidget* createEditor(QWidget* parent, const QStyleOptionViewItem&, const QModelIndex& index) const override {
        auto* field = new QLineEdit(index.data().toString(), parent);
        field->setAccessibleName(SavedTopicTable::tr("Restore %1 as").arg(index.data(models::KeyRole).toString()));
        widgets::setMono(field);
        field->selectAll();
        // The name changes with each key, so that the summary beside the table follows it.
        connect(field, &QLineEdit::textEdited, m_topics,
                [topics = m_topics, name = index.data(models::KeyRole).toString()](const QString& text) {
                    topics->rename(name, text.trimmed());
                });
        return field;
    }
    void setEditorData(QWidget*, const QModelIndex&) const override {}
    void setModelData(QWidget*, QAbstractItemModel*, const QModelIndex&) const override {}
    void updateEditorGeometry(QWidget* editor, const QStyleOptionViewItem& option, const QModelIndex&) const override {
        editor->setGeometry(fieldIn(option));
    }

private:
    static QRect fieldIn(const QStyleOptionViewItem& option) { return option.rect.adjusted(2, 1, -6, -2); }
    SavedTopicModel* m_topics;
};

} // namespace

SavedTopicTable::SavedTopicTable(QWidget* parent)
    : TableView(parent)
    , m_topics(new SavedTopicModel(
          [this] {
              viewport()->update();
              emit ticksChanged();
          },
          this)) {
    setAccessibleName(tr("Saved topics"));
    setAccessibleDescription(tr("Space ticks the selected topics, and Enter edits the name."));
    setItemDelegate(new SavedTopicDelegate(this, m_topics));
    setSource(m_topics);
    sortByColumn(NameColumn, Qt::AscendingOrder);
    setInitialWidths({{u"tick"_s, 40},
                      {u"topic"_s, 180},
                      {u"messages"_s, 104},
                      {u"bytes"_s, 88},
                      {u"saved"_s, 100},
                      {u"now"_s, 120},
                      {u"target"_s, 220}},
                     u"target"_s);
    setNarrow({{u"tick"_s, 40}, {u"topic"_s, 120}, {u"bytes"_s, 80}, {u"saved"_s, 88}, {u"target"_s, 150}},
              {u"bytes"_s, u"messages"_s, u"now"_s});
    setEmptyText(tr("No topic matches the filter."));
    setCellStyle([this](const QModelIndex& index) {
        const SavedTopicRow& row = m_topics->rowAt(index.row());
        widgets::CellStyle look{.face = theme::Face::Text};
        if (index.column() == NameColumn)
            look.face = theme::Face::Medium;
        else if (index.column() == TargetColumn)
            look.face = theme::Face::Mono;
        else if (index.column() == SavedColumn && (row.saved.isDamaged || !row.saved.gaps.isEmpty()))
            look.pill = row.saved.isDamaged ? theme::Tone::Bad : theme::Tone::Warn;
        else if (index.column() != MessagesColumn &&
                 (index.column() != NowColumn || row.presence == Presence::Exists || row.presence == Presence::Unknown))
            look.ink = theme::Ink::Secondary;
        return look;
    });
    setRowMenu([this](QMenu* menu, const QString& name) {
        menu->addAction(m_topics->targets().contains(name) ? tr("Untick") : tr("Tick"), this,
                        [this] { toggle(selectedKeys()); });
        menu->addAction(tr("Edit the name"), this, [this] { editName(currentIndex()); });
    });
    connect(this, &QAbstractItemView::clicked, this, [this](const QModelIndex& index) {
        if (index.column() == TickColumn)
            toggle({index.data(models::KeyRole).toString()});
        else if (index.column() == TargetColumn)
            editName(index);
    });
}

void SavedTopicTable::setPoint(const models::backup::ListedPoint& point) {
    m_topics->setPoint(point);
}

void SavedTopicTable::setTarget(ClusterSession* session) {
    m_topics->setTarget(session);
}

void SavedTopicTable::tickShown() {
    QStringList names;
    for (int row = 0; row < shownCount(); ++row)
        names.append(model()->index(row, 0).data(models::KeyRole).toString());
    m_topics->setTicked(names, true);
}

void SavedTopicTable::clearTicks() {
    m_topics->setTicked(m_topics->targets().keys(), false);
}

QList<TickedTopic> SavedTopicTable::ticked() const {
    return m_topics->ticked();
}

QString SavedTopicTable::problem() const {
    for (const auto& [name, target] : m_topics->targets().asKeyValueRange()) {
        if (!models::backup::isTopicName(target))
            return tr("Enter a valid name for %1: letters, digits, periods, underscores and hyphens.").arg(name);
        if (m_topics->isWrong(target))
            return tr("Two topics cannot both be restored as %1.").arg(target);
    }
    return {};
}

QStringList SavedTopicTable::currentGaps() const {
    const int row = m_topics->rowOfKey(currentKey());
    return row < 0 ? QStringList() : m_topics->rowAt(row).saved.gaps;
}

void SavedTopicTable::toggle(const QStringList& names) {
    const auto isTicked = [this](const QString& name) { return m_topics->targets().contains(name); };
    m_topics->setTicked(names, !std::ranges::all_of(names, isTicked));
}

void SavedTopicTable::editName(const QModelIndex& index) {
    if (!index.isValid())
        return;
    m_topics->setTicked({index.data(models::KeyRole).toString()}, true);
    const QModelIndex cell = index.siblingAtColumn(TargetColumn);
    setCurrentIndex(cell);
    if (state() != EditingState)
        edit(cell);
}

void SavedTopicTable::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    if (state() == EditingState) // The field passes on the keys that it does not use.
        event->accept();
    else if (key == Qt::Key_Space)
        toggle(selectedKeys());
    else if (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_F2)
        editName(currentIndex());
    else
        TableView::keyPressEvent(event);
}

void SavedTopicTable::mouseDoubleClickEvent(QMouseEvent* event) {
    if (const QModelIndex index = indexAt(event->pos()); index.isValid() && index.column() != TargetColumn)
        toggle({index.data(models::KeyRole).toString()});
}

} // namespace ui::backups
