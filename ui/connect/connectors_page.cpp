#include "ui/connect/connectors_page.h"

#include "models/base/flag_hints.h"
#include "models/session/cluster_session.h"
#include "ui/changes/service_setup.h"
#include "ui/connect/connector_editor.h"
#include "ui/connect/connector_feed.h"
#include "ui/connect/details_panel.h"
#include "ui/connect/status_view.h"
#include "ui/connect/worker_dialogs.h"
#include "ui/shell/cluster_notice.h"
#include "ui/widgets/card.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QMenu>
#include <QSplitter>

namespace ui::connect {

using namespace models::connect;
using namespace Qt::StringLiterals;
using models::session::ClusterSession;
using shell::Safety;
using theme::Tone;

namespace {

constexpr int kStateColumn = 1;

/// The name of a Connect cluster has no slash.
QString rowKeyOf(const Connector& connector) {
    return connector.cluster + u'/' + connector.name;
}

models::PlainTable connectorTable() {
    return {{{u"name"_s, ConnectorsPage::tr("Connector")},
             {u"state"_s, ConnectorsPage::tr("State")},
             {u"tasks"_s, ConnectorsPage::tr("Tasks"), true, ConnectorsPage::tr("Running tasks, and all tasks")},
             {u"lag"_s, ConnectorsPage::tr("Lag"), true},
             {u"type"_s, ConnectorsPage::tr("Type")},
             {u"plugin"_s, ConnectorsPage::tr("Plugin")},
             {u"cluster"_s, ConnectorsPage::tr("Connect")},
             {u"topics"_s, ConnectorsPage::tr("Topics")},
             {u"problem"_s, ConnectorsPage::tr("Problem")}}};
}

models::PlainRow connectorRow(const ClusterSession& session, const Connector& connector) {
    using models::CellState;
    const auto quiet = [](const QString& text) { return models::stateCell(text, CellState::Quiet); };
    models::PlainCell state{titleOf(connector.state), static_cast<int>(connector.state), cellStateOf(connector.state)};
    const QString problem = ConnectorActions::hasFailure(connector) ? causeOf(connector.firstTrace()) : QString();
    if (connector.staleSinceMs > 0) {
        state.text = ConnectorsPage::tr("Was %1", "a connector's last known state").arg(state.text.toLower());
        state.state = isTrouble(connector.state) ? state.state : CellState::Quiet;
        state.doubt =
            ConnectorsPage::tr("Not updated since %1").arg(models::format::clock(connector.staleSinceMs, false));
    }
    if (const auto doubt = shell::certaintyOfService(session); !doubt.isExact()) {
        state.state = isTrouble(connector.state) ? state.state : CellState::Quiet;
        if (state.doubt.isEmpty())
            state.doubt = ConnectorsPage::tr("The state may be old, because %1").arg(doubt.reason);
    }
    const int running = connector.countTasks(State::Running);
    const QString regex = connector.topicsRegex();
    return {rowKeyOf(connector),
            {{connector.name},
             state,
             {QString::number(running) + u'/' + QString::number(connector.tasks.size()), running},
             lagCellOf(session, connector),
             quiet(titleOf(connector.type)),
             quiet(shortClassName(connector.connectorClass)),
             quiet(connector.cluster),
             {regex.isEmpty() ? connector.configuredTopics().join(u", "_s) : regex},
             {problem}}};
}

} // namespace

ConnectorsPage::ConnectorsPage(shell::PageContext& context, ClusterSession* session,
                               models::changes::ChangeService* changes, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_feed(new ConnectorFeed(changes, this))
    , m_actions(new ConnectorActions(context, changes, kConnectorsKind, this))
    , m_place{session->key(), kConnectorsKind, {}, {}} {
    m_views = new QStackedWidget(this);
    m_views->addWidget(makeList());
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_views);
    makeActions();
    if (ConnectorEditor::hasSavedDraft(context))
        editor()->restore();

    context.onTick(this, [this] { poll(); });
    connect(m_feed, &ConnectorFeed::changed, this, &ConnectorsPage::showConnectors);
    connect(session, &ClusterSession::stateChanged, this, &ConnectorsPage::showState);
    connect(m_panel, &ConnectorPanel::changed, this, [this] {
        if (isVisible())
            m_feed->refresh();
    });
    m_feed->setClusters(connectClustersOf(session->config().client));
    showState();
}

QWidget* ConnectorsPage::makeList() {
    auto* content = new QWidget(m_views);
    auto* split = new QSplitter(Qt::Vertical, content);
    split->setChildrenCollapsible(false);
    split->setHandleWidth(theme::kCardGap);
    widgets::pageLayout(content)->addWidget(split, 1);
    auto* card = new widgets::Card(split);
    const QHash<QString, int> widths{{u"name"_s, 190},   {u"state"_s, 130},  {u"tasks"_s, 70},
                                     {u"lag"_s, 90},     {u"type"_s, 70},    {u"plugin"_s, 150},
                                     {u"cluster"_s, 90}, {u"topics"_s, 140}, {u"problem"_s, 220}};
    m_table = new widgets::PlainTableView(tr("Connectors"), connectorTable(), widths, u"problem"_s, card);
    m_table->setNarrow(widths, {u"plugin"_s, u"type"_s, u"topics"_s, u"lag"_s});
    m_table->sortByColumn(kStateColumn, Qt::AscendingOrder);
    m_table->restoreState(QJsonDocument::fromJson(context().state(m_place, u"columns"_s).toByteArray()).object());
    m_table->setEmptyText(tr("No connector matches the filter."));
    m_table->setRowMenu([this](QMenu* menu, const QString&) { menu->addActions(m_actions->all()); });
    card->fill(m_table);
    m_panel = new DetailsPanel(context(), m_session, m_actions->flow()->service(), m_actions, split);
    split->setSizes({600, 400});
    m_search = new widgets::SearchField(tr("Filter connectors"), this);
    m_search->hide(); // The header line shows it.
    m_listState.attach(this, m_table, m_search);

    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ConnectorsPage::followSelection);
    connect(m_table, &widgets::TableView::shownCountChanged, this, [this] {
        followSelection();
        emit headerChanged();
    });
    connect(m_table, &widgets::TableView::rowActivated, m_actions->edit(), &QAction::trigger);
    connect(m_table, &widgets::TableView::stateChanged, this, [this] {
        context().setState({m_place.cluster, kConnectorsKind, {}, {}}, u"columns"_s,
                           QJsonDocument(m_table->saveState()).toJson(QJsonDocument::Compact));
    });
    m_stack = new widgets::StateStack(content, m_views);
    m_stack->state()->asCard();
    return m_stack;
}

