#include "ui/flow/flow_page.h"

#include "models/base/task.h"
#include "models/flow/flow_feed.h"
#include "models/session/cluster_session.h"
#include "ui/flow/map_view.h"
#include "ui/flow/node_panel.h"
#include "ui/flow/scope_chip.h"
#include "ui/flow/wording.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/state_view.h"

#include <QSplitter>
#include <QTextDocument>

namespace ui::flow {

using namespace Qt::StringLiterals;
using models::session::ClusterSession;

namespace {

constexpr int kMapNodesMax = 150;
/// A graph of up to this many topics and groups is built at once, so that the page's first frame already has it.
constexpr qsizetype kBuiltAtOnceMax = 40;
constexpr qsizetype kProblemPillsMax = 2;
constexpr qsizetype kNotesShownMax = 2;
constexpr auto kSharedPlace = "flow.place"_L1;

} // namespace

/// Everything that one build gives the page.
struct FlowPage::Content {
    models::flow::Scope scope;
    models::flow::Graph whole;
    models::flow::Selection selection;
    QList<int> problems; ///< In `whole`.
    QList<models::flow::SourceFailure> failures;
    QStringList pending; ///< The sources that have not answered yet.
    bool hasConnect = false;
    bool hasGroups = false;
    std::shared_ptr<const MapScene> scene;
    models::PlainTable list;
};

QString FlowPage::kindOf(Mode mode) {
    return mode == Mode::Map ? u"flow"_s : u"flow-list"_s;
}

FlowPage::FlowPage(Mode mode, shell::PageContext& context, ClusterSession* session,
                   models::changes::ChangeService* changes,
                   std::function<ConnectorDetails(QWidget*)> makeConnectorDetails, QWidget* parent)
    : Page(context, parent)
    , m_mode(mode)
    , m_session(session)
    , m_feed(models::flow::FlowFeed::of(session, changes))
    , m_makeConnectorDetails(std::move(makeConnectorDetails)) {
    makeActions();
    auto* page = widgets::pageLayout(this);
    page->addLayout(makeBar());
    m_splitter = new QSplitter(Qt::Vertical, this);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setHandleWidth(theme::kCardGap);
    m_splitter->addWidget(makeCard());
    m_details = new QStackedWidget(m_splitter);
    m_nodePanel = new NodePanel({m_center, m_open}, m_details);
    m_details->addWidget(m_nodePanel);
    m_splitter->addWidget(m_details);
    m_splitter->setStretchFactor(0, 1);
    m_splitter->setSizes({460, 250});
    m_details->hide();
    page->addWidget(m_splitter, 1);

    connect(m_nodePanel, &NodePanel::neighborChosen, this,
            [this](const QString& id) { shownNode(id) != nullptr ? select(id) : centerOn(id); });
    connect(m_feed, &models::flow::FlowFeed::changed, this, &FlowPage::rebuild);
    connect(session, &ClusterSession::stateChanged, this, &FlowPage::rebuild);
    // The feed's tick is soon enough for later snapshots.
    connect(session, &ClusterSession::topicsChanged, this, [this] {
        if (!m_content)
            rebuild();
    });
    connect(session, &ClusterSession::groupsChanged, this, [this] {
        if (!m_content || !m_content->hasGroups)
            rebuild();
    });
    showState();
    updateActions();
}

FlowPage::~FlowPage() {
    if (m_feed)
        m_feed->setWatching(this, false);
}

QLayout* FlowPage::makeBar() {
    auto* bar = new QHBoxLayout;
    bar->setSpacing(theme::kGap);
    m_chip = new ScopeChip(this);
    m_chip->hide();
    connect(m_chip, &QAbstractButton::clicked, this, [this] {
        m_search->setFocus();
        context().go({m_place.cluster, m_place.kind, {}, m_place.view});
    });
    m_search = new widgets::SearchField(tr("Find a topic, group or connector"), this);
    m_search->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(m_search, &widgets::SearchField::searched, this,
            [this](const QString& text) { setViewValue("find", text.trimmed()); });
    connect(m_search, &widgets::SearchField::leftDown, this, &FlowPage::selectFirstMatch);
    bar->addWidget(m_chip);
    bar->addWidget(m_search, 1);
    bar->addWidget(makeFilterButton());
    m_only = new widgets::SegmentedChoice({tr("All"), tr("Problems")}, this);
    m_only->setAccessibleName(tr("What to show"));
    connect(m_only, &widgets::SegmentedChoice::chosen, this,
            [this](int index) { setViewValue("only", index == 1 ? u"problems"_s : QString()); });
    bar->addWidget(m_only);
    auto* look = new widgets::SegmentedChoice({tr("Map"), tr("List")}, this);
    look->setAccessibleName(tr("How to show it"));
    const int own = m_mode == Mode::Map ? 0 : 1;
    look->setCurrent(own);
    connect(look, &widgets::SegmentedChoice::chosen, this, [this, look, own](int index) {
        look->setCurrent(own); // The other view is a page of its own.
        if (index != own)
            context().go({m_place.cluster, kindOf(index == 0 ? Mode::Map : Mode::List), {}, {}});
    });
    bar->addWidget(look);
    if (m_mode == Mode::Map) {
        m_map = new MapView(this);
        bar->addWidget(makeZoomButton());
    }
    return bar;
}

QWidget* FlowPage::makeCard() {
    auto* card = new widgets::Card(m_splitter);
    auto* content = new QWidget(card);
    if (m_map != nullptr) {
        connect(m_map, &MapView::selected, this, &FlowPage::select);
        connect(m_map, &MapView::activated, this, &FlowPage::openNode);
    } else {
        const QHash<QString, int> widths{{u"name"_s, 200}, {u"kind"_s, 110}, {u"status"_s, 190},
                                         {u"rate"_s, 84},  {u"lag"_s, 96},   {u"from"_s, 200}};
        m_list = new widgets::PlainTableView(tr("Topics, readers and writers"), listOf({}), widths, u"to"_s, content);
        m_list->setRowMenu([this](QMenu* menu, const QString&) { fillMenu(menu); });
        connect(m_list, &widgets::TableView::currentKeyChanged, this,
                [this](const QString& id) { setViewValue("select", id); });
        connect(m_list, &widgets::TableView::rowActivated, this, [this](const QString& id) { openNode(id, false); });
    }
    m_stack = new widgets::StateStack(m_map != nullptr ? static_cast<QWidget*>(m_map) : m_list, content);

    m_noteBar = new QWidget(content);
    m_note = new widgets::PlainLabel({}, m_noteBar, theme::Face::Small, theme::Ink::Secondary);
    m_note->setWordWrap(true);
    auto* noteLine = new QHBoxLayout;
    noteLine->setContentsMargins(12, 6, 12, 7);
    noteLine->addWidget(m_note);
    auto* noteColumn = new QVBoxLayout(m_noteBar);
    auto* column = new QVBoxLayout(content);
    for (auto* layout : {noteColumn, column}) {
        layout->setContentsMargins(0, 0, 0, 0);
        layout->setSpacing(0);
    }
    noteColumn->addWidget(widgets::hairline(m_noteBar));
    noteColumn->addLayout(noteLine);
    column->addWidget(m_stack, 1);
    column->addWidget(m_noteBar);
    m_noteBar->hide();
    card->fill(content);
    card->setMinimumHeight(140);
    return card;
}

void FlowPage::open(const shell::Location& place) {
    // The map and the list are two views of one thing, so each continues where the other was left.
    const auto other = shell::Location::fromText(context().tabState(kSharedPlace).toString());
    const bool continues = other && other->kind != place.kind && other->cluster == place.cluster &&
                           (place == m_place || (place.name.isEmpty() && place.view.isEmpty()));
    m_place = continues ? shell::Location{place.cluster, place.kind, other->name, other->view} : place;
    context().setTabState(kSharedPlace, m_place.toText());
    if (m_search->text().trimmed() != viewValue("find")) {
        const QSignalBlocker quiet(m_search);
        m_search->setText(viewValue("find"));
    }
    m_only->setCurrent(scope().problemsOnly ? 1 : 0);
    rebuild();
    showSelection();
    if (m_place != place)
        emit locationChanged();
}

void FlowPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    m_feed->setWatching(this, true);
    rebuild();
}

