// The plan of a move between brokers: where replicas go, what is copied, how it is throttled and what the risks are.
#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/maintenance/broker_report.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/move_partitions.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/placement.h"
#include "models/maintenance/text.h"
#include "models/maintenance/throttles.h"
#include "models/operations/harm.h"
#include "models/wire/maintenance_client.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

using Goal = MovePartitions::Goal;

constexpr qint64 kAssumedRate = 100'000'000; ///< The estimate of a move without a throttle uses it.

Result<void> pursue(const MovePartitions& change, Placement& placement) {
    if (!change.targets.isEmpty() || change.goal == Goal::Given)
        return placement.assign(change.targets);
    if (change.goal == Goal::ReplicationFactor)
        return placement.setReplicationFactor(change.value, change.topics);
    return change.goal == Goal::OffBroker ? placement.moveOff(change.value, change.topics)
                                          : placement.moveOnto(change.value, change.topics);
}

/// The answer to a change that would move no replica.
std::unexpected<Error> nothingMoves(const MovePartitions& change, const ReplicaLayout& layout, const QString& title) {
    const auto isOffline = [](const client::PartitionState& partition) { return partition.leader < 0; };
    if (change.goal == Goal::OntoBroker)
        for (const auto& topic : layout.metadata.topics)
            if ((change.topics.isEmpty() || change.topics.contains(topic.name)) &&
                std::ranges::any_of(topic.partitions, isOffline))
                return fail(ErrorCode::Refused, title,
                            Text::tr("partitions of %1 have no leader, so they cannot move").arg(topic.name));
    return fail(ErrorCode::NothingToDo, title,
                layout.moves.isEmpty() ? Text::tr("no partition needs to move")
                                       : Text::tr("no further partition needs to move, but some are still moving"));
}

void nameMove(const MovePartitions& change, Plan& plan) {
    plan.action = Text::tr("Move partitions");
    plan.target = Text::tr("broker %1").arg(change.value);
    switch (change.goal) {
    case Goal::OffBroker:
        plan.title = Text::tr("Move partitions off %1").arg(plan.target);
        break;
    case Goal::OntoBroker:
        plan.title = Text::tr("Move partitions onto %1").arg(plan.target);
        break;
    case Goal::ReplicationFactor:
        plan.target = change.topics.isEmpty() ? Text::tr("all topics")
                      : change.topics.size() == 1
                          ? change.topics.first()
                          : Text::tr("%n topic(s)", nullptr, static_cast<int>(change.topics.size()));
        plan.title = Text::tr("Set the replication factor of %1 to %2").arg(plan.target).arg(change.value);
        plan.action = Text::tr("Set replication factor");
        break;
    case Goal::Given:
        plan.target = change.targets.size() == 1 ? client::partitionName(change.targets.firstKey())
                                                 : changes::partitionCount(change.targets.size());
        plan.title = Text::tr("Move %1").arg(plan.target);
        break;
    }
}

/// What has to be copied.
struct Traffic {
    QMap<int, qint64> in;
    QMap<int, qint64> out;
    client::OngoingMoves copies;
    qint64 total = 0;
    bool known = true;
};

void describeTraffic(const Traffic& traffic, const QList<RateDecision>& rates,
                     const client::LogDirectories& directories, Plan& plan) {
    // The broker that needs the longest decides the duration.
    qint64 seconds = -1, rate = kAssumedRate;
    bool known = traffic.known;
    for (const bool incoming : {true, false})
        for (const auto& [broker, bytes] : (incoming ? traffic.in : traffic.out).asKeyValueRange()) {
            qint64 limit = kAssumedRate;
            for (const auto& each : rates)
                if (each.broker == broker && each.name == (incoming ? kFollowerThrottle : kLeaderThrottle))
                    limit = each.after.toLongLong();
            known = known && limit > 0;
            if (limit > 0 && bytes / limit > seconds) {
                seconds = bytes / limit;
                rate = limit;
            }
        }
    if (known)
        plan.consequences.append(
            Text::tr("Copies %1, which takes about %2 at %3 per broker. Incoming messages make it take longer.")
                .arg(format::bytes(traffic.total), format::duration(std::max<qint64>(1, seconds) * 1000),
                     format::byteRate(static_cast<double>(rate))));
    else if (traffic.known)
        plan.consequences.append(
            Text::tr("Copies %1. How long that takes is unknown.").arg(format::bytes(traffic.total)));
    else
        plan.warnings.append(
            Text::tr("Some sizes are not known, so the duration and the disk space needed cannot be estimated."));
    for (const auto& [broker, bytes] : traffic.in.asKeyValueRange()) {
        qint64 free = -1;
        for (const auto& each : directories.value(broker).value_or(QList<client::LogDirectory>()))
            if (each.usableBytes >= 0)
                free = std::max<qint64>(free, 0) + each.usableBytes;
        if (free >= 0 && bytes > free)
            plan.harms.append({operations::HarmKind::FullDisk, Text::tr("Broker %1 needs %2 but has only %3 free.")
                                                                   .arg(broker)
                                                                   .arg(format::bytes(bytes), format::bytes(free))});
    }
}

