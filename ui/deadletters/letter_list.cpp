#include "ui/deadletters/letter_list.h"

#include "models/base/format.h"
#include "models/masking/mask_column.h"
#include "ui/deadletters/tick_table.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

namespace ui::deadletters {

using namespace Qt::StringLiterals;
using models::deadletters::LeftOutLetters;
using models::replay::covers;
using models::replay::joined;

namespace {

constexpr qsizetype kRowBytes = 64; ///< It lets Latest fill some hundred rows at once, and more on a worker.

bool matchesFilter(const LetterRow& row, const QString& filter) {
    const auto has = [&filter](const QString& text) { return text.contains(filter, Qt::CaseInsensitive); };
    return has(row.letter.key) || has(row.letter.message) || has(row.letter.value) ||
           (row.resend && has(row.resend->sender));
}

void addRow(Ranges& ranges, const ListedRow& row) {
    addLetter(ranges, row.message->letter.partition, row.message->letter.offset);
}

QString noteOf(LeftOutLetters::Reason reason) {
    switch (reason) {
    case LeftOutLetters::Reason::NewerValue:
        return LetterList::tr("Key has a newer value");
    case LeftOutLetters::Reason::NothingToSend:
        return LetterList::tr("Original is gone");
    default:
        return {};
    }
}

QString noMatchText(const Listing& listing) {
    QStringList sentences{LetterList::tr("No dead letter matches.")};
    if (listing.isMasked)
        sentences << LetterList::tr("The filter cannot see the original values of masked fields.");
    if (listing.failures.read.cutValues > 0)
        sentences << LetterList::tr("Only the start of long values is searched.");
    return sentences.join(u' ');
}

void showUsefulColumns(widgets::TableView& table, const QList<ListedRow>& rows) {
    const bool isAnySent =
        std::ranges::any_of(rows, [](const ListedRow& row) { return static_cast<bool>(row.message->resend); });
    const bool hasNote = std::ranges::any_of(rows, [](const ListedRow& row) { return !row.note.isEmpty(); });
    table.setColumnUseful(LetterTable::SenderColumn, isAnySent);
    table.setColumnUseful(LetterTable::SentColumn, isAnySent);
    table.setColumnUseful(LetterTable::NoteColumn, isAnySent || hasNote);
}

} // namespace

LetterList::LetterList(QAction* send, QAction* ticket, QAction* include, QWidget* parent)
    : Card(parent)
    , m_rows(new LetterTable([this](const LetterRow& row) { return m_ticks.has(row); }, this)) {
    auto* content = new QWidget(this);
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addLayout(makeTopRow(send, ticket, content));
    makeOnlyBar(include, content);
    column->addWidget(m_onlyBar);
    makeTable(content);
    column->addWidget(m_table, 1);
    fill(content);
    setFocusProxy(m_table);
    connect(m_rows, &LetterTable::rowsUpdated, this, &LetterList::countTicks);
}

QLayout* LetterList::makeTopRow(QAction* send, QAction* ticket, QWidget* parent) {
    auto* filter = new widgets::SearchField(tr("Filter by key, value or login"), parent);
    m_filter = filter;
    m_count = new widgets::PlainLabel({}, parent, theme::Face::Small, theme::Ink::Secondary);
    auto* row = new QHBoxLayout;
    row->setContentsMargins(theme::kGap, theme::kGap, theme::kGap, theme::kGap / 2);
    row->setSpacing(theme::kGap);
    row->addWidget(filter, 1);
    row->addWidget(m_count->shrinkable());
    row->addWidget(new widgets::Button(ticket, theme::ButtonKind::Quiet, parent));
    row->addWidget(new widgets::Button(send, theme::ButtonKind::Normal, parent));
    // The filter applies without the usual delay, because it decides which ticks count.
    connect(filter, &QLineEdit::textChanged, this, [this](const QString& text) {
        m_choice.filter = text.trimmed();
        fillRows();
    });
    connect(filter, &widgets::SearchField::leftDown, this, [this] { m_table->setFocus(); });
    return row;
}

void LetterList::makeOnlyBar(QAction* include, QWidget* parent) {
    m_onlyBar = new QWidget(parent);
    m_onlyText = new widgets::PlainLabel({}, m_onlyBar, theme::Face::Medium);
    m_onlyText->setWordWrap(true);
    auto* all = widgets::localAction(this, tr("Show all"), [this] { showAll(); });
    auto* row = new QHBoxLayout(m_onlyBar);
    row->setContentsMargins(10, theme::kGap, theme::kGap, 0);
    row->setSpacing(theme::kGap);
    row->addWidget(m_onlyText, 1);
    row->addWidget((new widgets::Button(include, theme::ButtonKind::Normal, m_onlyBar))->small());
    row->addWidget((new widgets::Button(all, theme::ButtonKind::Quiet, m_onlyBar))->small());
    m_onlyBar->hide();
}

void LetterList::makeTable(QWidget* parent) {
    m_table = new TickTable(parent);
    m_table->setSource(m_rows);
    m_table->setAccessibleName(tr("Failed messages"));
    m_table->sortByColumn(LetterTable::TimeColumn, Qt::DescendingOrder);
    m_table->setInitialWidths({{u"tick"_s, 40},
                               {u"key"_s, 120},
                               {u"time"_s, 120},
                               {u"outcome"_s, 116},
                               {u"sender"_s, 96},
                               {u"sent"_s, 120},
                               {u"note"_s, 120},
                               {u"value"_s, 200}},
                              u"note"_s);
    m_table->setNarrow({{u"tick"_s, 40},
                        {u"key"_s, 100},
                        {u"time"_s, 120},
                        {u"outcome"_s, 112},
                        {u"sender"_s, 80},
                        {u"sent"_s, 120},
                        {u"note"_s, 120}},
                       {models::masking::kMaskColumn, u"note"_s, u"sent"_s, u"sender"_s, u"time"_s});
    m_table->setCellStyle([this](const QModelIndex& index) {
        widgets::CellStyle look;
        if (index.column() == LetterTable::OutcomeColumn) {
            const auto outcome = m_rows->rowAt(index.row()).message->outcome;
            look.dot = toneOf(outcome);
            look.ink = inkOf(outcome);
        } else if (index.column() == LetterTable::KeyColumn || index.column() == LetterTable::ValueColumn) {
            look.face = theme::Face::Mono;
        } else if (index.column() != LetterTable::SenderColumn) {
            look.ink = theme::Ink::Secondary;
        }
        return look;
    });
    showUsefulColumns(*m_table, {});
    connect(m_rows, &LetterTable::rowsUpdated, this, [this] { showUsefulColumns(*m_table, m_rows->rows()); });
    connect(m_table, &TickTable::tickRequested, this, &LetterList::tickRows);
    connect(m_table, &TickTable::tickAllRequested, this, &LetterList::tickAll);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &LetterList::selectionChanged);
}

