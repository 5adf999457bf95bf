#include "ui/backups/copies_card.h"

#include "models/audit/entry_text.h"
#include "models/backup/backup_queries.h"
#include "models/base/future_then.h"
#include "models/changes/change_service.h"
#include "ui/changes/operation_form.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/plain_table_view.h"

#include <QMenu>

namespace ui::backups {

using namespace Qt::StringLiterals;
using models::audit::AuditEntry;

namespace {

constexpr qsizetype kCopiesInViewMax = 2;

models::PlainTable emptyCopiesOfChanges() {
    return {{{u"change"_s, CopiesCard::tr("Change")},
             {u"kept"_s, CopiesCard::tr("Kept")},
             {u"state"_s, CopiesCard::tr("State")},
             {u"messages"_s, CopiesCard::tr("Messages"), true},
             {u"bytes"_s, CopiesCard::tr("Size"), true},
             {u"expires"_s, CopiesCard::tr("Expires")}}};
}

} // namespace

models::PlainCell cellIn(const models::PlainTable& table, const models::PlainRow& row, QStringView column) {
    return row.cells.value(std::ranges::find(table.columns, column, &models::Column::id) - table.columns.begin());
}

CopiesCard::CopiesCard(shell::PageContext& context, changes::ChangeFlow* flow, models::audit::AuditLog* audit,
                       QWidget* parent)
    : Card(tr("Kept copies"), tr("of deleted messages"), parent)
    , m_flow(flow)
    , m_audit(audit)
    , m_table(new widgets::PlainTableView(tr("Kept copies"), emptyCopiesOfChanges(),
                                          {{u"change"_s, 200},
                                           {u"kept"_s, 130},
                                           {u"state"_s, 150},
                                           {u"messages"_s, 110},
                                           {u"bytes"_s, 90},
                                           {u"expires"_s, 130}},
                                          u"change"_s, this)) {
    const auto add = [&](const QString& id, const QString& text, const QString& explanation,
                         const std::function<void()>& run, shell::Safety safety = shell::Safety::Harmless) {
        return context.actions().add({.id = u"backups."_s + id,
                                      .text = text,
                                      .context = u"backups"_s,
                                      .safety = safety,
                                      .explanation = explanation,
                                      .run = run},
                                     parent);
    };
    m_restore = add(
        u"restore-copy"_s, tr("Restore copy\u2026"), tr("Undo the change that made the selected copy"),
        [this] { restore(); }, shell::Safety::Changes);
    m_browse = add(u"browse-copy"_s, tr("Show its topics"), tr("Restore a part of the copy, or use other names"),
                   [this] { emit browseRequested(m_table->currentKey()); });
    m_open =
        add(u"open-copy"_s, tr("Open copy\u2026"), tr("Start a local cluster with the content of a backup"), [this] {
            models::operations::Arguments initial;
            initial.add(u"place"_s, m_table->currentKey());
            changes::openOperationForm(u"backup open"_s, initial, m_flow, this);
        });
    m_delete = add(u"delete-copy"_s, tr("Delete copy"), tr("Delete the selected copy before it expires"),
                   [this] { m_flow->start(models::backup::deletionOfCopy(m_table->currentKey())); });
    for (auto* action : {m_delete, m_browse, m_restore})
        head()->addWidget(
            (new widgets::Button(action, action == m_restore ? theme::ButtonKind::Normal : theme::ButtonKind::Quiet,
                                 this))
                ->small());
    fill(m_table);
    keepNoteInHead();
    body()->setSpacing(2);
    m_table->sortByColumn(1, Qt::DescendingOrder);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setRowMenu(
        [this](QMenu* menu, const QString&) { menu->addActions({m_restore, m_browse, m_open, m_delete}); });
    connect(m_table, &widgets::TableView::rowActivated, m_restore, &QAction::trigger);
    connect(m_table, &widgets::TableView::currentKeyChanged, this, &CopiesCard::updateActions);
    if (audit != nullptr)
        connect(audit, &models::audit::AuditLog::changed, this, &CopiesCard::readEntries);
    hide();
    updateActions();
}

void CopiesCard::setCopies(const models::PlainTable& copies) {
    if (copies.rows == m_copies.rows)
        return;
    m_copies = copies;
    showRows();
    if (!copies.rows.isEmpty())
        m_table->selectKey(copies.rows.last().key);
    readEntries();
}

/// The undo of a change names the place of its copy.
void CopiesCard::readEntries() {
    if (m_audit == nullptr || m_copies.rows.isEmpty())
        return;
    const auto oldestMs = static_cast<qint64>(cellIn(m_copies, m_copies.rows.first(), u"kept").number.value_or(0));
    models::task::then(m_audit->find({.clusterKey = m_flow->service()->clusterKey(), .sinceMs = oldestMs}), this,
                       [this](const models::Result<QList<AuditEntry>>& entries) {
                           for (const auto& entry : entries.value_or(QList<AuditEntry>()))
                               for (const auto& row : std::as_const(m_copies.rows))
                                   if (entry.undo.contains(row.key.section(u'/', -1)) &&
                                       entry.id >= m_entries.value(row.key).id)
                                       m_entries.insert(row.key, entry);
                           showRows();
                       });
}

QString CopiesCard::changeOf(const QString& place) const {
    if (const auto entry = m_entries.constFind(place); entry != m_entries.cend())
        return tr("%1: %2").arg(models::audit::kindText(m_flow->service()->target().registry, entry->kind),
                                entry->target);
    const auto row = std::ranges::find(m_copies.rows, place, &models::PlainRow::key);
    return row == m_copies.rows.end() ? QString() : cellIn(m_copies, *row, u"topics").text;
}

QString CopiesCard::titleOf(const QString& place) const {
    return std::ranges::count(m_copies.rows, place, &models::PlainRow::key) == 0
               ? QString()
               : tr("Kept copy (%1)").arg(changeOf(place));
}

void CopiesCard::showRows() {
    auto table = emptyCopiesOfChanges();
    for (const auto& row : std::as_const(m_copies.rows)) {
        const auto timeIn = [&](QStringView column) {
            auto cell = cellIn(m_copies, row, column);
            if (cell.number)
                cell.text = models::format::dayAndClock(static_cast<qint64>(*cell.number), false);
            return cell;
        };
        const auto entry = m_entries.constFind(row.key);
        const QString state = entry == m_entries.cend()                      ? QString()
                              : models::audit::undoRefusal(*entry).isEmpty() ? tr("can be undone")
                                                                             : models::audit::outcomeText(*entry);
        table.rows.append({row.key,
                           {{changeOf(row.key)},
                            timeIn(u"kept"),
                            models::stateCell(state, models::CellState::Quiet),
                            cellIn(m_copies, row, u"messages"),
                            cellIn(m_copies, row, u"bytes"),
                            timeIn(u"expires")}});
    }
    m_table->setRows(table);
    m_table->setFixedHeight(theme::of(this).rowHeight() *
                            static_cast<int>(1 + std::min(table.rows.size(), kCopiesInViewMax)));
    setVisible(!table.rows.isEmpty());
    updateActions();
}

/// If the change cannot be undone, or has been, the copy is restored like any other backup.
void CopiesCard::restore() {
    const QString place = m_table->currentKey();
    if (m_entries.contains(place) && models::audit::undoRefusal(m_entries.value(place)).isEmpty())
        m_flow->undo(m_entries.value(place));
    else
        emit browseRequested(place);
}

void CopiesCard::updateActions() {
    const auto refusal = m_flow->service()->refusal();
    const QString noCopy = m_table->currentKey().isEmpty() ? tr("Select a copy first") : QString();
    m_restore->setRefusal(noCopy.isEmpty() && refusal ? shell::whatFailed(*refusal) : noCopy);
    for (auto* action : {m_browse, m_open, m_delete})
        action->setRefusal(noCopy);
}

} // namespace ui::backups
