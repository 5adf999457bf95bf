// What is selected in the list of messages, which columns it has, and its menu.
#include "models/base/task.h"
#include "ui/messages/message_view.h"
#include "ui/widgets/column_menu.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QJsonArray>
#include <QMenu>
#include <algorithm>

namespace ui::messages {

namespace {
const QStringList& columnIds() {
    static const QStringList ids{QStringLiteral("offset"), QStringLiteral("partition"), QStringLiteral("time"), QStringLiteral("key"), QStringLiteral("value"), QStringLiteral("size"),
        QStringLiteral("date"), QStringLiteral("headers")};
    return ids;
}
} // namespace

bool MessageView::isSelected(int row) const {
    if (row < 0 || row >= m_window->rowCount())
        return false;
    return m_selected.contains(m_window->idAt(row));
}

QList<MessageView::Id> MessageView::selectedIds() const {
    QList<Id> ids(m_selected.begin(), m_selected.end());
    std::sort(ids.begin(), ids.end());
    return ids;
}

models::messages::ExportedTopic MessageView::topicAt(int source) const {
    models::messages::ExportedTopic topic{m_window->topics().value(source)};
    if (const auto decoding = m_sources.value(source).decoding)
        topic.decoders = {decoding->decoder(true), decoding->decoder(false)};
    return topic;
}

models::messages::RowSet MessageView::rows(bool selectedOnly) const {
    models::messages::RowSet set;
    for (int source = 0; source < m_window->topics().size(); ++source)
        set.topics.append(topicAt(source));
    if (set.topics.isEmpty())
        set.topics.append(topicAt(0));
    for (int row = 0; row < m_window->rowCount(); ++row)
        if (!selectedOnly || isSelected(row)) {
            set.records.append(m_window->row(row));
            set.sources.append(m_window->idAt(row).source);
        }
    return set;
}

void MessageView::selectAll() {
    for (int row = 0; row < m_window->rowCount(); ++row)
        m_selected.insert(m_window->idAt(row));
    viewport()->update();
    emit selectionChanged();
}

void MessageView::clearSelection() {
    m_selected.clear();
    m_anchor = {};
    viewport()->update();
    emit selectionChanged();
}

void MessageView::take(int row, SelectAction how) {
    if (row < 0 || row >= m_window->rowCount())
        return;
    const Id id = m_window->idAt(row);
    const bool one =
        how == SelectAction::Only &&
        (m_selected.isEmpty() || (m_selected.size() == 1 && isSelected(currentRow()))); // setCurrentRow paints both
    const int anchor = m_anchor.partition < 0 ? -1 : m_window->rowOf(m_anchor);
    if (how == SelectAction::Toggle) {
        if (!m_selected.remove(id))
            m_selected.insert(id);
        m_anchor = id;
    } else if (how == SelectAction::Range && anchor >= 0) {
        m_selected.clear();
        for (int at = std::min(anchor, row); at <= std::max(anchor, row); ++at)
            m_selected.insert(m_window->idAt(at));
    } else {
        m_selected = {id};
        m_anchor = id;
    }
    setCurrentRow(row);
    if (!one)
        viewport()->update();
    emit selectionChanged();
}

void MessageView::copySelected() {
    auto selected = rows(true);
    if (selected.records.isEmpty())
        return;
    for (const Id& id : std::as_const(m_selected)) {
        using Kind = models::messages::TransactionMark::Kind;
        using State = models::wire::TransactionState;
        const auto marks = m_sources.value(id.source).marks;
        const Kind kind = marks != nullptr ? marks->of({id.partition, id.offset}).kind : Kind::None;
        if (kind != Kind::None && id.source < selected.topics.size())
            selected.topics[id.source].transactions.insert({id.partition, id.offset},
                                                           kind == Kind::Aborted ? State::Aborted : State::Open);
    }
    QList<models::messages::Column> chosen;
    for (const int column : shownColumns())
        chosen.append(columnAt(column));
    models::task::run(
        this, [selected, chosen] { return models::messages::rowsAsText(selected, chosen); },
        [this, number = ++m_copies](const QString& text) {
            if (number == m_copies)
                QGuiApplication::clipboard()->setText(text);
        });
}

QStringList MessageView::titles() const {
    QStringList all{tr("Offset"),
                    tr("Partition"),
                    tr("Time"),
                    tr("Key"),
                    m_fields.isEmpty() ? tr("Value") : tr("Other fields"),
                    tr("Size"),
                    tr("Date and time"),
                    tr("Headers"),
                    tr("Topic")};
    for (const auto& field : m_fields)
        all.append(models::messages::fieldTitle(field));
    return all;
}

QList<int> MessageView::shownColumns() const {
    QList<int> order{kTopicColumn};
    for (const int column : kColumnOrder) {
        for (int field = kFirstFieldColumn; column == ValueColumn && field < columnCount(); ++field)
            order.append(field);
        order.append(column);
    }
    order.removeIf([this](int column) { return !isColumnShown(column); });
    return order;
}

models::messages::Column MessageView::columnAt(int column) const {
    using Kind = models::messages::Column::Kind;
    static constexpr Kind kKinds[] = {Kind::Offset, Kind::Partition, Kind::Time,    Kind::Field, Kind::Field,
                                      Kind::Size,   Kind::Time,      Kind::Headers, Kind::Topic};
    models::messages::Column made{column < kFirstFieldColumn ? kKinds[column] : Kind::Field, titles().value(column)};
    if (column >= kFirstFieldColumn)
        made.path = m_fields.value(column - kFirstFieldColumn);
    else if (made.kind == Kind::Field)
        made.path = QStringList{columnIds()[column]};
    if (column == ValueColumn)
        made.without = m_fields;
    if (isColumnMasked(column))
        made.title = tr("%1 (masked)").arg(made.title);
    return made;
}

QString MessageView::columnId(int column) const {
    return column >= kFirstFieldColumn ? m_fields.value(column - kFirstFieldColumn).join(u'.')
                                       : columnIds().value(column, QStringLiteral("topic"));
}

bool MessageView::isColumnMasked(int column) const {
    if (column != KeyColumn && column != ValueColumn && column < kFirstFieldColumn)
        return false;
    const QStringList path =
        column < kFirstFieldColumn ? QStringList{columnIds()[column]} : m_fields[column - kFirstFieldColumn];
    return std::ranges::any_of(m_sources, [&path](const Source& source) { return source.masked.covers(path); });
}

void MessageView::setSortMark(const QString& id, bool descending) {
    m_sortId = id;
    m_descending = descending;
    viewport()->update();
}

void MessageView::fillSortMenu(QMenu* menu) {
    for (const int column : shownColumns()) {
        auto* action = menu->addAction(titles()[column].replace(u'&', QStringLiteral("&&")), this,
                                       [this, column] { emit sortRequested(column); });
        action->setCheckable(true);
        action->setChecked(columnId(column) == m_sortId);
    }
}

bool MessageView::isColumnShown(int column) const {
    if (column < ColumnCount)
        return column >= 0 && m_shown[static_cast<std::size_t>(column)];
    return column == kTopicColumn ? m_window->topics().size() > 1 : column < columnCount();
}

void MessageView::setFieldColumns(const QList<models::messages::FieldPath>& fields) {
    if (m_fields != fields)
        m_measures.clear();
    const bool isAdded =
        !m_fields.isEmpty() && fields.size() == m_fields.size() + 1 && fields.first(m_fields.size()) == m_fields;
    if (std::exchange(m_fields, fields) != fields && m_column >= kFirstFieldColumn)
        m_column = -1;
    if (isAdded) // Otherwise it might lie beyond the edge, and nothing would seem to happen.
        setCurrentColumn(columnCount() - 1);
    viewport()->update();
}

void MessageView::setColumnShown(int column, bool shown) {
    if (!shown && std::count(m_shown.begin(), m_shown.end(), true) <= 1)
        return;
    m_shown[static_cast<std::size_t>(column)] = shown;
    viewport()->update();
    emit stateChanged();
}

void MessageView::showColumnChooser(const QPoint& at) {
    QMenu menu(this);
    QList<widgets::ColumnChoice> choices;
    const QStringList names = titles();
    for (const int column : kColumnOrder)
        choices.append({names[column], isColumnShown(column)});
    widgets::fillColumnMenu(
        &menu, choices, [this](int position, bool on) { setColumnShown(kColumnOrder[position], on); },
        [this] {
            m_shown = kShownAtFirst;
            viewport()->update();
            emit stateChanged();
        });
    auto offered = m_fields;
    for (const auto& field : std::as_const(m_knownFields))
        if (!offered.contains(field))
            offered.append(field);
    if (!offered.isEmpty())
        menu.addSeparator();
    for (const auto& field : std::as_const(offered)) {
        auto* action = menu.addAction(models::messages::fieldTitle(field).replace(u'&', QStringLiteral("&&")), this,
                                      [this, field] { emit fieldColumnToggled(field); });
        action->setCheckable(true);
        action->setChecked(m_fields.contains(field));
    }
    menu.exec(at);
}

QJsonObject MessageView::saveState() const {
    QJsonArray columns;
    for (int column = 0; column < ColumnCount; ++column)
        columns.append(QJsonObject{{QStringLiteral("id"), columnIds()[column]}, {QStringLiteral("hidden"), !isColumnShown(column)}});
    return {{QStringLiteral("version"), 1}, {QStringLiteral("columns"), columns}};
}

void MessageView::restoreState(const QJsonObject& state) {
    if (state.value(QStringLiteral("version")).toInt() != 1)
        return;
    auto shown = m_shown;
    for (const auto& value : state.value(QStringLiteral("columns")).toArray())
        if (const auto column = columnIds().indexOf(value.toObject().value(QStringLiteral("id")).toString()); column >= 0)
            shown[static_cast<std::size_t>(column)] = !value.toObject().value(QStringLiteral("hidden")).toBool();
    if (std::count(shown.begin(), shown.end(), true) > 0)
        m_shown = shown;
    viewport()->update();
}

void MessageView::contextMenuEvent(QContextMenuEvent* event) {
    if (event->reason() == QContextMenuEvent::Mouse && event->pos().y() < headHeight())
        return showColumnChooser(event->globalPos());
    QMenu menu(this);
    if (m_rowMenu)
        m_rowMenu(&menu);
    menu.addSeparator();
    menu.addAction(tr("Copy rows"), this, [this] { copySelected(); })->setEnabled(!m_selected.isEmpty());
    menu.addAction(tr("Select all loaded messages"), this, [this] { selectAll(); })
        ->setEnabled(m_window->rowCount() > 0);
    menu.addSeparator();
    fillSortMenu(menu.addMenu(tr("Sort by")));
    menu.addAction(tr("Columns…"), this, [this, at = event->globalPos()] { showColumnChooser(at); });
    const QPoint at =
        event->reason() == QContextMenuEvent::Keyboard && currentRow() >= 0
            ? viewport()->mapToGlobal(
                  cellRect(currentRow(), currentColumn() < 0 ? shownColumns().first() : m_column).bottomLeft())
            : event->globalPos();
    menu.exec(at);
}

} // namespace ui::messages
