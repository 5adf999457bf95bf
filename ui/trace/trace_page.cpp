#include "ui/trace/trace_page.h"

#include "models/base/task.h"
#include "models/search/id_list.h"
#include "models/trace/list_text.h"
#include "ui/changes/reproduce.h"
#include "ui/messages/fetching_inspector.h"
#include "ui/shell/error_text.h"
#include "ui/ticket/ticket_dialog.h"
#include "ui/trace/list_summary.h"
#include "ui/trace/list_table.h"
#include "ui/trace/story_pane.h"
#include "ui/trace/trace_form.h"
#include "ui/widgets/many.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QFileDialog>
#include <QMenu>
#include <QSplitter>
#include <numeric>

namespace ui::trace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {
constexpr auto kFollowing = 10min;
}

TracePage::TracePage(shell::PageContext& context, const sending::Endpoint& cluster,
                     const std::shared_ptr<models::store::Database>& database,
                     models::replay::SelectionStore* selections, QWidget* parent)
    : Page(context, parent)
    , m_cluster(cluster)
    , m_tracing(new Tracing(context, cluster, this))
    , m_sending(new ListSending(context, cluster, database, selections, this)) {
    makeActions();
    makeCards();
    connect(m_tracing, &Tracing::finished, this, &TracePage::showResult);
    connect(m_tracing, &Tracing::failed, this, &TracePage::showFailure);
    connect(m_sending, &ListSending::sent, this, [this] {
        m_hasSent = true;
        m_followsUntil.setRemainingTime(kFollowing);
        m_nextUpdate = {};
    });
    if (cluster.masks != nullptr) // Steps must not stay on screen once they may hold something that is masked.
        connect(cluster.masks, &models::masking::ClusterMasks::changed, this, [this] {
            if (!m_ids.isEmpty())
                run();
        });
    context.onTick(this, [this] { tick(); });
    clear();
}

void TracePage::makeActions() {
    const auto add = [this](const QString& id, const QString& text, const QString& explanation,
                            const std::function<void()>& run, const QString& key = {}) {
        const bool sends = id == u"send" || id == u"repair";
        return context().actions().add({.id = u"trace."_s + id,
                                        .text = text,
                                        .key = QKeySequence(key),
                                        .context = u"trace"_s,
                                        .safety = sends ? shell::Safety::Changes : shell::Safety::Harmless,
                                        .explanation = explanation,
                                        .run = run},
                                       this);
    };
    m_run = add(u"run"_s, tr("Trace"), tr("Search the topics for these IDs"), [this] { run(); }, u"Ctrl+Return"_s);
    m_stop =
        add(u"stop"_s, tr("Stop"), tr("Show what has been found so far"), [this] { m_tracing->stop(); }, u"Ctrl+."_s);
    m_file =
        add(u"file"_s, tr("Read IDs from a file…"), tr("Trace each line of a file"), [this] { readIdsFromFile(); });
    m_send = add(u"send"_s, tr("Send again…"), tr("Send the chosen rows again, or else those in the headline"),
                 [this] { sendAgain(rowsToSend(), ListSending::Way::Unchanged); });
    m_repair = add(u"repair"_s, tr("Repair and send again…"), tr("Edit the messages on their way"),
                   [this] { sendAgain(rowsToSend(), ListSending::Way::Repaired); });
    m_ticket = add(u"ticket"_s, tr("Copy for a ticket"), tr("Preview the result as text without personal data"),
                   [this] { copyForTicket(); });
    m_copyIds = add(u"copyIds"_s, tr("Copy IDs"), tr("Copy the IDs of the chosen rows"), [this] { copyIds(); });
    m_export = add(u"export"_s, tr("Export…"), tr("Save the table as a file"), [this] { m_table->exportRows(); });
    m_reproduce = new changes::ReproduceCommand(context(), u"trace"_s,
                                                tr("Trace a message that a group has failed on or has not read"),
                                                new changes::ChangeFlow(m_cluster.changes, context(), this), this);
}

