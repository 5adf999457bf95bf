#include "ui/groups/groups_page.h"

#include "models/base/format.h"
#include "models/groups/alert_service.h"
#include "models/groups/group_table_model.h"
#include "models/groups/verdict_text.h"
#include "models/metrics/metrics_store.h"
#include "models/session/cluster_session.h"
#include "ui/changes/change_flow.h"
#include "ui/charts/chart_commands.h"
#include "ui/charts/time_axis.h"
#include "ui/charts/time_chart.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/card.h"
#include "ui/widgets/chosen_row.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"
#include "ui/widgets/pill.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMenu>
#include <QSplitter>
#include <QStackedWidget>

namespace ui::groups {

using models::groups::GroupMemberTableModel;
using models::groups::GroupPartitionTableModel;
using models::groups::GroupTableModel;
using models::session::GroupHealth;
namespace format = models::format;

namespace {

theme::Tone toneOf(const QString& state) {
    if (state == u"error")
        return theme::Tone::Bad;
    return state == u"warning" ? theme::Tone::Warn : theme::Tone::Neutral;
}

theme::Tone toneOf(GroupHealth standing) {
    switch (standing) {
    case GroupHealth::Fine:
        return theme::Tone::Good;
    case GroupHealth::Recovering:
        return theme::Tone::Info;
    default:
        return toneOf(models::groups::healthState(standing));
    }
}

qint64 nowMs() { return QDateTime::currentMSecsSinceEpoch(); }

/// A pill for what needs attention, plain grey words for the rest.
widgets::CellStyle healthStyle(GroupHealth standing) {
    widgets::CellStyle look;
    const QString state = models::groups::healthState(standing);
    if (state == u"error" || state == u"warning")
        look.pill = toneOf(state);
    else
        look.ink = theme::Ink::Secondary;
    return look;
}

} // namespace

GroupsPage::GroupsPage(shell::PageContext& context, models::session::ClusterSession* session,
                       models::changes::ChangeService* changes, models::groups::AlertService* alerts, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_changes(changes)
    , m_alerts(alerts)
    , m_flow(new changes::ChangeFlow(changes, context, this))
    , m_model(new GroupTableModel(nullptr, this)) // takeGroups() fills it, and only while the page is visible.
    , m_partitions(new GroupPartitionTableModel(session, this))
    , m_members(new GroupMemberTableModel(session, this))
    , m_axis(new charts::TimeAxis(this)) {
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    m_views = new QStackedWidget(this);
    layout->addWidget(m_views);
    m_search = new widgets::SearchField(tr("Filter groups"), this);
    m_search->hide(); // the header line shows it
    m_views->addWidget(makeList());
    m_views->addWidget(makeGroup());
    makeActions();
    makeProtocolActions();
    charts::addChartCommands(context, this, QStringLiteral("groups"));
    const auto follow = [this] {
        if (isVisible())
            takeGroups();
    };
    connect(session, &models::session::ClusterSession::groupsChanged, this, follow);
    connect(session, &models::session::ClusterSession::stateChanged, this, follow);
    connect(alerts, &models::groups::AlertService::changed, this, [this] { refresh(); });
    connect(alerts, &models::groups::AlertService::failed, this, [this](const models::Error& error) {
        this->context().notify({tr("Could not save the lag alert: %1").arg(error.why), theme::Tone::Bad});
    });
    connect(session, &models::session::ClusterSession::readOnlyChanged, this, [this] { refresh(); });
}

void GroupsPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    takeGroups();
}

void GroupsPage::takeGroups() {
    if (const auto groups = m_session->groups())
        m_model->setRows(groups->groups);
    refresh();
}

QWidget* GroupsPage::makeList() {
    auto* view = new QWidget(m_views);
    auto* page = widgets::pageLayout(view);
    auto* card = new widgets::Card(view);
    m_table = new widgets::TableView(card);
    m_table->setSource(m_model);
    m_table->setAccessibleName(tr("Consumer groups"));
    m_table->setInitialWidths({{QStringLiteral("id"), 160},
                               {QStringLiteral("protocol"), 92},
                               {QStringLiteral("state"), 104},
                               {QStringLiteral("members"), 84},
                               {QStringLiteral("partitions"), 84},
                               {QStringLiteral("lag"), 96},
                               {QStringLiteral("behind"), 126},
                               {QStringLiteral("trend"), 84},
                               {QStringLiteral("verdict"), 112},
                               {QStringLiteral("assignor"), 130},
                               {QStringLiteral("coordinator"), 110}},
                              QStringLiteral("reason"));
    m_table->setNarrow({{QStringLiteral("id"), 150},
                        {QStringLiteral("state"), 100},
                        {QStringLiteral("behind"), 126},
                        {QStringLiteral("verdict"), 112},
                        {QStringLiteral("reason"), 300}},
                       {QStringLiteral("partitions"), QStringLiteral("protocol"), QStringLiteral("trend"),
                        QStringLiteral("members"), QStringLiteral("state"), QStringLiteral("behind")});
    m_table->setCellStyle([](const QModelIndex& index) {
        if (index.column() == GroupTableModel::VerdictColumn)
            return healthStyle(static_cast<GroupHealth>(index.data(GroupTableModel::HealthRole).toInt()));
        widgets::CellStyle look;
        if (index.column() == GroupTableModel::ReasonColumn || index.column() == GroupTableModel::ProtocolColumn)
            look.ink = theme::Ink::Secondary;
        if (index.column() == GroupTableModel::IdColumn)
            look.face = theme::Face::Medium;
        return look;
    });
    m_table->setEmptyText(tr("No group matches the filter."));
    m_table->setRowMenu([this](QMenu* menu, const QString&) {
        menu->addAction(m_alert);
        menu->addAction(m_access);
        menu->addAction(m_reset);
        menu->addSeparator();
        menu->addAction(m_delete);
    });
    connect(m_table, &widgets::TableView::rowActivated, this, [this](const QString& id) {
        context().go({m_place.cluster, QStringLiteral("groups"), id, {}});
    });
    connect(m_table, &widgets::TableView::currentKeyChanged, this, [this] { refresh(); });
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] { refresh(); });
    connect(m_table, &widgets::TableView::stateChanged, this, [this] {
        context().setState(m_place, QStringLiteral("columns"), QJsonDocument(m_table->saveState()).toJson(QJsonDocument::Compact));
    });
    m_listState.attach(this, m_table, m_search);
    m_list = new widgets::StateStack(m_table, card);
    card->fill(m_list);
    page->addWidget(card, 1);
    return view;
}

