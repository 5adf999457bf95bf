#include "ui/groups/groups_page.h"

#include "models/base/format.h"
#include "models/groups/group_table_model.h"
#include "models/session/cluster_session.h"
#include "ui/changes/change_flow.h"
#include "ui/charts/chart_commands.h"
#include "ui/charts/period_choice.h"
#include "ui/groups/alert_dialog.h"
#include "ui/groups/group_view.h"
#include "ui/groups/rerun.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/card.h"
#include "ui/widgets/chosen_row.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/many.h"
#include "ui/widgets/name_column.h"
#include "ui/widgets/row_links.h"
#include "ui/widgets/state_view.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QMenu>
#include <QStackedWidget>

namespace ui::groups {

using models::groups::GroupTableModel;
namespace format = models::format;

GroupsPage::GroupsPage(shell::PageContext& context, models::session::ClusterSession* session,
                       models::changes::ChangeService* changes, models::alerts::Monitor* alerts,
                       models::masking::ClusterMasks* masks, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_changes(changes)
    , m_alerts(alerts)
    , m_flow(new changes::ChangeFlow(changes, context, this))
    , m_model(new GroupTableModel(this)) {
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    m_views = new QStackedWidget(this);
    layout->addWidget(m_views);
    m_search = new widgets::SearchField(tr("Filter groups"), this);
    m_search->hide(); // the header line shows it
    m_views->addWidget(makeList());
    makeActions();
    m_group = new GroupView(context, session, masks, m_flow, {m_reset, m_again}, m_views);
    m_views->addWidget(m_group);
    m_rerun = new Rerun(context, session, m_flow, this);
    connect(m_rerun, &Rerun::changed, this, [this] {
        m_group->setReproduced(!m_rerun->actions().isEmpty());
        emit headerChanged();
    });
    m_group->periodChoice()->hide(); // The header shows it.
    charts::addChartCommands(context, this, QStringLiteral("groups"));
    const auto follow = [this] {
        if (isVisible())
            takeGroups();
    };
    connect(session, &models::session::ClusterSession::groupsChanged, this, follow);
    connect(session, &models::session::ClusterSession::stateChanged, this, follow);
    connect(m_group, &GroupView::pastChanged, this, follow);
    connect(m_group, &GroupView::periodChosen, this, &GroupsPage::locationChanged);
    connect(alerts, &models::alerts::Monitor::changed, this, [this] { refresh(); });
    connect(alerts, &models::alerts::Monitor::failed, this, [this](const models::Error& error) {
        this->context().notify({tr("Could not save the lag alert: %1").arg(error.why), theme::Tone::Bad});
    });
    connect(session, &models::session::ClusterSession::readOnlyChanged, this, follow);
    connect(m_model, &GroupTableModel::rowsUpdated, this, &GroupsPage::headerChanged);
}

void GroupsPage::resizeEvent(QResizeEvent* event) {
    constexpr int kRoomyGroupPageWidth = 1100;
    Page::resizeEvent(event);
    m_group->periodChoice()->setCompact(width() < theme::scaled(this, kRoomyGroupPageWidth));
    emit headerChanged();
}

shell::Location GroupsPage::location() const {
    return m_place.name.isEmpty() ? m_listState.applyTo(m_place) : m_group->withPeriod(m_place);
}

void GroupsPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    takeGroups();
}

void GroupsPage::takeGroups() {
    if (m_place.name.isEmpty())
        m_model->show(m_session);
    m_group->refresh();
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
                               {QStringLiteral("verdict"), 140},
                               {QStringLiteral("assignor"), 130},
                               {QStringLiteral("coordinator"), 110}},
                              QStringLiteral("reason"));
    m_table->setNarrow({{QStringLiteral("id"), 150},
                        {QStringLiteral("state"), 100},
                        {QStringLiteral("behind"), 126},
                        {QStringLiteral("verdict"), 140},
                        {QStringLiteral("reason"), 300}},
                       {QStringLiteral("partitions"), QStringLiteral("protocol"), QStringLiteral("trend"),
                        QStringLiteral("members"), QStringLiteral("state"), QStringLiteral("behind")});
    m_table->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        if (index.column() == GroupTableModel::VerdictColumn) {
            if (const auto tone = toneOfState(index.data(models::StateRole).toString()); tone != theme::Tone::Neutral)
                look.pill = tone;
            else
                look.ink = theme::Ink::Secondary;
        }
        if (index.column() == GroupTableModel::ReasonColumn || index.column() == GroupTableModel::ProtocolColumn)
            look.ink = theme::Ink::Secondary;
        if (index.column() == GroupTableModel::IdColumn)
            look.face = theme::Face::Medium;
        return look;
    });
    widgets::NameColumn::add(m_table, GroupTableModel::IdColumn);
    m_table->setEmptyText(tr("No group matches the filter."));
    m_table->setRowMenu([this](QMenu* menu, const QString&) {
        menu->addAction(m_alert);
        menu->addAction(m_access);
        menu->addAction(m_reset);
        menu->addSeparator();
        menu->addAction(m_delete);
    });
    widgets::openRowsByClick(m_table);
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

