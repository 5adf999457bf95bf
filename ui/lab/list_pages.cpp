#include "ui/lab/list_pages.h"

#include "models/lab/engine_sentences.h"
#include "models/session/cluster_session.h"
#include "ui/lab/rows.h"
#include "ui/lab/wording.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/number_box.h"
#include "ui/widgets/plain_table_view.h"

#include <QMenu>

namespace ui::lab {

using namespace Qt::StringLiterals;
using models::lab::Phrase;

namespace {

constexpr int kListEveryMs = 2000, kRowsPerCall = 500;

models::PlainCell timeCell(qint64 atMs) {
    return {atMs > 0 ? models::format::clockOrDay(atMs, QDateTime::currentMSecsSinceEpoch()) : QString(),
            static_cast<double>(atMs)};
}

/// Kafka writes -1 for a producer ID, an epoch or a sequence that is not there.
models::PlainCell optionalIdCell(const QJsonValue& value) {
    return value.toInteger(-1) < 0 ? models::countCell(-1) : models::idCell(value.toInteger());
}

/// Why the list in an answer may be incomplete, or nothing.
QString gapsOfLog(const QJsonObject& answer) {
    return translated(Phrase::LogGaps, answer[u"partial"].toString());
}

/// The first choice leaves it to the lab, and the others are "Broker N".
QStringList brokerChoices(const QString& first, const QList<int>& ids) {
    QStringList choices{first};
    for (const int id : ids)
        choices.append(SegmentsPage::tr("Broker %1").arg(id));
    return choices;
}

widgets::ChoiceBox* makeChoice(const QString& name, int characters, QWidget* parent) {
    auto* box = new widgets::ChoiceBox(parent);
    box->setAccessibleName(name);
    box->setMinimumContentsLength(characters);
    return box;
}

} // namespace

ConnectionsPage::ConnectionsPage(shell::PageContext& context, LabTools tools, QWidget* parent)
    : LabPage(u"client-connections"_s, {Part::Clients}, context, std::move(tools), parent)
    , m_add(addFaultCommand())
    , m_allClients(addAllClientsCommand()) {
    auto* card = new widgets::Card(content());
    m_table = new widgets::PlainTableView(
        tr("Connections"),
        {{{u"client"_s, tr("Client")},
          {u"broker"_s, tr("Broker"), true},
          {u"software"_s, tr("Software")},
          {u"requests"_s, tr("Requests"), true},
          {u"since"_s, tr("Since")},
          {u"address"_s, tr("Address")},
          {u"groups"_s, tr("Groups")},
          {u"user"_s, tr("User")}}},
        {{u"client"_s, 150}, {u"broker"_s, 70}, {u"since"_s, 124}, {u"address"_s, 150}}, u"software"_s, card);
    card->fill(m_table);
    widgets::pageLayout(content())->addWidget(card);
    const auto showRequests = [this](const QString& row) {
        const auto client = m_clientOfRow.value(row);
        this->context().go(placeOf(u"traffic"_s, placeNameOf(client.key, client.name)));
    };
    connect(m_table, &widgets::TableView::rowActivated, this, showRequests);
    m_table->setRowMenu([this, showRequests](QMenu* menu, const QString& row) {
        menu->addAction(tr("Show its requests"), this, [showRequests, row] { showRequests(row); });
        menu->addAction(tr("Add a fault here…"), this, [this, row] {
            addFault({.brokers = {row.section(u' ', 0, 0).toInt()}, .client = m_clientOfRow.value(row).name});
        });
    });
}

void ConnectionsPage::showContent() {
    models::PlainTable table;
    m_clientOfRow.clear();
    for (const auto& client : known().clients) {
        if (!isAbout(client.key, client.name))
            continue;
        for (const auto& connection : client.connections) {
            const QString key = u"%1 %2"_s.arg(QString::number(connection.broker), connection.address);
            m_clientOfRow.insert(key, client);
            table.rows.append({key,
                               {{client.name},
                                models::idCell(connection.broker),
                                {Wording::describe(client)},
                                models::countCell(connection.requests),
                                timeCell(connection.sinceMs),
                                {connection.address},
                                {client.groups.join(u", "_s)},
                                {client.user}}});
        }
    }
    m_table->setRows(table);
    m_table->setEmptyText(!known().unheard.isEmpty()  ? tr("None found, but the list is incomplete.")
                          : location().name.isEmpty() ? tr("None of your clients is connected.")
                                                      : tr("This client is not connected."));
}

QWidget* ConnectionsPage::firstFocus() {
    return m_table->isVisible() ? m_table : nullptr;
}

shell::PageHeader ConnectionsPage::header() const {
    auto header = clientHeader();
    if (!known().unheard.isEmpty())
        header.pills.prepend({Wording::unheard(known().unheard), theme::Tone::Warn});
    header.actions = header.quiet = {m_allClients, m_add};
    return header;
}

SegmentsPage::SegmentsPage(shell::PageContext& context, LabTools tools, QWidget* parent)
    : LabPage(u"segments"_s, {Part::Faults}, context, std::move(tools), parent)
    , m_topic(makeChoice(tr("Topic"), 22, content()))
    , m_partition(new widgets::NumberBox(content()))
    , m_more(addCommand(
          {.id = u"more"_s, .text = tr("Read more batches"), .run = [this] { readBatches(m_nextOffset, true); }}))
    , m_batchRows{{{u"first"_s, tr("First offset"), true},
                   {u"count"_s, tr("Records"), true},
                   {u"kind"_s, tr("Kind")},
                   {u"size"_s, tr("Size"), true},
                   {u"producer"_s, tr("Producer ID"), true},
                   {u"sequence"_s, tr("Sequence"), true},
                   {u"time"_s, tr("Newest timestamp")},
                   {u"last"_s, tr("Last offset"), true},
                   {u"leader"_s, tr("Leader epoch"), true},
                   {u"epoch"_s, tr("Producer epoch"), true},
                   {u"position"_s, tr("Position"), true}}} {
    m_partition->setAccessibleName(tr("Partition"));
    m_broker = makeChoice(tr("Replica"), 12, content());
    auto* bar = new QHBoxLayout;
    for (QWidget* field : std::initializer_list<QWidget*>{m_topic, m_partition, m_broker}) {
        bar->addSpacing(4);
        bar->addWidget(
            new widgets::PlainLabel(field->accessibleName(), content(), theme::Face::Text, theme::Ink::Secondary));
        bar->addWidget(field);
    }
    bar->addStretch(1);
    m_segmentsCard = makePanel(tr("Segments"), content());
    m_segments = new widgets::PlainTableView(tr("Segments"),
                                             {{{u"base"_s, tr("First offset"), true},
                                               {u"size"_s, tr("Size"), true},
                                               {u"modified"_s, tr("Modified")},
                                               {u"file"_s, tr("File")}}},
                                             {{u"base"_s, 120}, {u"modified"_s, 150}}, u"file"_s, m_segmentsCard);
    m_segmentsCard->body()->addWidget(m_segments, 1);
    m_batchesCard = makePanel(tr("Batches"), content());
    m_batchesCard->head()->addWidget(smallButton(m_more, theme::ButtonKind::Quiet, m_batchesCard));
    m_batches = new widgets::PlainTableView(
        tr("Batches"), m_batchRows, {{u"first"_s, 120}, {u"kind"_s, 210}, {u"time"_s, 150}}, u"kind"_s, m_batchesCard);
    m_batchesCard->body()->addWidget(m_batches, 1);
    auto* page = widgets::pageLayout(content());
    page->addLayout(bar);
    page->addWidget(m_segmentsCard, 1);
    page->addWidget(m_batchesCard, 2);
    for (auto* card : {m_segmentsCard, m_batchesCard})
        card->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);