QWidget* GroupsPage::makeGroup() {
    auto* view = new QWidget(m_views);
    auto* page = widgets::pageLayout(view);
    auto* split = new QSplitter(Qt::Vertical, view);
    split->setChildrenCollapsible(false);
    split->setHandleWidth(theme::kCardGap);

    split->addWidget(makeLag(split));
    m_partitionCard = new widgets::Card(tr("Lag by partition"), {}, split);
    m_partitionTable = new widgets::TableView(m_partitionCard);
    m_partitionTable->setSource(m_partitions);
    m_partitionTable->setAccessibleName(tr("Lag by partition"));
    m_partitionTable->setInitialWidths({{QStringLiteral("topic"), 200}, {QStringLiteral("partition"), 76}, {QStringLiteral("committed"), 128},
                                           {QStringLiteral("end"), 128}, {QStringLiteral("lag"), 110}, {QStringLiteral("behind"), 130}, {QStringLiteral("verdict"), 116},
                                           {QStringLiteral("host"), 140}},
        QStringLiteral("member"));
    // Offsets name a place: they are shown whole, or not at all.
    m_partitionTable->setNarrow({{QStringLiteral("topic"), 130}, {QStringLiteral("committed"), 126}, {QStringLiteral("end"), 126}, {QStringLiteral("lag"), 104}, {QStringLiteral("behind"), 126},
                                    {QStringLiteral("verdict"), 112}},
        {QStringLiteral("end"), QStringLiteral("member"), QStringLiteral("committed")});
    m_partitionTable->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        const QString state = index.data(models::StateRole).toString();
        if (index.column() == GroupPartitionTableModel::VerdictColumn) {
            if (state == u"error" || state == u"warning")
                look.pill = toneOf(state);
            else
                look.ink = theme::Ink::Secondary;
        }
        if (index.column() == GroupPartitionTableModel::MemberColumn) {
            look.face = theme::Face::Mono;
            look.ink = theme::Ink::Secondary;
        }
        if (index.column() == GroupPartitionTableModel::TopicColumn)
            look.face = theme::Face::Medium;
        return look;
    });
    m_partitionTable->setRowMenu([this](QMenu* menu, const QString&) {
        menu->addAction(m_openTopic);
        menu->addAction(m_reset);
    });
    m_partitionStack = new widgets::StateStack(m_partitionTable, m_partitionCard);
    m_partitionCard->body()->addWidget(m_partitionStack, 1);
    split->addWidget(m_partitionCard);

    m_memberCard = new widgets::Card(tr("Members"), {}, split);
    m_memberTable = new widgets::TableView(m_memberCard);
    m_memberTable->setSource(m_members);
    m_memberTable->setAccessibleName(tr("Members"));
    m_memberTable->setInitialWidths({{QStringLiteral("client"), 160}, {QStringLiteral("member"), 384}, {QStringLiteral("instance"), 120},
                                        {QStringLiteral("host"), 130}, {QStringLiteral("partitions"), 90}},
        QStringLiteral("assignment"));
    m_memberTable->setNarrow({{QStringLiteral("client"), 120}, {QStringLiteral("member"), 200}, {QStringLiteral("host"), 120}}, {QStringLiteral("host")});
    m_memberTable->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        if (index.column() == GroupMemberTableModel::MemberColumn || index.column() == GroupMemberTableModel::InstanceColumn)
            look.face = theme::Face::Mono;
        if (index.column() == GroupMemberTableModel::AssignmentColumn)
            look.ink = theme::Ink::Secondary;
        return look;
    });
    m_memberStack = new widgets::StateStack(m_memberTable, m_memberCard);
    m_memberCard->body()->addWidget(m_memberStack, 1);
    split->addWidget(m_memberCard);
    m_partitionCard->setMinimumHeight(140);
    m_memberCard->setMinimumHeight(152);
    split->setSizes({230, 330, 200});
    split->setStretchFactor(0, 2);
    split->setStretchFactor(1, 3);
    split->setStretchFactor(2, 2);
    page->addWidget(split, 1);
    return view;
}