void FlowPage::hideEvent(QHideEvent* event) {
    Page::hideEvent(event);
    if (m_feed)
        m_feed->setWatching(this, false);
}

QWidget* FlowPage::firstFocus() {
    if (!m_stack->showsContent())
        return m_search;
    return m_map != nullptr ? static_cast<QWidget*>(m_map) : m_list;
}

models::flow::Scope FlowPage::scope() const {
    return {.around = m_place.name,
            .find = viewValue("find"),
            .problemsOnly = viewValue("only") == u"problems",
            .nodesMax = m_mode == Mode::Map ? kMapNodesMax : 0};
}

void FlowPage::setViewValue(const char* key, const QString& value) {
    if (viewValue(key) == value)
        return;
    if (value.isEmpty())
        m_place.view.remove(QLatin1String(key));
    else
        m_place.view.insert(QLatin1String(key), value);
    context().setTabState(kSharedPlace, m_place.toText());
    emit locationChanged();
    if (QLatin1String(key) == "select"_L1)
        showSelection();
    else
        rebuild();
}

void FlowPage::centerOn(const QString& id) {
    shell::Location place{m_place.cluster, m_place.kind, id, {{u"select"_s, id}}};
    if (!viewValue("internal").isEmpty())
        place.view.insert(u"internal"_s, viewValue("internal"));
    context().go(place);
}

