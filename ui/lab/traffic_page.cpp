#include "ui/lab/traffic_page.h"

#include "models/base/format.h"
#include "models/base/snapshot_table_model.h"
#include "models/lab/engine_sentences.h"
#include "models/masking/cluster_masks.h"
#include "ui/lab/wire_pane.h"
#include "ui/lab/wording.h"
#include "ui/query/chip.h"
#include "ui/shell/cluster_notice.h"
#include "ui/shell/error_text.h"
#include "ui/shell/pieces.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/many.h"
#include "ui/widgets/table_view.h"

#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTimer>

namespace ui::lab {

using namespace Qt::StringLiterals;
using models::lab::Phrase;

namespace {

constexpr int kTrafficEveryMs = 450, kDetailsWaitMs = 200, kExchangesPerCall = 1000, kChipCharactersMax = 18;
enum TrafficColumn {
    AtColumn,
    ClientColumn,
    BrokerColumn,
    CorrelationColumn,
    ApiColumn,
    SummaryColumn,
    ResultColumn,
    SizeColumn,
    LatencyColumn
};

bool isTrouble(const models::lab::Exchange& exchange) {
    return exchange.isError || exchange.fault > 0 || !exchange.note.isEmpty();
}

QString apiOf(const models::lab::Exchange& exchange) {
    return exchange.version < 0 ? translated(Phrase::Api, exchange.api)
                                : u"%1 v%2"_s.arg(exchange.api, QString::number(exchange.version));
}

QString resultOf(const models::lab::Exchange& exchange) {
    const QString result = translated(Phrase::Outcome, exchange.result);
    return exchange.fault > 0 && !result.isEmpty()
               ? TrafficPage::tr("%1, fault %2").arg(result, QString::number(exchange.fault))
               : result;
}

QString latencyOf(const models::lab::Exchange& exchange) {
    return exchange.latencyMs < 0
               ? QString()
               : TrafficPage::tr("%L1 ms").arg(exchange.latencyMs, 0, 'f', exchange.latencyMs < 100 ? 1 : 0);
}

/// Other tables select their first row when they get the focus. Here that would leave the end for the oldest request.
class RequestTable : public widgets::TableView {
public:
    using TableView::TableView;

protected:
    void focusInEvent(QFocusEvent* event) override {
        QFocusEvent byMouse(QEvent::FocusIn, Qt::MouseFocusReason);
        TableView::focusInEvent(selectionModel()->hasSelection() ? event : &byMouse);
    }