shell::Pill GroupsPage::alertPill() const {
    const auto* watched = lagRuleOf(*m_alerts, m_place.name);
    if (watched == nullptr)
        return {};
    const auto& rule = watched->rule;
    const QString limit = rule.unit == models::problems::Unit::Seconds
                              ? format::duration(rule.limit * 1000)
                              : format::countShort(static_cast<double>(rule.limit));
    const QString whole = tr("The alert fires at a lag of %1.").arg(conditionOf(rule));
    if (watched->status() == models::alerts::Status::Firing)
        return {tr("lag above alert of %1").arg(limit), theme::Tone::Bad, whole};
    return {tr("alert at %1").arg(limit), theme::Tone::Neutral, whole};
}

void GroupsPage::open(const shell::Location& place) {
    m_rerun->look();
    const bool first = m_place.isEmpty();
    m_place = place;
    if (first)
        m_table->restoreState(QJsonDocument::fromJson(context().state(place, QStringLiteral("columns")).toByteArray()).object());
    if (place.name.isEmpty()) {
        m_listState.restore(place);
        if (onlyBehind())
            m_table->setRowFilter([this](int row) { return m_model->rowAt(row).status.isAlarming(); });
        else
            m_table->setRowFilter(nullptr);
    }
    m_group->open(place);
    m_views->setCurrentIndex(place.name.isEmpty() ? 0 : 1);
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

void GroupsPage::refresh() {
    refreshActions();
    const auto groups = m_session->groups();
    if (groups && m_model->rowCount() == 0) {
        const bool complete = groups->completeness.isExact();
        if (!shell::showHiddenByAcls(m_list->state(), *m_session))
            m_list->state()->showEmpty(complete ? tr("No consumer groups yet") : tr("No consumer groups found"),
                                       complete
                                           ? tr("A group appears when its first consumer joins or commits an offset.")
                                           : tr("Groups may be missing, because %1.").arg(groups->completeness.reason),
                                       nullptr, QStringLiteral("group"));
        m_list->showState();
    } else if (groups) {
        m_list->showContent();
    } else {
        shell::showNoAnswerYet(m_list->state(), context().actions(), *m_session,
                               tr("Loading the groups of %1").arg(m_session->name()), m_again);
        m_list->showState();
    }
    m_table->viewport()->update(); // Ages grow without new rows.
    emit headerChanged();
}

namespace {

/// Counts the groups that need attention. It has their status where they all have the same.
shell::Pill troublePill(const QList<models::groups::GroupRow>& rows, const QString& cluster) {
    QList<models::diagnosis::GroupStatus> troubled;
    for (const auto& row : rows)
        if (row.status.isAlarming() && !row.status.isMuted)
            troubled.append(row.status);
    if (troubled.isEmpty())
        return {};
    const auto count = static_cast<int>(troubled.size());
    const shell::Location place{
        cluster, QStringLiteral("groups"), {}, {{QStringLiteral("only"), QStringLiteral("behind")}}};
    const auto worst = std::ranges::max(troubled, {}, &models::diagnosis::GroupStatus::level);
    const QString text = troubled.count(worst) == count ? GroupsPage::tr("%L1 %2").arg(count).arg(worst.label)
                                                        : GroupsPage::tr("%Ln problem(s)", nullptr, count);
    return {text, toneOfState(worst.state()), {}, place};
}

} // namespace

shell::PageHeader GroupsPage::header() const {
    shell::PageHeader header;
    if (!m_place.name.isEmpty()) {
        header.title = m_place.name;
        header.crumb = tr("Consumers");
        header.crumbLocation = {m_place.cluster, QStringLiteral("groups"), {}, {}};
        header.tools = m_group->periodChoice();
        header.quiet = {m_group->openTopicAction(), m_access, m_group->reportAction(), m_delete};
        if (m_group->group() != nullptr && m_details->refusal().isEmpty())
            header.quiet.insert(1, m_details);
        header.actions = header.quiet + QList{m_alert, m_reset};
        if (const auto rerun = m_rerun->actions(); !rerun.isEmpty()) {
            header.quiet = header.actions;
            header.actions += rerun;
        }
        if (const auto* group = m_group->group()) {
            const auto status = models::diagnosis::statusOf(*m_session, *group, m_group->diagnosis().topic);
            header.pills.append(
                {status.label, status.state() == u"ok" ? theme::Tone::Good : toneOfState(status.state())});
            if (const QString protocol = group->type.toLower(); !protocol.isEmpty() && protocol != u"classic")
                header.pills.append({tr("%1 group").arg(protocol)});
        }
        if (const auto pill = alertPill(); !pill.text.isEmpty())
            header.pills.append(pill);
        return header;
    }
    header.title = tr("Consumers");
    header.tools = m_search;
    header.actions = header.quiet = {m_reset, m_alert, m_access, m_again, m_delete};
    if (m_session->groups()) {
        constexpr qsizetype kRowsAtAGlance = 15; // A shorter list shows its troubled groups itself.
        if (const auto pill = troublePill(m_model->rows(), m_place.cluster);
            !pill.text.isEmpty() && m_model->rows().size() > kRowsAtAGlance)
            header.pills.append(pill);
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
    if (lag.value == 0 && lag.certainty.isExact())
        return {};
    return {models::qualified(
        tr("%1 message(s) behind in all groups", nullptr, widgets::many(lag.value)).arg(format::count(lag.value)),
        lag.certainty)};
}

QWidget* GroupsPage::firstFocus() {
    return m_place.name.isEmpty() ? m_table : m_group->firstFocus();
}

} // namespace ui::groups