QWidget* GroupsPage::makeLag(QWidget* parent) {
    auto* card = new widgets::Card(tr("Lag"), {}, parent);
    card->setMinimumHeight(176);
    m_lagCard = card;
    m_lag = new charts::TimeChart(tr("Lag"), charts::Unit::Messages, m_session->metrics(), m_axis, card);
    m_lag->setEmptyText(tr("No data for this period."));
    card->head()->addWidget(m_lag->menuButton());
    card->body()->addWidget(m_lag, 1);
    auto* row = new QHBoxLayout;
    row->setSpacing(6);
    m_verdict = new widgets::PillLabel({}, theme::Tone::Neutral, card);
    m_reason = (new widgets::PlainLabel({}, card, theme::Face::Small, theme::Ink::Secondary))->lines(2);
    row->addWidget(m_verdict);
    row->addWidget(m_reason, 1);
    card->body()->addLayout(row);
    context().onTick(m_lag, [this] {
        const qint64 since = m_session->metrics()->shownSinceMs(nowMs(), charts::TimeAxis::kSpanAtFirstMs);
        m_axis->setDataStart(since > 0 ? since : nowMs());
        m_axis->tick(nowMs());
    });
    return card;
}

shell::Pill GroupsPage::alertPill() const {
    const auto* alert = m_alerts->find(m_place.name);
    if (alert == nullptr)
        return {};
    const auto& rule = alert->rule();
    const QString limit = rule.measure == models::groups::LagRule::Measure::Seconds ? format::duration(rule.threshold * 1000) : format::countShort(static_cast<double>(rule.threshold));
    const QString whole =
        rule.forMs > 0
            ? tr("Notifies you when the lag has been more than %1 for %2.").arg(limit, format::duration(rule.forMs))
            : tr("Notifies you as soon as the lag is more than %1.").arg(limit);
    if (alert->state() == models::groups::LagAlert::State::Firing)
        return {tr("lag above alert of %1").arg(limit), theme::Tone::Bad, whole};
    return {tr("alert at %1").arg(limit), theme::Tone::Neutral, whole};
}

void GroupsPage::open(const shell::Location& place) {
    const bool first = m_place.isEmpty();
    m_place = place;
    if (first)
        m_table->restoreState(QJsonDocument::fromJson(context().state(place, QStringLiteral("columns")).toByteArray()).object());
    if (place.name.isEmpty()) {
        m_listState.restore(place);
        if (onlyBehind())
            m_table->setRowFilter([this](int row) {
                return isBehind(
                    static_cast<GroupHealth>(m_model->index(row, 0).data(GroupTableModel::HealthRole).toInt()));
            });
        else
            m_table->setRowFilter(nullptr);
        m_views->setCurrentIndex(0);
    } else {
        m_partitions->setGroup(place.name);
        m_members->setGroup(place.name);
        m_lag->setTitle(tr("Lag of %1").arg(place.name), charts::Unit::Messages);
        m_lag->setLines({{place.name, {models::metrics::Quantity::Lag, models::metrics::Scope::Group, place.name}}});
        m_views->setCurrentIndex(1);
    }
    takeGroups();
}