    /// The first arrow takes the lowest row in sight.
    void keyPressEvent(QKeyEvent* event) override {
        const bool isArrow = event->key() == Qt::Key_Up || event->key() == Qt::Key_Down;
        if (!isArrow || selectionModel()->hasSelection() || model()->rowCount() == 0)
            return TableView::keyPressEvent(event);
        const int lowest = rowAt(viewport()->height() - 1);
        selectionModel()->setCurrentIndex(
            model()->index(lowest >= 0 ? lowest : model()->rowCount() - 1, std::max(0, columnAt(0))),
            QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    }
};

class NoteBox : public QWidget {
public:
    using QWidget::QWidget;

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        theme::drawBox(&painter, rect().adjusted(7, 4, -7, -4), theme::of(this).badBg, {});
    }
};

} // namespace

class TrafficPage::Model : public models::SnapshotTableModel<Exchange> {
public:
    explicit Model(QObject* parent)
        : SnapshotTableModel({{u"time"_s, TrafficPage::tr("Time")},
                              {u"client"_s, TrafficPage::tr("Client")},
                              {u"broker"_s, TrafficPage::tr("Broker"), true},
                              {u"correlation"_s, TrafficPage::tr("Correlation ID"), true},
                              {u"request"_s, TrafficPage::tr("Request")},
                              {u"summary"_s, TrafficPage::tr("Summary")},
                              {u"result"_s, TrafficPage::tr("Result")},
                              {u"size"_s, TrafficPage::tr("Size"), true},
                              {u"latency"_s, TrafficPage::tr("Latency"), true}},
                             parent) {
        setCellFunction([](const Exchange& row, int column, int role) -> QVariant {
            if (role == models::SortRole && (column == AtColumn || column == SizeColumn || column == LatencyColumn))
                return column == SizeColumn ? static_cast<double>(row.bytes)
                       : column == LatencyColumn
                           ? row.latencyMs
                           : static_cast<double>(row.atMs) + static_cast<double>(row.id % 1000) / 1000;
            if (role != Qt::DisplayRole && role != models::SortRole)
                return {};
            switch (column) {
            case AtColumn:
                return models::format::clock(row.atMs);
            case ClientColumn:
                return row.clientName;
            case BrokerColumn:
                return row.broker;
            case CorrelationColumn:
                return row.correlationId < 0 ? QVariant() : row.correlationId;
            case ApiColumn:
                return apiOf(row);
            case SummaryColumn:
                return translated(Phrase::Summary, row.summary);
            case ResultColumn:
                return resultOf(row);
            case SizeColumn:
                return row.bytes > 0 ? models::format::bytes(row.bytes) : QString();
            default:
                return latencyOf(row);
            }
        });
    }

protected:
    QString keyOf(const Exchange& row) const override { return QString::number(row.id); }
};

TrafficPage::TrafficPage(shell::PageContext& context, LabTools tools, QWidget* parent)
    : LabPage(u"traffic"_s, {Part::Clients}, context, std::move(tools), parent) {
    makeActions();
    auto* page = widgets::pageLayout(content());
    page->addLayout(makeBar());
    auto* card = new widgets::Card(content());
    card->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    makeTable(card);
    card->fill(m_table);
    page->addWidget(card, 8);
    page->addLayout(makePanes(), 7);
    showExchange();
    if (const auto* masks = this->tools().masks)
        connect(masks, &models::masking::ClusterMasks::changed, this, [this] {
            m_shown = {}; // What the panes show may have to be withheld now.
            showExchange();
            updatePage();
        });
}

void TrafficPage::makeActions() {
    m_add = addFaultCommand();
    const auto clear = [this] {
        m_clearedId = std::max(m_clearedId, m_exchanges.isEmpty() ? 0 : m_exchanges.lastKey());
        m_exchanges.clear();
        m_followsEnd = true;
        showRows();
    };
    const auto pause = [this] {
        m_paused = !m_paused;
        if (!m_paused)
            m_table->scrollToBottom();
        updatePage();
    };
    m_clear = addCommand({.id = u"clear"_s, .text = tr("Clear"), .explanation = tr("Empty this list"), .run = clear});
    m_export = addCommand({.id = u"export"_s,
                           .text = tr("Export…"),
                           .explanation = tr("Save the listed requests to a file"),
                           .run = [this] { m_table->exportRows(); }});
    m_pause = addCommand({.id = u"pause"_s,
                          .text = tr("Pause"),
                          .key = QKeySequence(tr("Ctrl+.")),
                          .explanation = tr("Pause or resume the list. Capturing ends 30 s after a pause begins"),
                          .run = pause});
    m_payloads =
        addCommand({.id = u"payloads"_s,
                    .text = tr("Capture keys and values"),
                    .explanation = tr("Include keys and values from now on. Passwords and tokens are never captured."),
                    .run = [this] { updatePage(); }});
    m_payloads->setCheckable(true);
    m_copies = addCommand({.id = u"copies"_s, .text = tr("Show both copies"), .run = [this] {
                               context().go(messagesAt(location().cluster, m_shown.place));
                           }});
    m_first = addCommand({.id = u"first"_s, .text = tr("Go to the first request"), .run = [this] { goToFirst(); }});
    addCommand({.id = u"find"_s, .text = tr("Filter requests"), .run = [this] {
                    m_search->setFocus(Qt::ShortcutFocusReason);
                }});
}

QLayout* TrafficPage::makeBar() {
    auto* bar = new QHBoxLayout;
    bar->setSpacing(theme::kGap);
    m_filterButton = smallButton(widgets::localAction(this, tr("Filter"), [this] { showFilterMenu(); }),
                                 theme::ButtonKind::Quiet, content(), u"plus"_s);
    m_chips = new QHBoxLayout;
    m_search = new widgets::SearchField(tr("API, topic or error"), content());
    m_search->setAccessibleName(tr("Filter by API, topic or error"));
    m_search->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_search->setMaximumWidth(QWIDGETSIZE_MAX);
    m_which = new widgets::SegmentedChoice({tr("All"), tr("Errors and faults")}, content());
    m_which->setAccessibleName(tr("Which requests"));
    m_live = new LiveMark(content());
    bar->addWidget(m_filterButton);
    bar->addLayout(m_chips);
    bar->addWidget(m_search, 1);
    bar->addWidget(m_which);
    bar->addWidget(m_live);
    connect(m_search, &widgets::SearchField::searched, this, [this](const QString& text) {
        m_table->setFilterText(text);
        setView(u"text"_s, text);
    });
    connect(m_search, &widgets::SearchField::leftDown, this, [this] { m_table->setFocus(); });
    connect(m_which, &widgets::SegmentedChoice::chosen, this, [this](int which) {
        setView(u"errors"_s, which == 1 ? u"1"_s : QString());
        showRows();
    });
    return bar;
}

void TrafficPage::makeTable(QWidget* parent) {
    m_model = new Model(this);
    m_table = new RequestTable(parent);
    m_table->setAccessibleName(tr("Requests"));
    m_table->setSource(m_model);
    m_table->setInitialWidths({{u"time"_s, 116},
                               {u"client"_s, 116},
                               {u"broker"_s, 66},
                               {u"correlation"_s, 108},
                               {u"request"_s, 140},
                               {u"result"_s, 186},
                               {u"size"_s, 76},
                               {u"latency"_s, 90}},
                              u"summary"_s);
    m_table->setNarrow(
        {{u"time"_s, 116}, {u"client"_s, 116}, {u"request"_s, 124}, {u"summary"_s, 170}, {u"result"_s, 150}},
        {u"correlation"_s, u"size"_s, u"broker"_s, u"latency"_s});
    m_table->setCellStyle([this](const QModelIndex& index) -> widgets::CellStyle {
        const Exchange& row = m_model->rowAt(index.row());
        switch (index.column()) {
        case AtColumn:
        case CorrelationColumn:
            return {theme::Ink::Secondary, theme::Face::Mono};
        case BrokerColumn:
            return {.face = theme::Face::Mono};
        case LatencyColumn:
            return {.bar = std::log10(1 + std::max(0.0, row.latencyMs)) / 3};
        case ResultColumn:
            if (isTrouble(row))
                return {.pill = row.fault > 0 && row.first < 0 ? theme::Tone::Warn : theme::Tone::Bad};
            [[fallthrough]];
        case SizeColumn:
            return {theme::Ink::Secondary};
        default:
            return {row.correlationId < 0 ? theme::Ink::Secondary : theme::Ink::Primary};
        }
    });
    m_table->setRowMenu([this](QMenu* menu, const QString& key) {
        const Exchange row = m_exchanges.value(key.toLongLong());
        if (location().name.isEmpty())
            menu->addAction(tr("Show only this client"), this, [this, row] {
                context().go(placeOf(u"traffic"_s, placeNameOf(row.client, row.clientName)));
            });
        menu->addAction(tr("Add a fault here…"), this,
                        [this, row] { addFault({.brokers = {row.broker}, .client = row.clientName}); });
    });
    connect(m_table, &widgets::TableView::currentKeyChanged, this, &TrafficPage::showExchange);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &TrafficPage::showExchange);
    // The list follows its end until the reader scrolls away or selects a row.
    auto* scroll = m_table->verticalScrollBar();
    connect(scroll, &QScrollBar::actionTriggered, this,
            [this, scroll] { m_followsEnd = scroll->sliderPosition() >= scroll->maximum(); });
    connect(m_pause, &QAction::triggered, this, [this] { m_followsEnd = m_followsEnd || !m_paused; });
    const auto followEnd = [this, scroll] {
        if (m_followsEnd)
            scroll->setValue(scroll->maximum());
    };
    connect(scroll, &QScrollBar::rangeChanged, this, followEnd, Qt::QueuedConnection);
    connect(m_table, &widgets::TableView::shownCountChanged, this, followEnd, Qt::QueuedConnection);
    connect(m_model, &Model::rowsUpdated, this, followEnd, Qt::QueuedConnection);
}

