#include "ui/connect/connector_actions.h"

#include "models/changes/batch_change.h"
#include "models/changes/change_service.h"
#include "models/connect/connect_changes.h"

namespace ui::connect {

using namespace models::connect;
using namespace Qt::StringLiterals;
using shell::Safety;

namespace {

bool isAnyConnector(const Connector&) {
    return true;
}

bool canResume(const Connector& connector) {
    return connector.ownState == State::Paused || connector.ownState == State::Stopped;
}

bool canPause(const Connector& connector) {
    return !canResume(connector);
}

bool canStop(const Connector& connector) {
    return connector.ownState != State::Stopped;
}

} // namespace

shell::Location editorPlace(const QString& cluster, const Connector& connector) {
    return {cluster,
            kConnectorsKind,
            {},
            {{u"do"_s, u"edit"_s}, {u"connect"_s, connector.cluster}, {u"connector"_s, connector.name}}};
}

ConnectCluster connectClusterNamed(const models::changes::ChangeService& changes, const QString& name) {
    const auto clusters = connectClustersOf(changes.target().info().config);
    const auto found = std::ranges::find(clusters, name, &ConnectCluster::name);
    return found != clusters.end() ? *found : ConnectCluster();
}

ConnectorActions::ConnectorActions(shell::PageContext& context, models::changes::ChangeService* changes,
                                   const QString& pageKind, QWidget* owner)
    : QObject(owner)
    , m_flow(new changes::ChangeFlow(changes, context, owner)) {
    const QString prefix = pageKind + (pageKind == kConnectorsKind ? u"."_s : u".connector."_s);
    const auto add = [&](const QString& id, const QString& text, Safety safety, const QString& explanation,
                         const std::function<void()>& run) {
        auto* action = context.actions().add({.id = prefix + id,
                                              .text = text,
                                              .context = pageKind,
                                              .safety = safety,
                                              .explanation = explanation,
                                              .run = run},
                                             owner);
        m_all.append(action);
        return action;
    };
    m_restartFailed =
        add(u"restartFailed"_s, tr("Restart failed tasks"), Safety::Changes,
            tr("Restart what has failed, and leave the running tasks alone"), [this] { restartFailedOf(m_targets); });
    m_restart = add(u"restart"_s, tr("Restart with all tasks"), Safety::Changes,
                    tr("Restart the connector and each of its tasks"), [this] {
                        start(m_targets, canStop,
                              [](const Connector& one) { return RestartConnector{one.cluster, one.name, false}; });
                    });
    m_pause = add(u"pause"_s, tr("Pause"), Safety::Changes, tr("Stop moving data, and keep the connector's tasks"),
                  [this] { setState(State::Paused, canPause); });
    m_resume = add(u"resume"_s, tr("Resume"), Safety::Changes, tr("Let a paused or stopped connector continue"),
                   [this] { setState(State::Running, canResume); });
    m_stop = add(u"stop"_s, tr("Stop"), Safety::Changes, tr("Shut down the connector's tasks, and keep its settings"),
                 [this] { setState(State::Stopped, canStop); });
    m_edit = add(u"edit"_s, tr("Edit…"), Safety::Changes, tr("Change the connector's settings"),
                 [this, &context, changes] { context.go(editorPlace(changes->clusterKey(), m_targets.first())); });
    m_group = add(
        u"group"_s, tr("Show consumer group"), Safety::Harmless, tr("See the sink's lag in each partition"),
        [this, &context, changes] { context.go({changes->clusterKey(), u"groups"_s, m_targets.first().group(), {}}); });
    m_delete = add(u"delete"_s, tr("Delete connector"), Safety::Destructive,
                   tr("Remove the connector and its settings"), [this] {
                       start(m_targets, isAnyConnector,
                             [](const Connector& one) { return DeleteConnector{one.cluster, one.name}; });
                   });
    m_undo = add(u"undo"_s, tr("Undo last change"), Safety::Changes, tr("Take back the last change that you made here"),
                 [this] { m_flow->undoLast(); });
    connect(m_flow, &changes::ChangeFlow::undoChanged, this, &ConnectorActions::update);
    update();
}

bool ConnectorActions::hasFailure(const Connector& connector) {
    return connector.ownState == State::Failed || connector.countTasks(State::Failed) > 0;
}

void ConnectorActions::setTargets(const QList<Connector>& targets) {
    m_targets = targets;
    update();
}

void ConnectorActions::restartFailedOf(const QList<Connector>& connectors) {
    start(connectors, hasFailure, [](const Connector& one) { return RestartConnector{one.cluster, one.name}; });
}

void ConnectorActions::setState(State target, Applies applies) {
    start(m_targets, applies,
          [target](const Connector& one) { return SetConnectorState{one.cluster, one.name, target}; });
}

void ConnectorActions::start(const QList<Connector>& connectors, Applies applies, const MakeChange& make) {
    QList<models::operations::Change> parts;
    for (const auto& connector : connectors)
        if (applies(connector))
            parts.append(make(connector));
    if (!parts.isEmpty())
        m_flow->start(models::changes::makeBatch(parts));
}

void ConnectorActions::update() {
    const auto allow = [this](shell::Action* action, bool possible, const QString& otherwise) {
        action->setRefusal(m_targets.isEmpty() ? tr("Select a connector") : possible ? QString() : otherwise);
    };
    const auto some = [this](Applies applies) { return std::ranges::any_of(m_targets, applies); };
    allow(m_restartFailed, some(hasFailure), tr("Nothing has failed"));
    allow(m_restart, some(canStop), tr("A stopped connector has no tasks; resume it instead"));
    allow(m_pause, some(canPause), tr("It is not running"));
    allow(m_resume, some(canResume), tr("It is neither paused nor stopped"));
    const auto isInCloud = [this](const ConnectCluster& cluster) {
        return cluster.isCloud && std::ranges::count(m_targets, cluster.name, &Connector::cluster) > 0;
    };
    if (std::ranges::any_of(connectClustersOf(m_flow->service()->target().info().config), isInCloud))
        m_stop->setRefusal(tr("Confluent Cloud cannot stop a connector; pause it instead"));
    else
        allow(m_stop, some(canStop), tr("It is already stopped"));
    allow(m_edit, m_targets.size() == 1, tr("Select one connector"));
    allow(m_group, m_targets.size() == 1 && !m_targets.first().group().isEmpty(), tr("Select one sink"));
    allow(m_delete, true, {});
    m_undo->setRefusal(m_flow->undoTitle().isEmpty() ? tr("There is no change to undo") : QString());
    emit updated();
}

} // namespace ui::connect