widgets::TableView* LetterList::table() const {
    return m_table;
}

void LetterList::setListing(ListingPtr listing, const QSet<int>& groups) {
    if (listing == m_listing && groups == m_choice.groups)
        return;
    if (listing->rows.isEmpty())
        m_ticks = {};
    m_listing = std::move(listing);
    m_choice.groups = groups;
    // Exported and copied rows take this column along, so that an import recognizes masked values.
    if (std::exchange(m_hasMaskColumn, m_listing->isMasked) != m_listing->isMasked)
        m_table->setColumnHidden(LetterTable::MaskColumn, !m_listing->isMasked);
    m_table->setEmptyText(noMatchText(*m_listing));
    fillRows();
}

void LetterList::clearFilter() {
    m_filter->clear();
    showAll();
}

void LetterList::setLeftOut(const QList<LeftOutLetters>& leftOut) {
    QList<std::pair<Ranges, QString>> notes;
    for (const auto& group : leftOut)
        if (const QString note = noteOf(group.reason); !note.isEmpty())
            notes.append({rangesOf(group.letters), note});
    if (std::exchange(m_choice.notes, notes) != notes)
        fillRows();
}

void LetterList::showOnly(const Ranges& letters, const QString& sentence) {
    m_choice.only = letters;
    m_onlyText->setText(sentence);
    m_onlyBar->show();
    m_filter->clear();
    fillRows();
}

