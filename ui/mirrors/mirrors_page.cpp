#include "ui/mirrors/mirrors_page.h"

#include "models/changes/cluster_reads.h"
#include "models/mirrors/mirror_queries.h"
#include "models/mirrors/mirror_text.h"
#include "models/mirrors/other_clusters.h"
#include "models/session/cluster_session.h"
#include "ui/changes/operation_form.h"
#include "ui/mirrors/dialogs.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"

#include <QHeaderView>

namespace ui::mirrors {

using namespace Qt::StringLiterals;
using models::mirrors::flowKey;
using models::mirrors::MirrorFlow;
using models::operations::Answer;

namespace {

constexpr int kFlowRowsMax = 3;

QString otherClusterStateKey(const MirrorFlow& mirror) {
    return u"other/"_s + mirror.remote();
}

} // namespace

MirrorsPage::MirrorsPage(shell::PageContext& context, models::session::ClusterSession* session,
                         models::changes::ChangeService* changes, QWidget* parent)
    : PolledPage(u"mirrors"_s, read, {}, context, session, changes, parent)
    , m_otherQuery(new models::changes::Poller(changes, {}, {}, this))
    , m_search(new widgets::SearchField(tr("Filter topics and groups"), this)) {
    m_search->hide(); // The header shows it.
    addActions();
    addCards();
    connect(m_search, &widgets::SearchField::searched, this, [this](const QString& text) {
        m_topics->setFilterText(text);
        m_checkpoints->setFilterText(text);
        setView(u"filter"_s, text);
    });
    connect(m_search, &widgets::SearchField::leftDown, m_checkpoints, qOverload<>(&QWidget::setFocus));
    connect(m_flows, &widgets::TableView::currentKeyChanged, this, [this](const QString& key) {
        if (key.isEmpty() || key == m_selectedKey)
            return;
        m_selectedKey = key;
        showSelectedFlow();
        emit locationChanged();
        emit headerChanged();
    });
    connect(m_checkpoints, &widgets::TableView::rowActivated, m_failOver, &QAction::trigger);
    connect(m_other, &QComboBox::currentIndexChanged, this, [this](int index) {
        if (const auto* mirror = selectedFlow()) {
            this->context().setState(location(), otherClusterStateKey(*mirror),
                                     index > 0 ? m_other->currentText() : u""_s);
            showSelectedFlow();
        }
    });
    context.onTick(this, [this] {
        if (!m_checked.second.isEmpty())
            m_otherQuery->poll();
    });
    connect(m_otherQuery, &models::changes::Poller::answered, this, [this](const Answer& answer) {
        const auto& topics = std::any_cast<const models::mirrors::TopicCheck&>(answer.detail);
        m_topics->setRows(topics.table);
        m_topics->setEmptyText(topics.table.rows.isEmpty() ? tr("The source shows no topics.")
                                                           : tr("Nothing matches the filter."));
        m_topicsCard->setNote(!topics.certainty.isExact() ? tr("incomplete: %1").arg(topics.certainty.reason)
                              : topics.missing > 0        ? tr("%n missing on the target", nullptr, topics.missing)
                                                          : tr("all are on the target"));
    });
    connect(m_otherQuery, &models::changes::Poller::finished, this, [this] {
        if (const auto& error = m_otherQuery->error())
            showOwnTopics(tr("missing topics are unknown: %1").arg(error->toString()));
    });
}

models::Result<Answer> MirrorsPage::read(const models::operations::Arguments&, models::operations::Context& context) {
    Content content{TRY(models::mirrors::findFlows(context))};
    content.found.certainty = weakest(content.found.certainty, models::changes::topicVisibility(context));
    for (const auto& mirror : std::as_const(content.found.flows)) {
        const auto found = readCheckpoints(context, mirror, {}, models::mirrors::kCheckpointsListed);
        content.byFlow.insert(flowKey(mirror),
                              found ? FlowContent{checkpointTable(*found), found->certainty, found->groups.keys()}
                                    : FlowContent{.certainty = models::Certainty::unknown(found.error().toString())});
    }
    if (const auto others = context.backend<models::mirrors::OtherClusters>())
        content.otherClusters = (*others)->names().value_or(QStringList());
    content.otherClusters.removeAll(context.cluster().commandOptions.value(1));
    return Answer{.sections = {}, .detail = content};
}

void MirrorsPage::addActions() {
    m_failOver = addChange(u"fail-over"_s, tr("Fail over a group"),
                           tr("Let a group of the source continue on this cluster"), shell::Safety::Changes, [this] {
                               if (const auto* mirror = selectedFlow())
                                   openFailOverForm(*mirror, m_content.byFlow.value(m_selectedKey).groups,
                                                    models::mirrors::groupOfCheckpointKey(m_checkpoints->currentKey()),
                                                    clusterChoices(), flow(), this);
                           });
    m_failBack = addChange(u"fail-back"_s, tr("Fail back a group"),
                           tr("Let a group continue here after it has read the copies on another cluster"),
                           shell::Safety::Changes, [this] {
                               models::operations::Arguments initial;
                               initial.add(u"standby"_s, m_checked.second);
                               changes::openOperationForm(u"mirror fail-back"_s, initial, flow(), this);
                           });
    const auto compare = [this] {
        shell::Location place{location().cluster, u"compare"_s, {}, {}};
        if (!m_checked.second.isEmpty())
            place.view.insert(u"source"_s, m_checked.second);
        context().go(place);
    };
    m_compare = context().actions().add({.id = u"mirrors.compare"_s,
                                         .text = tr("Compare clusters"),
                                         .context = u"mirrors"_s,
                                         .explanation = tr("Find differences in topics, settings, ACLs and schemas"),
                                         .run = compare},
                                        this);
    m_generate = context().actions().add(
        {.id = u"mirrors.generate"_s,
         .text = tr("Set up a mirror"),
         .context = u"mirrors"_s,
         .explanation = tr("Generate MirrorMaker's configuration for copying to this cluster"),
         .run = [this] { openGenerateDialog(clusterChoices(), changeService(), context(), this); }},
        this);
}

void MirrorsPage::addCards() {
    auto* content = new QWidget(this);
    auto* column = widgets::pageLayout(content);
    column->setContentsMargins({});
    m_states = new widgets::StateStack(content, this);
    m_states->state()->asCard();
    cards()->addWidget(m_states, 1);

    auto* flowsCard = new widgets::Card(content);
    m_flows = new widgets::PlainTableView(
        tr("Flows"), models::mirrors::flowTable({}),
        {{u"source"_s, 110}, {u"target"_s, 110}, {u"policy"_s, 150}, {u"lastHeartbeat"_s, 160}}, u"lastHeartbeat"_s,
        flowsCard);
    flowsCard->fill(m_flows);
    column->addWidget(flowsCard);

    m_topicsCard = new widgets::Card(tr("Topics"), {}, content);
    m_other = new widgets::ChoiceBox(m_topicsCard);
    m_other->setAccessibleName(tr("Other cluster"));
    m_other->setToolTip(tr("The connection to the flow's other cluster"));
    m_other->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_other->setMinimumContentsLength(20);
    m_topicsCard->head()->addWidget(
        new widgets::PlainLabel(tr("Other cluster"), m_topicsCard, theme::Face::Small, theme::Ink::Secondary));
    m_topicsCard->head()->addWidget(m_other);
    m_topicsCard->keepNoteInHead();
    m_topics = new widgets::PlainTableView(tr("Topics"), models::mirrors::copiedTopicTable({}),
                                           {{u"source"_s, 240}, {u"state"_s, 160}, {u"target"_s, 240}}, u"target"_s,
                                           m_topicsCard);
    m_topics->sortByColumn(1, Qt::DescendingOrder); // Missing topics come before copied ones.
    m_topicsCard->body()->addWidget(m_topics, 1);
    column->addWidget(m_topicsCard, 1);

    m_checkpointsCard = new widgets::Card(tr("Checkpoints"), {}, content);
    m_checkpointsCard->keepNoteInHead();
    m_checkpoints = new widgets::PlainTableView(
        tr("Checkpoints"), models::mirrors::checkpointTable({}),
        {{u"group"_s, 140}, {u"topic"_s, 160}, {u"sourceOffset"_s, 120}, {u"targetOffset"_s, 120}, {u"written"_s, 160}},
        u"written"_s, m_checkpointsCard);
    m_checkpointsCard->body()->addWidget(m_checkpoints, 1);
    column->addWidget(m_checkpointsCard, 1);
    watch(m_flows, {m_failOver, m_failBack, m_compare});
    watch(m_checkpoints, {m_failOver});
}

void MirrorsPage::open(const shell::Location& place) {
    m_wanted = place.name.isEmpty() ? place.view.value(u"flow"_s) : place.name;
    PolledPage::open(place);
    m_search->setText(place.view.value(u"filter"_s));
    if (hasContent())
        showAnswer({.sections = {}, .detail = m_content});
}

shell::Location MirrorsPage::location() const {
    auto place = PolledPage::location();
    // The sub-tabs share a Location's name, and an alias means nothing to the page of connectors.
    place.name.clear();
    if (const auto* mirror = selectedFlow(); mirror != nullptr && m_content.found.flows.size() > 1)
        place.view.insert(u"flow"_s, m_selectedKey);
    return place;
}

void MirrorsPage::hideEvent(QHideEvent* event) {
    PolledPage::hideEvent(event);
    m_otherQuery->release();
}

QWidget* MirrorsPage::firstFocus() {
    return m_states->showsContent() ? static_cast<QWidget*>(m_flows) : m_states;
}

void MirrorsPage::showAnswer(const Answer& answer) {
    m_content = std::any_cast<const Content&>(answer.detail);
    const auto& flows = m_content.found.flows;
    if (const auto wanted = std::ranges::find_if(
            flows, [this](const auto& each) { return each.remote() == m_wanted || flowKey(each) == m_wanted; });
        wanted != flows.end())
        m_selectedKey = flowKey(*wanted);
    else if (selectedFlow() == nullptr)
        m_selectedKey = flows.isEmpty() ? QString() : flowKey(flows.first());
    m_wanted.clear();
    const QString selected = m_selectedKey;
    m_flows->setRows(models::mirrors::flowTable(flows));
    if (m_flows->currentKey() != selected)
        m_flows->selectKey(selected);
    const int rows = std::clamp(static_cast<int>(flows.size()), 1, kFlowRowsMax);
    const auto* heading = m_flows->horizontalHeader();
    m_flows->setFixedHeight(std::max(heading->sizeHint().height(), heading->minimumHeight()) +
                            rows * m_flows->verticalHeader()->defaultSectionSize() + 2 * m_flows->frameWidth());
    if (!flows.isEmpty()) {
        m_states->showContent();
    } else if (const QString text = emptyText(); std::exchange(m_emptyText, text) != text || m_states->showsContent()) {
        m_states->state()->showEmpty(tr("No mirror was found"), text, m_generate, u"mirror"_s);
        m_states->showState();
    }
    showSelectedFlow();
    contentArrived();
}

QString MirrorsPage::emptyText() const {
    if (const QString note = peersNote(m_content.found); !note.isEmpty())
        return note;
    if (!m_content.found.certainty.isExact())
        return tr("There may be a mirror that Samsa cannot see, because %1.").arg(m_content.found.certainty.reason);
    return tr("Mirrors appear here when MirrorMaker copies to this cluster.");
}

const MirrorFlow* MirrorsPage::selectedFlow() const {
    const auto found = std::ranges::find(m_content.found.flows, m_selectedKey, flowKey);
    return found == m_content.found.flows.end() ? nullptr : &*found;
}

/// The user's choice, or else the cluster that has the alias as its name.
QString MirrorsPage::otherClusterOf(const MirrorFlow& mirror) const {
    const QVariant kept = context().state(location(), otherClusterStateKey(mirror));
    const QString name = kept.isValid() ? kept.toString() : mirror.remote();
    return m_content.otherClusters.contains(name) ? name : QString();
}

ClusterChoices MirrorsPage::clusterChoices() const {
    return {m_content.otherClusters, m_checked.second};
}

void MirrorsPage::showSelectedFlow() {
    const auto* mirror = selectedFlow();
    const QString other = mirror != nullptr ? otherClusterOf(*mirror) : QString();
    const bool isNew = std::exchange(m_checked, {m_selectedKey, other}) != std::pair(m_selectedKey, other);
    if (isNew)
        m_otherQuery->release();
    if (mirror == nullptr)
        return;
    const auto content = m_content.byFlow.value(m_selectedKey);
    m_checkpoints->setRows(content.checkpoints);
    m_checkpoints->setEmptyText(!content.checkpoints.rows.isEmpty() ? tr("Nothing matches the filter.")
                                : !mirror->isInbound()              ? tr("Checkpoints are kept on the target.")
                                : content.certainty.isExact()       ? tr("MirrorMaker has written no checkpoints yet.")
                                                                    : explanation(content.certainty));
    m_checkpointsCard->setNote(content.certainty.isExact() ? QString()
                                                           : tr("incomplete: %1").arg(content.certainty.reason));
    {
        const QSignalBlocker quiet(m_other);
        m_other->setChoices(QStringList{tr("not chosen")} + m_content.otherClusters);
        m_other->setCurrentIndex(static_cast<int>(m_content.otherClusters.indexOf(other)) + 1);
    }
    if (other.isEmpty()) {
        showOwnTopics(tr("choose the connection to %1 to find missing topics").arg(mirror->remote()));
    } else if (isNew) {
        showOwnTopics(tr("asking %1\u2026").arg(other));
        checkOtherCluster();
    }
    updateActions();
}

void MirrorsPage::showOwnTopics(const QString& note) {
    const auto* mirror = selectedFlow();
    if (mirror == nullptr)
        return;
    m_topics->setRows(copiedTopicTable(*mirror));
    m_topics->setEmptyText(mirror->topics.isEmpty() ? tr("No copied topic was found.")
                                                    : tr("Nothing matches the filter."));
    m_topicsCard->setNote(note);
}

void MirrorsPage::checkOtherCluster() {
    m_otherQuery->setQuery([checked = m_checked](const models::operations::Arguments&,
                                                 models::operations::Context& context) -> models::Result<Answer> {
        const auto flows = TRY(models::mirrors::findFlows(context)).flows;
        const auto mirror = std::ranges::find(flows, checked.first, flowKey);
        if (mirror == flows.end())
            return models::fail(models::ErrorCode::NotFound, {}, tr("the flow no longer exists"));
        return Answer{.sections = {}, .detail = TRY(checkTopics(context, *mirror, checked.second))};
    });
    m_otherQuery->poll();
}

void MirrorsPage::updateActions() {
    const auto* mirror = selectedFlow();
    allow(m_failOver, mirror != nullptr && mirror->isInbound(), tr("Select a flow into this cluster"));
    for (auto* action : {m_compare, m_generate, m_failBack})
        allow(action, !m_content.otherClusters.isEmpty(), tr("Add a connection to the other cluster first"));
}

shell::PageHeader MirrorsPage::header() const {
    shell::PageHeader header{tr("Mirrors")};
    if (m_content.found.flows.isEmpty()) {
        header.actions = {m_compare};
        return header;
    }
    header.tools = m_search;
    header.actions = {m_generate, m_compare, m_failOver};
    header.quiet = {m_generate};
    header.primary = m_failOver;
    if (!m_content.found.certainty.isExact())
        header.pills.append({tr("incomplete"), theme::Tone::Warn, explanation(m_content.found.certainty)});
    return header;
}

shell::Pill MirrorsPage::banner() const {
    const auto* mirror = selectedFlow();
    if (mirror == nullptr || mirror->state == MirrorFlow::State::Copying)
        return {};
    const auto tone = mirror->state == MirrorFlow::State::Silent   ? theme::Tone::Bad
                      : mirror->state == MirrorFlow::State::Behind ? theme::Tone::Warn
                                                                   : theme::Tone::Info;
    return {stateExplanation(*mirror), tone};
}

} // namespace ui::mirrors
