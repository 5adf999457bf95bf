#include "ui/lab/experiments_page.h"

#include "models/session/cluster_session.h"
#include "ui/lab/cluster_map.h"
#include "ui/lab/timeline_card.h"
#include "ui/lab/wording.h"
#include "ui/shell/cluster_notice.h"

#include <QScrollArea>

namespace ui::lab {

using namespace Qt::StringLiterals;

ExperimentsPage::ExperimentsPage(shell::PageContext& context, LabTools tools, QWidget* parent)
    : LabPage(u"experiments"_s,
              {Part::Faults, Part::Timeline, Part::Clients, Part::Checkup, Part::Snapshots, Part::Clock}, context,
              std::move(tools), parent) {
    makeActions();
    auto* columns = widgets::cardRow();
    widgets::pageLayout(content())->addLayout(columns);

    auto* mapCard = makePanel(tr("Brokers and clients"), content());
    mapCard->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_live = new LiveMark(mapCard);
    mapCard->head()->addWidget(m_live);
    m_map = new ClusterMap(mapCard);
    mapCard->body()->addWidget(m_map);
    m_timeline = new TimelineCard(content());
    auto* main = new QVBoxLayout;
    main->addWidget(mapCard);
    main->addWidget(m_timeline, 1);
    columns->addLayout(main, 1);

    auto* side = widgets::pageScroll(content());
    m_side = side;
    auto* cards = widgets::pageLayout(side->widget());
    cards->setContentsMargins({});
    makeCards(cards);
    columns->addWidget(side);

    connect(m_map, &ClusterMap::faultWanted, this, &ExperimentsPage::addFault);
    connect(m_map, &ClusterMap::trafficWanted, this, [this](const QString& key, const QString& name) {
        this->context().go(placeOf(u"traffic"_s, placeNameOf(key, name)));
    });
    connect(m_timeline, &TimelineCard::choicesChanged, this, [this](int filter, int range) {
        setView(u"events"_s, filter > 0 ? QString::number(filter) : QString());
        setView(u"range"_s, range > 0 ? QString::number(range) : QString());
    });
}

void ExperimentsPage::makeActions() {
    m_add = addFaultCommand();
    m_healAll = addCommand({.id = u"heal"_s,
                            .text = tr("Heal all"),
                            .key = QKeySequence(tr("Ctrl+Shift+H")),
                            .safety = shell::Safety::Changes,
                            .explanation = tr("End every fault, and stop the script or the chaos"),
                            .run = [this] { start(actionOf(Kind::Heal, {})); }});
    m_chaos = addCommand({.id = u"chaos"_s,
                          .text = tr("Run chaos…"),
                          .safety = shell::Safety::Changes,
                          .explanation = tr("Play random faults that a correct application survives"),
                          .run = [this] { promptForChaos(); }});
    m_save = addCommand({.id = u"save"_s,
                         .text = tr("Save as a script"),
                         .explanation = tr("Write the active faults to a .faults file"),
                         .run = [this] { saveFaultsAsScript(); }});
    m_take = addCommand({.id = u"snapshot"_s,
                         .text = tr("Take snapshot"),
                         .safety = shell::Safety::Changes,
                         .explanation = tr("Keep the cluster's data as it is now, to rewind to or to fork"),
                         .run = [this] { promptForSnapshot(); }});
    m_advance = addCommand({.id = u"advance"_s,
                            .text = tr("Advance the clock…"),
                            .safety = shell::Safety::Destructive,
                            .explanation = tr("Age the data, so that retention, compaction and expiry run"),
                            .run = [this] { promptForDuration(); }});
}

void ExperimentsPage::open(const shell::Location& place) {
    m_timeline->setChoices(place.view.value(u"events"_s).toInt(), place.view.value(u"range"_s).toInt());
    LabPage::open(place);
}

QWidget* ExperimentsPage::firstFocus() {
    return m_map->isVisible() ? m_map : nullptr;
}

void ExperimentsPage::resizeEvent(QResizeEvent* event) {
    LabPage::resizeEvent(event);
    const double scale = theme::of(this).textScale;
    m_side->setFixedWidth(std::clamp(width() * 362 / 1000, qRound(330 * scale), qRound(480 * scale)));
    m_map->setFixedHeight(std::clamp(height() * 336 / 1000, qRound(232 * scale), qRound(300 * scale)));
}

void ExperimentsPage::showContent() {
    const bool hasFaults = !known().faults.isEmpty();
    m_healAll->setRefusal(refusalUnless(hasFaults || known().scriptRuns, tr("No fault is active")));
    m_save->setRefusal(refusalUnless(hasFaults, tr("No fault is active")));
    m_chaos->setRefusal(refusalUnless(!known().scriptRuns, tr("A script is already running")));
    m_take->setRefusal(refusal());
    m_advance->setRefusal(refusal());
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    showMap(nowMs);
    m_timeline->setContent(known(), nowMs);
    showGuide();
    showFaults();
    showFindings();
    showSnapshots(nowMs);
    showClock();
}

void ExperimentsPage::showMap(qint64 nowMs) {
    const auto& session = *tools().session;
    const auto cluster = localCluster();
    const bool isConnected = session.state() == models::session::SessionState::Connected;
    m_map->setInput({cluster ? cluster->nodes : QList<models::localcluster::LocalNode>(),
                     isConnected ? session.brokers().data : nullptr, known().clients, known().faults, known().unheard,
                     lab().arrivedMs(Part::Clients) > 0, nowMs});
    if (isStale())
        m_live->set(tr("Out of date"), theme::Tone::Bad);
    else if (!known().unheard.isEmpty())
        m_live->set(Wording::unheard(known().unheard), theme::Tone::Warn);
    else
        m_live->set(tr("Live"), theme::Tone::Good);
}

QList<shell::Pill> ExperimentsPage::statePills() const {
    QList<shell::Pill> pills;
    const auto& session = *tools().session;
    if (const auto notice = shell::clusterNotice(session))
        pills.append(*notice);
    const auto* topics = session.topics().data.get();
    if (const int faults = static_cast<int>(known().faults.size()); faults > 0) {
        const bool hasRoom = width() >= qRound(1000 * theme::of(this).textScale);
        const bool isCertain = pills.isEmpty() && topics != nullptr && topics->health.isExact();
        const int leaderless = topics != nullptr ? topics->offline + topics->leaderSilent : 0;
        const QString count = tr("%n fault(s)", nullptr, faults);
        if (leaderless > 0)
            pills.append({tr("%1, %Ln partition(s) without a leader", nullptr, leaderless).arg(count),
                          theme::Tone::Bad,
                          {},
                          {location().cluster, u"topics"_s, {}, {{u"only"_s, u"faulty"_s}}}});
        else
            pills.append(
                {isCertain && hasRoom ? tr("%1, every partition has a leader").arg(count) : count, theme::Tone::Warn});
    }
    if (known().scriptRuns)
        pills.append(
            {tr("playing with seed %1").arg(known().scriptSeed), theme::Tone::Info, {}, placeOf(u"fault-scripts"_s)});
    if (known().likeKafka)
        pills.append({tr("like Kafka"), theme::Tone::Neutral, {}, placeOf(u"fault-scripts"_s)});
    return pills;
}

shell::PageHeader ExperimentsPage::header() const {
    shell::PageHeader header{tr("Lab")};
    if (refusal().isEmpty())
        header.pills += statePills();
    header.actions = {m_chaos, m_healAll, m_add};
    header.quiet = {m_chaos};
    header.primary = m_add;
    return header;
}

} // namespace ui::lab