void ConnectorsPage::makeActions() {
    const auto add = [this](const QString& id, const QString& text, const QString& key, Safety safety,
                            const QString& explanation, const std::function<void()>& run) {
        return context().actions().add({.id = kConnectorsKind + u'.' + id,
                                        .text = text,
                                        .key = QKeySequence(key),
                                        .context = kConnectorsKind,
                                        .safety = safety,
                                        .explanation = explanation,
                                        .run = run},
                                       this);
    };
    auto* flow = m_actions->flow();
    m_new =
        add(u"new"_s, tr("New connector"), tr("Ctrl+N"), Safety::Changes,
            tr("Create a source or a sink from one of the worker's plugins"), [this] {
                context().go(
                    {m_place.cluster, kConnectorsKind, {}, {{u"do"_s, u"new"_s}, {u"connect"_s, currentCluster()}}});
            });
    m_restartAll = add(u"restartAllFailed"_s, tr("Restart all failed connectors"), {}, Safety::Changes,
                       tr("Restart the failed tasks of every connector, selected or not"), [this] {
                           auto current = allConnectors();
                           current.removeIf([](const Connector& one) { return one.staleSinceMs > 0; });
                           m_actions->restartFailedOf(current);
                       });
    m_plugins = add(u"plugins"_s, tr("Connect plugins…"), {}, Safety::Harmless,
                    tr("List the connectors, transforms and converters that are installed"),
                    [this, flow] { openPluginsDialog(context(), flow, currentCluster(), this); });
    m_loggers =
        add(u"loggers"_s, tr("Connect log levels…"), {}, Safety::Changes, tr("See and change how much the workers log"),
            [this, flow] { openLogLevelsDialog(flow, currentCluster(), this); });
    m_setUp = add(u"setUp"_s, tr("Set up Kafka Connect…"), {}, Safety::Harmless,
                  tr("Enter the addresses of this cluster's Connect workers"),
                  [this, flow] { changes::openServiceSetup(context(), flow, this); });
    m_refresh = add(u"again"_s, tr("Refresh"), tr("F5"), Safety::Harmless, tr("Reload this page"), [this] {
        m_feed->refresh();
        m_panel->refresh();
    });
    add(u"filter"_s, tr("Filter connectors"), {}, Safety::Harmless, tr("Show only the connectors that match"),
        [this] { m_search->setFocus(Qt::ShortcutFocusReason); });
    m_cancel = add(u"cancel"_s, tr("Cancel"), {}, Safety::Harmless, tr("Leave the editor and discard the draft"),
                   [this] { leaveEditor(); });
    m_check = add(u"check"_s, tr("Check"), tr("F7"), Safety::Harmless, tr("Let the worker validate the settings"),
                  [this] { m_editor->check(); });
    m_review = add(u"review"_s, tr("Show the plan"), tr("Ctrl+Return"), Safety::Changes,
                   tr("Validate the settings, and see what would change"), [this] { m_editor->review(); });
}

