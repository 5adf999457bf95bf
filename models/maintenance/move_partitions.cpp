// Moves between brokers, and the commands that move towards a goal. move_plan.cpp has their plan.
#include "models/maintenance/move_partitions.h"

#include "models/changes/cluster_reads.h"
#include "models/changes/name_patterns.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/placement.h"
#include "models/maintenance/quotas.h"
#include "models/maintenance/text.h"
#include "models/maintenance/throttles.h"
#include "models/operations/shell_text.h"
#include "models/wire/maintenance_client.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

MakeChange moveTowards(MovePartitions::Goal goal, const QString& valueName) {
    return [goal, valueName](const Arguments& arguments, Context& context) -> Result<Change> {
        const auto topics = TRY(changes::topicsNamed(context, arguments.texts(u"topic"_s)));
        return Change(TRY(withThrottle({goal, arguments.integer(valueName), topics}, arguments)));
    };
}

QList<Parameter> brokerMoveParameters() {
    return withThrottleParameters({{.name = u"broker"_s,
                                    .type = Parameter::Type::Integer,
                                    .help = Text::tr("The broker's ID."),
                                    .positional = true,
                                    .required = true,
                                    .completion = Parameter::Names::Brokers},
                                   {.name = u"topic"_s,
                                    .help = Text::tr("Move only replicas of this topic. The default is all topics."),
                                    .repeated = true,
                                    .completion = Parameter::Names::Topics}});
}

} // namespace

QList<Parameter> withThrottleParameters(QList<Parameter> parameters) {
    parameters.append({.name = u"throttle"_s,
                       .help = Text::tr("The most that each broker copies per second, or \"none\"."),
                       .defaultValue = u"%1MB/s"_s.arg(kUsualThrottle / 1'000'000),
                       .label = Text::tr("Throttle")});
    parameters.append(
        {.name = u"replace-throttle"_s,
         .type = Parameter::Type::Flag,
         .help = Text::tr("Replace a lower throttle that is already set. This speeds up other moves, too."),
         .label = Text::tr("Replace a lower throttle")});
    return parameters;
}

Result<MovePartitions> withThrottle(MovePartitions move, const Arguments& arguments) {
    const QString typed = arguments.text(u"throttle"_s).trimmed();
    const auto rate = parseByteRate(typed);
    if (!rate && typed.compare(u"none", Qt::CaseInsensitive) != 0)
        return fail(ErrorCode::Invalid, {},
                    Text::tr("\"%1\" is not a throttle. Give a rate such as 10MB/s, or \"none\".").arg(typed));
    move.throttle = rate.value_or(0);
    move.replaceThrottle = arguments.flag(u"replace-throttle"_s);
    return move;
}

QStringList throttleOptions(const MovePartitions& move) {
    QStringList words;
    if (move.throttle != kUsualThrottle)
        words << u"--throttle"_s << (move.throttle > 0 ? QString::number(move.throttle) : u"none"_s);
    if (move.replaceThrottle)
        words << u"--replace-throttle"_s;
    return words;
}

QString reassignmentOption(const client::Assignment& targets) {
    QJsonArray partitions;
    for (const auto& [partition, replicas] : targets.asKeyValueRange())
        partitions.append(QJsonObject{{u"topic"_s, partition.topic},
                                      {u"partition"_s, partition.partition},
                                      {u"replicas"_s, brokersToJson(replicas)}});
    return u"--reassignment-json-file "_s + partitionsFile(partitions);
}

ChangeType MovePartitions::type() {
    return {{{u"MovePartitions"_s, Text::tr("Move partitions")}}, {.kafka = true}, true};
}

Result<MovePartitions> MovePartitions::fromJson(const QJsonObject& json) {
    const int goal = json[u"goal"].toInt();
    if (goal < 0 || goal > static_cast<int>(Goal::ReplicationFactor))
        return fail(ErrorCode::Corrupt, Text::tr("Move partitions"), Text::tr("the stored goal is unknown"));
    MovePartitions change{.goal = static_cast<Goal>(goal),
                          .value = json[u"value"].toInt(),
                          .topics = json[u"topics"].toVariant().toStringList(),
                          .throttle = json[u"throttle"].toString().toLongLong(),
                          .replaceThrottle = json[u"replaceThrottle"].toBool()};
    for (const QJsonValue each : json[u"targets"].toArray()) {
        auto& replicas = change.targets[{each[0].toString(), each[1].toInt()}];
        for (const QJsonValue id : each[2].toArray())
            replicas.append(id.toInt());
    }
    return change;
}

QJsonObject MovePartitions::toJson() const {
    QJsonArray list;
    for (const auto& [partition, replicas] : targets.asKeyValueRange())
        list.append(QJsonArray{partition.topic, partition.partition, brokersToJson(replicas)});
    QJsonObject json{
        {u"kind"_s, u"MovePartitions"_s}, {u"targets"_s, list}, {u"throttle"_s, QString::number(throttle)}};
    if (targets.isEmpty()) { // Once the targets are decided, they say everything.
        json.insert(u"goal"_s, static_cast<int>(goal));
        json.insert(u"value"_s, value);
        json.insert(u"topics"_s, QJsonArray::fromStringList(topics));
    }
    if (replaceThrottle)
        json.insert(u"replaceThrottle"_s, true);
    return json;
}

