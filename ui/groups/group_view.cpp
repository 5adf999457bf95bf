#include "ui/groups/group_view.h"

#include "models/activity/past_request.h"
#include "models/base/format.h"
#include "models/diagnosis/diagnoser.h"
#include "models/groups/group_table_model.h"
#include "models/masking/cluster_masks.h"
#include "models/session/cluster_session.h"
#include "ui/changes/reproduce.h"
#include "ui/charts/period_choice.h"
#include "ui/charts/time_axis.h"
#include "ui/groups/cause_card.h"
#include "ui/groups/evidence_card.h"
#include "ui/groups/happened_list.h"
#include "ui/groups/headline_card.h"
#include "ui/groups/timeline_card.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/button.h"
#include "ui/widgets/name_column.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QDateTime>
#include <QGuiApplication>
#include <QHeaderView>
#include <QMenu>
#include <QScrollArea>
#include <QScrollBar>

namespace ui::groups {

using namespace Qt::StringLiterals;
using MemberModel = models::groups::GroupMemberTableModel;
using PartitionModel = models::groups::GroupPartitionTableModel;

namespace {

constexpr int kMemberRowsShownMax = 8;
constexpr int kPartitionRowsShownMax = 16;
constexpr int kSideColumnViewWidthMin = 1000;
/// Until a group has been watched for this long, it is no news that its diagnosis is open.
constexpr qint64 kYoungGroupMs = 60'000;
constexpr int kEvidenceWidthMin = 280, kEvidenceWidthMax = 420;

widgets::CellStyle memberCellStyle(const QModelIndex& index) {
    widgets::CellStyle look;
    switch (index.column()) {
    case MemberModel::BarColumn:
        look.stack = {
            {std::max(0.0, index.siblingAtColumn(MemberModel::ShareColumn).data(models::NumberRole).toDouble()),
             toneOfState(index.data(models::StateRole).toString())}};
        break;
    case MemberModel::MemberColumn:
    case MemberModel::InstanceColumn:
        look.face = theme::Face::Mono;
        break;
    case MemberModel::ShareColumn:
    case MemberModel::AssignmentColumn:
    case MemberModel::HostColumn:
        look.ink = theme::Ink::Secondary;
        break;
    default:
        break;
    }
    return look;
}

widgets::CellStyle partitionCellStyle(const QModelIndex& index) {
    widgets::CellStyle look;
    const auto tone = toneOfState(index.data(models::StateRole).toString());
    if (index.column() == PartitionModel::VerdictColumn && tone != theme::Tone::Neutral)
        look.pill = tone;
    else if (index.column() == PartitionModel::VerdictColumn || index.column() == PartitionModel::CommittedColumn ||
             index.column() == PartitionModel::EndColumn)
        look.ink = theme::Ink::Secondary;
    else if (index.column() == PartitionModel::MemberColumn)
        look.face = theme::Face::Mono;
    return look;
}

int heightOfRows(const widgets::TableView& table, int rows) {
    return table.horizontalHeader()->sizeHint().height() + rows * table.verticalHeader()->defaultSectionSize() + 2;
}

} // namespace

theme::Tone toneOfState(const QString& state) {
    if (state == u"error")
        return theme::Tone::Bad;
    return state == u"warning" ? theme::Tone::Warn : theme::Tone::Neutral;
}

bool hasNoOffsets(const models::session::Group& group) {
    const auto hasCommit = [](const auto& partition) { return partition.committed >= 0; };
    const bool isListed = !group.error && !group.pending && group.lagCertainty.isUpperBound();
    return isListed && !group.isReplay && group.type.compare(u"share", Qt::CaseInsensitive) != 0 &&
           std::ranges::none_of(group.partitions, hasCommit);
}

GroupView::GroupView(shell::PageContext& context, models::session::ClusterSession* session,
                     models::masking::ClusterMasks* masks, changes::ChangeFlow* flow, const PageActions& actions,
                     QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_session(session)
    , m_masks(masks)
    , m_flow(flow)
    , m_pageActions(actions)
    , m_partitions(new PartitionModel(this))
    , m_members(new MemberModel(this))
    , m_axis(new charts::TimeAxis(this))
    , m_period(new charts::PeriodChoice(m_axis, this))
    , m_past(new models::activity::PastRequest(session, this)) {
    makeActions();
    m_scroll = widgets::pageScroll(this);
    auto* outer = new QVBoxLayout(this);
    outer->setContentsMargins({});
    outer->addWidget(m_scroll);
    QWidget* content = m_scroll->widget();
    m_headlineCard = new GroupHeadlineCard(content);
    m_timelineCard = new TimelineCard(session->metrics(), m_axis, m_past, content);
    m_side = new QWidget(content);
    m_causeCard = new CauseCard(m_side);
    m_causeCard->hide();
    auto* readAgain = widgets::localAction(this, tr("Try again"), [this] { readEvidence(); });
    m_evidenceCard = new EvidenceCard({m_openEvidence, m_skip, readAgain}, m_side);
    m_evidenceCard->addButton(m_reproduce->makeButton(m_evidenceCard));
    m_evidenceCard->hide();
    m_happened = new HappenedList(m_side);
    m_happened->hide();
    m_partitionCard = new widgets::Card(tr("Lag by partition"), {}, content);
    makePartitions();
    m_memberCard = new widgets::Card(tr("Lag by member"), {}, content);
    makeMembers();

    m_sideLayout = new QVBoxLayout(m_side);
    m_sideLayout->setContentsMargins({});
    m_sideLayout->setSpacing(theme::kCardGap);
    m_column = new QVBoxLayout;
    m_column->setSpacing(theme::kCardGap);
    m_column->addWidget(m_timelineCard, 1);
    m_column->addWidget(m_partitionCard);
    auto* row = widgets::cardRow();
    row->addLayout(m_column, 1);
    row->addWidget(m_side);
    auto* page = widgets::pageLayout(content);
    page->addWidget(m_headlineCard);
    page->addLayout(row, 1);
    page->addWidget(m_memberCard);
    arrange();

    followPast();
    connect(m_causeCard, &CauseCard::stepChosen, this, &GroupView::takeStep);
    if (masks != nullptr)
        connect(masks, &models::masking::ClusterMasks::changed, this, &GroupView::readEvidence);
    refreshActions();
}

void GroupView::makeMembers() {
    m_memberTable = new widgets::TableView(m_memberCard);
    m_memberTable->setSource(m_members);
    m_memberTable->setAccessibleName(tr("Members"));
    m_memberTable->setInitialWidths({{u"client"_s, 150},
                                     {u"bar"_s, 200},
                                     {u"lag"_s, 90},
                                     {u"share"_s, 70},
                                     {u"host"_s, 110},
                                     {u"member"_s, 384},
                                     {u"instance"_s, 120}},
                                    u"assignment"_s);
    m_memberTable->setNarrow({{u"client"_s, 120},
                              {u"bar"_s, 80},
                              {u"lag"_s, 90},
                              {u"share"_s, 70},
                              {u"host"_s, 100},
                              {u"assignment"_s, 140}},
                             {u"assignment"_s, u"host"_s});
    m_memberTable->sortByColumn(MemberModel::LagColumn, Qt::DescendingOrder);
    m_memberTable->setCellStyle(memberCellStyle);
    m_memberTable->setRowMenu([this](QMenu* menu, const QString&) { menu->addAction(m_removeMember); });
    connect(m_memberTable->selectionModel(), &QItemSelectionModel::selectionChanged, this, &GroupView::refreshActions);
    m_memberCard->head()->addWidget(
        (new widgets::Button(m_removeMember, theme::ButtonKind::Quiet, m_memberCard))->small());
    m_memberStack = new widgets::StateStack(m_memberTable, m_memberCard);
    m_memberCard->fill(m_memberStack);
}

void GroupView::makePartitions() {
    m_partitionTable = new widgets::TableView(m_partitionCard);
    m_partitionTable->setSource(m_partitions);
    m_partitionTable->setAccessibleName(tr("Lag by partition"));
    m_partitionTable->setInitialWidths({{u"partition"_s, 150},
                                        {u"verdict"_s, 140},
                                        {u"committed"_s, 126},
                                        {u"end"_s, 126},
                                        {u"lag"_s, 112},
                                        {u"behind"_s, 126},
                                        {u"host"_s, 140}},
                                       u"member"_s);
    // Offsets name a place, so they are shown whole or not at all.
    m_partitionTable->setNarrow({{u"partition"_s, 150},
                                 {u"verdict"_s, 140},
                                 {u"member"_s, 110},
                                 {u"committed"_s, 126},
                                 {u"end"_s, 126},
                                 {u"lag"_s, 112},
                                 {u"behind"_s, 126}},
                                {u"end"_s, u"committed"_s, u"behind"_s, u"member"_s});
    widgets::NameColumn::add(m_partitionTable, PartitionModel::PartitionColumn);
    m_partitionTable->sortByColumn(PartitionModel::LagColumn, Qt::DescendingOrder);
    m_partitionTable->setCellStyle(partitionCellStyle);
    m_partitionTable->setRowMenu([this](QMenu* menu, const QString&) {
        menu->addAction(m_openMessages);
        menu->addAction(m_openTopic);
        menu->addAction(m_pageActions.reset);
        if (hasOnlyOneReader())
            menu->addAction(m_removeMember);
    });
    connect(m_partitionTable, &widgets::TableView::rowActivated, this, [this](const QString& key) {
        if (const int row = m_partitions->rowOfKey(key); row >= 0)
            openMessages(m_partitions->rowAt(row).state.partition);
    });
    const auto choose = [this](bool byUser) {
        m_hasChosenPartition = m_hasChosenPartition || byUser;
        if (byUser && m_partitionTable->hasFocus() && !m_partitionTable->underMouse())
            m_scroll->ensureWidgetVisible(m_partitionCard, 0, theme::kPageGap);
        chooseEvidence();
        refreshActions();
    };
    connect(m_partitionTable->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [choose](const QItemSelection& now, const QItemSelection& before) {
                choose(!now.isEmpty() && !before.isEmpty());
            });
    connect(m_partitionTable, &QAbstractItemView::clicked, this, [this, choose] {
        choose(true);
        // The evidence card is the table's inspector. A row for which it has nothing to show leads to its messages.
        const auto selected = selectedPartitions();
        const bool isShown = m_evidence.kind != EvidenceRequest::Kind::None && selected.contains(m_evidence.partition);
        if (!isShown && selected.size() == 1 && QGuiApplication::keyboardModifiers() == Qt::NoModifier)
            openMessages(selected.first());
    });
    m_partitionStack = new widgets::StateStack(m_partitionTable, m_partitionCard);
    m_partitionStack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_partitionCard->fill(m_partitionStack);
}

void GroupView::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    arrange();
}

/// The side cards go to the right of the charts. On a narrow page, the explanation goes above them instead.
void GroupView::arrange() {
    const bool isWide = width() >= theme::scaled(this, kSideColumnViewWidthMin);
    m_side->setFixedWidth(
        std::clamp(width() * 3 / 10, theme::scaled(this, kEvidenceWidthMin), theme::scaled(this, kEvidenceWidthMax)));
    const QList<QWidget*> cards{m_causeCard, m_evidenceCard, m_happened};
    QList<QWidget*> shown = cards;
    shown.removeIf([](const QWidget* card) { return card->isHidden(); });
    m_side->setVisible(isWide && group() != nullptr && !shown.isEmpty());
    if ((isWide ? m_sideLayout : m_column)->indexOf(m_happened) >= 0)
        return;
    for (auto* card : cards)
        (isWide ? m_column : m_sideLayout)->removeWidget(card);
    if (isWide) {
        m_sideLayout->addWidget(m_causeCard);
        m_sideLayout->addWidget(m_evidenceCard, 3);
        m_sideLayout->addWidget(m_happened, 1);
    } else {
        m_column->insertWidget(0, m_causeCard);
        m_column->insertWidget(1, m_evidenceCard);
        m_column->addWidget(m_happened);
    }
    for (auto* card : std::as_const(shown)) // A new parent has hidden them.
        card->show();
}

void GroupView::open(const shell::Location& place) {
    if (const QString period = place.view.value(u"period"_s); !period.isEmpty()) {
        m_period->setPeriod(period);
        m_isPeriodChosen = true;
    }
    if (std::exchange(m_place, place).name == place.name)
        return;
    m_scroll->verticalScrollBar()->setValue(0);
    m_diagnosis = {};
    m_choice = {};
    m_evidence = {};
    m_partitions->setRows({});
    m_members->setRows({});
    m_hasChosenPartition = m_showsOnlyMember = false;
    m_periodStartMs = m_knownSinceMs = 0;
    if (!m_isPeriodChosen) {
        m_axis->reset();
        m_period->setPeriod(u"6h"_s);
    }
    readEvidence();
}

const models::session::Group* GroupView::group() const {
    const auto& groups = m_session->groups();
    return groups && !m_place.name.isEmpty() ? groups->find(m_place.name) : nullptr;
}

QWidget* GroupView::firstFocus() const {
    return m_partitionTable;
}

QList<models::client::TopicPartition> GroupView::selectedPartitions() const {
    QList<models::client::TopicPartition> selected;
    for (const auto& key : m_partitionTable->selectedKeys())
        if (const int row = m_partitions->rowOfKey(key); row >= 0)
            selected.append(m_partitions->rowAt(row).state.partition);
    return selected;
}

void GroupView::refresh() {
    if (m_place.name.isEmpty())
        return refreshActions();
    m_session->lookAtGroup(m_place.name);
    const auto* shown = group();
    auto* diagnoser = models::diagnosis::Diagnoser::of(m_session);
    m_diagnosis = shown != nullptr ? diagnoser->diagnose(shown->id) : models::diagnosis::Diagnosis();
    // Of a group that is not known there is one thing to say, and it needs the room.
    for (auto* card : std::initializer_list<QWidget*>{m_headlineCard, m_timelineCard})
        card->setVisible(shown != nullptr);
    if (shown == nullptr)
        m_happened->hide();
    m_partitionCard->setTitle(shown != nullptr ? tr("Lag by partition") : QString());
    m_column->setStretchFactor(m_partitionCard, shown != nullptr ? 0 : 1);
    arrange();
    if (shown != nullptr) {
        showPast(*shown);
        showMembers(*shown);
    }
    showPartitions();
    // The table of partitions already says that nobody reads them.
    const bool isDeserted = shown != nullptr && shown->members.isEmpty() && !shown->error &&
                            !shown->commitsWithoutMembers && m_partitions->rowCount() > 0;
    m_memberCard->setVisible(shown != nullptr && !isDeserted && (!hasOnlyOneReader() || m_showsOnlyMember));
    chooseEvidence();
    refreshActions();
    m_partitionTable->viewport()->update(); // Ages grow without new rows.
}

void GroupView::showDiagnosis() {
    using models::diagnosis::Cause;
    const auto* shown = group();
    if (shown == nullptr)
        return m_causeCard->hide();
    // The headline is about the present, whichever period the charts show.
    const auto headline =
        models::activity::headlineOf(m_diagnosis, m_past->events(shown->id, 0, std::numeric_limits<qint64>::max()));
    auto findings = QList{m_diagnosis.first()} + m_diagnosis.otherCauses();
    findings.removeIf([](const auto& finding) { return finding.cause == Cause::None; });
    QString text = headline.text;
    QString doubt;
    const auto& progress = m_diagnosis.progress();
    if (m_oddity && isMessageSuspect() && progress.cause == Cause::Stuck &&
        progress.partitions.contains(m_evidence.partition)) {
        text = stuckHeadline(headline, m_evidence.partition, *m_oddity, m_diagnosis.takenMs);
        if (progress.changeId == 0)
            findings.removeOne(progress); // The message is the evidence.
    } else if (hasNoOffsets(*shown) && !isAlarming(m_diagnosis.cause())) {
        text = tr("This group has never committed.");
        doubt = tr("Its offsets may have expired or been deleted, or its consumers may store them elsewhere.");
        findings.removeIf([](const auto& finding) { return finding.cause == Cause::Unknown; });
    } else if (m_diagnosis.cause() == Cause::Unknown && m_diagnosis.watchedMs < kYoungGroupMs) {
        doubt = findings.takeFirst().evidence;
    }
    m_headlineCard->showHeadline(text, doubt);
    m_headlineCard->showFigures(m_diagnosis, shown->timeLagFigure(QDateTime::currentMSecsSinceEpoch()));
    m_causeCard->showFindings(findings, text);
    arrange();
}

void GroupView::showMembers(const models::session::Group& group) {
    m_members->show(group, m_diagnosis);
    const bool isShare = group.type.compare(u"share", Qt::CaseInsensitive) == 0;
    if (std::exchange(m_hidesMemberLag, isShare) != isShare)
        for (const int column : {MemberModel::BarColumn, MemberModel::LagColumn, MemberModel::ShareColumn})
            m_memberTable->setColumnHidden(column, isShare);
    m_memberCard->setTitle(isShare || group.members.isEmpty() ? tr("Members") : tr("Lag by member"));
    QString note =
        group.members.isEmpty() ? QString() : tr("%Ln member(s)", nullptr, static_cast<int>(group.members.size()));
    if (group.error && group.members.isEmpty())
        note = tr("The members could not be read: %1").arg(shell::whatFailed(*group.error));
    else if (group.commitsWithoutMembers)
        note = tr("Its consumers commit without joining the group, as Flink does.");
    else if (group.members.isEmpty())
        note = tr("No active members");
    else if (group.lagCertainty.kind == models::Certainty::Kind::Stale)
        note = models::qualified(note, group.lagCertainty);
    else if (isShare)
        note = tr("%1, which share the partitions and their lag").arg(note);
    m_memberCard->setNote(note);
    m_memberStack->setVisible(!group.members.isEmpty());
    const int rows = std::clamp(m_members->rowCount(), 1, kMemberRowsShownMax);
    m_memberStack->setFixedHeight(heightOfRows(*m_memberTable, rows));
}

bool GroupView::hasOnlyOneReader() const {
    return m_members->rowCount() == 1 && !m_members->rowAt(0).member.memberId.isEmpty() &&
           m_partitions->rowCount() > 0 && !m_hidesMemberLag;
}

void GroupView::showPartitions() {
    const auto* shown = group();
    const auto& groups = m_session->groups();
    m_partitions->show(shown != nullptr ? *shown : models::session::Group(), m_diagnosis);
    const auto troubled =
        std::ranges::count_if(m_diagnosis.partitions, [](const auto& each) { return isAlarming(each.cause); });
    const bool showsAll = m_partitions->rowCount() <= kPartitionRowsShownMax;
    m_partitionCard->setNote(
        troubled == 0 || showsAll
            ? QString()
            : tr("%1 of %2 affected")
                  .arg(models::format::count(troubled), models::format::count(m_diagnosis.partitions.size())));
    const int rows = std::min(m_partitions->rowCount(), kPartitionRowsShownMax);
    m_partitionStack->setMinimumHeight(rows > 0 ? heightOfRows(*m_partitionTable, rows) : theme::scaled(this, 130));
    if (m_partitions->rowCount() > 0)
        return m_partitionStack->showContent();
    auto* state = m_partitionStack->state();
    if (!groups)
        shell::showNoAnswerYet(state, m_context.actions(), *m_session,
                               tr("Loading the group from %1").arg(m_session->name()), m_pageActions.refresh);
    else if (shown == nullptr && !groups->completeness.isExact())
        state->showEmpty(tr("The group %1 was not found").arg(m_place.name),
                         tr("It may still exist, because %1.").arg(groups->completeness.reason), nullptr, u"group"_s);
    else if (shown == nullptr)
        state->showEmpty(tr("There is no group %1").arg(m_place.name),
                         tr("It may have been deleted, or has no members yet."), nullptr, u"group"_s);
    else if (shown->error)
        state->showFailed(tr("The offsets could not be read"), shell::whatFailed(*shown->error),
                          shell::nextStep(*shown->error), m_pageActions.refresh);
    else if (shown->isReplay || !shown->lagCertainty.isExact())
        state->showEmpty(tr("No partitions to show"), models::explanation(shown->lagCertainty), nullptr, u"group"_s);
    else
        state->showEmpty(tr("No offsets committed yet"), {}, nullptr, u"group"_s);
    m_partitionStack->showState();
}

} // namespace ui::groups