    const auto choose = [this] {
        m_wantedTopic = m_topic->currentText();
        showContent();
        restart();
        emit locationChanged();
    };
    connect(m_topic, &QComboBox::activated, this, choose);
    connect(m_broker, &QComboBox::activated, this, choose);
    connect(m_partition, &QSpinBox::valueChanged, this, choose);
    connect(m_segments, &widgets::TableView::currentKeyChanged, this, [this](const QString& base) {
        if (!base.isEmpty())
            readBatches(base.toLongLong(), false);
    });
    connect(m_batches, &widgets::TableView::rowActivated, this, [this](const QString& offset) {
        this->context().go(
            messagesAt(location().cluster, {m_wantedTopic, m_partition->value(), {offset.toLongLong()}}));
    });
}

void SegmentsPage::open(const shell::Location& place) {
    if (!place.name.isEmpty())
        m_wantedTopic = place.name;
    {
        const QSignalBlocker quiet(m_partition);
        const int partition = place.view.value(u"partition"_s).toInt();
        m_partition->setMaximum(std::max(0, partition));
        m_partition->setValue(partition);
    }
    LabPage::open(place);
    m_broker->setCurrentIndex(static_cast<int>(brokerIds().indexOf(place.view.value(u"broker"_s, u"-1"_s).toInt())) +
                              1);
    restart();
}