QLayout* TrafficPage::makePanes() {
    m_request = new WirePane(tr("Request"), tools(), content());
    auto* footer = new QHBoxLayout;
    footer->setContentsMargins(12, 2, theme::kGap, 2);
    m_payloadNote = new SpanLabel(m_request);
    footer->addWidget(m_payloadNote, 1);
    footer->addWidget(smallButton(m_payloads, theme::ButtonKind::Normal, m_request));
    m_request->body()->addLayout(footer);

    m_response = new WirePane(tr("Response"), tools(), content());
    m_noteBox = new NoteBox(m_response);
    auto* column = new QVBoxLayout(m_noteBox);
    column->setContentsMargins(19, 12, 19, 13);
    m_note = new SpanLabel(m_noteBox);
    column->addWidget(m_note);
    auto* links = new widgets::FlowLayout(theme::kGap);
    column->addLayout(links);
    for (auto* action : {m_copies, m_first})
        links->addWidget(smallButton(action, theme::ButtonKind::Normal, m_noteBox));
    m_response->body()->addWidget(m_noteBox);

    auto* row = widgets::cardRow();
    row->addWidget(m_request, 1);
    row->addWidget(m_response, 1);
    return row;
}

void TrafficPage::open(const shell::Location& place) {
    if (place.name != location().name)
        restart();
    m_search->setText(place.view.value(u"text"_s));
    m_table->setFilterText(m_search->text());
    m_which->setCurrent(place.view.value(u"errors"_s) == u"1" ? 1 : 0);
    LabPage::open(place);
    showRows();
}

