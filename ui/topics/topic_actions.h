#pragma once
// The commands that change topics. The list offers them for its selection, and a topic's pages for that topic.

#include "ui/changes/change_flow.h"

class QMenu;

namespace models::session {
class ClusterSession;
}

namespace ui::topics {

class TopicActions : public QObject {
    Q_OBJECT
public:
    /// The actions belong to `page`, and their IDs begin with its `kind`. `targets` returns the topics that are meant.
    TopicActions(shell::PageContext& context, models::session::ClusterSession* session, changes::ChangeFlow* flow,
                 const QString& kind, std::function<QStringList()> targets, QWidget* page);

    /// Call it when the targets or the cluster's state have changed.
    void refresh();
    void addChangesTo(QMenu* menu);
    /// What More offers on each sub-tab of a topic.
    [[nodiscard]] QList<shell::Action*> ofOneTopic() const;

    shell::Action* showAcls;
    shell::Action* changeSetting;
    shell::Action* addPartitions;
    shell::Action* move;
    shell::Action* clone;
    shell::Action* purge;
    shell::Action* purgeAll;
    shell::Action* remove;
    QList<shell::Action*> copySource;

signals:
    void deleted();

private:
    [[nodiscard]] int partitionCount() const;
    void deleteTopics();
    void movePartitions();
    void addReplicationFactors(QMenu* menu);

    shell::PageContext& m_context;
    models::session::ClusterSession* m_session;
    changes::ChangeFlow* m_flow;
    std::function<QStringList()> m_targets;
    QWidget* m_page;
};

/// Gives the topic's commands to a sub-tab that another feature provides, such as Messages.
void addTopicCommands(shell::Page* page, const QString& kind, shell::PageContext& context,
                      models::session::ClusterSession* session, models::changes::ChangeService* changes);

/// The place that shows the cluster's running moves.
shell::Location movesOf(const QString& cluster);

} // namespace ui::topics