shell::Location SegmentsPage::location() const {
    shell::Location place = placeOf(u"segments"_s, m_wantedTopic);
    if (m_partition->value() > 0)
        place.view.insert(u"partition"_s, QString::number(m_partition->value()));
    if (m_broker->currentIndex() > 0)
        place.view.insert(u"broker"_s, QString::number(brokerIds().value(m_broker->currentIndex() - 1)));
    return place;
}

QWidget* SegmentsPage::firstFocus() {
    return m_topic->isVisible() ? m_topic : nullptr;
}

void SegmentsPage::showContent() {
    m_broker->setChoices(brokerChoices(tr("The leader's"), brokerIds()));
    m_broker->setCurrentIndex(std::max(0, m_broker->currentIndex()));
    m_more->setRefusal(refusalUnless(m_nextOffset >= 0, tr("There are no more batches")));
    const auto& topics = tools().session->topics();
    if (!topics || !refusal().isEmpty())
        return m_segments->setEmptyText(tr("The topics are not known yet."));
    m_topic->setChoices(topics->names(true));
    if (m_wantedTopic.isEmpty())
        m_wantedTopic = m_topic->choices().value(0);
    if (m_wantedTopic.isEmpty())
        m_segments->setEmptyText(tr("The cluster has no topics yet."));
    if (m_topic->currentText() != m_wantedTopic)
        m_topic->setCurrentIndex(static_cast<int>(m_topic->choices().indexOf(m_wantedTopic)));
    if (const auto* topic = topics->find(m_wantedTopic)) {
        const QSignalBlocker quiet(m_partition);
        m_partition->setMaximum(std::max(0, static_cast<int>(topic->partitions.size()) - 1));
    }
}

void SegmentsPage::restart() {
    ++m_generation;
    ++m_batchGeneration;
    m_asking = false;
    m_due = {};
    m_nextOffset = -1;
    m_batchRows.rows.clear();
    m_segments->setRows({});
    m_batches->setRows({});
    m_batches->setEmptyText(tr("The batches of the selected segment appear here."));
    m_segmentsCard->setNote({});
    m_batchesCard->setNote({});
    poll();
}

QJsonObject SegmentsPage::partitionArguments() const {
    QJsonObject arguments{{u"topic"_s, m_wantedTopic}, {u"partition"_s, m_partition->value()}};
    if (m_broker->currentIndex() > 0)
        arguments.insert(u"broker", brokerIds().value(m_broker->currentIndex() - 1));
    return arguments;
}

void SegmentsPage::pollMore() {
    if (m_asking || !m_due.hasExpired() || m_wantedTopic.isEmpty())
        return;
    m_asking = true;
    lab().ask(u"segments"_s, partitionArguments(), this,
              [this, generation = m_generation](const models::Result<QJsonObject>& answer) {
                  if (generation == m_generation)
                      showSegments(answer);
              });
}