ConnectorEditor* ConnectorsPage::editor() {
    if (m_editor != nullptr)
        return m_editor;
    m_editor = new ConnectorEditor(context(), m_actions->flow(), m_views);
    m_views->addWidget(m_editor);
    connect(m_editor, &ConnectorEditor::changed, this, &ConnectorsPage::updateActions);
    connect(m_editor, &ConnectorEditor::applied, this, [this](const QString& cluster, const QString& name) {
        showList({m_place.cluster, kConnectorsKind, {}, {{u"selected"_s, cluster + u'/' + name}}});
        emit locationChanged();
    });
    return m_editor;
}

bool ConnectorsPage::isEditing() const {
    return m_editor != nullptr && m_views->currentWidget() == m_editor;
}

bool ConnectorsPage::isDisconnected() const {
    return !m_session->config().local && m_session->state() == models::session::SessionState::Idle;
}

void ConnectorsPage::open(const shell::Location& place) {
    m_feed->setClusters(connectClustersOf(m_session->config().client));
    // While a tab has a draft, the window opens other places in other tabs.
    if (!workInProgress().isEmpty() || (place.view.contains(u"do"_s) && !m_feed->sources().isEmpty()))
        openEditor(place);
    else
        showList(place);
}

void ConnectorsPage::showList(const shell::Location& place) {
    const bool wasEditing = isEditing();
    m_place = place;
    m_place.view.remove(u"do"_s);
    m_isSeeking = !place.name.isEmpty();
    m_hasSelected = m_hasSelected || m_isSeeking || place.view.contains(u"selected"_s);
    m_views->setCurrentWidget(m_stack);
    m_listState.restore(place);
    if (m_isSeeking) // Another connector must not look like the one that was asked for.
        m_table->selectionModel()->clear();
    selectWanted();
    followSelection();
    if (wasEditing && isVisible())
        m_table->setFocus();
    updateActions();
    poll();
}