/// Shows and assumes the rates of each broker. `rates` has the leader's and then the follower's rate of each.
void describeRates(const QList<RateDecision>& rates, Plan& plan) {
    const auto both = [](const std::optional<QString>& leader, const std::optional<QString>& follower) {
        return leader == follower ? rateText(leader)
                                  : Text::tr("%1 out, %2 in").arg(rateText(leader), rateText(follower));
    };
    QList<PlanLine> lines;
    for (qsizetype i = 0; i + 1 < rates.size(); i += 2) {
        const auto& leader = rates[i];
        const auto& follower = rates[i + 1];
        const int id = leader.broker;
        const PlanLine line{Text::tr("throttle of broker %1").arg(id), both(leader.present, follower.present),
                            both(leader.after, follower.after),
                            leader.kept || follower.kept ? Text::tr("kept") : QString()};
        lines.append(operations::routine(line, !leader.present && !follower.present));
        // One sentence covers all brokers, because the lines already show their rates.
        plan.assumptions.append({u"throttle:%1"_s.arg(id),
                                 leader.theirs.value_or(u"none"_s) + u'/' + follower.theirs.value_or(u"none"_s),
                                 i == 0 ? Text::tr("Nobody else changes the throttles of these brokers.") : QString(),
                                 Text::tr("somebody else changed the throttle of broker %1").arg(id)});
    }
    plan.lines = lines + plan.lines;
}

void describeEffectOnOthers(const QList<RateDecision>& rates, qint64 requested, const client::OngoingMoves& others,
                            Plan& plan) {
    const QString wanted = format::byteRate(static_cast<double>(requested));
    const QString names = changes::someOf(partitionNames(others.keys()));
    if (const auto kept = std::ranges::find(rates, true, &RateDecision::kept); kept != rates.end())
        plan.warnings.append(
            (kept->after.isEmpty()
                 ? Text::tr("Broker %1 already has a throttle and does not reveal its rate.").arg(kept->broker)
                 : Text::tr("Broker %1 already has a lower throttle of %2.")
                       .arg(kept->broker)
                       .arg(rateText(kept->after))) +
            u' ' +
            Text::tr("Samsa keeps it, so it also limits this move. To use %1 instead, replace the throttle "
                     "(--replace-throttle).")
                .arg(wanted));
    const auto replaced = std::ranges::find_if(
        rates, [](const RateDecision& each) { return each.present && each.present != each.after; });
    if (others.isEmpty())
        return;
    if (replaced == rates.end())
        plan.consequences.append(Text::tr("Other moves are running, and keep their throttle: %1.").arg(names));
    else
        plan.warnings.append(
            Text::tr("Other moves are running: %1. Their throttle on broker %2 changes from %3 to %4.")
                .arg(names, QString::number(replaced->broker), rateText(replaced->present), rateText(replaced->after)));
}

