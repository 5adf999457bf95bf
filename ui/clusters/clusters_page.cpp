#include "ui/clusters/clusters_page.h"

#include "models/review/reviewer.h"
#include "models/session/cluster_session.h"
#include "ui/clusters/clusters_card.h"
#include "ui/clusters/watching_card.h"
#include "ui/shell/page_registry.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QScrollArea>

namespace ui::clusters {

using namespace Qt::StringLiterals;

namespace {
constexpr int kRefreshEveryMs = 950; ///< A little less than four ticks.
} // namespace

ClustersPage::ClustersPage(shell::PageContext& context, ClusterAccess access, QWidget* parent)
    : Page(context, parent)
    , m_access(std::move(access))
    , m_connectAll(context.actions().add({.id = u"clusters.connectAll"_s,
                                          .text = tr("Connect all"),
                                          .context = shell::kAllClusters,
                                          .explanation = tr("Connect to every saved cluster that is not connected"),
                                          .run = [this] { connectAll(); }},
                                         this)) {
    makeCards();
    connect(m_clusters, &ClustersCard::chosen, this, [this](const QString& key) { m_access.open(key); });
    connect(m_clusters, &ClustersCard::reviewWanted, this,
            [&context](const QString& key) { context.go({key, u"review"_s, {}, {}}); });
    connect(m_clusters, &ClustersCard::remedyWanted, this, [this](const QString& key, Remedy remedy) {
        m_access.remedy(key, remedy);
        refresh();
    });
    context.onTick(this, [this] {
        if (m_sinceRefresh.hasExpired(kRefreshEveryMs))
            refresh();
    });
}

void ClustersPage::makeCards() {
    auto* whole = new QWidget(this);
    m_scroll = widgets::pageScroll(whole);
    m_scroll->setAccessibleName(tr("All clusters"));
    QWidget* content = m_scroll->widget();
    m_clusters = new ClustersCard(content);
    m_problems = m_access.makeProblemList(context(), [this] { refresh(); }, content);
    auto* cards = widgets::pageLayout(content);
    cards->setContentsMargins(theme::kPageGap, theme::kPageGap, theme::kPageGap, 0);
    cards->addWidget(m_clusters);
    cards->addWidget(m_problems.widget);
    cards->addStretch(1);
    m_watching = new WatchingCard(context(), whole); // It stays in view below a long list.
    auto* last = new QVBoxLayout;
    last->setContentsMargins(theme::kPageGap, theme::kCardGap, theme::kPageGap, theme::kPageGap);
    last->addWidget(m_watching);
    auto* column = new QVBoxLayout(whole);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(m_scroll, 1);
    column->addLayout(last);
    m_stack = new widgets::StateStack(whole, this);
    m_stack->state()->asCard();
    m_stack->state()->showEmpty(tr("There are no clusters yet"), tr("Add a connection, or start a local cluster."),
                                context().actions().find(u"file.addConnection"_s), u"cluster"_s);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_stack);
}

void ClustersPage::open(const shell::Location&) {
    refresh();
}

void ClustersPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    refresh();
}

void ClustersPage::refresh() {
    m_sinceRefresh.start();
    m_facts.clear();
    QHash<QString, models::session::ClusterSession*> sessions;
    for (const WatchedCluster& cluster : m_access.clusters()) {
        if (auto* reviewer = models::review::Reviewer::of(&cluster.watcher->clusterSession()))
            reviewer->poll();
        m_facts.append(factsOf(cluster));
        sessions.insert(m_facts.last().key, &cluster.watcher->clusterSession());
    }
    sortByUrgency(m_facts);
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    m_clusters->setClusters(m_facts, sessions, nowMs);
    m_problems.show(m_facts, nowMs);
    m_watching->setClusters(m_facts);
    m_facts.isEmpty() ? m_stack->showState() : m_stack->showContent();
    const auto idle = std::ranges::count(m_facts, Remedy::Connect, &ClusterFacts::remedy);
    m_connectAll->setRefusal(idle > 0 ? QString() : tr("No cluster is left to connect"));
    if (std::exchange(m_offersConnectAll, idle > 1) != (idle > 1))
        emit headerChanged();
}

void ClustersPage::connectAll() {
    for (const ClusterFacts& facts : QList(m_facts))
        if (facts.remedy == Remedy::Connect)
            m_access.remedy(facts.key, Remedy::Connect);
    refresh();
}

shell::PageHeader ClustersPage::header() const {
    shell::PageHeader header{.title = tr("All clusters")};
    auto* start = context().actions().find(u"file.startCluster"_s);
    header.actions = {m_connectAll, start, context().actions().find(u"file.addConnection"_s)};
    header.actions.removeAll(nullptr);
    header.quiet = {m_offersConnectAll ? start : m_connectAll};
    return header;
}

shell::Location ClustersPage::location() const {
    return {{}, shell::kAllClusters, {}, {}};
}

QWidget* ClustersPage::firstFocus() {
    return m_scroll;
}

} // namespace ui::clusters