QWidget* TrafficPage::firstFocus() {
    return m_table->isVisible() ? m_table : nullptr;
}

void TrafficPage::restart() {
    ++m_generation;
    m_exchanges.clear();
    m_cursor.reset();
    m_clearedId = m_captured = m_dropped = 0;
    m_asking = m_paused = false;
    m_followsEnd = true;
    m_due = {};
    m_error.reset();
    showRows();
}

void TrafficPage::pollMore() {
    if (m_asking || m_paused || !m_due.hasExpired())
        return;
    m_asking = true;
    QJsonObject arguments{{u"limit"_s, kExchangesPerCall},
                          {u"payloads"_s, m_payloads->isChecked() && maskRefusal().isEmpty()}};
    if (m_cursor)
        arguments.insert(u"after", *m_cursor);
    if (!location().name.isEmpty())
        arguments.insert(u"client", location().name);
    lab().ask(u"traffic"_s, arguments, this,
              [this, generation = m_generation](const models::Result<QJsonObject>& answer) {
                  if (generation != m_generation)
                      return;
                  m_asking = false;
                  m_due.setRemainingTime(kTrafficEveryMs);
                  m_error = answer ? std::nullopt : std::optional(answer.error());
                  if (answer && !m_paused)
                      take(*answer);
                  updatePage();
              });
}

void TrafficPage::take(const QJsonObject& answer) {
    const auto exchanges = models::lab::listFromJson<Exchange>(answer[u"exchanges"]);
    m_cursor = answer[u"next"].toInteger();
    m_captured = answer[u"captured"].toInteger();
    m_dropped = answer[u"dropped"].toInteger();
    m_isBehind = exchanges.size() >= kExchangesPerCall;
    if (m_isBehind) // The next tick asks again.
        m_due = {};
    for (const auto& exchange : exchanges)
        if (exchange.id > m_clearedId)
            m_exchanges.insert(exchange.id, exchange);
    // The oldest go, except for the selected one, the request that it repeats, and the newest errors and faults.
    qsizetype troubles = std::ranges::count_if(std::as_const(m_exchanges), isTrouble);
    const auto stays = [&](const Exchange& one) {
        return (isTrouble(one) && troubles-- <= kExchangesMax / 5) || one.id == m_shown.id || one.id == m_shown.first;
    };
    for (auto oldest = m_exchanges.begin(); m_exchanges.size() > kExchangesMax;)
        oldest = stays(*oldest) ? std::next(oldest) : m_exchanges.erase(oldest);
    if (!exchanges.isEmpty())
        showRows();
}

void TrafficPage::showRows() {
    const QString broker = location().view.value(u"broker"_s);
    QList<Exchange> rows;
    rows.reserve(m_exchanges.size());
    for (const auto& exchange : std::as_const(m_exchanges))
        if ((m_which->current() == 0 || isTrouble(exchange)) && (broker.isEmpty() || exchange.broker == broker.toInt()))
            rows.append(exchange);
    m_model->setRows(rows);
    showExchange();
}