/// Decides and describes the throttle. It takes the throttle out of `move` if the cluster accepts none.
Result<QList<RateDecision>> planThrottle(MovePartitions& move, const Traffic& traffic, client::OngoingMoves others,
                                         Context& context, Plan& plan) {
    auto* cluster = TRY(maintenanceOf(context));
    for (const auto& partition : move.targets.keys())
        others.remove(partition);
    // Every broker of a cluster answers alike, so only one source of the copies is asked.
    if (const auto refusal = move.throttle > 0 ? cluster->whyNotConfigurable(traffic.out.firstKey()) : std::nullopt) {
        move.throttle = 0;
        plan.action = Text::tr("Move without a throttle");
        plan.warnings.append(
            Text::tr("This cluster does not accept a throttle (%1), so the partitions move without one.")
                .arg(*refusal));
    }
    if (move.throttle <= 0) {
        plan.warnings.append(Text::tr("Without a throttle, copying may slow down producers and consumers."));
        if (!others.isEmpty())
            plan.consequences.append(Text::tr("Other moves are running, and keep their throttle: %1.")
                                         .arg(changes::someOf(partitionNames(others.keys()))));
        return QList<RateDecision>();
    }
    auto rates = decideRates(context, {traffic.copies, move.throttle, move.replaceThrottle, !others.isEmpty()});
    if (!rates)
        return fail(rates.error().code, plan.title, rates.error().why, rates.error().kafkaCode);
    describeRates(*rates, plan);
    describeEffectOnOthers(*rates, move.throttle, others, plan);
    const auto count = static_cast<int>(others.size());
    plan.assumptions.append(
        {u"other-moves"_s, QString::number(count),
         count == 0 ? Text::tr("No other partition is moving.") : Text::tr("No further move is started."),
         Text::tr("another move was started, and it may rely on the throttle"), count});
    return rates;
}

void describeBalance(const QMap<int, BrokerLoad>& before, const Placement& after, bool sized, Plan& plan) {
    const auto text = [sized](const BrokerLoad& load) {
        const QString replicas = Text::tr("%Ln replica(s)", nullptr, load.replicas);
        return sized ? replicas + u", "_s + format::bytes(load.bytes) : replicas;
    };
    QList<PlanLine> lines;
    for (const auto& [id, load] : after.loads().asKeyValueRange())
        if (text(load) != text(before.value(id)))
            lines.append({Text::tr("broker %1").arg(id), text(before.value(id)), text(load)});
    plan.lines = lines + plan.lines;
}

void warnOfRisks(const client::Assignment& targets, const Placement& placement, wire::MaintenanceClient& cluster,
                 Plan& plan) {
    QMap<QString, qsizetype> shrunk;
    int fewerRacks = 0;
    for (const auto& [partition, replicas] : targets.asKeyValueRange()) {
        const auto& before = placement.original(partition).replicas;
        if (replicas.size() < before.size())
            shrunk.insert(partition.topic, std::min(replicas.size(), shrunk.value(partition.topic, replicas.size())));
        fewerRacks += placement.rackCount(replicas) < placement.rackCount(before) ? 1 : 0;
    }
    if (fewerRacks > 0)
        plan.warnings.append(Text::tr("%1 will span fewer racks.").arg(changes::partitionCount(fewerRacks)));
    if (shrunk.values().contains(1))
        plan.warnings.append(Text::tr("With a single replica, losing one broker loses messages."));
    const QString setting = u"min.insync.replicas"_s;
    const auto configs = cluster.topicConfigs(shrunk.keys(), {setting}).value_or(wire::MaintenanceClient::Configs());
    QStringList tight, below;
    for (const auto& [topic, count] : shrunk.asKeyValueRange())
        for (const auto& entry : configs.value(topic).value_or(QList<client::ConfigEntry>()))
            if (const int least = entry.value.value_or(QString()).toInt();
                entry.name == setting && least > 1 && least >= count)
                (least > count ? below : tight).append(topic);
    if (!below.isEmpty())
        plan.warnings.append(
            Text::tr("Fewer replicas than min.insync.replicas, so producers with acks=all may fail: %1.")
                .arg(changes::someOf(below)));
    if (!tight.isEmpty())
        plan.warnings.append(Text::tr("min.insync.replicas then requires every replica, so one broker down stops "
                                      "producers with acks=all: %1.")
                                 .arg(changes::someOf(tight)));
}