void TracePage::makeCards() {
    auto* page = widgets::pageLayout(this);
    m_form = new TraceForm(m_run, this);
    m_summary = new ListSummary(this);
    m_outer = new QSplitter(this);
    page->addWidget(m_form);
    page->addWidget(m_summary);
    page->addWidget(m_outer, 1);
    m_tableCard = new widgets::Card(m_outer);
    m_detail = new QSplitter(m_outer);
    auto* storyCard = new widgets::Card(m_detail);
    m_story = new StoryPane(storyCard);
    m_story->addButton(m_reproduce->makeButton(m_story));
    m_stack = new widgets::StateStack(m_story, storyCard);
    m_stack->state()->asSecond();
    storyCard->fill(m_stack);
    m_inspector = new messages::FetchingInspector(context(), m_cluster.session, m_cluster.masks, m_detail);
    for (auto* split : {m_outer, m_detail}) {
        split->setChildrenCollapsible(false);
        split->setHandleWidth(theme::kCardGap);
        connect(split, &QSplitter::splitterMoved, this, [this] { m_splitMoved = true; });
    }
    connect(m_summary, &ListSummary::groupChosen, this, &TracePage::showRows);
    connect(m_story, &StoryPane::stepSelected, this, [this](const shell::Location& message) {
        m_inspector->showMessage(message.name, message.view[u"partition"_s].toInt(),
                                 message.view[u"offset"_s].toLongLong());
    });
    connect(m_story, &StoryPane::placeChosen, this,
            [this](const shell::Location& place) { context().goInNewTab(place); });
    connect(m_story, &StoryPane::idsChosen, this, [this](const QStringList& ids) {
        // This trace's topics and times could hide what happened to the other IDs.
        context().goInNewTab(
            {m_cluster.session->key(), u"trace"_s, {}, {{u"text"_s, ids.join(u'\n')}, {u"do"_s, u"run"_s}}});
    });
}

/// The story of a row is beside the table in a wide window, and below it in a narrow one.
void TracePage::arrange() {
    constexpr int kSideWidth = 400, kInspectorWidth = 368, kInspectorNarrow = 352, kWidePage = 1100;
    const bool isWide = width() >= theme::scaled(this, kWidePage), isBeside = isWide && m_table != nullptr;
    const auto direction = isBeside ? Qt::Vertical : Qt::Horizontal;
    m_splitMoved = m_splitMoved && m_detail->orientation() == direction;
    if (m_splitMoved)
        return;
    m_outer->setOrientation(isBeside ? Qt::Horizontal : Qt::Vertical);
    m_detail->setOrientation(direction);
    const int side = theme::scaled(this, isBeside ? kSideWidth : isWide ? kInspectorWidth : kInspectorNarrow);
    const QList<int> besideSide{width() - 2 * theme::kPageGap - theme::kCardGap - side, side};
    // A splitter scales these to its height.
    m_outer->setSizes(isBeside ? besideSide : QList{height(), height()});
    m_detail->setSizes(isBeside ? QList{height() * 6 / 5, height()} : besideSide);
}

void TracePage::resizeEvent(QResizeEvent* event) {
    Page::resizeEvent(event);
    arrange();
    if (m_table != nullptr)
        m_table->scrollTo(m_table->currentIndex());
}

void TracePage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    if (m_hasSent)
        m_followsUntil.setRemainingTime(kFollowing);
}

void TracePage::open(const shell::Location& place) {
    if (place.view.isEmpty() || place == location())
        return;
    m_form->setView(place.view);
    place.view.value(u"do"_s) == u"run" ? run() : clear();
}

shell::Location TracePage::location() const {
    return {m_cluster.session->key(), u"trace"_s, {}, m_form->view()};
}

shell::PageHeader TracePage::header() const {
    const QString title = m_ids.isEmpty()     ? tr("Trace")
                          : m_ids.size() == 1 ? tr("Trace of %1").arg(m_ids.first())
                                              : tr("Trace of %1 IDs").arg(models::format::count(m_ids.size()));
    const QList<shell::Action*> quiet{m_repair, m_copyIds, m_export, m_file};
    return {.title = title, .actions = quiet + QList{m_ticket, m_send}, .primary = m_send, .quiet = quiet};
}

models::Certainty TracePage::certainty() const {
    const auto& traced = m_tracing->result();
    return !traced || traced->story.gaps.isEmpty() ? models::Certainty()
                                                   : models::Certainty::atLeast(traced->story.gaps.first());
}

QWidget* TracePage::firstFocus() {
    return m_form->focusProxy();
}

QString TracePage::workInProgress() const {
    return m_tracing->isRunning() && !m_tracing->result() ? tr("searching") : QString();
}

void TracePage::tick() {
    if (!m_tracing->isRunning()) {
        if (m_tracing->result() && !m_followsUntil.hasExpired() && m_nextUpdate.hasExpired())
            m_tracing->update(true);
    } else if (const auto progress = m_tracing->progress(); !m_tracing->result() && progress.topics > 0) {
        const QStringList status{tr("Topics searched: %1 of %2").arg(progress.topicsDone).arg(progress.topics)};
        if (std::exchange(m_status, status) != status)
            emit headerChanged();
    }
}

