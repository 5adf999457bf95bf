// `connector pause`, `resume`, `stop` and `restart`.

#include "models/connect/connector_plans.h"
#include "models/connect/text.h"

namespace models::connect {

using namespace Qt::StringLiterals;
using operations::Plan;
using operations::Verified;

namespace {

QString verbOf(State target) {
    return target == State::Paused ? u"pause"_s : target == State::Stopped ? u"stop"_s : u"resume"_s;
}

/// The state that the connector was last asked to have.
State intendedState(const Connector& connector) {
    return connector.ownState == State::Paused || connector.ownState == State::Stopped ? connector.ownState
                                                                                       : State::Running;
}

void describeStateChange(Plan& plan, const Connector& connector, State target) {
    if (target == State::Paused) {
        plan.title = Text::tr("Pause connector %1").arg(connector.name);
        plan.action = Text::tr("Pause");
        plan.doneText = Text::tr("Paused connector %1").arg(connector.name);
        plan.headline = Text::tr("%1 will be paused.").arg(connector.name);
        plan.headlineOfMany = [](int count) { return Text::tr("%n connector(s) will be paused.", nullptr, count); };
        plan.titleOfMany = [](int count) { return Text::tr("Pause %n connector(s)", nullptr, count); };
        plan.consequences.append(
            Text::tr("The connector moves no data until it is resumed. Its tasks keep their connections."));
    } else if (target == State::Stopped) {
        plan.title = Text::tr("Stop connector %1").arg(connector.name);
        plan.action = Text::tr("Stop");
        plan.doneText = Text::tr("Stopped connector %1").arg(connector.name);
        plan.headline = Text::tr("%1 will stop, and move no data until it is resumed.").arg(connector.name);
        plan.headlineOfMany = [](int count) {
            return Text::tr("%n connector(s) will stop, and move no data until resumed.", nullptr, count);
        };
        plan.titleOfMany = [](int count) { return Text::tr("Stop %n connector(s)", nullptr, count); };
        plan.consequences.append(
            Text::tr("Its tasks are shut down, and their traces are forgotten. Its settings and offsets are kept."));
    } else {
        plan.title = Text::tr("Resume connector %1").arg(connector.name);
        plan.action = Text::tr("Resume");
        plan.doneText = Text::tr("Resumed connector %1").arg(connector.name);
        plan.headline = Text::tr("%1 will be resumed.").arg(connector.name);
        plan.headlineOfMany = [](int count) { return Text::tr("%n connector(s) will be resumed.", nullptr, count); };
        plan.titleOfMany = [](int count) { return Text::tr("Resume %n connector(s)", nullptr, count); };
        plan.consequences.append(Text::tr("The connector continues from its offsets."));
        if (connector.countTasks(State::Failed) > 0)
            plan.warnings.append(Text::tr("Failed tasks stay failed until they are restarted."));
    }
}

template <State Target>
operations::Change stateChangeOf(const QString& cluster, const QString& name, const operations::Arguments&) {
    return SetConnectorState{cluster, name, Target};
}

Result<operations::Change> restartsOf(const operations::Arguments& arguments, operations::Context& context) {
    if (arguments.has(u"task"_s) && (arguments.flag(u"all"_s) || arguments.integer(u"task"_s) < 0))
        return fail(ErrorCode::Invalid, u"--task"_s, Text::tr("Give the number of a task, and leave out --all."));
    return forEachConnector(
        [](const QString& cluster, const QString& name, const operations::Arguments& given) -> operations::Change {
            return RestartConnector{cluster, name, !given.flag(u"all"_s), given.integer(u"task"_s)};
        })(arguments, context);
}

} // namespace

operations::ChangeType SetConnectorState::type() {
    return {{{u"ResumeConnector"_s, Text::tr("Resume connector")},
             {u"PauseConnector"_s, Text::tr("Pause connector")},
             {u"StopConnector"_s, Text::tr("Stop connector")}},
            kNeedsConnect};
}

QString SetConnectorState::auditKind() const {
    return target == State::Paused    ? u"PauseConnector"_s
           : target == State::Stopped ? u"StopConnector"_s
                                      : u"ResumeConnector"_s;
}

QJsonObject SetConnectorState::toJson() const {
    return changeJson(auditKind(), cluster, name);
}

Result<SetConnectorState> SetConnectorState::fromJson(const QJsonObject& json) {
    const QString kind = json[u"kind"].toString();
    return SetConnectorState{json[u"connect"].toString(), json[u"name"].toString(),
                             kind == u"PauseConnector"  ? State::Paused
                             : kind == u"StopConnector" ? State::Stopped
                                                        : State::Running};
}

QList<QStringList> SetConnectorState::commands() const {
    return {commandWords(verbOf(target), cluster, name)};
}

Result<Plan> SetConnectorState::plan(operations::Context& context) const {
    const auto [client, connector] = TRY(findConnector(context, cluster, name));
    Plan plan = TRY(startPlan(context, *client, name));
    if (target == State::Stopped && client->cluster().isCloud)
        return fail(ErrorCode::Unsupported, {}, Text::tr("Confluent Cloud cannot stop a connector. Pause it instead."));
    if (target == State::Stopped)
        TRY(requireVersion(context, *client, 3, 5, Text::tr("stop a connector")));
    const State before = intendedState(connector);
    if (before == target && target == State::Running && connector.state <= State::Degraded)
        return fail(ErrorCode::Refused, {},
                    Text::tr("%1 is not paused, but has failed. Restart it instead.").arg(name));
    // A connector that no worker runs does not show what it was last asked to do.
    if (connector.ownState == target)
        return fail(ErrorCode::NothingToDo, {},
                    (target == State::Paused    ? Text::tr("%1 is already paused")
                     : target == State::Stopped ? Text::tr("%1 is already stopped")
                                                : Text::tr("%1 is neither paused nor stopped"))
                        .arg(name));
    describeStateChange(plan, connector, target);
    plan.change = SetConnectorState{connector.cluster, name, target};
    plan.lines.append({Text::tr("state"), titleOf(connector.state), titleOf(target)});
    plan.safety = before == State::Running && target != State::Running ? operations::Safety::Disruptive
                                                                       : operations::Safety::Safe;
    if (before != target)
        plan.undo = SetConnectorState{connector.cluster, name, before};
    plan.undoText = before == target ? Text::tr("This cannot be undone, because the connector's state is not known.")
                    : before == State::Paused  ? Text::tr("Undo pauses the connector again.")
                    : before == State::Stopped ? Text::tr("Undo stops the connector again.")
                                               : Text::tr("Undo resumes the connector.");
    plan.expectation = operations::fingerprint({u"connector-state"_s, name, idOf(before)});
    plan.command = curlLine(*client, "PUT", name, u'/' + verbOf(target));
    return plan;
}

Result<QString> SetConnectorState::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* client = TRY(clientOf(context, cluster));
    TRY(client->setState(approved, name, target));
    // The request was accepted whatever happens now, and verify() reports how far the connector has come.
    (void)client->waitFor(
        name, [this](const Connector& now) { return now.ownState == target || now.ownState == State::Failed; });
    return QString();
}

