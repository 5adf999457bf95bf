#include "ui/compose/last_sent_card.h"

#include "models/base/time_zone.h"
#include "ui/compose/composer.h"
#include "ui/compose/fitted_table.h"
#include "ui/compose/library.h"
#include "ui/widgets/button.h"

#include <QMenu>

using namespace Qt::StringLiterals;

namespace ui::compose {

using models::CellState;
using models::compose::HistoryEntry;
using models::format::count;

namespace {

constexpr int kMoreRowsFactor = 3;
const QString kOpenColumn = u"open"_s;

QString sentTimeText(qint64 ms) {
    const QDateTime time = models::zone::at(ms);
    return time.date() == models::zone::today() ? time.toString(u"HH:mm") : models::format::dayAndClock(ms, false);
}

QString sentKeyText(const HistoryEntry& sent) {
    if (sent.message && !sent.message->key.isEmpty())
        return sent.message->key;
    if (!sent.draft || sent.draft->key.format == PartFormat::Null)
        return {};
    const auto& key = sent.draft->key;
    return models::format::inOrder(key.field.isEmpty() ? key.text.left(80).simplified() : key.field);
}

models::PlainCell sentValueCell(const HistoryEntry& sent, const QString& summary) {
    if (!sent.problem.isEmpty())
        return models::stateCell(
            LastSentCard::tr("Failed after %1 of %2: %3").arg(count(sent.sent), count(sent.wanted), sent.problem),
            CellState::Error);
    if (sent.sent < sent.wanted)
        return models::stateCell(LastSentCard::tr("Stopped after %1 of %2").arg(count(sent.sent), count(sent.wanted)),
                                 CellState::Warning);
    if (!sent.draft)
        return models::stateCell(LastSentCard::tr("too large to keep"), CellState::Quiet);
    const bool isTombstone = sent.draft->value.format == PartFormat::Null;
    QString text = isTombstone ? LastSentCard::tr("tombstone") : summary;
    if (sent.sent > 1)
        text = LastSentCard::tr("%1 messages: %2").arg(count(sent.sent), text);
    return models::stateCell(text, isTombstone ? CellState::Quiet : CellState::Normal);
}

} // namespace

LastSentCard::LastSentCard(Composer* composer, Library* library, QWidget* parent)
    : SideCard(tr("Last sent"), parent)
    , m_composer(composer)
    , m_library(library)
    , m_more(widgets::localAction(this, tr("Show more"), [this] {
        m_showsMore = !m_showsMore;
        refreshHeight();
    })) {
    head()->addWidget((new widgets::Button(m_more, theme::ButtonKind::Quiet, this))->small());
    m_table = new FittedTable(tr("Last sent"), this);
    if (!library->hasDatabase())
        m_table->setEmptyText(tr("Samsa's database could not be opened, so nothing is saved."));
    m_table->setRowMenu([this](QMenu* menu, const QString& key) {
        const auto* sent = find(key);
        if (sent == nullptr)
            return;
        menu->addAction(tr("Use as a draft"), this, [this, id = sent->id] { emit draftChosen(id); });
        if (sent->message)
            menu->addAction(tr("Open the message"), this, [this, key] { openMessage(key); });
        menu->addAction(tr("Clear the history\u2026"), m_library, &Library::clearHistory);
    });
    fill(m_table);
    connect(m_table, &FittedTable::rowOpened, this, [this](const QString& key, const QString& column) {
        const auto* sent = find(key);
        if (sent != nullptr && sent->message && column == kOpenColumn)
            openMessage(key);
        else if (sent != nullptr)
            emit draftChosen(sent->id);
    });
    connect(library, &Library::loaded, this, [this] { refresh(); });
    connect(composer, &Composer::changed, this, [this] { refreshNote(); });
    refresh();
}

void LastSentCard::setRowsShown(int rows) {
    m_rowsShown = rows;
    refreshHeight();
}

const HistoryEntry* LastSentCard::find(const QString& key) const {
    const auto& history = m_library->history();
    const auto found = std::ranges::find(history, key.toLongLong(), &HistoryEntry::id);
    return found == history.end() ? nullptr : &*found;
}

void LastSentCard::openMessage(const QString& key) {
    if (const auto* sent = find(key); sent != nullptr && sent->message)
        emit messageChosen(sent->topic, sent->message->partition, sent->message->offset);
}

models::PlainRow LastSentCard::rowOf(const HistoryEntry& sent) const {
    // A rule may have been added after the message was sent.
    const bool isMasked = sent.draft && m_composer->isMasked(*sent.draft);
    models::PlainRow row{QString::number(sent.id),
                         {{sentTimeText(sent.atMs)},
                          {sent.topic},
                          {isMasked ? QString() : sentKeyText(sent)},
                          sentValueCell(sent, isMasked ? tr("masked") : m_library->summaryOf(sent.id))}};
    if (sent.message)
        row.cells += {models::idCell(sent.message->partition), models::countCell(sent.message->offset),
                      models::stateCell(tr("Open"), CellState::Quiet)};
    else
        row.cells.resize(row.cells.size() + 3);
    return row;
}

void LastSentCard::refresh() {
    const QString valueColumn = u"value"_s; // The mono face would be cut in its middle.
    models::PlainTable table{{{u"time"_s, tr("Time")},
                              {u"topic"_s, tr("Topic")},
                              {kDataColumn + u"key"_s, tr("Key")},
                              {valueColumn, tr("Value")},
                              {u"partition"_s, tr("Partition"), true},
                              {u"offset"_s, tr("Offset"), true},
                              {kOpenColumn, tr("Message")}}};
    for (const auto& sent : m_library->history())
        table.rows.append(rowOf(sent));
    m_table->showTable(table, valueColumn, {u"partition"_s, u"offset"_s});
    setHasContent(!table.rows.isEmpty() || !m_library->hasDatabase());
    refreshNote();
    emit summaryChanged(table.rows.isEmpty() ? QString() : table.rows.first().cells.first().text);
    refreshHeight();
}

void LastSentCard::refreshNote() {
    if (!m_composer->storesContent())
        setNote(tr("Messages for a production or masked cluster are not saved here."));
    else
        setNote(m_library->history().isEmpty() ? QString() : tr("Click one to use it as a draft."));
}

void LastSentCard::refreshHeight() {
    const auto entries = static_cast<int>(m_library->history().size());
    m_more->setVisible(entries > m_rowsShown);
    m_more->setText(m_showsMore ? tr("Show fewer") : tr("Show more"));
    m_table->setRowsShown(m_showsMore ? std::clamp(entries, m_rowsShown, kMoreRowsFactor * m_rowsShown) : m_rowsShown);
}

} // namespace ui::compose