void SegmentsPage::showSegments(const models::Result<QJsonObject>& answer) {
    m_asking = false;
    m_due.setRemainingTime(kListEveryMs);
    const QJsonObject found = answer.value_or(QJsonObject());
    models::PlainTable table;
    for (const auto& each : found[u"segments"].toArray()) {
        const QJsonObject segment = each.toObject();
        const qint64 base = segment[u"baseOffset"].toInteger();
        table.rows.append({QString::number(base),
                           {models::countCell(base),
                            models::bytesCell(segment[u"bytes"].toInteger(-1)),
                            timeCell(segment[u"modifiedMs"].toInteger()),
                            {segment[u"file"].toString()}}});
    }
    m_segmentsCard->setNote(!answer ? QString()
                            : found.contains(u"partial")
                                ? gapsOfLog(found)
                                : tr("on the disk of broker %1").arg(found[u"broker"].toInt()));
    m_segments->setEmptyText(answer ? tr("This replica has no segments on its disk yet.")
                                    : shell::whatFailed(answer.error()));
    m_segments->setRows(table);
    if (m_segments->currentKey().isEmpty() && !table.rows.isEmpty())
        m_segments->selectKey(table.rows.last().key);
}

void SegmentsPage::readBatches(qint64 from, bool appends) {
    QJsonObject arguments = partitionArguments();
    arguments.insert(u"from", from);
    arguments.insert(u"limit", kRowsPerCall);
    lab().ask(
        u"batches"_s, arguments, this,
        [this, from, appends, generation = ++m_batchGeneration](const models::Result<QJsonObject>& answer) {
            if (generation != m_batchGeneration)
                return;
            const QJsonObject found = answer.value_or(QJsonObject());
            if (!appends)
                m_batchRows.rows.clear();
            qint64 end = from;
            for (const auto& each : found[u"batches"].toArray()) {
                const QJsonObject batch = each.toObject();
                const auto number = [&batch](QStringView name) { return batch[name].toInteger(-1); };
                QStringList kind{translated(Phrase::ControlType, batch[u"control"].toString()),
                                 batch[u"transactional"].toBool() ? tr("transactional") : QString(),
                                 batch[u"compression"].toString() == u"none" ? tr("not compressed")
                                                                             : batch[u"compression"].toString()};
                kind.removeAll(QString());
                end = number(u"lastOffset") + 1;
                m_batchRows.rows.append(
                    {QString::number(number(u"baseOffset")),
                     {models::countCell(number(u"baseOffset")), models::countCell(number(u"count")),
                      batch[u"valid"].toBool() ? models::PlainCell{kind.join(u", "_s)}
                                               : models::stateCell(tr("damaged"), models::CellState::Error),
                      models::bytesCell(number(u"bytes")), optionalIdCell(batch[u"producerId"]),
                      optionalIdCell(batch[u"baseSequence"]), timeCell(number(u"maxTimestampMs")),
                      models::countCell(number(u"lastOffset")), optionalIdCell(batch[u"leaderEpoch"]),
                      optionalIdCell(batch[u"producerEpoch"]), models::countCell(number(u"position"))}});
            }
            m_nextOffset = found[u"next"].toInteger(end); // The log may have grown by the time that more is wanted.
            m_more->setText(found.contains(u"next") ? tr("Read more batches") : tr("Look for new batches"));
            m_batches->setRows(m_batchRows);
            m_batches->setEmptyText(answer ? tr("This segment has no batches on the disk yet.")
                                           : shell::whatFailed(answer.error()));
            m_batchesCard->setNote(
                !answer                      ? shell::whatFailed(answer.error())
                : found.contains(u"partial") ? gapsOfLog(found)
                : found.contains(u"next")
                    ? tr("more follow")
                    : tr("complete as of %1").arg(models::format::clock(QDateTime::currentMSecsSinceEpoch(), false)));
            updatePage();
        });
}

} // namespace ui::lab
