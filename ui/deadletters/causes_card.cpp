#include "ui/deadletters/causes_card.h"

#include "models/base/format.h"
#include "models/serdes/decode.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <algorithm>

namespace ui::deadletters {

using namespace Qt::StringLiterals;
using models::deadletters::LetterGroup;
using models::deadletters::Outcome;

namespace {

constexpr int kCausesShownMax = 5;
constexpr int kBarsWidthMin = 960;

/// `one` has no placeholder, and `many` has one for the count.
QString oneOrMany(qint64 count, const QString& one, const QString& many) {
    return count == 1 ? one : many.arg(models::format::count(count));
}

QString failedSentence(const Listing& listing, bool isComplete) {
    QSet<QString> consumers;
    for (const auto& cause : listing.causes)
        if (cause.counts.needSending() > 0)
            consumers.insert(cause.group.consumer);
    const qint64 count = listing.failures.counts.needSending();
    const QString messages =
        isComplete ? oneOrMany(count, CausesCard::tr("1 message"), CausesCard::tr("%1 messages"))
                   : oneOrMany(count, CausesCard::tr("At least 1 message"), CausesCard::tr("At least %1 messages"));
    if (consumers.size() != 1 || consumers.cbegin()->isEmpty())
        return CausesCard::tr("%1 failed.").arg(messages);
    return CausesCard::tr("%1 failed in %2.").arg(messages, models::serdes::safeText(*consumers.cbegin()));
}

QString failedAgainSentence(const models::deadletters::OutcomeCounts& counts) {
    if (counts.open == 0)
        return counts.failedAgain == 1 ? CausesCard::tr("It was sent again and failed again.")
                                       : CausesCard::tr("These were sent again and failed again.");
    return oneOrMany(counts.failedAgain, CausesCard::tr("1 of them was sent again and failed again."),
                     CausesCard::tr("%1 of them were sent again and failed again."));
}

} // namespace

QString headlineOf(const Listing& listing, bool isComplete) {
    const auto& counts = listing.failures.counts;
    if (counts.needSending() > 0) {
        const QString failed = failedSentence(listing, isComplete);
        return counts.failedAgain == 0 ? failed : QString(failed + u' ' + failedAgainSentence(counts));
    }
    QStringList sentences;
    if (counts.waiting > 0)
        sentences << oneOrMany(counts.waiting, CausesCard::tr("1 message is waiting to be read."),
                               CausesCard::tr("%1 messages are waiting to be read."));
    if (counts.unknown > 0)
        sentences << oneOrMany(counts.unknown, CausesCard::tr("The outcome of 1 message is unknown."),
                               CausesCard::tr("The outcomes of %1 messages are unknown."));
    if (!sentences.isEmpty())
        return sentences.join(u' ');
    return isComplete ? CausesCard::tr("Nothing is left to send.")
                      : CausesCard::tr("None of the listed messages is left to send.");
}

CausesCard::CausesCard(QWidget* parent)
    : Card(parent)
    , m_causes(new CauseTable(this)) {
    auto* content = new QWidget(this);
    m_headline = new widgets::PlainLabel({}, content, theme::Face::Title);
    m_headline->setWordWrap(true);
    m_table = new widgets::TableView(content);
    m_table->setSource(m_causes);
    m_table->setAccessibleName(tr("Causes"));
    m_table->sortByColumn(CauseTable::BarColumn, Qt::DescendingOrder);
    m_table->setInitialWidths({{u"cause"_s, 260},
                               {u"exception"_s, 200},
                               {u"bar"_s, 160},
                               {u"open"_s, 80},
                               {u"waiting"_s, 80},
                               {u"read"_s, 80},
                               {u"last"_s, 120}},
                              u"exception"_s);
    widgets::doubtColumn(m_table, CauseTable::ReadColumn,
                         tr("The consumer has committed an offset past the message, and has written no new dead "
                            "letter. Samsa cannot see whether it processed the message."));
    styleCells();
    auto* top = new QVBoxLayout;
    top->setContentsMargins(10, 12, 10, theme::kGap);
    top->addWidget(m_headline);
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addLayout(top);
    column->addWidget(m_table);
    fill(content);
    setFocusProxy(m_table);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &CausesCard::selectionChanged);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &CausesCard::notePick);
    connect(m_causes, &CauseTable::rowsUpdated, this, [this] {
        fitTable();
        if (m_table->shownCount() > 0 && !m_table->selectionModel()->hasSelection())
            m_table->selectRow(0);
        emit selectionChanged(); // The same causes may have other indexes now.
    });
}