/// Kafka caps min.insync.replicas at the number of replicas, and counts new ones before they are in sync.
void warnOfBlockedWrites(const client::Assignment& targets, const Placement& placement,
                         wire::MaintenanceClient& cluster, Plan& plan) {
    QMap<QString, qsizetype> fewest; // The topics whose partitions get new replicas, and how many they have now.
    for (const auto& [partition, replicas] : targets.asKeyValueRange()) {
        const auto& before = placement.original(partition).replicas;
        if (!std::ranges::all_of(replicas, [&before](int id) { return before.contains(id); }))
            fewest.insert(partition.topic, std::min(before.size(), fewest.value(partition.topic, before.size())));
    }
    const QString setting = u"min.insync.replicas"_s;
    const auto configs = cluster.topicConfigs(fewest.keys(), {setting}).value_or(wire::MaintenanceClient::Configs());
    QStringList blocked;
    for (const auto& [topic, count] : fewest.asKeyValueRange())
        for (const auto& entry : configs.value(topic).value_or(QList<client::ConfigEntry>()))
            if (entry.name == setting && entry.value.value_or(QString()).toInt() > count)
                blocked.append(topic);
    if (!blocked.isEmpty())
        plan.warnings.append(Text::tr("Unless min.insync.replicas is lowered until the new replicas have caught up, "
                                      "producers with acks=all have to wait: %1.")
                                 .arg(changes::someOf(blocked)));
}

QString moveExpectation(const client::Assignment& present) {
    QStringList facts{u"move"_s};
    for (const auto& [partition, replicas] : present.asKeyValueRange())
        facts.append(client::partitionName(partition) + u'@' + brokerList(replicas));
    facts.sort();
    return fingerprint(facts);
}

/// What the undo will find once the partitions have arrived. Right after the start, some of them would be halfway.
std::shared_ptr<const Plan> undoAfterArrival(const client::Assignment& targets,
                                             const client::ClusterMetadata& metadata) {
    auto undo = std::make_shared<Plan>();
    for (const auto& [partition, replicas] : targets.asKeyValueRange())
        undo->lines.append({client::partitionName(partition), brokerList(replicas), {}});
    undo->expectation = moveExpectation(targets);
    assumeTopicsOf(targets.keys(), metadata, *undo);
    return undo;
}

/// Adds a line for each partition, largest first, and sums up what is copied.
Result<Traffic> describeMoves(const MovePartitions& move, const Placement& placement, const Placement::Sizes& sizes,
                              const client::OngoingMoves& moving, Plan& plan) {
    Traffic traffic;
    auto largestFirst = move.targets.keys();
    std::ranges::stable_sort(largestFirst, std::greater(), [&sizes](const auto& each) { return sizes.value(each); });
    for (const auto& partition : std::as_const(largestFirst)) {
        const auto replicas = move.targets.value(partition);
        const QString name = client::partitionName(partition);
        const auto& now = placement.original(partition);
        if (move.goal != Goal::Given && moving.contains(partition))
            return fail(ErrorCode::Refused, plan.title,
                        Text::tr("%1 is already moving; wait for it, or cancel its move").arg(name));
        if (moving.contains(partition))
            plan.warnings.append(Text::tr("%1 is already moving, and this replaces its move.").arg(name));
        if (now.leader < 0)
            return fail(ErrorCode::Refused, plan.title,
                        Text::tr("%1 has no leader to copy from; start one of its brokers first").arg(name));
        if (std::ranges::all_of(replicas,
                                [&now](int id) { return now.replicas.contains(id) && !now.inSync.contains(id); }))
            plan.warnings.append(
                Text::tr("%1 keeps no replica that is in sync, so its move waits until one catches up.").arg(name));
        qint64 bytes = 0;
        for (const int id : replicas)
            if (!now.replicas.contains(id) && !now.inSync.contains(id)) {
                traffic.copies.insert(partition,
                                      {moving.contains(partition) ? moving[partition].from : now.replicas, replicas});
                traffic.in[id] += sizes.value(partition);
                traffic.out[now.leader] += sizes.value(partition);
                bytes += sizes.value(partition);
            }
        traffic.total += bytes;
        traffic.known = traffic.known && sizes.contains(partition);
        plan.lines.append(
            {name, brokerList(now.replicas), brokerList(replicas), bytes > 0 ? format::bytes(bytes) : QString()});
    }
    return traffic;
}

} // namespace