QList<QStringList> MovePartitions::commands() const {
    QStringList words;
    if (goal == Goal::Given) {
        words = {u"partition"_s, u"assign"_s};
        for (const auto& [partition, replicas] : targets.asKeyValueRange())
            words.append(client::partitionName(partition) + u'=' + brokerList(replicas).remove(u' '));
    } else if (goal == Goal::ReplicationFactor) {
        words = QStringList{u"partition"_s, u"set-replicas"_s} + (topics.isEmpty() ? QStringList{u"--all"_s} : topics);
        words << u"--replicas"_s << QString::number(value);
    } else {
        words = {u"broker"_s, goal == Goal::OffBroker ? u"drain"_s : u"fill"_s, QString::number(value)};
        words += topicOptions(topics);
    }
    return {words + throttleOptions(*this)};
}

Result<QString> MovePartitions::apply(const client::ApprovedPlan& approved, Context& context) const {
    auto* cluster = TRY(maintenanceOf(context));
    ThrottleRequest request{{}, throttle, replaceThrottle};
    if (throttle > 0) {
        auto running = TRY(cluster->moves());
        const auto states = changes::partitionStates(TRY(changes::metadataOf(context)));
        for (const auto& [partition, replicas] : targets.asKeyValueRange()) {
            // The same rule as in the plan: only a replica that is new has to be copied.
            const auto state = states.value(partition);
            const auto move = running.contains(partition) ? running.take(partition)
                                                          : client::OngoingMove{state.replicas, state.replicas};
            if (!std::ranges::all_of(replicas,
                                     [&](int id) { return move.to.contains(id) || state.inSync.contains(id); }))
                request.moves.insert(partition, {move.from, replicas});
        }
        request.othersMoving = !running.isEmpty();
    }
    const auto start = [&] { return cluster->reassign(approved, targets); };
    TRY(request.moves.isEmpty() ? start() : throttleAndStart(approved, context, request, start));
    return QString();
}

Result<Verified> MovePartitions::verify(const Plan& /*plan*/, Context& context) const {
    auto* cluster = TRY(maintenanceOf(context));
    const auto moves = TRY(cluster->moves());
    const auto states = changes::partitionStates(TRY(changes::metadataOf(context)));
    int started = 0;
    for (const auto& [partition, replicas] : targets.asKeyValueRange())
        started += moves.contains(partition) || states.value(partition).replicas == replicas ? 1 : 0;
    // The audit log keeps this text, so it must stay true after the moves have ended.
    return Verified{Text::tr("Started %Ln move(s)", nullptr, started), started == targets.size()};
}

void declareMovePartitions(Registry& registry) {
    using Goal = MovePartitions::Goal;
    registry.addChange<MovePartitions>();
    registry.add(
        {.id = u"broker drain"_s,
         .title = Text::tr("Move all replicas off a broker"),
         .description = Text::tr("It refuses if the broker holds replicas of topics that the login cannot see. "
                                 "\"samsa partition moves --wait\" waits for the end."),
         .parameters = brokerMoveParameters(),
         .examples = {{u"3"_s, u"--topic"_s, u"orders"_s}, {u"3"_s, u"--throttle"_s, u"20MB/s"_s}},
         .change = moveTowards(Goal::OffBroker, u"broker"_s)});
    registry.add({.id = u"broker fill"_s,
                  .title = Text::tr("Give a broker its share of the replicas"),
                  .description = Text::tr("Use it for a broker that is new or was drained."),
                  .parameters = brokerMoveParameters(),
                  .examples = {{u"3"_s}, {u"3"_s, u"--topic"_s, u"orders"_s}},
                  .change = moveTowards(Goal::OntoBroker, u"broker"_s)});
    registry.add(
        {.id = u"partition set-replicas"_s,
         .title = Text::tr("Change the replication factor of topics"),
         .parameters = withThrottleParameters({{.name = u"topic"_s,
                                                .help = Text::tr("The topics to change."),
                                                .positional = true,
                                                .repeated = true,
                                                .completion = Parameter::Names::Topics},
                                               {.name = u"replicas"_s,
                                                .type = Parameter::Type::Integer,
                                                .help = Text::tr("The new number of replicas of each partition."),
                                                .required = true},
                                               {.name = u"all"_s,
                                                .type = Parameter::Type::Flag,
                                                .help = Text::tr("Change all topics, also internal ones.")}}),
         .examples = {{u"orders"_s, u"--replicas"_s, u"3"_s}},
         .change = [](const Arguments& arguments, Context& context) -> Result<Change> {
             if (arguments.has(u"topic"_s) == arguments.flag(u"all"_s))
                 return fail(ErrorCode::Invalid, {}, Text::tr("Name the topics, or give --all."));
             return moveTowards(Goal::ReplicationFactor, u"replicas"_s)(arguments, context);
         }});
}

} // namespace models::maintenance