void ConnectorsPage::openEditor(const shell::Location& place) {
    const QString cluster = place.view.value(u"connect"_s);
    const QString name = place.view.value(u"connector"_s);
    if (!editor()->hasWork() && name.isEmpty()) {
        m_editor->startNew(cluster, place.view.value(u"plugin"_s));
    } else if (!m_editor->hasWork()) {
        const int brokers = m_session->brokers() ? static_cast<int>(m_session->brokers()->brokers.size()) : 0;
        m_editor->startEdit(cluster, name, [place, brokers](ConnectorDraft& loaded) {
            if (place.view.value(u"add"_s) == u"dead-letters")
                loaded.addDeadLetterQueue(brokers);
        });
    }
    m_place.name.clear();
    m_views->setCurrentWidget(m_editor);
    m_actions->setTargets({});
    if (isVisible())
        m_editor->firstFocus()->setFocus();
    updateActions();
}

void ConnectorsPage::leaveEditor() {
    const auto leave = [this] {
        m_editor->discard();
        showList(m_listState.applyTo({m_place.cluster, kConnectorsKind, {}, {}}));
        emit locationChanged();
    };
    if (!m_editor->hasWork())
        return leave();
    auto* dialog = new widgets::Dialog(tr("Discard the draft?"), tr("What you entered has not been applied."), this);
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater);
    dialog->addChoice(tr("Discard"), theme::ButtonKind::Danger, [dialog, leave] {
        dialog->dismiss();
        leave();
    });
    dialog->addChoice(tr("Keep editing"), theme::ButtonKind::Primary, [dialog] { dialog->dismiss(); });
    dialog->open();
}

void ConnectorsPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    poll();
}

void ConnectorsPage::hideEvent(QHideEvent* event) {
    Page::hideEvent(event);
    m_feed->release();
}

void ConnectorsPage::poll() {
    m_feed->setClusters(connectClustersOf(m_session->config().client));
    if (isVisible() && !isEditing() && !isDisconnected())
        m_feed->poll();
    if (const auto now = banner(); std::exchange(m_shownBanner, now) != now) // It says the age of the list.
        emit headerChanged();
}

QList<Connector> ConnectorsPage::allConnectors() const {
    QList<Connector> all;
    for (const auto& source : m_feed->sources())
        all += source.connectors;
    return all;
}

void ConnectorsPage::showConnectors() {
    auto table = connectorTable();
    const Connector* worst = nullptr;
    m_failed = m_troubled = 0;
    for (const auto& source : m_feed->sources()) {
        for (const auto& connector : source.connectors) {
            table.rows.append(connectorRow(*m_session, connector));
            if (worst == nullptr || connector.state < worst->state)
                worst = &connector;
            if (source.error)
                continue;
            const shell::Location place{
                m_place.cluster, kConnectorsKind, connector.name, {{u"connect"_s, connector.cluster}}};
            const bool hasFailed = ConnectorActions::hasFailure(connector);
            if (hasFailed && ++m_failed == 1)
                m_firstFailure = place;
            else if (!hasFailed && isTrouble(connector.state) && ++m_troubled == 1)
                m_firstTrouble = place;
        }
    }
    m_count = static_cast<int>(table.rows.size());
    m_table->setRows(table);
    if (worst != nullptr && !std::exchange(m_hasSelected, true))
        m_table->selectKey(rowKeyOf(*worst));
    selectWanted();
    followSelection();
    showState();
    emit counted(m_feed->pageCount());
}

void ConnectorsPage::selectWanted() {
    if (!m_isSeeking)
        return;
    if (const auto* found = m_feed->find(m_place.view.value(u"connect"_s), m_place.name)) {
        m_isSeeking = false;
        m_table->selectKey(rowKeyOf(*found));
    }
}

void ConnectorsPage::followSelection() {
    if (isEditing())
        return;
    const QStringList keyList = m_table->selectedKeys();
    if (m_isSeeking && keyList.isEmpty()) // The panel says so if there is no such connector.
        return m_panel->showConnector(m_place.view.value(u"connect"_s), m_place.name);
    QList<Connector> selected;
    for (const auto& key : keyList)
        if (const auto* found = m_feed->find(key.section(u'/', 0, 0), key.section(u'/', 1)))
            selected.append(*found);
    m_panel->showSelection(selected);
}