void FlowPage::rebuild() {
    if (!isVisible() || m_place.isEmpty() || !m_feed)
        return;
    if (m_isBuilding) {
        m_buildsAgain = true;
        return;
    }
    const auto inputs = m_feed->inputs();
    if (!inputs.topics)
        return showContent(nullptr);
    const auto build = [inputs, wanted = scope(), internal = !viewValue("internal").isEmpty(),
                        isMap = m_mode == Mode::Map, textScale = theme::of(this).textScale, before = m_content] {
        auto content = std::make_shared<Content>();
        content->scope = wanted;
        content->whole = models::flow::buildGraph(inputs, internal);
        auto anchored = wanted;
        anchored.anchor = before ? before->selection.anchor : QString();
        content->selection = models::flow::select(content->whole, anchored);
        content->problems = models::flow::problemsOf(content->whole);
        content->failures = models::flow::failuresOf(inputs);
        for (auto it = inputs.states.begin(); it != inputs.states.end(); ++it)
            if (it->isPending())
                content->pending.append(models::flow::titleOf(it.key()));
        content->hasConnect = inputs.states.contains(models::flow::Source::Connect);
        content->hasGroups = inputs.groups != nullptr;
        if (isMap) {
            auto scene = makeScene(content->selection.graph, textScale, before ? before->scene.get() : nullptr);
            if (!wanted.find.isEmpty())
                scene.marked = content->selection.matches.mid(0, kMapNodesMax);
            content->scene = std::make_shared<MapScene>(std::move(scene));
        } else {
            content->list = listOf(content->selection.graph);
        }
        return content;
    };
    const auto size = inputs.topics->topics.size() + (inputs.groups ? inputs.groups->groups.size() : 0) +
                      inputs.connectors.connectors.size() + inputs.ksql.queries.size() + inputs.writes.list.size() +
                      inputs.producers.producers.size();
    if (size <= kBuiltAtOnceMax)
        return showContent(build());
    m_isBuilding = true;
    models::task::run(this, build, [this](const std::shared_ptr<Content>& content) {
        m_isBuilding = false;
        if (content->scope == scope())
            showContent(content);
        if (std::exchange(m_buildsAgain, false))
            rebuild();
    });
}

void FlowPage::showContent(const std::shared_ptr<const Content>& content) {
    const bool hasNewScope = content && m_content && content->scope != m_content->scope;
    if (m_content && m_content->whole.nodes.size() > kMapNodesMax) // Freeing a large graph takes longer than a frame.
        models::task::start([old = std::exchange(m_content, nullptr)] {});
    m_content = content;
    if (content && m_map != nullptr) {
        m_map->setScene(content->scene);
        if (hasNewScope)
            m_map->scrollToStart();
    } else if (content) {
        m_list->setRows(content->list);
    }
    const QStringList all = notes();
    m_note->setText(all.mid(0, kNotesShownMax).join(u' ') +
                    (all.size() > kNotesShownMax ? u' ' + tr("There are %n more note(s).", nullptr,
                                                             static_cast<int>(all.size() - kNotesShownMax))
                                                 : QString()));
    m_noteBar->setToolTip(all.size() > kNotesShownMax ? Qt::convertFromPlainText(all.join(u'\n')) : QString());
    m_noteBar->setVisible(!all.isEmpty());
    showState();
    showSelection();
    if (std::exchange(m_selectsMatch, false))
        selectFirstMatch();
}

QStringList FlowPage::notes() const {
    if (!m_content)
        return {};
    QStringList all{m_content->selection.leftOut};
    for (const auto& failure : m_content->failures)
        all << failure.sentence;
    all << m_content->whole.notes;
    all.removeAll(QString());
    all.removeDuplicates();
    return all;
}