void TrafficPage::showContent() {
    if (!refusal().isEmpty() && m_cursor) // The next run of the cluster numbers its requests from the start.
        restart();
    showChips();
    m_pause->setText(m_paused ? tr("Resume") : tr("Pause"));
    m_pause->setRefusal(refusal());
    for (auto* action : {m_clear, m_export})
        action->setRefusal(refusalUnless(!m_exchanges.isEmpty(), tr("There are no requests")));
    const QString masked = maskRefusal();
    m_payloads->setRefusal(refusalUnless(masked.isEmpty(), masked));
    m_payloads->setChecked(m_payloads->isChecked() && masked.isEmpty());
    m_payloadNote->setText(!masked.isEmpty()         ? masked
                           : m_payloads->isChecked() ? tr("Captured from now on")
                                                     : QString());
    m_table->setEmptyText(m_error                  ? shell::whatFailed(*m_error)
                          : !m_exchanges.isEmpty() ? tr("No request matches the filter.")
                          : m_paused               ? tr("The list is paused.")
                                                   : tr("Your clients' requests appear here."));
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    int recent = 0;
    for (auto after = m_exchanges.cend(); after != m_exchanges.cbegin() && std::prev(after)->atMs >= nowMs - 3000;
         --after)
        recent += std::prev(after)->atMs < nowMs - 1000 ? 1 : 0;
    if (m_paused)
        m_live->set(tr("Paused"), theme::Tone::Neutral);
    else if (m_error)
        m_live->set(tr("Out of date"), theme::Tone::Bad);
    else if (!known().unheard.isEmpty())
        m_live->set(tr("Incomplete"), theme::Tone::Warn);
    else if (m_isBehind)
        m_live->set(tr("Catching up"), theme::Tone::Warn);
    else
        m_live->set(recent > 0 ? tr("Live, %1").arg(models::format::rate(recent / 2.0)) : tr("Live"),
                    theme::Tone::Good);
}

QString TrafficPage::maskRefusal() const {
    const auto* masks = tools().masks;
    if (masks == nullptr || (masks->current().problem.isEmpty() && masks->current().rules.isEmpty()))
        return {};
    return masks->current().problem.isEmpty() ? tr("This cluster has masking rules")
                                              : tr("The masking rules are not known");
}

void TrafficPage::showChips() {
    const auto* client = lab().findClient(location().name);
    const QStringList texts{client != nullptr && !location().name.isEmpty() ? client->name : location().name,
                            location().view.value(u"broker"_s)};
    if (std::exchange(m_chipTexts, texts) == texts)
        return;
    while (const auto* item = m_chips->takeAt(0)) {
        item->widget()->hide();
        item->widget()->deleteLater();
        delete item;
    }
    QWidget* previous = m_filterButton;
    for (const bool isClient : {true, false}) {
        const QString& text = texts[isClient ? 0 : 1];
        if (text.isEmpty())
            continue;
        auto* chip = new query::Chip(
            isClient ? tr("Client") : tr("Broker"),
            text.size() > kChipCharactersMax ? QString(text.left(kChipCharactersMax) + u'…') : text, false, content());
        m_chips->addWidget(chip);
        setTabOrder(std::exchange(previous, chip), chip);
        connect(chip, &query::Chip::clicked, this, &TrafficPage::showFilterMenu);
        connect(chip, &query::Chip::removed, this, [this, isClient] {
            auto place = location();
            (isClient ? place.name : place.view[u"broker"_s]).clear();
            context().go(place);
        });
    }
}

void TrafficPage::showFilterMenu() {
    auto* menu = makeMenu(tr("Filter"), this);
    const auto add = [this](QMenu* to, const QString& text, const shell::Location& place) {
        to->addAction(shell::plainMenuText(text.left(80)), this, [this, place] { context().go(place); });
    };
    QMenu* clients = menu->addMenu(tr("Client"));
    clients->setEnabled(!known().clients.isEmpty());
    for (const auto& client : known().clients) {
        auto place = location();
        place.name = placeNameOf(client.key, client.name);
        add(clients, place.name == client.name ? client.name : client.name + u", "_s + Wording::describe(client),
            place);
    }
    QMenu* brokers = menu->addMenu(tr("Broker"));
    for (const int id : brokerIds()) {
        auto place = location();
        place.view[u"broker"_s] = QString::number(id);
        add(brokers, tr("Broker %1").arg(id), place);
    }
    menu->popup(m_filterButton->mapToGlobal(m_filterButton->rect().bottomLeft()));
}