void TracePage::updateActions() {
    const auto& traced = m_tracing->result();
    const QString noResult = traced ? QString() : tr("Trace an ID first");
    const qsizetype rows = traced ? rowsToSend().size() : 0;
    const QString noRows = !traced            ? noResult
                           : rows > 0         ? QString()
                           : traced->isList() ? tr("Choose a group or several rows")
                                              : tr("No message was found");
    m_send->setText(traced && traced->isList() && rows > 0 ? tr("Send %1 again…").arg(models::format::count(rows))
                                                           : tr("Send again…"));
    m_send->setRefusal(noRows);
    m_repair->setRefusal(noRows);
    m_ticket->setRefusal(noResult);
    for (auto* action : {m_copyIds, m_export})
        action->setRefusal(m_table != nullptr ? QString() : tr("Trace a list first"));
    m_stop->setRefusal(workInProgress().isEmpty() ? tr("No search is running") : QString());
    emit headerChanged();
}

void TracePage::clear() {
    m_tracing->clear();
    ++m_storyRequest;
    m_hasSent = false;
    m_followsUntil = {};
    m_ids.clear();
    m_status.clear();
    delete std::exchange(m_table, nullptr);
    m_summary->clear();
    m_story->setStory(nullptr);
    m_reproduce->offer({});
    m_inspector->clear();
    for (QWidget* part : std::initializer_list<QWidget*>{m_summary, m_tableCard, m_inspector})
        part->hide();
    m_stack->state()->showEmpty(tr("Paste one ID or a list"),
                                tr("Samsa searches keys, headers and values, and shows what happened to each ID."),
                                m_file, u"trace"_s);
    m_stack->showState();
    arrange();
    updateActions();
}

void TracePage::run() {
    clear();
    if (m_form->view().value(u"text"_s).trimmed().isEmpty())
        return m_form->setFocus();
    const auto order = m_form->takeOrder();
    emit locationChanged();
    if (!order)
        return showFailure(order.error());
    m_ids = order->ids;
    m_stack->state()->showLoading(tr("Searching"), m_stop);
    m_tracing->start(*order);
    updateActions();
}

void TracePage::readIdsFromFile() {
    const QString path = QFileDialog::getOpenFileName(this, tr("Read IDs from a file"));
    if (path.isEmpty())
        return;
    models::task::run(
        this, [path] { return models::search::idsInFile(path); },
        [this](const models::Result<QStringList>& ids) {
            if (!ids)
                return context().notify({shell::failureSentence(ids.error()), theme::Tone::Bad});
            m_form->setIds(*ids);
            run();
        });
}

void TracePage::showFailure(const models::Error& error) {
    m_followsUntil = {};
    if (m_tracing->result())
        context().notify({tr("The trace could not be updated. %1").arg(shell::whatFailed(error)), theme::Tone::Bad});
    else
        m_stack->state()->showFailed(tr("The trace failed"), shell::whatFailed(error), {});
    updateActions();
}

void TracePage::showResult() {
    constexpr qint64 kPauseFactor = 5, kPauseMinMs = 1'000;
    const auto& traced = m_tracing->result();
    const qint64 tookMs = QDateTime::currentMSecsSinceEpoch() - traced->beganMs;
    m_nextUpdate.setRemainingTime(std::max(kPauseMinMs, kPauseFactor * tookMs));
    m_status = {tr("Searched %1 topic(s) at %2", nullptr, widgets::many(traced->topics))
                    .arg(models::format::count(traced->topics), models::format::clock(traced->beganMs, false))};
    if (!traced->isList()) {
        showStoryOf(0);
        return updateActions();
    }
    if (m_table == nullptr || m_table->columns() != traced->list.columns) {
        delete m_table;
        m_table = new ListTable(traced->list.columns, m_tableCard);
        m_tableCard->fill(m_table);
        connect(m_table, &ListTable::currentKeyChanged, this, [this](const QString& key) {
            if (!key.isEmpty())
                showStoryOf(key.toLongLong());
        });
        connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &TracePage::updateActions);
        m_table->setRowMenu([this](QMenu* menu, const QString& key) {
            menu->addAction(tr("Send this row again…"), this,
                            [this, key] { sendAgain({key.toLongLong()}, ListSending::Way::Unchanged); });
        });
    }
    m_summary->setList(traced->list, traced->story.gaps);
    m_summary->show();
    m_tableCard->show();
    arrange();
    showRows();
}

void TracePage::showRows() {
    const auto& list = m_tracing->result()->list;
    const qsizetype group = m_summary->chosenGroup();
    const QString current = m_table->currentKey();
    m_table->setRows(list, group);
    qsizetype row = current.toLongLong();
    if (current.isEmpty() || (group >= 0 && list.rows[row].group != group)) {
        row = std::ranges::find(list.rows, std::max<qsizetype>(group, 0), &models::trace::ListRow::group) -
              list.rows.begin();
        m_table->selectKey(QString::number(row));
    }
    showStoryOf(row);
    updateActions();
}