Result<Verified> SetConnectorState::verify(const Plan&, operations::Context& context) const {
    const auto connector = TRY(findConnector(context, cluster, name)).connector;
    const bool isSettled = connector.state != State::NoTasks && connector.state != State::Starting;
    return Verified{target == State::Running ? stateSummary(connector) : titleOf(connector.state),
                    connector.ownState == target && isSettled};
}

operations::ChangeType RestartConnector::type() {
    return {{{u"RestartConnector"_s, Text::tr("Restart connector")}}, kNeedsConnect};
}

QJsonObject RestartConnector::toJson() const {
    auto json = changeJson(u"RestartConnector"_s, cluster, name);
    json.insert(u"onlyFailed", onlyFailed);
    json.insert(u"task", task);
    return json;
}

Result<RestartConnector> RestartConnector::fromJson(const QJsonObject& json) {
    return RestartConnector{json[u"connect"].toString(), json[u"name"].toString(), json[u"onlyFailed"].toBool(true),
                            json[u"task"].toInt(-1)};
}

QList<QStringList> RestartConnector::commands() const {
    return {commandWords(u"restart"_s, cluster, name,
                         task >= 0    ? QStringList{u"--task"_s, QString::number(task)}
                         : onlyFailed ? QStringList()
                                      : QStringList{u"--all"_s})};
}

