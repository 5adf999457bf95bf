#include "ui/lab/metadata_log_page.h"

#include "models/lab/engine_sentences.h"
#include "models/lab/metadata_fields.h"
#include "models/session/cluster_session.h"
#include "ui/changes/inspector_split.h"
#include "ui/changes/summary_card.h"
#include "ui/shell/cluster_notice.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <QJsonArray>

namespace ui::lab {

using namespace Qt::StringLiterals;
using models::lab::MetadataEvent;

namespace {

constexpr int kMetadataEveryMs = 2000, kMetadataRecordsPerCall = 500;
constexpr qsizetype kInspectedRecordsMax = 200, kInspectedPartitionsMax = 6;

enum MetadataColumn { EventTimeColumn, EventSentenceColumn, EventRecordsColumn, EventOffsetColumn, EventTypeColumn };

QVariant metadataCell(const MetadataEvent& event, int column, int role) {
    if (role != Qt::DisplayRole && role != models::SortRole)
        return {};
    const auto& first = event.records.first();
    const bool isSorted = role == models::SortRole;
    switch (column) {
    case EventTimeColumn:
        if (isSorted) // The lab can move the clock, but not the order.
            return event.number;
        return first.atMs > 0 ? models::format::clockOrDay(first.atMs, QDateTime::currentMSecsSinceEpoch()) : QString();
    case EventSentenceColumn:
        return event.sentence();
    case EventRecordsColumn:
        return isSorted ? QVariant(event.records.size()) : QVariant(models::format::count(event.records.size()));
    case EventOffsetColumn:
        return isSorted ? QVariant(first.offset) : QVariant(models::format::count(first.offset));
    default:
        return models::lab::translated(models::lab::Phrase::RecordType, first.type);
    }
}

/// Each record under its offset and type, with one field on each line.
QString rawRecordsText(const MetadataEvent& event) {
    QStringList blocks;
    for (const auto& record : event.records.mid(0, kInspectedRecordsMax)) {
        const QStringList fields = models::lab::MetadataFields(record.text).lines();
        const QStringList head{u"%1 @ %2"_s.arg(record.type, QString::number(record.offset))};
        blocks.append((head + (fields.isEmpty() ? QStringList{record.text} : fields)).join(u"\n  "));
    }
    return blocks.join(u"\n\n");
}

} // namespace

class MetadataLogPage::EventModel : public models::SnapshotTableModel<MetadataEvent> {
public:
    explicit EventModel(QObject* parent)
        : SnapshotTableModel({{u"time"_s, MetadataLogPage::tr("Time")},
                              {u"event"_s, MetadataLogPage::tr("What happened")},
                              {u"records"_s, MetadataLogPage::tr("Records"), true},
                              {u"offset"_s, MetadataLogPage::tr("Offset"), true},
                              {.id = u"type"_s, .title = MetadataLogPage::tr("Type"), .shownAtFirst = false}},
                             parent) {
        setCellFunction(metadataCell);
    }

protected:
    QString keyOf(const MetadataEvent& event) const override { return QString::number(event.number); }
};

MetadataLogPage::MetadataLogPage(shell::PageContext& context, LabTools tools, QWidget* parent)
    : LabPage(u"metadata-log"_s, {Part::Faults}, context, std::move(tools), parent)
    , m_summary(new changes::SummaryCard(tr("Summary"), content())) {
    auto* split = new changes::InspectorSplit(content());
    makeList(split);
    makeInspector(split);
    auto* page = widgets::pageLayout(content());
    page->addWidget(m_summary);
    page->addWidget(split, 1);
    addCommand(
        {.id = u"find"_s, .text = tr("Filter events"), .run = [this] { m_search->setFocus(Qt::ShortcutFocusReason); }});
    connect(m_search, &widgets::SearchField::searched, this, &MetadataLogPage::showEvents);
    connect(m_search, &widgets::SearchField::leftDown, this, [this] { m_table->setFocus(); });
    connect(m_table, &widgets::TableView::currentKeyChanged, this, &MetadataLogPage::showSelectedEvent);
    connect(m_model, &EventModel::rowsUpdated, this, &MetadataLogPage::followNewestEvent);
    connect(m_broker, &QComboBox::activated, this, [this](int index) {
        setView(u"broker"_s, index > 0 ? QString::number(brokerIds().value(index - 1)) : QString());
        restart();
    });
}

void MetadataLogPage::makeList(QWidget* parent) {
    auto* card = new widgets::Card(tr("Events"), {}, parent);
    m_search = new widgets::SearchField(tr("Filter events"), card);
    m_search->setToolTip(tr("Finds topics, partitions, brokers and types of records."));
    m_broker = new widgets::ChoiceBox(card);
    m_broker->setAccessibleName(tr("Copy of the log"));
    m_broker->setToolTip(tr("Each broker has a copy of the log. Its newest records may not be committed yet."));
    m_broker->setMinimumContentsLength(16);
    card->head()->addWidget(m_search);
    card->head()->addWidget(m_broker);
    m_model = new EventModel(this);
    m_table = new widgets::TableView(card);
    m_table->setAccessibleName(tr("Metadata log"));
    m_table->setSource(m_model);
    m_table->setInitialWidths({{u"time"_s, 124}, {u"records"_s, 80}, {u"offset"_s, 80}, {u"type"_s, 200}}, u"event"_s);
    m_table->setNarrow({{u"time"_s, 124}, {u"event"_s, 400}}, {u"type"_s, u"offset"_s, u"records"_s});
    m_table->setCellStyle([this](const QModelIndex& index) {
        if (index.column() != EventSentenceColumn)
            return widgets::CellStyle{.ink = theme::Ink::Secondary, .face = theme::Face::Text};
        return widgets::CellStyle{.ink =
                                      m_model->rowAt(index.row()).isTrouble ? theme::Ink::Warn : theme::Ink::Primary};
    });
    m_table->sortByColumn(EventTimeColumn, Qt::DescendingOrder);
    card->fill(m_table);
}

void MetadataLogPage::makeInspector(QWidget* parent) {
    m_inspector = new widgets::Card(tr("Records"), {}, parent);
    m_sentence = new widgets::PlainLabel({}, m_inspector, theme::Face::Medium);
    m_partitions = new widgets::PlainLabel({}, m_inspector, theme::Face::Small, theme::Ink::Secondary);
    for (auto* label : {m_sentence, m_partitions}) {
        label->setWordWrap(true);
        m_inspector->body()->addWidget(label);
    }
    m_records = new widgets::CodeEditor(widgets::Syntax::Plain, m_inspector);
    m_records->setReadOnly(true);
    m_records->setAccessibleName(tr("Records of the event"));
    m_inspector->body()->addWidget(m_records, 1);
    m_inspector->hide();
}

void MetadataLogPage::open(const shell::Location& place) {
    const bool isOther = place.view != location().view;
    LabPage::open(place);
    if (isOther)
        restart();
}

void MetadataLogPage::restart() {
    ++m_generation;
    m_asking = false;
    m_due = {};
    m_error.reset();
    m_partial.clear();
    m_nextOffset = 0;
    m_hasReachedEnd = false;
    m_story = {};
    showEvents();
    updatePage();
}

void MetadataLogPage::showContent() {
    QStringList copies{tr("Any broker's copy")};
    for (const int id : brokerIds())
        copies.append(tr("Broker %1's copy").arg(id));
    m_broker->setChoices(copies);
    m_broker->setCurrentIndex(
        static_cast<int>(brokerIds().indexOf(location().view.value(u"broker"_s, u"-1"_s).toInt())) + 1);
    if (m_hasReachedEnd)
        m_summary->setSummary(summary());
    else if (m_error)
        m_summary->setSummary(
            {tr("The metadata log cannot be read"), {shell::whatFailed(*m_error)}, models::CellState::Warning});
    else
        m_summary->setSummary({tr("Reading the metadata log…")});
    m_table->setEmptyText(m_story.events().isEmpty() ? tr("No events have been read.")
                                                     : tr("No event matches the filter."));
}

void MetadataLogPage::showEvents() {
    const QStringList words = m_search->text().split(u' ', Qt::SkipEmptyParts);
    auto events = m_story.events();
    events.removeIf([&words](const MetadataEvent& event) { return !event.matches(words); });
    m_model->setRows(events);
}

/// The selection stays on the newest event until the user chooses another one.
void MetadataLogPage::followNewestEvent() {
    const QString newest = m_model->rowCount() > 0 ? m_model->keyAt(m_model->rowCount() - 1) : QString();
    const QString current = m_table->currentKey();
    const bool wasOnNewest = std::exchange(m_newestKey, newest) == current;
    if (!newest.isEmpty() && (wasOnNewest || m_model->rowOfKey(current) < 0))
        m_table->selectKey(newest);
    showSelectedEvent();
}

models::Summary MetadataLogPage::summary() const {
    using models::session::QuorumState;
    auto summary = m_story.summary();
    const auto brokers = tools().session->brokers();
    const bool lacksController =
        brokers && (!brokers->certainty.isExact() || brokers->quorum.state == QuorumState::Lost ||
                    brokers->quorum.state == QuorumState::InDoubt);
    if (lacksController) {
        summary.sentences.append(tr("No controller answers, so the newest events may not have taken effect."));
        summary.state = models::CellState::Warning;
    }
    return summary;
}

void MetadataLogPage::showSelectedEvent() {
    const int row = m_model->rowOfKey(m_table->currentKey());
    const auto event = row < 0 ? std::nullopt : std::optional(m_model->rowAt(row));
    m_inspector->setVisible(event.has_value());
    if (std::exchange(m_inspected, event) == event || !event)
        return;
    m_sentence->setText(event->sentence());
    const auto& partitions = event->partitions;
    const QString named = partitions.mid(0, kInspectedPartitionsMax).join(u", ");
    const auto more = static_cast<int>(partitions.size() - kInspectedPartitionsMax);
    m_partitions->setText(more > 0 ? tr("%1 and %Ln more", nullptr, more).arg(named) : named);
    m_partitions->setVisible(partitions.size() > 1);
    m_inspector->setNote(event->records.size() > kInspectedRecordsMax
                             ? tr("the first %L1 of %L2").arg(kInspectedRecordsMax).arg(event->records.size())
                             : QString());
    m_records->setText(rawRecordsText(*event));
}

void MetadataLogPage::pollMore() {
    if (m_asking || !m_due.hasExpired())
        return;
    m_asking = true;
    QJsonObject arguments{{u"limit"_s, kMetadataRecordsPerCall}, {u"from"_s, m_nextOffset}};
    if (const QString broker = location().view.value(u"broker"_s); !broker.isEmpty())
        arguments.insert(u"broker", broker.toInt());
    lab().ask(u"metadata-log"_s, arguments, this,
              [this, generation = m_generation](const models::Result<QJsonObject>& answer) {
                  if (generation == m_generation)
                      takeRecords(answer);
              });
}

void MetadataLogPage::takeRecords(const models::Result<QJsonObject>& answer) {
    const QJsonObject found = answer.value_or(QJsonObject());
    const QJsonArray records = found[u"records"].toArray();
    const bool hasMore = found.contains(u"next");
    m_asking = false;
    m_error = answer ? std::nullopt : std::optional(answer.error());
    m_partial = models::lab::translated(models::lab::Phrase::LogGaps, found[u"partial"].toString());
    m_due.setRemainingTime(hasMore ? 0 : kMetadataEveryMs);
    if (const auto& topics = tools().session->topics(); topics && !records.isEmpty())
        for (const auto& topic : topics->topics)
            m_story.nameTopic(topic.id, topic.name);
    for (const auto& each : records) {
        const QJsonObject record = each.toObject();
        const qint64 offset = record[u"offset"].toInteger();
        m_story.add({offset, record[u"atMs"].toInteger(), record[u"type"].toString(), record[u"text"].toString()});
        m_nextOffset = offset + 1;
    }
    m_nextOffset = found[u"next"].toInteger(m_nextOffset);
    m_hasReachedEnd = m_hasReachedEnd || (answer && !hasMore);
    if (!records.isEmpty())
        showEvents();
    updatePage();
}

QWidget* MetadataLogPage::firstFocus() {
    return m_table->isVisible() ? m_table : nullptr;
}

models::Certainty MetadataLogPage::certainty() const {
    if (!refusal().isEmpty())
        return {};
    return weakest(weakest(LabPage::certainty(), shell::certaintyAfter(m_error, 0)),
                   m_partial.isEmpty() ? models::Certainty() : models::Certainty::atLeast(m_partial));
}

} // namespace ui::lab
