#include "ui/maintenance/brokers_page.h"

#include "models/changes/batch_change.h"
#include "models/maintenance/cancel_moves.h"
#include "models/maintenance/elect_leaders.h"
#include "models/maintenance/move_partitions.h"
#include "models/maintenance/move_to_directory.h"
#include "models/maintenance/throttle_moves.h"
#include "models/maintenance/unregister_broker.h"
#include "models/session/cluster_session.h"
#include "ui/changes/move_form.h"
#include "ui/changes/operation_form.h"
#include "ui/changes/summary_card.h"
#include "ui/maintenance/forms.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/chosen_row.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/row_links.h"

#include <QMenu>
#include <QScrollArea>
#include <QStackedWidget>

namespace ui::maintenance {

using namespace Qt::StringLiterals;

using namespace models::maintenance;
using models::maintenance::MovePartitions;
using widgets::PlainTableView;

namespace {

const QStringList kTabs{u"directories"_s, u"settings"_s, u"quorum"_s, u"features"_s, u"moves"_s};
constexpr int kTableHeightMin = 84;

/// The table asks for no more than its header and two rows, so that the page scrolls only if it must.
void takeRoomLeft(QWidget* table) {
    table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    table->setMinimumHeight(theme::scaled(table, kTableHeightMin));
}

} // namespace

BrokersPage::BrokersPage(shell::PageContext& context, models::session::ClusterSession* session,
                         models::changes::ChangeService* changes, QWidget* parent)
    : PolledPage(u"brokers"_s, brokersOverviewQuery(), {}, context, session, changes, parent)
    , m_summary(new ui::changes::SummaryCard(tr("Summary"), this)) {
    makeActions();
    auto* scroll = widgets::pageScroll(this); // With large text, a low window has no room for all three cards.
    cards()->addWidget(scroll, 1);
    auto* column = new QVBoxLayout(scroll->widget());
    column->setContentsMargins({});
    column->setSpacing(theme::kCardGap);
    column->addWidget(m_summary);
    auto* card = new widgets::Card(this);
    m_brokers = new PlainTableView(tr("Brokers"), brokerTable({}, nullptr),
                                   {{u"id"_s, 76},
                                    {u"state"_s, 136},
                                    {u"rack"_s, 60},
                                    {u"version"_s, 80},
                                    {u"leaders"_s, 80},
                                    {u"replicas"_s, 84},
                                    {u"size"_s, 84},
                                    {u"listeners"_s, 200}},
                                   u"listeners"_s, card);
    card->fill(m_brokers);
    takeRoomLeft(m_brokers);
    column->addWidget(card, 2);
    watch(m_brokers, {m_move, m_balance, m_assign, m_reassign, m_unregister});
    m_listState.attach(this, m_brokers);
    column->addWidget(makeDetails(), 3);
    connect(session, &models::session::ClusterSession::brokersChanged, this, &BrokersPage::takeBrokerStates);
    takeBrokerStates();
}

void BrokersPage::takeBrokerStates() {
    const auto seen = cluster()->brokers();
    if (!seen)
        return;
    showSummary();
    QList<models::session::BrokerState> states;
    for (const auto& broker : seen->brokers)
        states.append(broker.state);
    const bool hasQuorum = seen->quorum.state != models::session::QuorumState::Lost;
    if (states == m_states && hasQuorum == m_hasQuorum)
        return;
    m_states = states;
    if (std::exchange(m_hasQuorum, hasQuorum) != hasQuorum)
        setQuery(brokersOverviewQuery(hasQuorum));
    showQuorum();
    m_brokers->setRows(brokerTable(m_content.report, seen.data.get()));
    updateActions();
    emit headerChanged();
}

void BrokersPage::showSummary() {
    m_summary->setSummary(summarizeBrokers(m_content.report, m_differences, cluster()->brokers().data.get()));
}

void BrokersPage::showSettings() {
    m_settings->setRows(settingDifferenceTable(m_differences));
    if (m_differences.compared.isEmpty())
        m_settings->setEmptyText(tr("The brokers' settings could not be read."));
    else if (!m_differences.unread.isEmpty())
        m_settings->setEmptyText(tr("No difference was found, but these brokers could not be read: %1.")
                                     .arg(brokerIdsText(m_differences.unread)));
    else
        m_settings->setEmptyText(
            tr("All brokers have the same settings. Secrets, IDs, racks, listeners and directories are not compared."));
}

void BrokersPage::showQuorum() {
    const auto& quorum = m_content.report.quorum;
    const auto seen = cluster()->brokers();
    const bool stale = seen && !seen->certainty.isExact();
    m_quorum->setRows(m_hasQuorum && !stale ? quorumTable(m_content.report) : quorumTable({}));
    if (stale)
        m_quorum->setEmptyText(tr("The quorum is unknown because %1.").arg(seen->certainty.reason));
    else if (seen && !m_hasQuorum)
        m_quorum->setEmptyText(tr("There is no quorum because %1.").arg(seen->quorum.reason));
    else if (!quorum)
        m_quorum->setEmptyText(quorum.error().code == models::ErrorCode::Unsupported
                                   ? tr("This cluster does not report a KRaft quorum.")
                                   : shell::whatFailed(quorum.error()));
}

void BrokersPage::makeActions() {
    using namespace models::changes;
    const auto changes = shell::Safety::Changes, destructive = shell::Safety::Destructive;
    m_move = addChange(u"move"_s, tr("Move partitions"), tr("Reassign partitions off a broker, or onto a new one"),
                       changes, [this] { movePartitions(); });
    const auto form = [this](const QString& operation) {
        return [this, operation] { ui::changes::openOperationForm(operation, {}, flow(), this); };
    };
    m_assign = addChange(u"assign"_s, tr("Place replicas by hand"), tr("Choose which brokers hold each partition"),
                         changes, form(u"partition assign"_s));
    m_reassign = addChange(u"reassign"_s, tr("Reassign from a file"),
                           tr("Move partitions according to a file for kafka-reassign-partitions.sh"), changes,
                           form(u"partition reassign"_s));
    m_balance = addChange(u"balance"_s, tr("Balance by size"), tr("Even out the amount of data on the brokers"),
                          changes, form(u"partition balance"_s));
    m_elect = addChange(u"elect"_s, tr("Elect preferred leaders"),
                        tr("Return leadership to the first replica of each partition"), changes,
                        [this] { flow()->start(ElectLeaders{}); });
    m_electUnclean =
        addChange(u"electUnclean"_s, tr("Elect unclean leaders"),
                  tr("Bring offline partitions back with replicas that are out of sync. Messages may be lost."),
                  destructive, [this] { flow()->start(ElectLeaders{true}); });
    m_unregister = addChange(u"unregister"_s, tr("Unregister"), tr("Unregister a broker that will not come back"),
                             destructive, [this] {
                                 if (const auto broker = selectedBroker())
                                     flow()->start(UnregisterBroker{broker->node.id});
                             });
    m_moveReplicas = addChange(u"moveReplicas"_s, tr("Move replicas"),
                               tr("Move replicas to another log directory of the same broker"), changes, [this] {
                                   const QString key = widgets::chosenKey(m_directories);
                                   const int broker = key.section(u':', 0, 0).toInt();
                                   if (const auto directories = m_content.report.directories.value(broker))
                                       askForDirectory(broker, *directories, key.section(u':', 1), flow(), this);
                               });
    m_cancel = addChange(u"cancel"_s, tr("Cancel all moves"), tr("Leave the partitions where they were"), changes,
                         [this] { cancelMoves(m_content.progress.origins.keys()); });
    m_cancelSelected =
        addChange(u"cancelSelected"_s, tr("Cancel selected moves"), tr("Leave these partitions where they were"),
                  changes, [this] { cancelMoves(m_moves->selectedKeys()); });
    m_throttle =
        addChange(u"throttle"_s, tr("Set throttle"), tr("Limit how fast the moving partitions are copied"), changes,
                  [this] { askForThrottle(throttle().value_or(QString()).toLongLong(), flow(), this); });
    m_unthrottle = addChange(u"unthrottle"_s, tr("Remove throttle"),
                             tr("Remove the replication throttle from all brokers and topics"), changes,
                             [this] { flow()->start(ThrottleMoves{0}); });
}

QWidget* BrokersPage::makeDetails() {
    auto* card = new widgets::Card(this);
    const QStringList titles{tr("Log directories"), tr("Settings that differ"), tr("Controllers"), tr("Features"),
                             tr("Moves")};
    m_tabs = new widgets::SegmentedChoice(titles, card);
    m_tabs->setAccessibleName(tr("Details"));
    auto* bar = new widgets::FlowLayout(8);
    bar->addWidget(m_tabs);
    card->body()->addLayout(bar);
    m_details = new QStackedWidget(card);
    card->body()->addWidget(m_details, 1);
    const auto add = [&](const models::PlainTable& table, const QHash<QString, int>& widths, const QString& stretch,
                         const QList<QAction*>& actions) {
        auto* view = new PlainTableView(titles[m_details->count()], table, widths, stretch, m_details);
        takeRoomLeft(view);
        m_details->addWidget(view);
        watch(view, actions);
        for (auto* action : actions) {
            auto* button = new widgets::Button(action, theme::ButtonKind::Normal, card);
            bar->addWidget(button);
            m_tabButtons.append({button, view});
        }
        return view;
    };
    m_directories = add(m_content.directories, {{u"broker"_s, 80}, {u"full"_s, 140}}, u"path"_s, {m_moveReplicas});
    m_settings = add(settingDifferenceTable({}), {{u"name"_s, 280}, {u"value"_s, 180}}, u"brokers"_s, {});
    widgets::openRowsByClick(m_settings);
    connect(m_settings, &widgets::TableView::rowActivated, this, [this](const QString& key) {
        context().go(
            {location().cluster, u"settings"_s, key.section(u':', 0, 0), {{u"filter"_s, key.section(u':', 1)}}});
    });
    m_quorum = add(quorumTable({}), {{u"id"_s, 80}, {u"state"_s, 150}}, u"endpoints"_s, {});
    m_features = add(featureTable({}), {{u"name"_s, 260}}, u"note"_s, {});
    m_moves = add(m_content.progress.table, {{u"partition"_s, 170}, {u"timeLeft"_s, 150}, {u"state"_s, 160}},
                  u"state"_s, {m_balance, m_assign, m_reassign, m_throttle, m_unthrottle, m_cancel});
    m_moves->setRowMenu([this](QMenu* menu, const QString&) { menu->addAction(m_cancelSelected); });
    m_features->setEmptyText(tr("The brokers report no feature levels."));
    connect(m_tabs, &widgets::SegmentedChoice::chosen, this, [this](int tab) {
        showTab(tab);
        setView(u"show"_s, kTabs[tab]);
    });
    return card;
}

void BrokersPage::showTab(int tab) {
    m_tabs->setCurrent(tab);
    m_details->setCurrentIndex(tab);
    showTabButtons();
}

void BrokersPage::showTabButtons() {
    for (const auto& [button, table] : std::as_const(m_tabButtons))
        button->setVisible(table == m_details->currentWidget() && button->action()->isEnabled());
}

void BrokersPage::open(const shell::Location& place) {
    showTab(std::max(0, static_cast<int>(kTabs.indexOf(place.view.value(u"show"_s)))));
    PolledPage::open(place);
    m_listState.restore(place);
}

void BrokersPage::showAnswer(const models::operations::Answer& answer) {
    const auto& overview = std::any_cast<const BrokersOverview&>(answer.detail);
    m_differences = overview.settings;
    setContent(overview.detail);
}

void BrokersPage::setContent(const Content& content) {
    constexpr int kRackColumn = 2;
    const auto hasRack = [](const auto& each) { return !each.node.rack.isEmpty(); };
    m_brokers->setColumnUseful(kRackColumn, content.report.brokers.isEmpty() ||
                                                std::ranges::any_of(content.report.brokers, hasRack));
    m_content = content;
    const auto& report = content.report;
    m_brokers->setRows(brokerTable(report, cluster()->brokers().data.get()));
    m_directories->setRows(content.directories);
    showSummary();
    showSettings();
    showQuorum();
    m_features->setRows(featureTable(report));
    m_moves->setRows(content.progress.table);
    m_moves->setEmptyText(report.moves ? tr("No partitions are moving.") : shell::whatFailed(report.moves.error()));
    contentArrived();
}

std::optional<BrokerFacts> BrokersPage::selectedBroker() const {
    const QString key = widgets::chosenKey(m_brokers);
    const auto& brokers = m_content.report.brokers;
    if (key.isEmpty() || m_brokers->selectedKeys().size() > 1 || !brokers.contains(key.toInt()))
        return std::nullopt;
    return brokers[key.toInt()];
}

std::optional<QString> BrokersPage::throttle() const {
    for (const auto& broker : m_content.report.brokers)
        if (broker.throttle)
            return broker.throttle;
    return std::nullopt;
}

shell::Location BrokersPage::tabLocation(const QString& tab) const {
    return {location().cluster, u"brokers"_s, {}, {{u"show"_s, tab}}};
}

void BrokersPage::updateActions() {
    const auto& report = m_content.report;
    const auto broker = selectedBroker();
    const auto topics = cluster()->topics();
    for (auto* action : {m_move, m_assign, m_reassign, m_balance})
        allow(action, report.moves.has_value(), report.moves ? QString() : shell::whatFailed(report.moves.error()));
    allow(m_elect, topics && topics->notPreferred > 0,
          tr("All preferred replicas that are in sync are already leaders"));
    allow(m_electUnclean, topics && topics->offline > 0, tr("No partition is offline"));
    allow(m_unregister, broker && !broker->up, tr("Select a broker that is down"));
    if (!m_hasQuorum)
        for (auto* action : {m_move, m_assign, m_reassign, m_balance, m_elect, m_electUnclean, m_unregister})
            allow(action, false, tr("The cluster has no quorum"));
    const QString directory = widgets::chosenKey(m_directories);
    const auto siblings = report.directories.value(directory.section(u':', 0, 0).toInt());
    allow(m_moveReplicas, !directory.isEmpty() && siblings && siblings->size() > 1,
          tr("Select a log directory of a broker that has several"));
    allow(m_cancel, !m_content.progress.table.rows.isEmpty(), tr("No partitions are moving"));
    allow(m_throttle, report.moves && !report.moves->isEmpty(), tr("No partitions are moving between brokers"));
    allow(m_unthrottle, throttle().has_value(), tr("No throttle is set"));
    allow(m_cancelSelected, !m_moves->selectedKeys().isEmpty(), tr("Select a move first"));
    showTabButtons();
}

void BrokersPage::movePartitions() {
    const auto broker = selectedBroker();
    const auto goal =
        broker && broker->replicas == 0 ? MovePartitions::Goal::OntoBroker : MovePartitions::Goal::OffBroker;
    new changes::MoveForm({goal, broker ? broker->node.id : -1}, m_content.report.brokers.keys(), flow(), this,
                          [this] { context().go(tabLocation(u"moves"_s)); });
}

void BrokersPage::cancelMoves(const QStringList& keys) {
    models::maintenance::CancelMoves betweenBrokers;
    QMap<int, QMap<models::client::TopicPartition, QString>> betweenDirectories;
    for (const auto& key : keys) {
        const auto origin = m_content.progress.origins.value(key);
        if (origin.directory.isEmpty())
            betweenBrokers.partitions.append(origin.partition);
        else // Kafka cancels such a move when asked to move the replica to where it is
            betweenDirectories[origin.broker].insert(origin.partition, origin.directory);
    }
    QList<models::operations::Change> all;
    if (!betweenBrokers.partitions.isEmpty())
        all.append(betweenBrokers);
    for (const int broker : betweenDirectories.keys())
        all.append(models::maintenance::MoveToDirectory{broker, betweenDirectories[broker]});
    if (!all.isEmpty())
        flow()->start(models::changes::makeBatch(all));
}

shell::PageHeader BrokersPage::header() const {
    using theme::Tone;
    shell::PageHeader header{tr("Brokers")};
    header.actions = {m_unregister, m_elect, m_move};
    header.quiet = {m_unregister};
    if (!m_elect->isEnabled())
        header.quiet.append(m_elect);
    if (!hasContent())
        return header;
    header.primary = m_move;
    const auto topics = cluster()->topics();
    if (topics && topics->offline > 0) {
        header.actions.prepend(m_electUnclean);
        header.quiet.append(m_electUnclean);
    }
    const auto seen = cluster()->brokers();
    if (seen && !seen->certainty.isExact())
        return header;
    if (const auto moving = static_cast<int>(m_content.progress.table.rows.size()); moving > 0)
        header.pills.append({tr("%Ln partition(s) moving", nullptr, moving), Tone::Info, {}, tabLocation(u"moves"_s)});
    else if (throttle())
        header.pills.append({tr("throttle still set"), Tone::Warn, tr("It slows down replicas that need to catch up."),
                             tabLocation(u"moves"_s)});
    if (topics && topics->notPreferred > 0 && m_hasQuorum)
        header.pills.append({tr("%Ln leader(s) not preferred", nullptr, topics->notPreferred), Tone::Info});
    return header;
}

QStringList BrokersPage::status() const {
    QStringList parts;
    if (cluster()->hasLimitedAccess())
        parts.append(tr("replicas of hidden topics are not counted"));
    if (m_content.progress.bytesLeft > 0)
        parts.append(tr("%1 left to copy").arg(models::format::bytes(m_content.progress.bytesLeft)));
    if (const auto& time = m_content.progress.timeLeft; time.basis != TimeLeft::Basis::Unknown)
        parts.append(tr("%1 to go").arg(timeLeftText(time)));
    if (const auto rate = throttle())
        parts.append(
            rate->isEmpty()
                ? tr("replication is throttled")
                : tr("replication is throttled to %1 per broker").arg(models::format::byteRate(rate->toDouble())));
    return parts;
}

} // namespace ui::maintenance