void ConnectorsPage::showState() {
    const auto& sources = m_feed->sources();
    const auto failing = std::ranges::find_if(sources, [](const auto& source) { return source.error.has_value(); });
    const bool isWaiting =
        std::ranges::any_of(sources, [](const auto& source) { return source.answeredMs == 0 && !source.error; });
    const bool hadContent = m_stack->showsContent();
    auto* state = m_stack->state();
    if (sources.isEmpty()) {
        state->showEmpty(tr("No Kafka Connect cluster"),
                         tr("Enter the address of a Connect worker to manage its connectors."), m_setUp,
                         u"connector"_s);
    } else if (isDisconnected()) {
        state->showEmpty(tr("%1 is not connected").arg(m_session->name()), tr("Connect to see its connectors."),
                         context().actions().find(shell::kConnectCluster), u"connector"_s);
    } else if (m_count > 0) {
        m_stack->showContent();
        const auto* focused = window()->focusWidget();
        if (!hadContent && isVisible() && !isEditing() &&
            (focused == nullptr || focused == this || isAncestorOf(focused)))
            m_table->setFocus();
        return updateActions();
    } else if (isWaiting) {
        state->showLoading(tr("Asking Kafka Connect for its connectors"));
    } else if (failing != sources.end()) {
        state->showFailed(troubleText(failing->cluster.name, *failing->error),
                          models::withoutFlagHints(failing->error->why),
                          tr("Samsa keeps trying %1.").arg(failing->cluster.urls.join(u", "_s)), m_refresh);
        state->setOther(m_setUp);
    } else {
        state->showEmpty(tr("No connectors yet"),
                         tr("A source copies data from another system into Kafka, and a sink copies it out."), m_new,
                         u"connector"_s);
    }
    m_stack->showState();
    updateActions();
}

void ConnectorsPage::updateActions() {
    const auto& sources = m_feed->sources();
    const QString unusable = sources.isEmpty()  ? tr("The cluster has no Kafka Connect address")
                             : isDisconnected() ? tr("The cluster is not connected")
                                                : QString();
    const auto allow = [&unusable](shell::Action* action, bool possible, const QString& otherwise) {
        action->setRefusal(!unusable.isEmpty() ? unusable : possible ? QString() : otherwise);
    };
    allow(m_new, true, {});
    allow(m_plugins, true, {});
    allow(m_refresh, true, {});
    allow(m_restartAll, m_failed > 0, tr("No connector is known to have failed"));
    allow(m_loggers, std::ranges::any_of(sources, [](const auto& source) { return !source.cluster.isCloud; }),
          tr("Confluent Cloud does not offer log levels"));
    const QString notEditing = isEditing() ? QString() : tr("No connector is being edited");
    m_cancel->setRefusal(notEditing);
    m_check->setRefusal(isEditing() ? m_editor->refusal() : notEditing);
    m_review->setRefusal(isEditing() ? m_editor->refusal() : notEditing);
    emit headerChanged();
}

QString ConnectorsPage::currentCluster() const {
    return m_table->currentKey().section(u'/', 0, 0);
}

shell::PageHeader ConnectorsPage::header() const {
    if (isEditing()) {
        const QString& name = m_editor->draft().existing;
        shell::PageHeader header{.title = name.isEmpty() ? tr("New connector") : name,
                                 .crumb = tr("Connectors"),
                                 // A place without a view would lead back to the draft.
                                 .crumbLocation = {m_place.cluster, kConnectorsKind, {}, {{u"filter"_s, {}}}},
                                 .actions = {m_check, m_cancel, m_review},
                                 .primary = m_review,
                                 .quiet = {m_check}};
        if (const auto verdict = m_editor->verdict(); !verdict.text.isEmpty())
            header.pills.append(verdict);
        return header;
    }
    shell::PageHeader header{tr("Connectors")};
    if (m_feed->sources().isEmpty())
        return header;
    if (m_failed > 0)
        header.pills.append({tr("%1 failed").arg(m_failed), Tone::Bad, tr("Show the first one"), m_firstFailure});
    if (m_troubled > 0)
        header.pills.append(
            {tr("%1 not working").arg(m_troubled), Tone::Warn, tr("Unassigned, or without tasks"), m_firstTrouble});
    header.quiet = {m_loggers, m_plugins};
    header.actions = {m_loggers, m_plugins, m_new};
    header.tools = m_stack->showsContent() ? m_search : nullptr;
    return header;
}