void LetterList::showAll() {
    if (m_onlyBar->isAncestorOf(window()->focusWidget()))
        m_table->setFocus();
    m_onlyBar->hide();
    if (std::exchange(m_choice.only, std::nullopt))
        fillRows();
}

QList<ListedRow> LetterList::rowsOf(const ListingPtr& listing, const Choice& choice) {
    QList<ListedRow> rows;
    for (const auto& row : listing->rows) {
        const auto isIn = [&row](const Ranges& ranges) {
            return covers(ranges, row.letter.partition, row.letter.offset);
        };
        const bool isInScope =
            choice.only ? isIn(*choice.only) : !choice.filter.isEmpty() || choice.groups.contains(row.letter.group);
        if (!isInScope || !matchesFilter(row, choice.filter))
            continue;
        rows.append({std::shared_ptr<const LetterRow>(listing, &row)});
        for (const auto& [letters, note] : choice.notes)
            if (isIn(letters))
                rows.last().note = note;
    }
    return rows;
}

void LetterList::fillRows() {
    m_filling.run<QList<ListedRow>>(
        this, m_listing->rows.size() * kRowBytes,
        [listing = m_listing, choice = m_choice] { return rowsOf(listing, choice); },
        [this](QList<ListedRow> rows) {
            // A table that has no rows would take all of them on this thread.
            if (m_rows->rowCount() == 0 && rows.size() > LetterTable::kRowsAtOnceMax)
                m_rows->setRows(rows.first(1));
            m_rows->setRows(std::move(rows));
        });
}

Ranges LetterList::ticked() const {
    if (const auto& fixed = m_ticks.fixed())
        return *fixed;
    Ranges letters;
    for (const auto& row : m_rows->rows())
        if (m_ticks.has(*row.message))
            addRow(letters, row);
    return joined(letters);
}

void LetterList::countTicks() {
    const auto& rows = m_rows->rows();
    const qint64 listed =
        std::ranges::count_if(rows, [this](const ListedRow& row) { return m_ticks.has(*row.message); });
    const auto& fixed = m_ticks.fixed();
    m_tickedCount = fixed ? models::replay::offsetCountOf(*fixed) : listed;
    const QString count = models::format::count(m_tickedCount);
    m_count->setText(m_tickedCount == listed
                         ? tr("%1 of %2 ticked").arg(count, models::format::count(rows.size()))
                         : tr("%1 ticked (%2 in this list)").arg(count, models::format::count(listed)));
    m_count->setVisible(m_tickedCount != listed || listed != rows.size()); // Otherwise the button has the count.
    m_table->showTicks(listed == 0 ? Qt::Unchecked : listed == rows.size() ? Qt::Checked : Qt::PartiallyChecked);
    emit ticksChanged();
}

void LetterList::setTicked(const Ranges& letters, bool ticked) {
    m_ticks.set(letters, ticked);
    countTicks();
}

void LetterList::tickRows(const QList<int>& rows, bool ticked) {
    Ranges letters;
    for (const int row : rows)
        addRow(letters, m_rows->rowAt(row));
    setTicked(joined(letters), ticked);
}

/// It ticks messages that were already sent only if no others are listed.
void LetterList::tickAll(bool ticked) {
    const auto& rows = m_rows->rows();
    const bool takesAll = !ticked || std::ranges::none_of(rows, &LetterRow::needsSending, &ListedRow::message);
    Ranges letters;
    for (const auto& row : rows)
        if (takesAll || row.message->needsSending())
            addRow(letters, row);
    setTicked(joined(letters), ticked);
}

void LetterList::fixTicks(const Ranges& letters) {
    m_ticks.fix(letters);
    countTicks();
}

void LetterList::releaseTicks() {
    m_ticks.release();
    countTicks();
}

QString LetterList::selectedKey() const {
    const QItemSelection selection = m_table->selectionModel()->selection();
    const bool isOne = selection.size() == 1 && selection.first().height() == 1;
    return isOne ? selection.first().topLeft().data(models::KeyRole).toString() : QString();
}

} // namespace ui::deadletters
