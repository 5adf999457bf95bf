#include "models/maintenance/cancel_moves.h"

#include "models/changes/cluster_reads.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/move_partitions.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/placement.h"
#include "models/maintenance/text.h"
#include "models/maintenance/throttles.h"
#include "models/wire/maintenance_client.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

/// The lowest rate to which these brokers are throttled, or 0 if none is known.
qint64 lowestThrottle(Context& context, const QList<client::Node>& brokers) {
    qint64 lowest = 0;
    const auto throttles = brokerThrottles(context, brokers).value_or(BrokerThrottles());
    for (const auto& settings : throttles.set)
        for (const auto& value : settings)
            if (const qint64 rate = value.toLongLong(); rate > 0 && (lowest == 0 || rate < lowest))
                lowest = rate;
    return lowest;
}

} // namespace

ChangeType CancelMoves::type() {
    return {{{u"CancelMoves"_s, Text::tr("Cancel moves")}}, {.kafka = true}};
}

Result<CancelMoves> CancelMoves::fromJson(const QJsonObject& json) {
    return CancelMoves{partitionsFromJson(json[u"partitions"])};
}

QJsonObject CancelMoves::toJson() const {
    return {{u"kind"_s, u"CancelMoves"_s}, {u"partitions"_s, partitionsToJson(partitions)}};
}

QList<QStringList> CancelMoves::commands() const {
    return {QStringList{u"partition"_s, u"cancel"_s} + partitionNames(partitions)};
}

Result<Plan> CancelMoves::plan(Context& context) const {
    auto* cluster = TRY(maintenanceOf(context));
    const auto moves = TRY(cluster->moves());
    const auto metadata = TRY(changes::metadataOf(context));
    const CancelMoves decided{partitions.isEmpty() ? moves.keys() : partitions};
    Plan plan;
    client::Assignment targets;
    client::OngoingMoves cancelled;
    QStringList facts{u"cancel"_s};
    for (const auto& partition : decided.partitions) {
        // Moves finish while the plan is on screen. That must not keep the others from being cancelled.
        facts.append(client::partitionName(partition));
        if (!moves.contains(partition))
            continue;
        targets.insert(partition, moves[partition].to);
        cancelled.insert(partition, moves[partition]);
        plan.lines.append({facts.last(), Text::tr("moving to %1").arg(brokerList(moves[partition].to)),
                           brokerList(moves[partition].from)});
    }
    if (targets.isEmpty())
        return fail(ErrorCode::NotFound, Text::tr("Cancel moves"),
                    partitions.isEmpty() ? Text::tr("no partition is moving between brokers")
                                         : Text::tr("the moves have already finished, or never started"));
    plan.target = changes::partitionCount(targets.size());
    plan.title = Text::tr("Stop moving %1").arg(plan.target);
    plan.action = Text::tr("Stop moving");
    plan.doneText = Text::tr("Cancelled %Ln move(s)", nullptr, static_cast<int>(targets.size()));
    plan.headline = Text::tr("%Ln partition(s) will stop moving.", nullptr, static_cast<int>(targets.size()));
    plan.consequences.append(Text::tr(
        "They stay on their old brokers, and what was copied so far is deleted. Their preferred leaders may change."));
    assumeTopicsOf(targets.keys(), metadata, plan);
    plan.command = context.kafkaCommand("kafka-reassign-partitions.sh",
                                        u"--cancel --preserve-throttles "_s + reassignmentOption(targets));
    plan.safety = Safety::Disruptive;
    plan.undo = MovePartitions{.throttle = lowestThrottle(context, brokersOf(cancelled, metadata)), .targets = targets};
    plan.undoText = Text::tr("Undo starts the moves again.");
    plan.expectation = fingerprint(facts);
    plan.change = decided;
    return plan;
}

Result<QString> CancelMoves::apply(const client::ApprovedPlan& approved, Context& context) const {
    client::Assignment targets;
    for (const auto& partition : partitions)
        targets.insert(partition, {});
    auto* cluster = TRY(maintenanceOf(context));
    TRY(cluster->reassign(approved, targets));
    return QString();
}

Result<Verified> CancelMoves::verify(const Plan& /*plan*/, Context& context) const {
    auto* cluster = TRY(maintenanceOf(context));
    const auto moves = TRY(cluster->moves());
    const auto left = std::ranges::count_if(partitions, [&moves](const auto& each) { return moves.contains(each); });
    return Verified{left == 0 ? QString() : Text::tr("%1 still moving").arg(changes::partitionCount(left)), left == 0};
}

void declareCancelMoves(Registry& registry) {
    registry.addChange<CancelMoves>();
    registry.add({.id = u"partition cancel"_s,
                  .title = Text::tr("Cancel moves between brokers"),
                  .description = Text::tr("To cancel a move between log directories, move the replica to where it is."),
                  .parameters = {{.name = u"partition"_s,
                                  .help = Text::tr("Partitions such as orders-3. The default is all that are moving."),
                                  .positional = true,
                                  .repeated = true}},
                  .examples = {QStringList(), {u"orders-0"_s}},
                  .change = [](const Arguments& arguments, Context&) -> Result<Change> {
                      return CancelMoves{TRY(parsePartitions(arguments.texts(u"partition"_s)))};
                  }});
}

} // namespace models::maintenance