Result<Plan> RestartConnector::plan(operations::Context& context) const {
    const auto [client, connector] = TRY(findConnector(context, cluster, name));
    Plan plan = TRY(startPlan(context, *client, name));
    const bool isCloud = client->cluster().isCloud;
    if (task >= 0 && isCloud)
        return fail(ErrorCode::Unsupported, {},
                    Text::tr("Confluent Cloud cannot restart a single task. Restart the connector instead."));
    if (connector.ownState == State::Stopped)
        return fail(ErrorCode::Refused, {}, Text::tr("%1 is stopped. Resume it instead.").arg(name));
    if (task < 0 && onlyFailed && connector.state > State::Degraded)
        return fail(ErrorCode::NothingToDo, {}, Text::tr("no task of %1 has failed").arg(name));

    const bool restartsAll = task < 0 && (!onlyFailed || isCloud);
    const auto add = [&plan](const QString& what, State state) {
        plan.lines.append({what, titleOf(state), titleOf(State::Restarting)});
        if (state == State::Running)
            plan.safety = operations::Safety::Disruptive;
    };
    if (restartsAll || (task < 0 && connector.ownState == State::Failed))
        add(Text::tr("connector"), connector.ownState);
    for (const auto& each : connector.tasks)
        if (restartsAll || each.id == task || (task < 0 && each.state == State::Failed))
            add(Text::tr("task %1").arg(each.id), each.state);
    if (plan.lines.isEmpty())
        return fail(ErrorCode::NotFound, {}, Text::tr("%1 has no task %2.").arg(name, QString::number(task)));

    plan.change = RestartConnector{connector.cluster, name, onlyFailed, task};
    plan.title = task >= 0     ? Text::tr("Restart task %2 of %1").arg(name, QString::number(task))
                 : restartsAll ? Text::tr("Restart %1 and all its tasks").arg(name)
                               : Text::tr("Restart the failed tasks of %1").arg(name);
    plan.action = Text::tr("Restart");
    plan.doneText = task >= 0     ? Text::tr("Restarted task %2 of %1").arg(name, QString::number(task))
                    : restartsAll ? Text::tr("Restarted %1 and all its tasks").arg(name)
                                  : Text::tr("Restarted the failed tasks of %1").arg(name);
    plan.headline = task >= 0     ? Text::tr("Task %2 of %1 will restart.").arg(name, QString::number(task))
                    : restartsAll ? Text::tr("%1 and all its tasks will restart.").arg(name)
                                  : Text::tr("The failed tasks of %1 will restart.").arg(name);
    plan.headlineOfMany = [](int count) { return Text::tr("Tasks of %n connector(s) will restart.", nullptr, count); };
    plan.titleOfMany = [](int count) { return Text::tr("Restart %n connector(s)", nullptr, count); };
    plan.consequences.append(
        Text::tr("A task continues from its last committed offsets, so some messages may be handled twice."));
    if (connector.state <= State::Degraded)
        plan.consequences.append(Text::tr("If the cause of the failure remains, the task fails again."));
    plan.undoText = Text::tr("A restart cannot be undone.");
    plan.expectation = operations::fingerprint({u"connector-restart"_s, name});
    plan.command =
        curlLine(*client, "POST", name,
                 task >= 0 ? u"/tasks/%1/restart"_s.arg(task)
                 : isCloud ? u"/restart"_s
                           : u"/restart?includeTasks=true&onlyFailed=%1"_s.arg(onlyFailed ? u"true"_s : u"false"_s));
    return plan;
}

Result<QString> RestartConnector::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* client = TRY(clientOf(context, cluster));
    TRY(task >= 0 ? client->restartTask(approved, name, task) : client->restart(approved, name, onlyFailed));
    return QString();
}

Result<Verified> RestartConnector::verify(const Plan&, operations::Context& context) const {
    const auto connector = TRY(findConnector(context, cluster, name)).connector;
    const auto restarted = std::ranges::find(connector.tasks, task, &Task::id);
    const State state = restarted == connector.tasks.end() ? connector.state : restarted->state;
    if (state != State::Running && state != State::Paused)
        return Verified{stateSummary(connector), false};
    // A task reports that it runs before it has met the first message.
    return Verified{Text::tr("%1 so far").arg(stateSummary(connector)), true};
}

void declareConnectorState(operations::Registry& registry) {
    using operations::Parameter;
    registry.addChange<SetConnectorState>();
    registry.addChange<RestartConnector>();
    const auto add = [&registry](const QString& verb, const QString& title, const QString& description,
                                 const QString& example, const operations::MakeChange& change) {
        registry.add({.id = u"connector "_s + verb,
                      .title = title,
                      .description = description,
                      .parameters = {connectorParameter(true), connectParameter()},
                      .needs = kNeedsConnect,
                      .examples = {{example}},
                      .change = change});
    };
    add(u"pause"_s, Text::tr("Pause connectors"), Text::tr("Their tasks stay alive, but move no data."),
        u"orders-archive"_s, forEachConnector(stateChangeOf<State::Paused>));
    add(u"resume"_s, Text::tr("Resume paused or stopped connectors"), {}, u"inventory"_s,
        forEachConnector(stateChangeOf<State::Running>));
    add(u"stop"_s, Text::tr("Stop connectors"), Text::tr("Their tasks are shut down. Settings and offsets are kept."),
        u"orders-archive"_s, forEachConnector(stateChangeOf<State::Stopped>));
    registry.add({.id = u"connector restart"_s,
                  .title = Text::tr("Restart the failed tasks of connectors"),
                  .parameters = {connectorParameter(true),
                                 {.name = u"all"_s,
                                  .type = Parameter::Type::Flag,
                                  .help = Text::tr("Restart the connector and all its tasks, failed or not.")},
                                 {.name = u"task"_s,
                                  .type = Parameter::Type::Integer,
                                  .help = Text::tr("Restart only this task.")},
                                 connectParameter()},
                  .needs = kNeedsConnect,
                  .examples = {{u"orders-search"_s}, {u"orders-archive"_s, u"--all"_s}},
                  .change = restartsOf});
}

} // namespace models::connect
