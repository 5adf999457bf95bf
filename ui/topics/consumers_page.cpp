#include "ui/topics/consumers_page.h"

#include "models/diagnosis/diagnoser.h"
#include "models/groups/group_table_model.h"
#include "models/groups/verdict_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/card.h"
#include "ui/widgets/chosen_row.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QMenu>
#include <algorithm>

namespace ui::topics {

using namespace Qt::StringLiterals;

namespace {

bool readsTopic(const models::session::Group& group, const QString& topic) {
    return std::ranges::any_of(group.partitions, [&topic](const auto& one) { return one.partition.topic == topic; });
}

models::PlainCell figureCell(const models::Figure& figure, const QString& text) {
    return {models::qualifiedShort(text, figure.certainty), static_cast<double>(figure.value)};
}

models::PlainRow consumerRow(const models::session::Group& group, const models::diagnosis::Diagnosis& diagnosis,
                             const models::timeline::Problem* problem, const QString& topic, qint64 nowMs) {
    using models::CellState;
    models::FigureSum sum;
    models::Figure oldest;
    std::optional<models::Certainty> unknownAge;
    QSet<QString> members;
    for (const auto& partition : group.partitions) {
        if (partition.partition.topic != topic)
            continue;
        sum.add(partition.lagFigure());
        const auto age = partition.timeLagFigure(nowMs);
        if (age.value < 0)
            unknownAge = models::Certainty::atLeast(age.certainty.reason);
        else
            oldest = {std::max(oldest.value, age.value),
                      oldest.value < 0 ? age.certainty : models::weakest(oldest.certainty, age.certainty)};
        if (!partition.memberId.isEmpty())
            members.insert(partition.memberId);
    }
    if (unknownAge)
        oldest.certainty = models::weakest(oldest.certainty, *unknownAge);
    const auto lag = sum.total();
    const QString health = stateOf(models::groups::shownCause(diagnosis, problem));
    const QString verdict = models::groups::diagnosedVerdict(group, diagnosis, problem);
    return {group.id,
            {{group.id},
             {models::groups::stateText(group)},
             models::countCell(group.error ? -1 : members.size()),
             figureCell(lag, models::format::count(lag.value)),
             figureCell(oldest, models::groups::lagTimeText(oldest)),
             models::stateCell(verdict, health == u"error"     ? CellState::Error
                                        : health == u"warning" ? CellState::Warning
                                                               : CellState::Quiet),
             models::stateCell(diagnosis.headline(), CellState::Quiet)}};
}

models::PlainTable consumerTable(models::session::ClusterSession* session, const QString& topic) {
    models::PlainTable table{
        {{u"id"_s, ConsumersPage::tr("Group")},
         {u"state"_s, ConsumersPage::tr("State")},
         {u"members"_s, ConsumersPage::tr("Members"), true, ConsumersPage::tr("Members with partitions of this topic")},
         {u"lag"_s, ConsumersPage::tr("Lag"), true, ConsumersPage::tr("Unread messages in this topic")},
         {u"behind"_s, ConsumersPage::tr("Behind"), true,
          ConsumersPage::tr("The age of the oldest unread message in this topic")},
         {u"verdict"_s, ConsumersPage::tr("Verdict"), false, ConsumersPage::tr("For this topic only")},
         {u"reason"_s, ConsumersPage::tr("Diagnosis")}}};
    if (topic.isEmpty() || !session->groups())
        return table;
    auto* diagnoser = models::diagnosis::Diagnoser::of(session);
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    for (const auto& group : session->groups()->groups)
        if (readsTopic(group, topic))
            table.rows.append(consumerRow(group, *diagnoser->summary(group.id, topic),
                                          models::groups::problemOf(*session, group.id, topic), topic, nowMs));
    return table;
}

} // namespace

QString consumerCount(const models::session::GroupsSnapshot& groups, const QString& topic) {
    const auto count =
        std::ranges::count_if(groups.groups, [&](const auto& group) { return readsTopic(group, topic); });
    if (count == 0)
        return {};
    const bool isStale = groups.completeness.kind == models::Certainty::Kind::Stale; // The header says so.
    return models::qualifiedShort(models::format::count(count), isStale ? models::Certainty() : groups.completeness);
}

ConsumersPage::ConsumersPage(shell::PageContext& context, models::session::ClusterSession* session,
                             models::changes::ChangeService* changes, QWidget* parent)
    : TopicPage(u"consumers"_s, context, session, changes, parent) {
    auto* card = new widgets::Card(this);
    m_table = new widgets::PlainTableView(tr("Consumers"), consumerTable(session, {}),
                                          {{u"id"_s, 220}, {u"behind"_s, 126}, {u"verdict"_s, 140}}, u"reason"_s, card);
    m_table->setNarrow({{u"id"_s, 150}, {u"behind"_s, 126}, {u"verdict"_s, 140}, {u"reason"_s, 300}},
                       {u"members"_s, u"state"_s, u"behind"_s});
    m_stack = new widgets::StateStack(m_table, card);
    card->fill(m_stack);
    widgets::pageLayout(this)->addWidget(card, 1);
    const auto openGroup = [this](const QString& id) { this->context().go({place().cluster, u"groups"_s, id, {}}); };
    m_open = context.actions().add({.id = u"consumers.open"_s,
                                    .text = tr("Open group"),
                                    .context = u"consumers"_s,
                                    .explanation = tr("Show the group's diagnosis, partitions and members"),
                                    .run = [this, openGroup] { openGroup(widgets::chosenKey(m_table)); }},
                                   this);
    m_table->setRowMenu([this](QMenu* menu, const QString&) { menu->addAction(m_open); });
    listState().attach(this, m_table);
    connect(m_table, &widgets::TableView::rowActivated, this, openGroup);
    connect(m_table, &widgets::TableView::currentKeyChanged, this, &ConsumersPage::updateOpenAction);
    connect(session, &models::session::ClusterSession::groupsChanged, this, &ConsumersPage::follow);
}

void ConsumersPage::switchTopic() {
    m_table->selectionModel()->clear();
}

void ConsumersPage::showTopic() {
    const auto groups = cluster()->groups();
    const auto table = consumerTable(cluster(), place().name);
    m_table->setRows(table);
    updateOpenAction();
    if (!table.rows.isEmpty()) {
        m_stack->showContent();
        return;
    }
    auto* state = m_stack->state();
    if (topic() == nullptr)
        explainMissingTopic(state);
    else if (!groups)
        shell::showNoAnswerYet(state, context().actions(), *cluster(),
                               tr("Loading the groups of %1").arg(cluster()->name()), refreshAction());
    else if (groups->completeness.isExact())
        state->showEmpty(tr("No group reads %1").arg(place().name),
                         tr("A group appears when it is assigned a partition or commits an offset. Consumers without "
                            "a group are not listed."),
                         nullptr, u"group"_s);
    else
        state->showEmpty(tr("No known group reads %1").arg(place().name),
                         tr("There may be some, because %1.").arg(groups->completeness.reason), nullptr, u"group"_s);
    m_stack->showState();
}

void ConsumersPage::updateOpenAction() {
    m_open->setRefusal(widgets::chosenKey(m_table).isEmpty() ? tr("Select a group first") : QString());
}

shell::PageHeader ConsumersPage::header() const {
    shell::PageHeader header{location().name};
    if (const auto groups = cluster()->groups(); groups && !groups->completeness.isExact() && header.pills.isEmpty())
        header.pills.append(
            {tr("groups may be missing"), theme::Tone::Info, models::explanation(groups->completeness)});
    header.actions = {topicActions()->showAcls, m_open};
    header.quiet = {topicActions()->showAcls};
    return header;
}

QWidget* ConsumersPage::firstFocus() {
    return m_table;
}

} // namespace ui::topics