void TrafficPage::showExchange() {
    // A row can be current without being selected.
    const Exchange row =
        m_table->selectionModel()->hasSelection() ? m_exchanges.value(m_table->currentKey().toLongLong()) : Exchange();
    if (row == m_shown && row.id != 0)
        return;
    m_followsEnd = m_followsEnd && (row.id == 0 || row.id == m_shown.id);
    m_shown = row;
    const QString note = translated(Phrase::Remark, row.note);
    const qsizetype lead = note.indexOf(QRegularExpression(u"[,.] |[，。]"_s)) + 1;
    m_note->setSpans(QList<Span>{{note.left(lead), theme::Face::Strong, theme::Ink::Bad}} +
                     withSettings(note.sliced(lead), theme::Face::Text, theme::Ink::Primary));
    m_noteBox->setVisible(!row.note.isEmpty());
    m_copies->setVisible(!row.place.topic.isEmpty() && row.place.offsets.size() > 1);
    m_first->setVisible(row.first > 0);
    m_request->setNote(row.correlationId < 0 ? QString()
                                             : tr("%1 to broker %2").arg(apiOf(row), QString::number(row.broker)));
    m_response->setNote(row.latencyMs < 0 ? QString() : tr("after %1").arg(latencyOf(row)));
    if (row.correlationId < 0) {
        m_request->showReason(row.id == 0 ? tr("Select a request to see its fields.")
                                          : translated(Phrase::Summary, row.summary));
        return m_response->showReason({});
    }
    // The previous request's fields stay for a moment, so that stepping through the list does not flicker.
    const auto arrived = std::make_shared<bool>(false);
    QTimer::singleShot(kDetailsWaitMs, this, [this, row, arrived] {
        if (*arrived || row != m_shown)
            return;
        m_request->showReason(tr("Loading…"));
        m_response->showReason({});
    });
    lab().ask(u"exchange"_s, {{u"id"_s, row.id}}, this,
              [this, row, arrived](const models::Result<QJsonObject>& answer) {
                  *arrived = true;
                  if (row == m_shown)
                      showDetails(answer);
              });
}

void TrafficPage::showDetails(const models::Result<QJsonObject>& answer) {
    if (!answer || (answer->value(u"payloads").toBool() && !maskRefusal().isEmpty())) {
        m_request->showReason(answer ? tr("%1, so a request with keys and values is withheld.").arg(maskRefusal())
                                     : shell::whatFailed(answer.error()),
                              theme::Ink::Warn);
        return m_response->showReason({});
    }
    m_request->showMessage(models::lab::WireMessage::fromJson(answer->value(u"request").toObject()));
    if (const QJsonValue response = answer->value(u"response"); response.isObject())
        m_response->showMessage(models::lab::WireMessage::fromJson(response.toObject()));
    else if (m_shown.result == u"No response")
        m_response->showReason(tr("The client got no response."));
    else if (m_shown.result == u"Waiting")
        m_response->showReason(tr("The broker has not answered yet."));
    else
        m_response->showReason(tr("The client got no response: %1").arg(translated(Phrase::Outcome, m_shown.result)));
}

void TrafficPage::goToFirst() {
    const qint64 first = m_shown.first;
    if (!m_exchanges.contains(first))
        return context().notify({tr("The first request is no longer in this list."), theme::Tone::Info});
    if (m_table->selectKey(QString::number(first)))
        return m_table->setFocus();
    open({location().cluster, location().kind, location().name, {}}); // A filter hides it.
    emit locationChanged();
    m_table->selectKey(QString::number(first));
    m_table->setFocus();
}

models::Certainty TrafficPage::certainty() const {
    return refusal().isEmpty() && !isStale() ? shell::certaintyAfter(m_error, 0) : LabPage::certainty();
}

shell::PageHeader TrafficPage::header() const {
    auto header = clientHeader();
    header.quiet = {m_export, m_clear};
    header.actions = header.quiet + QList{m_add, m_pause};
    return header;
}

QStringList TrafficPage::status() const {
    if (!m_cursor)
        return LabPage::status();
    const QString captured = tr("%Ln request(s) captured", nullptr, widgets::many(m_captured));
    QStringList parts{m_dropped == 0 ? captured : tr("%1, %L2 dropped").arg(captured).arg(m_dropped),
                      m_exchanges.size() >= kExchangesMax ? tr("only the newest are listed") : QString(),
                      Wording::unheard(known().unheard)};
    parts.removeAll(QString());
    return parts;
}

} // namespace ui::lab