QStringList ConnectorsPage::status() const {
    if (isEditing() || !m_stack->showsContent())
        return {};
    const int shown = m_table->shownCount();
    return {shown < m_count ? tr("%1 of %n connector(s)", nullptr, m_count).arg(shown)
                            : tr("%n connector(s)", nullptr, m_count)};
}

models::Certainty ConnectorsPage::certainty() const {
    if (isEditing() || !m_stack->showsContent())
        return {};
    auto certainty = shell::certaintyOfService(*m_session);
    for (const auto& source : m_feed->sources())
        certainty = models::weakest(certainty, shell::certaintyAfter(source.error, source.answeredMs));
    return certainty;
}

shell::Pill ConnectorsPage::banner() const {
    if (isEditing() || !m_stack->showsContent())
        return {};
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    QStringList sentences;
    Tone tone = Tone::Warn;
    if (const auto ofKafka = shell::certaintyOfService(*m_session); !ofKafka.isExact())
        sentences.append(models::connect::outageNote(ofKafka));
    for (const auto& source : m_feed->sources()) {
        const QString& name = source.cluster.name;
        const QString age = models::format::age(std::max<qint64>(now - source.answeredMs, 1000));
        if (source.error) {
            tone = Tone::Bad;
            sentences.append(
                source.answeredMs > 0
                    ? tr("%1. Its connectors are shown as they were %2.").arg(troubleText(name, *source.error), age)
                    : tr("%1, so its connectors are missing.").arg(troubleText(name, *source.error)));
        } else if (source.answeredMs == 0) {
            sentences.append(tr("Connect %1 has not answered yet.").arg(name));
        } else if (now - source.answeredMs > kFreshMs) {
            sentences.append(tr("Waiting for Connect %1. Its connectors are shown as they were %2.").arg(name, age));
        } else if (!source.warning.isEmpty()) {
            sentences.append(source.warning);
        }
    }
    return sentences.isEmpty() ? shell::Pill() : shell::Pill{sentences.join(u' '), tone};
}

shell::Location ConnectorsPage::draftPlace() const {
    const auto& draft = m_editor->draft();
    if (!draft.existing.isEmpty())
        return editorPlace(m_place.cluster, {draft.cluster, draft.existing});
    return {m_place.cluster, kConnectorsKind, {}, {{u"do"_s, u"new"_s}, {u"connect"_s, draft.cluster}}};
}

shell::Location ConnectorsPage::location() const {
    if (isEditing())
        return draftPlace();
    const QString current = m_table->currentKey();
    const bool isStillNamed = current.isEmpty() || current.section(u'/', 1) == m_place.name;
    return m_listState.applyTo(isStillNamed ? m_place : shell::Location{m_place.cluster, kConnectorsKind, {}, {}});
}

shell::Location ConnectorsPage::link() const {
    const QString current = m_table->currentKey();
    if (isEditing() || current.isEmpty())
        return location();
    return {m_place.cluster, kConnectorsKind, current.section(u'/', 1), {{u"connect"_s, currentCluster()}}};
}

QWidget* ConnectorsPage::firstFocus() {
    if (isEditing())
        return m_editor->firstFocus();
    return m_stack->showsContent() ? m_table : nullptr;
}

QString ConnectorsPage::workInProgress() const {
    return m_editor != nullptr && m_editor->hasWork() ? tr("draft") : QString();
}

} // namespace ui::connect