void TracePage::showStoryOf(qsizetype row) {
    models::task::run(
        this,
        [traced = m_tracing->result(), row, cluster = m_cluster.session->key()] {
            return std::make_shared<const WordedStory>(*traced, row, cluster);
        },
        [this, request = ++m_storyRequest](const std::shared_ptr<const WordedStory>& story) {
            if (request != m_storyRequest)
                return;
            m_inspector->setSought(story->id);
            m_story->setStory(story);
            const auto stop = story->stop.value_or(models::trace::Stop());
            m_reproduce->offer(changes::reproductionAt(*m_cluster.session, stop.partition, stop.offset, stop.groups));
            m_inspector->setVisible(!story->rows.isEmpty());
            if (story->rows.isEmpty()) {
                m_stack->state()->showEmpty(story->headline, QString(story->gaps + u' ' + story->summary).trimmed(),
                                            nullptr, u"search"_s);
                m_stack->showState();
            } else {
                m_stack->showContent();
            }
            arrange();
        },
        models::task::Lane::Blocking);
}

QList<qsizetype> TracePage::chosenRows() const {
    if (m_table == nullptr)
        return {};
    if (auto selected = m_table->selectedRows(); selected.size() > 1)
        return selected;
    const auto& rows = m_tracing->result()->list.rows;
    QList<qsizetype> inGroup;
    for (qsizetype index = 0; index < rows.size(); ++index)
        if (rows[index].group == m_summary->chosenGroup())
            inGroup.append(index);
    return inGroup;
}

QList<qsizetype> TracePage::chosenOrAllRows() const {
    QList<qsizetype> rows = chosenRows();
    if (rows.isEmpty()) {
        rows.resize(m_ids.size());
        std::iota(rows.begin(), rows.end(), 0);
    }
    return rows;
}

QList<qsizetype> TracePage::rowsToSend() const {
    const auto& traced = m_tracing->result();
    QList<qsizetype> rows = traced->isList() ? chosenRows() : QList<qsizetype>{0};
    if (rows.isEmpty())
        return models::trace::rowsToResend(traced->list);
    rows.removeIf([&traced](qsizetype row) { return traced->list.rows[row].steps.isEmpty(); });
    return rows;
}

void TracePage::sendAgain(const QList<qsizetype>& rows, ListSending::Way way) {
    m_tracing->update(true, [this, rows, way, before = m_tracing->result()] {
        const auto now = m_tracing->result();
        if (!now->isUpToDate)
            return context().notify(
                {tr("Nothing was sent, because the newest messages could not be read."), theme::Tone::Bad});
        QList<qsizetype> unchanged = rows;
        const qsizetype moved = unchanged.removeIf(
            [&](qsizetype row) { return now->list.rows[row].steps.size() > before->list.rows[row].steps.size(); });
        if (moved > 0)
            context().notify(
                {tr("%1 ID(s) got new messages meanwhile, and will not be sent.", nullptr, widgets::many(moved))
                     .arg(models::format::count(moved)),
                 theme::Tone::Info});
        if (!unchanged.isEmpty())
            m_sending->send(now->list, now->story, unchanged, way,
                            mapToGlobal(isRightToLeft() ? rect().topLeft() : rect().topRight()));
    });
}

void TracePage::copyForTicket() {
    const QString cluster = m_cluster.changes->target().info().name;
    const auto traced = m_tracing->result();
    if (!traced->isList()) {
        if (m_story->story())
            ticket::copyForTicket(this, cluster, m_story->story()->evidence);
        return;
    }
    const auto gather = [traced, rows = chosenOrAllRows()] {
        const auto& list = traced->list;
        models::ticket::Evidence evidence{.sentences =
                                              QStringList{models::trace::listHeadline(list)} + scopeOf(traced->order),
                                          .table = models::trace::plainTableOf(list, rows)};
        for (const qsizetype row : rows) {
            evidence.sought.append(traced->list.rows[row].id);
            for (const qsizetype index : traced->list.rows[row].steps) {
                const auto& hit = traced->story.steps[index].hit;
                evidence.background.append({hit.topic, hit.record, hit.decoders});
            }
        }
        return evidence;
    };
    models::task::run(this, gather, [this, cluster](const models::ticket::Evidence& evidence) {
        ticket::copyForTicket(this, cluster, evidence);
    });
}

void TracePage::copyIds() {
    QStringList ids;
    for (const qsizetype row : chosenOrAllRows())
        ids.append(m_ids[row]);
    context().copy(ids.join(u'\n'),
                   tr("%1 ID(s)", nullptr, widgets::many(ids.size())).arg(models::format::count(ids.size())));
}

} // namespace ui::trace
