#include "models/localcluster/broker_action.h"

#include "models/localcluster/local_control.h"
#include "models/localcluster/stop_preview.h"
#include "models/localcluster/text.h"
#include "models/operations/operation.h"

namespace models::localcluster {

using namespace Qt::StringLiterals;

namespace {

struct ActionWords {
    const char* auditKind;
    const char* verb; ///< The verb of `samsa cluster`.
    const char* kindTitle;
    const char* title;
    const char* doneText;
    const char* after;
    NodeState result;
};

/// In the order of BrokerAction::Kind.
constexpr ActionWords kActionWords[] = {
    {"KillBroker", "kill", QT_TRANSLATE_NOOP("LocalCluster", "Kill broker"),
     QT_TRANSLATE_NOOP("LocalCluster", "Kill broker %1"), QT_TRANSLATE_NOOP("LocalCluster", "Killed broker %1"),
     QT_TRANSLATE_NOOP("LocalCluster", "killed"), NodeState::Killed},
    {"PauseBroker", "pause", QT_TRANSLATE_NOOP("LocalCluster", "Pause broker"),
     QT_TRANSLATE_NOOP("LocalCluster", "Pause broker %1"), QT_TRANSLATE_NOOP("LocalCluster", "Paused broker %1"),
     QT_TRANSLATE_NOOP("LocalCluster", "paused"), NodeState::Paused},
    {"ResumeBroker", "resume", QT_TRANSLATE_NOOP("LocalCluster", "Resume broker"),
     QT_TRANSLATE_NOOP("LocalCluster", "Resume broker %1"), QT_TRANSLATE_NOOP("LocalCluster", "Resumed broker %1"),
     QT_TRANSLATE_NOOP("LocalCluster", "running"), NodeState::Running},
    {"RestartBroker", "restart", QT_TRANSLATE_NOOP("LocalCluster", "Restart broker"),
     QT_TRANSLATE_NOOP("LocalCluster", "Restart broker %1"), QT_TRANSLATE_NOOP("LocalCluster", "Restarted broker %1"),
     QT_TRANSLATE_NOOP("LocalCluster", "running again"), NodeState::Running},
    {"StartBroker", "restart", QT_TRANSLATE_NOOP("LocalCluster", "Start broker"),
     QT_TRANSLATE_NOOP("LocalCluster", "Start broker %1"), QT_TRANSLATE_NOOP("LocalCluster", "Started broker %1"),
     QT_TRANSLATE_NOOP("LocalCluster", "running"), NodeState::Running},
};

const ActionWords& wordsOf(BrokerAction::Kind kind) {
    return kActionWords[static_cast<int>(kind)];
}

const char* stateName(NodeState state) {
    switch (state) {
    case NodeState::Stopped:
        break;
    case NodeState::Starting:
        return QT_TRANSLATE_NOOP("LocalCluster", "starting");
    case NodeState::Running:
        return QT_TRANSLATE_NOOP("LocalCluster", "running");
    case NodeState::Paused:
        return QT_TRANSLATE_NOOP("LocalCluster", "paused");
    case NodeState::Stopping:
        return QT_TRANSLATE_NOOP("LocalCluster", "stopping");
    case NodeState::Killed:
        return QT_TRANSLATE_NOOP("LocalCluster", "killed");
    case NodeState::Crashed:
        return QT_TRANSLATE_NOOP("LocalCluster", "crashed");
    }
    return QT_TRANSLATE_NOOP("LocalCluster", "stopped");
}

Result<NodeState> brokerState(const BrokerAction& action, const operations::Context& context) {
    const QString what = Text::tr("broker %1 of %2").arg(action.broker).arg(action.cluster);
    const auto control = context.backend<LocalControl>();
    if (!control)
        return fail(ErrorCode::Unsupported, what,
                    Text::tr("only brokers of a local cluster can be stopped and started from here"));
    const auto cluster = TRY((*control)->status(action.cluster));
    for (const auto& node : cluster.nodes)
        if (node.id == action.broker)
            return node.state;
    return fail(ErrorCode::NotFound, what, Text::tr("there is no such broker"));
}

} // namespace

operations::ChangeType BrokerAction::type() {
    operations::ChangeType type{.kinds = {}, .needs = {.localCluster = true}};
    for (const auto& words : kActionWords)
        type.kinds.append({QLatin1String(words.auditKind), Text::tr(words.kindTitle)});
    type.kinds.append({u"BrokerAction"_s, Text::tr("Stop or start broker")});
    return type;
}

QString BrokerAction::auditKind() const {
    return QLatin1String(wordsOf(kind).auditKind);
}

Result<BrokerAction> BrokerAction::fromJson(const QJsonObject& json) {
    const int action = json[u"action"].toInt(-1);
    BrokerAction read{static_cast<Kind>(action), json[u"cluster"].toString(), json[u"broker"].toInt(-1)};
    if (action < 0 || action >= std::ssize(kActionWords) || read.cluster.isEmpty() || read.broker < 0)
        return fail(ErrorCode::Corrupt, u"BrokerAction"_s, Text::tr("the stored change is incomplete"));
    return read;
}

QJsonObject BrokerAction::toJson() const {
    return {{u"kind"_s, u"BrokerAction"_s},
            {u"action"_s, static_cast<int>(kind)},
            {u"cluster"_s, cluster},
            {u"broker"_s, broker}};
}

QList<QStringList> BrokerAction::commands() const {
    return {{u"cluster"_s, QLatin1String(wordsOf(kind).verb), cluster, QString::number(broker)}};
}

operations::Plan planBrokerAction(const BrokerAction& action, const QString& state) {
    using Kind = BrokerAction::Kind;
    const auto& words = wordsOf(action.kind);
    operations::Plan plan; // It stays Safe: a local cluster exists to be broken, so one click is enough.
    plan.title = plan.action = Text::tr(words.title).arg(action.broker);
    plan.doneText = Text::tr(words.doneText).arg(action.broker);
    plan.target = u"%1/%2"_s.arg(action.cluster).arg(action.broker);
    plan.lines.append(
        {Text::tr("broker %1").arg(action.broker), Text::tr(state.toUtf8().constData()), Text::tr(words.after)});
    plan.expectation = operations::fingerprint({u"broker"_s, plan.target, state});
    const auto undoBy = [&](Kind kind, const QString& undoText) {
        plan.undo = BrokerAction{kind, action.cluster, action.broker};
        plan.undoText = undoText;
    };
    switch (action.kind) {
    case Kind::Kill:
        plan.consequences.append(Text::tr("Ends the process immediately, like kill -9."));
        undoBy(Kind::Start, Text::tr("Start it again."));
        plan.headline = Text::tr("Broker %1 will stop at once.").arg(action.broker);
        break;
    case Kind::Pause:
        plan.consequences.append(Text::tr("Freezes the process until it is resumed."));
        undoBy(Kind::Resume, Text::tr("Resume it."));
        plan.headline = Text::tr("Broker %1 will stop answering.").arg(action.broker);
        break;
    case Kind::Resume:
        undoBy(Kind::Pause, Text::tr("Pause it again."));
        plan.headline = Text::tr("Broker %1 will answer again.").arg(action.broker);
        break;
    case Kind::Restart:
        plan.consequences.append(Text::tr("Moves leadership to other brokers, then restarts the broker."));
        plan.undoText = Text::tr("A restart leaves nothing to undo.");
        plan.headline = Text::tr("Broker %1 will restart.").arg(action.broker);
        break;
    case Kind::Start:
        undoBy(Kind::Kill, Text::tr("Kill it again."));
        plan.headline = Text::tr("Broker %1 will start.").arg(action.broker);
        break;
    }
    return plan;
}

void previewStop(const QString& cluster, const QList<int>& brokers, const operations::Context& context,
                 operations::Plan& plan) {
    const auto control = context.backend<LocalControl>();
    const auto preview = context.backend<StopPreview>();
    if (!control || !preview)
        return;
    const auto nodes = (*control)->status(cluster).value_or(LocalCluster()).nodes;
    if (nodes.size() < 2) // Nobody expects a cluster to outlast its only broker.
        return;
    QList<int> down;
    qsizetype votersUp = 0;
    auto config = context.cluster().config;
    QStringList servers = config.bootstrapServers.split(u',');
    for (const auto& node : nodes) {
        if (node.state == NodeState::Running) {
            votersUp += node.controller ? 1 : 0;
            continue;
        }
        down.append(node.id);
        // A paused broker accepts connections, and would keep every request waiting.
        servers.removeIf([&node](const QString& server) { return server.endsWith(u":%1"_s.arg(node.port)); });
    }
    config.bootstrapServers = servers.join(u',');
    if (2 * votersUp <= std::ranges::count(nodes, true, &LocalNode::controller))
        plan.consequences.append(Text::tr("The cluster has no quorum, so no other broker can take over."));
    else
        (*preview)->describe(config, brokers, down, plan);
}

Result<operations::Plan> BrokerAction::plan(operations::Context& context) const {
    const auto state = TRY(brokerState(*this, context));
    auto plan = planBrokerAction(*this, QLatin1String(stateName(state)));
    const bool stops =
        state == NodeState::Running && (kind == Kind::Kill || kind == Kind::Pause || kind == Kind::Restart);
    if (stops && !isPreviewed) {
        previewStop(cluster, {broker}, context, plan);
        plan.change = BrokerAction{kind, cluster, broker, true};
    }
    return plan;
}

Result<QString> BrokerAction::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* control = TRY(context.backend<LocalControl>());
    TRY(control->perform(approved, *this));
    return QString();
}

Result<operations::Verified> BrokerAction::verify(const operations::Plan&, operations::Context& context) const {
    const auto state = TRY(brokerState(*this, context));
    return operations::Verified{Text::tr(stateName(state)), state == wordsOf(kind).result};
}

void declareBrokerAction(operations::Registry& registry) {
    registry.addChange<BrokerAction>();
    // Only `samsa cluster` writes entries of these kinds.
    registry.addKinds({{u"AddBroker"_s, Text::tr("Add broker")},
                       {u"ReplaceDisk"_s, Text::tr("Replace disk")},
                       {u"UpgradeCluster"_s, Text::tr("Upgrade cluster")}});
}

} // namespace models::localcluster
