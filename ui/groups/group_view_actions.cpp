// The commands of one group's view, and the reading of the messages that they act on.
#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/client/admin_types.h"
#include "models/diagnosis/recent_changes.h"
#include "models/groups/group_table_model.h"
#include "models/groups/remove_member.h"
#include "models/masking/cluster_masks.h"
#include "models/messages/topic_decoding.h"
#include "models/session/cluster_session.h"
#include "ui/changes/reproduce.h"
#include "ui/changes/undo_recorded.h"
#include "ui/groups/cause_card.h"
#include "ui/groups/evidence_card.h"
#include "ui/groups/group_view.h"
#include "ui/groups/sample_pause.h"
#include "ui/groups/skip_dialog.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/chosen_row.h"

#include <QJsonDocument>
#include <QScrollArea>

namespace ui::groups {

using namespace Qt::StringLiterals;
using EvidenceKind = EvidenceRequest::Kind;

namespace {

QString protocolOf(const models::session::Group* group) {
    return group != nullptr ? group->type.toLower() : QString();
}

} // namespace

void GroupView::makeActions() {
    auto& actions = m_context.actions();
    const auto chosenPartition = [this]() -> std::optional<models::client::TopicPartition> {
        if (m_partitions->rowCount() == 0)
            return std::nullopt;
        return m_partitions->rowAt(std::max(0, m_partitions->rowOfKey(widgets::chosenKey(m_partitionTable))))
            .state.partition;
    };
    const auto openTopic = [this, chosenPartition] {
        if (const auto partition = chosenPartition())
            m_context.go({m_place.cluster,
                          u"partitions"_s,
                          partition->topic,
                          {{u"selected"_s, models::client::partitionName(*partition)}}});
    };
    m_openTopic = actions.add({.id = u"groups.topic"_s,
                               .text = tr("Open topic"),
                               .key = QKeySequence(tr("Ctrl+Return")),
                               .context = u"groups"_s,
                               .explanation = tr("Open the topic of the selected partition"),
                               .run = openTopic},
                              this);
    const auto openUnread = [this, chosenPartition] {
        if (const auto partition = chosenPartition())
            openMessages(*partition);
    };
    m_openMessages =
        actions.add({.id = u"groups.messages"_s,
                     .text = tr("Open the first unread message"),
                     .context = u"groups"_s,
                     .explanation = tr("Show the selected partition from where the group continues reading"),
                     .run = openUnread},
                    this);
    m_openEvidence =
        actions.add({.id = u"groups.evidence"_s,
                     .text = tr("Open the messages behind the lag"),
                     .context = u"groups"_s,
                     .explanation = tr("Show the message that the group is stuck on, or its hot partition"),
                     .run = [this] { openMessages(m_evidence.partition); }},
                    this);
    const auto skip = [this] {
        new SkipDialog(m_session, {m_place.name, m_evidence.partition, m_messageOffset}, m_flow,
                       m_context.actions().find(kPauseSample), this);
    };
    m_skip = actions.add({.id = u"groups.skip"_s,
                          .text = tr("Skip the message"),
                          .context = u"groups"_s,
                          .safety = shell::Safety::Changes,
                          .explanation = tr("Move the stopped group past this message"),
                          .run = skip},
                         this);
    m_reproduce = new changes::ReproduceCommand(m_context, u"groups"_s,
                                                tr("First open a group that is stuck on a message"), m_flow, this);
    const auto removeMember = [this] {
        if (const auto* member = selectedMember())
            m_flow->start(models::groups::RemoveMember{m_place.name, *member});
    };
    m_removeMember = actions.add(
        {.id = u"groups.removeMember"_s,
         .text = tr("Remove member"),
         .context = u"groups"_s,
         .safety = shell::Safety::Changes,
         .explanation = tr("Hand its partitions to the other members without waiting for its session to time out"),
         .run = removeMember},
        this);
    m_report = actions.add({.id = u"groups.report"_s,
                            .text = tr("Save report…"),
                            .context = u"groups"_s,
                            .explanation = tr("Save the diagnosis, the charts and the events as one HTML file"),
                            .run = [this] { saveReport(); }},
                           this);
}

const models::client::GroupMember* GroupView::selectedMember() const {
    if (hasOnlyOneReader())
        return &m_members->rowAt(0).member;
    const auto keys = m_memberTable->selectedKeys();
    const int row = keys.size() == 1 ? m_members->rowOfKey(keys.first()) : -1;
    return row < 0 || m_members->rowAt(row).member.memberId.isEmpty() ? nullptr : &m_members->rowAt(row).member;
}

void GroupView::refreshActions() {
    const auto refusal = m_flow->service()->refusal();
    const QString protocol = protocolOf(group());
    const QString noPartition =
        m_partitions->rowCount() == 0 ? tr("Open a group and select a partition first") : QString();
    m_report->setRefusal(group() == nullptr ? tr("Open a group first") : QString());
    m_openTopic->setRefusal(noPartition);
    m_openMessages->setRefusal(noPartition);
    const QString noMessage = tr("First open a group that is stuck on a message");
    m_openEvidence->setRefusal(m_evidence.kind == EvidenceKind::None ? noMessage : QString());
    m_skip->setRefusal(refusal                ? shell::whatFailed(*refusal)
                       : protocol == u"share" ? tr("A share group skips a message by itself, at its delivery limit")
                       : m_messageOffset < 0  ? noMessage
                                              : QString());
    const bool waitsAtMessage = !refusal && m_evidence.kind == EvidenceKind::Message;
    m_reproduce->offer({waitsAtMessage && !m_isReproduced ? QStringList{m_place.name} : QStringList()});
    m_removeMember->setRefusal(refusal ? shell::whatFailed(*refusal)
                               : protocol == u"share" || protocol == u"streams"
                                   ? tr("Kafka cannot remove members of a %1 group").arg(protocol)
                               : selectedMember() == nullptr ? tr("Select a single member")
                                                             : QString());
}

void GroupView::setReproduced(bool isReproduced) {
    m_isReproduced = isReproduced;
    refreshActions();
}

void GroupView::takeStep(const models::diagnosis::Finding& finding) {
    if (advisesUndo(finding)) {
        const auto recorded = m_session->changes();
        const auto change = std::ranges::find(*recorded, finding.changeId, &models::timeline::ClusterChange::id);
        if (change != recorded->end())
            changes::undoRecorded(*m_flow, *change);
        return;
    }
    if (const auto place = placeOfStep(m_place.cluster, finding); !place.isEmpty())
        return m_context.go(place);
    m_showsOnlyMember = true;
    m_memberCard->show();
    m_memberTable->selectKey(finding.memberId);
    m_memberTable->setFocus(Qt::OtherFocusReason);
    m_scroll->ensureWidgetVisible(m_memberCard, 0, theme::kPageGap);
}

void GroupView::openMessages(const models::client::TopicPartition& partition) {
    const auto& rows = m_partitions->rows();
    const auto row = std::ranges::find(rows, partition, [](const auto& each) { return each.state.partition; });
    if (row == rows.end())
        return;
    const bool isShown = m_evidence.partition == partition;
    shell::Location place{m_place.cluster, u"messages"_s, partition.topic, {}};
    if (row->state.lag > 0 && row->state.position() >= 0 && !(isShown && m_evidence.kind == EvidenceKind::Keys))
        place.view = {
            {u"partition"_s, QString::number(partition.partition)},
            {u"offset"_s, QString::number(isShown && m_messageOffset >= 0 ? m_messageOffset : row->state.position())}};
    else
        place.view = {{u"partitions"_s, QString::number(partition.partition)}};
    m_context.go(place);
}

void GroupView::chooseEvidence() {
    const auto* shown = group();
    const auto selected = m_hasChosenPartition ? selectedPartitions() : QList<models::client::TopicPartition>();
    const auto request = shown == nullptr || m_masks == nullptr
                             ? EvidenceRequest()
                             : m_choice.choose(*shown, m_diagnosis,
                                               selected.size() == 1 ? std::optional(selected.first()) : std::nullopt);
    if (std::exchange(m_evidence, request) != request)
        readEvidence();
    showBlame();
}

bool GroupView::isMessageSuspect() const {
    const auto crashesHere = [this](const models::diagnosis::Finding& finding) {
        return finding.crashesAtMessage && finding.partitions.first() == m_evidence.partition;
    };
    const bool causesCrashes = !m_isNeighborOdd && std::ranges::any_of(m_diagnosis.findings, crashesHere);
    return m_messageOffset >= 0 && (m_oddity || causesCrashes);
}

/// A skip loses a message, so the card offers one only where that message is the likely cause.
void GroupView::showBlame() {
    showDiagnosis();
    const bool isSuspect = isMessageSuspect();
    m_evidenceCard->offerSkip(isSuspect);
    const auto* verdict = m_diagnosis.verdictOf(m_evidence.partition);
    if (m_evidence.kind == EvidenceKind::Keys)
        m_evidenceCard->setTitle(tr("The most frequent keys"));
    else if (isSuspect && verdict != nullptr && verdict->cause == models::diagnosis::Cause::Stuck)
        m_evidenceCard->setTitle(tr("The message it is stuck on"));
    else
        m_evidenceCard->setTitle(tr("The first unread message"));
}

/// The messages are decoded as the topic's Messages tab was told to decode them.
models::messages::EvidenceSource GroupView::evidenceSource() const {
    const shell::Location messages{m_place.cluster, u"messages"_s, {}, {}};
    const QString& topic = m_evidence.partition.topic;
    auto config = m_session->config().client;
    if (const QString url = m_context.state(messages, u"registry"_s).toString();
        m_session->config().local && !url.isEmpty())
        config.set(u"schema.registry.url"_s, url);
    models::messages::TopicDecoding decoding;
    decoding.open(config, topic,
                  QJsonDocument::fromJson(m_context.state(messages, u"decoding/"_s + topic).toByteArray()).object());
    return {config, topic, m_masks->current(), decoding.choice(true), decoding.choice(false)};
}

void GroupView::readEvidence() {
    using models::messages::HotKeys;
    using models::messages::StuckMessage;
    const quint64 reading = ++m_readings;
    m_messageOffset = -1;
    m_evidenceCard->showLoading(m_evidence.partition.partition);
    m_evidenceCard->setVisible(m_evidence.kind != EvidenceKind::None);
    arrange();
    refreshActions();
    if (m_evidence.kind == EvidenceKind::None || !m_masks->isLoaded())
        return;
    const auto source = evidenceSource();
    const int partition = m_evidence.partition.partition;
    if (m_evidence.kind == EvidenceKind::Keys) {
        const auto show = [this, reading](const models::Result<HotKeys>& keys) {
            if (reading != m_readings)
                return;
            if (!keys)
                return m_evidenceCard->showFailure(m_evidence.partition.partition, keys.error());
            m_evidenceCard->showKeys(m_evidence.partition, *keys);
        };
        return models::task::run(
            this, [source, partition] { return readHotKeys(source, partition); }, show, models::task::Lane::Blocking);
    }
    const auto show = [this, reading](const models::Result<StuckMessage>& message) {
        if (reading != m_readings)
            return;
        if (!message)
            return m_evidenceCard->showFailure(m_evidence.partition.partition, message.error());
        const auto& difference = message->difference;
        if (difference.found.isEmpty() && difference.previousOffset < 0 && m_choice.passOver()) {
            const auto read = m_evidence;
            chooseEvidence();
            if (m_evidence != read)
                return;
        }
        m_messageOffset = message->record.offset;
        m_oddity = difference.found.isEmpty() ? std::nullopt : std::optional(difference.found.first());
        m_isNeighborOdd = difference.previousOffset >= 0 || difference.laterOffset >= 0;
        m_evidenceCard->showMessage(*message);
        showBlame();
        refreshActions();
    };
    models::task::run(
        this, [source, partition, offset = m_evidence.offset] { return readStuckMessage(source, partition, offset); },
        show, models::task::Lane::Blocking);
}

} // namespace ui::groups