bool GroupsPage::onlyBehind() const {
    return m_place.view.value(QStringLiteral("only")) == QLatin1String("behind");
}

QStringList GroupsPage::targets() const {
    if (m_place.name.isEmpty())
        if (const auto selected = m_table->selectedKeys(); selected.size() > 1)
            return selected;
    return target().isEmpty() ? QStringList() : QStringList{target()};
}

QString GroupsPage::target() const {
    return m_place.name.isEmpty() ? widgets::chosenKey(m_table) : m_place.name;
}

const models::session::Group* GroupsPage::shown() const {
    const auto groups = m_session->groups();
    return groups && !m_place.name.isEmpty() ? groups->find(m_place.name) : nullptr;
}

void GroupsPage::refresh() {
    refreshActions();
    const auto groups = m_session->groups();
    if (groups && m_model->rowCount() == 0) {
        const bool complete = groups->completeness.isExact();
        if (!shell::showHiddenByAcls(m_list->state(), *m_session))
            m_list->state()->showEmpty(complete ? tr("No consumer groups yet") : tr("No consumer groups found"),
                                       complete
                                           ? tr("A group appears when its first consumer joins or commits an offset.")
                                           : tr("There may be some, because %1.").arg(groups->completeness.reason),
                                       nullptr, QStringLiteral("group"));
        m_list->showState();
    } else if (groups) {
        m_list->showContent();
    } else {
        shell::showNoAnswerYet(m_list->state(), context().actions(), *m_session,
                               tr("Loading the groups of %1").arg(m_session->name()), m_again);
        m_list->showState();
    }
    if (!m_place.name.isEmpty()) {
        const auto* group = shown();
        // Of a group that is not known there is one thing to say, and it needs the room.
        m_lagCard->setVisible(group != nullptr);
        m_memberCard->setVisible(group != nullptr);
        if (!groups) { // nobody has said which groups there are
            auto* state = m_partitionStack->state();
            shell::showNoAnswerYet(state, context().actions(), *m_session,
                                   tr("Loading the group from %1").arg(m_session->name()), m_again);
            m_partitionStack->showState();
        } else if (group != nullptr && m_partitions->rowCount() > 0) {
            m_partitionStack->showContent();
        } else if (group != nullptr && group->error) {
            m_partitionStack->state()->showFailed(tr("The offsets could not be read"), shell::whatFailed(*group->error),
                                                  shell::nextStep(*group->error), m_again);
            m_partitionStack->showState();
        } else if (group == nullptr && !groups->completeness.isExact()) {
            m_partitionStack->state()->showEmpty(tr("The group %1 was not found").arg(m_place.name),
                                                 tr("It may still exist, because %1.").arg(groups->completeness.reason),
                                                 nullptr, QStringLiteral("group"));
            m_partitionStack->showState();
        } else if (group != nullptr && (group->isReplay || !group->lagCertainty.isExact())) {
            m_partitionStack->state()->showEmpty(tr("No partitions to show"),
                                                 models::groups::healthReason(*group, nowMs()), nullptr,
                                                 QStringLiteral("group"));
            m_partitionStack->showState();
        } else {
            m_partitionStack->state()->showEmpty(
                group != nullptr ? tr("No offsets committed yet") : tr("There is no group %1").arg(m_place.name),
                group != nullptr ? tr("They appear with the group's first commit.")
                                 : tr("It may have been deleted, or has no members yet."),
                nullptr, QStringLiteral("group"));
            m_partitionStack->showState();
        }
        if (m_members->rowCount() > 0) {
            m_memberStack->showContent();
        } else if (group != nullptr && group->error) {
            m_memberStack->state()->showFailed(tr("The members could not be read"), shell::whatFailed(*group->error),
                                               {});
            m_memberStack->showState();
        } else if (group != nullptr && group->commitsWithoutMembers) {
            m_memberStack->state()->showEmpty(tr("In use without members"),
                                              tr("Its consumers commit without joining, as those of Flink do."),
                                              nullptr, QStringLiteral("group"));
            m_memberStack->showState();
        } else {
            m_memberStack->state()->showEmpty(tr("No active members"),
                                              tr("The group's offsets are kept until they expire."), nullptr,
                                              QStringLiteral("group"));
            m_memberStack->showState();
        }
        if (group != nullptr) {
            showVerdict(*group);
            QString members = tr("%Ln member(s)", nullptr, static_cast<int>(group->members.size()));
            if (group->lagCertainty.kind == models::Certainty::Kind::Stale)
                members = models::qualified(members, group->lagCertainty);
            m_memberCard->setNote(group->error && group->members.isEmpty() ? QString() : members);
        }
    }
    for (auto* table : {m_table, m_partitionTable}) // ages go on without new rows
        table->viewport()->update();
    emit headerChanged();
}