void CausesCard::styleCells() {
    m_table->setCellStyle([this](const QModelIndex& index) {
        const auto& counts = m_causes->rowAt(index.row()).counts;
        widgets::CellStyle look;
        if (index.column() == CauseTable::BarColumn) {
            for (int column = CauseTable::OpenColumn; const auto outcome = CauseTable::outcomeOf(column); ++column)
                look.stack.append({static_cast<double>(countOf(counts, *outcome)) / static_cast<double>(m_largest),
                                   toneOf(*outcome)});
        } else if (const auto outcome = CauseTable::outcomeOf(index.column())) {
            look.ink = countOf(counts, *outcome) == 0 ? theme::Ink::Tertiary
                       : *outcome == Outcome::Open    ? theme::Ink::Primary
                                                      : inkOf(*outcome);
        } else if (index.column() == CauseTable::CauseColumn) {
            look.face = theme::Face::Strong;
        } else {
            look.ink = theme::Ink::Secondary;
        }
        return look;
    });
}

void CausesCard::setListing(const Listing& listing, bool isComplete) {
    m_headline->setText(headlineOf(listing, isComplete));
    m_largest = 1;
    for (const auto& cause : listing.causes)
        m_largest = std::max(m_largest, cause.counts.total());
    m_causes->setRows(listing.causes);
}

void CausesCard::notePick() {
    QStringList keys = m_table->selectedKeys();
    if (keys.isEmpty())
        return;
    keys.sort();
    const QStringList before = std::exchange(m_pickedKeys, keys);
    const auto isListed = [this](const QString& key) { return m_causes->rowOfKey(key) >= 0; };
    if (keys != before && std::ranges::all_of(before, isListed))
        emit picked();
}

void CausesCard::fitTable() {
    const auto& rows = m_causes->rows();
    const auto differ = [&rows](QString LetterGroup::* field) {
        return std::ranges::any_of(rows, [&](const auto& row) { return row.group.*field != rows[0].group.*field; });
    };
    m_table->setColumnUseful(CauseTable::TopicColumn, differ(&LetterGroup::topic));
    m_table->setColumnUseful(CauseTable::ConsumerColumn, differ(&LetterGroup::consumer));
    m_table->setColumnUseful(CauseTable::BarColumn, width() >= theme::scaled(this, kBarsWidthMin));
    for (int column = CauseTable::WaitingColumn; const auto outcome = CauseTable::outcomeOf(column); ++column)
        m_table->setColumnUseful(
            column, std::ranges::any_of(rows, [&](const auto& row) { return countOf(row.counts, *outcome) > 0; }));
    m_table->setNarrow({{u"cause"_s, 180},
                        {u"exception"_s, 170},
                        {u"open"_s, 60},
                        {u"waiting"_s, 60},
                        {u"read"_s, 60},
                        {u"last"_s, 120}},
                       {u"last"_s, u"topic"_s, u"exception"_s, u"consumer"_s});
    const int shownRows = std::clamp(m_causes->rowCount(), 1, kCausesShownMax);
    m_table->setFixedHeight((shownRows + 1) * theme::of(this).rowHeight());
}

void CausesCard::resizeEvent(QResizeEvent* event) {
    Card::resizeEvent(event);
    fitTable();
}

QSet<int> CausesCard::selectedGroups() const {
    QSet<int> groups;
    for (const auto& key : m_table->selectedKeys())
        if (const int row = m_causes->rowOfKey(key); row >= 0)
            groups.insert(m_causes->rowAt(row).index);
    return groups;
}

void CausesCard::selectGroup(int group) {
    for (int row = 0; row < m_causes->rowCount(); ++row)
        if (m_causes->rowAt(row).index == group)
            m_table->selectKey(m_causes->keyAt(row));
}

} // namespace ui::deadletters