void FlowPage::showState() {
    if (m_content && !m_content->selection.graph.nodes.isEmpty())
        return m_stack->showContent();
    auto* state = m_stack->state();
    const QString loading = tr("Loading the flow of %1").arg(m_session->name());
    const auto shown = m_content ? m_content->scope : models::flow::Scope();
    if (!m_content && !m_session->topics()) {
        shell::showNoAnswerYet(state, context().actions(), *m_session, loading, m_refresh);
    } else if (!m_content) {
        state->showLoading(loading);
    } else if (shown.problemsOnly && m_content->problems.isEmpty()) {
        const bool isSure = m_content->whole.certainty.isExact() && m_content->pending.isEmpty();
        const QString doubt =
            m_content->pending.isEmpty() ? tr("Not everything could be checked") : tr("Still checking for problems…");
        state->showEmpty(isSure ? tr("No problems found") : doubt,
                         isSure ? tr("Failed connectors, groups that fall behind and dead letters would appear here.")
                                : tr("Parts of the flow have not been read."),
                         m_clear, isSure ? u"check"_s : u"info"_s);
    } else if (shown.isFiltered()) {
        state->showEmpty(tr("Nothing matches"), tr("No topic, group, application or connector matches the filter."),
                         m_clear, u"search"_s);
    } else if (!shell::showHiddenByAcls(state, *m_session)) {
        state->showEmpty(tr("No topics yet"),
                         tr("Once this cluster has topics, this page shows what writes to them and what reads them."),
                         nullptr, u"flow"_s);
    }
    m_stack->showState();
}

const models::flow::Node* FlowPage::shownNode(const QString& id) const {
    const int node = m_content ? m_content->selection.graph.indexOf(id) : -1;
    return node >= 0 ? &m_content->selection.graph.nodes[node] : nullptr;
}

void FlowPage::select(const QString& id) {
    setViewValue("select", id);
}

void FlowPage::selectFirstMatch() {
    m_selectsMatch = m_content && m_content->scope != scope();
    if (!m_content || m_selectsMatch || !m_stack->showsContent())
        return;
    if (!scope().find.isEmpty())
        select(m_content->selection.matches.value(0));
    firstFocus()->setFocus(Qt::ShortcutFocusReason);
}

void FlowPage::showSelection() {
    const QString id = viewValue("select");
    if (m_map != nullptr)
        m_map->setSelection(id);
    else if (!id.isEmpty() && m_list->currentKey() != id)
        m_list->selectKey(id);

    const int centered = m_content ? m_content->whole.indexOf(m_place.name) : -1;
    m_chip->setName(centered >= 0 ? m_content->whole.nodes[centered].name : m_place.name);
    m_chip->setVisible(!m_place.name.isEmpty());

    const auto* node = selectedNode();
    if (node != nullptr && node->kind == models::flow::NodeKind::Connector && m_makeConnectorDetails) {
        if (m_connectorDetails.widget == nullptr) {
            m_connectorDetails = m_makeConnectorDetails(m_details);
            m_connectorDetails.onChanged([this] { m_feed->refresh(); });
            m_details->addWidget(m_connectorDetails.widget);
        }
        m_connectorDetails.show(node->connectCluster, node->name);
        m_details->setCurrentWidget(m_connectorDetails.widget);
    } else if (node != nullptr) {
        m_nodePanel->showNode(m_content->whole, m_content->whole.indexOf(node->id));
        m_details->setCurrentWidget(m_nodePanel);
    }
    m_details->setVisible(node != nullptr);
    updateActions();
    emit headerChanged();
}

shell::PageHeader FlowPage::header() const {
    shell::PageHeader header{.title = tr("Flow")};
    if (m_export != nullptr)
        header.actions = {m_export};
    if (!m_content)
        return header;
    if (m_content->hasConnect)
        header.actions.append(m_newConnector);
    const auto& problems = m_content->problems;
    const qsizetype named = problems.size() > kProblemPillsMax ? 1 : problems.size();
    for (const int index : problems.first(named)) {
        const auto& node = m_content->whole.nodes[index];
        shell::Location place =
            shownNode(node.id) != nullptr ? m_place : shell::Location{m_place.cluster, m_place.kind, node.id, {}};
        place.view.insert(u"select"_s, node.id);
        header.pills.append({node.problem, toneOf(node.severity), {}, place});
    }
    if (const auto more = static_cast<int>(problems.size() - named); more > 0)
        header.pills.append({tr("%n more problem(s)", nullptr, more),
                             toneOf(m_content->whole.nodes[problems[named]].severity),
                             {},
                             {m_place.cluster, m_place.kind, {}, {{u"only"_s, u"problems"_s}}}});
    for (const auto& failure : m_content->failures.mid(0, kProblemPillsMax))
        header.pills.append({failure.title, theme::Tone::Warn, failure.sentence});
    return header;
}

models::Certainty FlowPage::certainty() const {
    return m_content ? m_content->whole.certainty : models::Certainty();
}

QStringList FlowPage::status() const {
    if (!m_content)
        return {};
    QStringList parts;
    if (m_content->whole.hiddenInternalTopics > 0)
        parts << tr("Internal topics are hidden");
    if (!m_content->pending.isEmpty())
        parts << tr("Still reading: %1").arg(m_content->pending.join(u", "_s));
    return parts;
}

} // namespace ui::flow