void GroupsPage::showVerdict(const models::session::Group& group) {
    const models::Figure lag = group.lagFigure();
    const models::Figure age = group.timeLagFigure(nowMs());
    const QString count = models::qualified(format::count(lag.value), lag.certainty);
    QString note;
    if (lag.certainty.kind == models::Certainty::Kind::Stale)
        note = models::qualified(
            tr("%1 message(s) behind", nullptr, widgets::many(lag.value)).arg(format::count(lag.value)), lag.certainty);
    else if (lag.value > 0 && age.value >= 1000)
        note = tr("%1 message(s) behind, the oldest %2 old", nullptr, widgets::many(lag.value))
                   .arg(count, models::qualified(models::groups::lagTimeText(age), age.certainty));
    else if (lag.value >= 0)
        note = tr("%1 message(s) behind", nullptr, widgets::many(lag.value)).arg(count);
    m_lagCard->setNote(note);
    const auto standing = groupHealth(group);
    m_verdict->set(models::groups::groupHealthText(group), toneOf(standing));
    const QString reason = models::groups::healthReason(group, nowMs());
    if (m_reason->text() != reason)
        m_reason->setText(reason);
}

shell::PageHeader GroupsPage::header() const {
    shell::PageHeader header;
    header.actions = {m_delete, m_alert, m_reset};
    header.quiet = {m_delete};
    if (!m_place.name.isEmpty()) {
        header.title = m_place.name;
        header.crumb = tr("Consumers");
        header.crumbLocation = {m_place.cluster, QStringLiteral("groups"), {}, {}};
        header.actions = {m_delete, m_access, m_openTopic, m_alert, m_reset};
        header.quiet = {m_delete, m_access};
        if (const auto* group = shown()) {
            header.pills.append({models::groups::stateText(*group)});
            if (const QString protocol = group->type.toLower(); !protocol.isEmpty() && protocol != u"classic")
                header.pills.append({tr("%1 group").arg(protocol)});
            if (m_details->refusal().isEmpty())
                header.actions.insert(2, m_details);
            const auto standing = groupHealth(*group);
            if (standing != GroupHealth::Unknown)
                header.pills.append({models::groups::groupHealthText(*group), toneOf(standing),
                                     models::groups::healthReason(*group, nowMs())});
        }
        if (const auto pill = alertPill(); !pill.text.isEmpty())
            header.pills.append(pill);
        return header;
    }
    header.title = tr("Consumers");
    header.tools = m_search;
    if (const auto groups = m_session->groups()) {
        // The sub-tab has the exact count, and "at least 0 groups" says nothing.
        if (!groups->groups.isEmpty() && !groups->completeness.isExact())
            header.pills.append({models::qualified(tr("%Ln group(s)", nullptr, static_cast<int>(groups->groups.size())),
                                                   groups->completeness),
                                 theme::Tone::Neutral, models::explanation(groups->completeness)});
        int behind = 0;
        for (const auto& group : groups->groups)
            behind += isBehind(groupHealth(group)) ? 1 : 0;
        if (behind > 0)
            header.pills.append({tr("%Ln behind", nullptr, behind),
                                 theme::Tone::Warn,
                                 {},
                                 {m_place.cluster,
                                  QStringLiteral("groups"),
                                  {},
                                  {{QStringLiteral("only"), QStringLiteral("behind")}}}});
        if (onlyBehind())
            header.pills.append(
                {tr("Show all groups"), theme::Tone::Accent, {}, {m_place.cluster, QStringLiteral("groups"), {}, {}}});
    }
    return header;
}

QStringList GroupsPage::status() const {
    const auto groups = m_session->groups();
    if (!groups || !m_place.name.isEmpty())
        return {}; // a group's own figure stands on its page; that of all groups beside it would be read as its own
    if (m_session->hasLimitedAccess())
        return {};
    const models::Figure lag = groups->totalLag();
    if (lag.value < 0)
        return {tr("the lag of the groups is unknown")};
    return {models::qualified(
        tr("%1 message(s) behind in all groups", nullptr, widgets::many(lag.value)).arg(format::count(lag.value)),
        lag.certainty)};
}

QWidget* GroupsPage::firstFocus() { return m_place.name.isEmpty() ? m_table : m_partitionTable; }

} // namespace ui::groups
