#include "ui/topics/topic_actions.h"

#include "models/changes/batch_change.h"
#include "models/changes/change_service.h"
#include "models/maintenance/move_partitions.h"
#include "models/session/cluster_session.h"
#include "models/topics/delete_records.h"
#include "models/topics/delete_topic.h"
#include "ui/changes/copy_source.h"
#include "ui/changes/move_form.h"
#include "ui/shell/error_text.h"
#include "ui/shell/topic_commands.h"
#include "ui/topics/create_topic_dialog.h"
#include "ui/topics/topic_forms.h"

#include <QMenu>
#include <algorithm>

namespace ui::topics {

using namespace Qt::StringLiterals;

shell::Location movesOf(const QString& cluster) {
    return {cluster, u"brokers"_s, {}, {{u"show"_s, u"moves"_s}}};
}

TopicActions::TopicActions(shell::PageContext& context, models::session::ClusterSession* session,
                           changes::ChangeFlow* flow, const QString& kind, std::function<QStringList()> targets,
                           QWidget* page)
    : QObject(page)
    , m_context(context)
    , m_session(session)
    , m_flow(flow)
    , m_targets(std::move(targets))
    , m_page(page) {
    using shell::Safety;
    const auto add = [&](const QString& id, const QString& text, const QString& explanation, Safety safety,
                         const std::function<void()>& run, const QKeySequence& key = {}) {
        return context.actions().add({.id = kind + u'.' + id,
                                      .text = text,
                                      .key = key,
                                      .context = kind,
                                      .safety = safety,
                                      .explanation = explanation,
                                      .run = run},
                                     page);
    };
    showAcls = add(u"access"_s, tr("Show ACLs"), tr("Show the ACLs for this topic"), Safety::Harmless, [this] {
        m_context.go({m_session->key(),
                      u"access"_s,
                      {},
                      {{u"resource"_s, u"Topic"_s}, {u"of"_s, m_targets().value(0)}, {u"about"_s, u"1"_s}}});
    });
    changeSetting =
        add(u"setting"_s, tr("Change a setting"), tr("Set retention or any other setting for all selected topics"),
            Safety::Changes, [this] { askForSetting(m_targets(), m_flow, m_page); });
    addPartitions = add(u"partitions"_s, tr("Add partitions"),
                        tr("Increase the number of partitions. Keys may map to other partitions afterwards."),
                        Safety::Changes, [this] {
                            if (const int count = partitionCount(); count > 0)
                                promptForPartitions(m_targets().first(), count, m_flow, m_page);
                            else
                                m_context.notify({tr("The topic's partitions are not known."), theme::Tone::Warn});
                        });
    move = add(u"move"_s, tr("Move partitions"),
               tr("Change the replication factor, or reassign partitions to other brokers"), Safety::Changes,
               [this] { movePartitions(); });
    clone = add(u"clone"_s, tr("Clone topic"), tr("Create an empty topic with the same settings"), Safety::Changes,
                [this] { askForClone(m_targets().value(0), m_flow, m_page); });
    purgeAll = add(u"purgeAll"_s, tr("Purge all messages"), tr("Empty the selected topics. Their settings are kept."),
                   Safety::Destructive, [this] {
                       QList<models::operations::Change> all;
                       for (const auto& topic : m_targets())
                           all.append(models::topics::DeleteRecords{topic, {}});
                       m_flow->start(models::changes::makeBatch(all));
                   });
    purge = add(u"purge"_s, tr("Purge…"), tr("Delete the messages before a time or an offset, or all of them"),
                Safety::Destructive, [this] { askForPurge(m_targets(), partitionCount(), m_flow, m_page); });
    remove = add(
        u"delete"_s, tr("Delete topic"), tr("Its messages will be permanently deleted"), Safety::Destructive,
        [this] { deleteTopics(); }, QKeySequence(tr("Shift+Del")));
    copySource =
        changes::addCopySourceActions(context, flow->service(), kind, [this] { return m_targets().value(0); }, page);
}

void TopicActions::refresh() {
    const auto refusal = m_flow->service()->refusal();
    const QString reason = refusal ? shell::whatFailed(*refusal) : QString();
    const auto count = static_cast<int>(m_targets().size());
    const QString notOne = count == 0  ? tr("Select a topic first")
                           : count > 1 ? tr("Select a single topic")
                                       : QString();
    remove->setText(count > 1 ? tr("Delete %n topic(s)", nullptr, count) : tr("Delete topic"));
    for (auto* action : {remove, purgeAll, purge, changeSetting, move})
        action->setRefusal(!reason.isEmpty() || count > 0 ? reason : notOne);
    for (auto* action : {addPartitions, clone})
        action->setRefusal(reason.isEmpty() ? notOne : reason);
    for (auto* action : copySource + QList{showAcls})
        action->setRefusal(notOne);
}

void TopicActions::addChangesTo(QMenu* menu) {
    menu->addActions({changeSetting, addPartitions});
    addReplicationFactors(menu);
    menu->addActions({move, clone});
    menu->addSeparator();
    menu->addActions({purgeAll, purge, remove});
}

QList<shell::Action*> TopicActions::ofOneTopic() const {
    return QList{showAcls, addPartitions, move, clone} + copySource + QList{purge, remove};
}

int TopicActions::partitionCount() const {
    const auto* topic = m_session->topics() ? m_session->topics()->find(m_targets().value(0)) : nullptr;
    return topic == nullptr ? 0 : static_cast<int>(topic->partitions.size());
}

void TopicActions::deleteTopics() {
    QList<models::operations::Change> all;
    for (const auto& topic : m_targets())
        all.append(models::topics::DeleteTopic{topic});
    if (!all.isEmpty())
        m_flow->start(models::changes::makeBatch(all), true, [this] { emit deleted(); });
}

void TopicActions::movePartitions() {
    const auto* topic = m_session->topics() ? m_session->topics()->find(m_targets().value(0)) : nullptr;
    if (topic == nullptr || !m_session->brokers())
        return m_context.notify({tr("The topic no longer exists."), theme::Tone::Warn});
    QList<int> brokers;
    for (const auto& broker : m_session->brokers()->brokers)
        brokers.append(broker.id);
    new changes::MoveForm(
        {models::maintenance::MovePartitions::Goal::ReplicationFactor, topic->replicationFactor, m_targets()}, brokers,
        m_flow, m_page, [this] { m_context.go(movesOf(m_session->key())); });
}

void TopicActions::addReplicationFactors(QMenu* menu) {
    constexpr qsizetype kOfferedMax = 5; // the form has the others
    auto* factors = menu->addMenu(tr("Replication factor"));
    factors->setEnabled(move->isEnabled() && m_session->topics() && m_session->brokers());
    if (!factors->isEnabled())
        return;
    const auto names = m_targets();
    for (int factor = 1; factor <= std::min(m_session->brokers()->brokers.size(), kOfferedMax); ++factor) {
        auto* item = factors->addAction(QString::number(factor), this, [this, names, factor] {
            using models::maintenance::MovePartitions;
            m_flow->start(
                MovePartitions{MovePartitions::Goal::ReplicationFactor, factor, names, changes::kUsualThrottle}, true,
                [this] { m_context.go(movesOf(m_session->key())); });
        });
        item->setCheckable(true);
        item->setChecked(std::ranges::all_of(names, [&](const auto& name) {
            const auto* topic = m_session->topics()->find(name);
            return topic != nullptr && topic->replicationFactor == factor;
        }));
    }
}

void addTopicCommands(shell::Page* page, const QString& kind, shell::PageContext& context,
                      models::session::ClusterSession* session, models::changes::ChangeService* changes) {
    const auto targets = [page] {
        const QString topic = page->location().name;
        return topic.isEmpty() ? QStringList() : QStringList{topic};
    };
    auto* actions =
        new TopicActions(context, session, new changes::ChangeFlow(changes, context, page), kind, targets, page);
    actions->remove->setShortcut({}); // Beside a selected message, the key would seem to delete that message.
    shell::setTopicCommands(page, actions->ofOneTopic());
    using models::session::ClusterSession;
    QObject::connect(page, &shell::Page::headerChanged, actions, &TopicActions::refresh);
    QObject::connect(session, &ClusterSession::stateChanged, actions, &TopicActions::refresh);
    QObject::connect(session, &ClusterSession::readOnlyChanged, actions, &TopicActions::refresh);
    QObject::connect(actions, &TopicActions::deleted, page, [page, &context, session] {
        if (page->isVisible())
            context.go({session->key(), u"topics"_s, {}, {}});
    });
}

} // namespace ui::topics