Result<Plan> MovePartitions::plan(Context& context) const {
    Plan plan;
    nameMove(*this, plan);
    auto* cluster = TRY(maintenanceOf(context));
    const auto layout = TRY(layoutOf(context));
    TRY(requireTopics(layout.metadata, topics, plan.title));
    const bool coversAll = goal != Goal::Given && topics.isEmpty();
    if (coversAll)
        TRY(requireAllReplicasVisible(context, plan.title, goal == Goal::OffBroker ? value : -1));
    const auto sizes = partitionSizes(layout.directories);
    Placement placement(layout.metadata, sizes, layout.moves);
    const auto loads = placement.loads();
    if (goal == Goal::OffBroker && !loads.contains(value))
        return fail(ErrorCode::NotFound, plan.title, Text::tr("no such broker is up or holds a replica"));
    if (const auto placed = pursue(*this, placement); !placed)
        return fail(placed.error().code, plan.title, placed.error().why);
    MovePartitions decided = *this;
    decided.targets = placement.changes();
    if (decided.targets.isEmpty())
        return nothingMoves(*this, layout, plan.title);
    nameMove(decided, plan);

    const auto traffic = TRY(describeMoves(decided, placement, sizes, layout.moves, plan));
    plan.consequences.append(Text::tr("Reassigns %1. Old replicas are deleted once the new ones are in sync.")
                                 .arg(changes::partitionCount(decided.targets.size())));
    QString throttleOption;
    if (traffic.copies.isEmpty()) {
        plan.consequences.append(Text::tr("No data is copied."));
    } else {
        const auto rates = TRY(planThrottle(decided, traffic, layout.moves, context, plan));
        describeTraffic(traffic, rates, layout.directories, plan);
        // Kafka's tool sets one rate on all brokers, so it gets the lowest and lifts nobody's throttle.
        qint64 lowest = decided.throttle;
        for (const auto& each : rates)
            lowest = each.after.isEmpty() ? lowest : std::min(lowest, each.after.toLongLong());
        if (decided.throttle > 0) {
            throttleOption = u"--throttle %1 "_s.arg(lowest);
            plan.consequences.append(cleanupSentence(context));
        }
    }
    describeBalance(loads, placement, traffic.known, plan);
    warnOfRisks(decided.targets, placement, *cluster, plan);
    warnOfBlockedWrites(decided.targets, placement, *cluster, plan);
    assumeTopicsOf(decided.targets.keys(), layout.metadata, plan);
    if (coversAll && goal == Goal::OffBroker && !layout.hidden.contains(value))
        plan.warnings.append(Text::tr("Broker %1 does not report its log directories. If it holds the only replica of "
                                      "a topic that this login cannot see, that replica stays.")
                                 .arg(value));
    if (coversAll && goal == Goal::OffBroker)
        plan.assumptions.append({u"replicas-left:%1"_s.arg(value), QString::number(placement.loads()[value].replicas),
                                 Text::tr("Broker %1 has no other replicas.").arg(value),
                                 Text::tr("broker %1 has received more replicas").arg(value)});

    MovePartitions back{.throttle = decided.throttle};
    for (const auto& partition : decided.targets.keys())
        back.targets.insert(partition, placement.original(partition).replicas);
    plan.doneText = Text::tr("Started %Ln move(s)", nullptr, static_cast<int>(decided.targets.size()));
    plan.headline =
        Text::tr("The replicas of %Ln partition(s) will move.", nullptr, static_cast<int>(decided.targets.size()));
    plan.result = {.page = u"brokers"_s, .text = Text::tr("Open brokers")};
    plan.command = context.kafkaCommand("kafka-reassign-partitions.sh", u"--execute --additional "_s + throttleOption +
                                                                            reassignmentOption(decided.targets));
    plan.safety = Safety::Disruptive;
    plan.hasSteps = !throttleOption.isEmpty() || decided.targets.size() > 1;
    plan.undo = back;
    plan.undoText = Text::tr("Undo moves the partitions back.");
    plan.settledUndo = undoAfterArrival(decided.targets, layout.metadata);
    plan.expectation = moveExpectation(back.targets);
    plan.change = decided;
    return plan;
}

} // namespace models::maintenance
