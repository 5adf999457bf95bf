// Changes the throttle of the running moves, removes Samsa's own throttle, or removes every throttle.
#include "models/maintenance/throttle_moves.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/move_partitions.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/quotas.h"
#include "models/maintenance/text.h"
#include "models/maintenance/throttle_notes.h"
#include "models/maintenance/throttles.h"
#include "models/operations/shell_text.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

using ConfigChanges = QMap<QString, QList<client::ConfigChange>>;

QString throttleCannotBeUndone() {
    return Text::tr("Cannot be undone, but you can set a throttle whenever partitions are moving.");
}

QString configsCommand(const Context& context, bool ofBroker, const QString& name, const QString& option) {
    return context.kafkaCommand(
        "kafka-configs.sh", u"--alter --entity-type %1 --entity-name %2 %3"_s.arg(ofBroker ? u"brokers"_s : u"topics"_s,
                                                                                  shellQuoted(name), option));
}

std::optional<QString> firstRate(const QMap<QString, QString>& settings) {
    return settings.isEmpty() ? std::nullopt : std::optional(settings.first());
}

ConfigChanges resetsOf(const Throttles& throttles) {
    ConfigChanges changes;
    for (const auto& [resource, settings] : throttles.asKeyValueRange())
        for (const auto& name : settings.keys())
            changes[resource].append({client::ConfigChange::Op::Reset, name, {}});
    return changes;
}

Result<Throttles> throttlesOfAllTopics(Context& context) {
    const auto metadata = TRY(changes::metadataOf(context));
    QStringList names;
    for (const auto& topic : metadata.topics)
        names.append(topic.name);
    return topicThrottles(context, names);
}

/// A command in another process may have set a throttle for a move that it has not started yet. The notes are read
/// before the moves, because they are released only after the move has started.
Result<void> requireNoMoves(Context& context, const QString& what) {
    if (TRY(throttleNotesOf(context)).held)
        return fail(ErrorCode::Refused, what, Text::tr("a move is just being started; wait for it to end"));
    // Any move counts, because one that somebody else started may rely on the same rates.
    auto* cluster = TRY(maintenanceOf(context));
    const auto moves = TRY(cluster->moves());
    if (!moves.isEmpty())
        return fail(ErrorCode::Refused, what,
                    Text::tr("%1 still moving; wait for the end (samsa partition moves --wait)")
                        .arg(changes::partitionCount(moves.size())));
    return {};
}

Result<Plan> planRemovalOfOwn(const ThrottleMoves& change, Context& context) {
    Plan plan;
    plan.title = Text::tr("Remove Samsa's throttle");
    plan.action = Text::tr("Remove throttle");
    plan.doneText = Text::tr("Removed Samsa's throttle");
    plan.headline = Text::tr("The throttle that Samsa set will be removed.");
    TRY(requireNoMoves(context, plan.title));
    const auto leftover = TRY(leftoverOf(context, change.own));
    if (leftover.present.isEmpty())
        return fail(ErrorCode::NothingToDo, plan.title, Text::tr("no throttle of Samsa's is set"));
    QStringList commands;
    for (const bool ofBrokers : {true, false})
        for (const auto& [name, changes] : (ofBrokers ? leftover.brokers : leftover.topics).asKeyValueRange())
            for (const auto& each : changes) {
                plan.lines.append({u"%1, %2"_s.arg(ofBrokers ? Text::tr("broker %1").arg(name) : name, each.name),
                                   Text::tr("throttled"), each.value});
                commands.append(
                    configsCommand(context, ofBrokers, name,
                                   each.op == client::ConfigChange::Op::Reset
                                       ? u"--delete-config "_s + each.name
                                       : u"--add-config "_s + shellQuoted(u"%1=[%2]"_s.arg(each.name, each.value))));
            }
    plan.consequences.append(
        Text::tr("Only what Samsa set is removed. Other throttles stay, and rates that Samsa replaced are restored."));
    if (leftover.checked.size() < change.own.size())
        plan.warnings.append(Text::tr("Brokers that are down keep their throttle until it is removed again."));
    plan.command = commands.join(u'\n');
    plan.target = Text::tr("throttle, after the moves ended");
    plan.undoText = throttleCannotBeUndone();
    plan.expectation = fingerprint(commands);
    return plan;
}

Result<void> describeRemovalOfAll(const Throttles& brokers, const Throttles& topics, Context& context, Plan& plan) {
    plan.title = Text::tr("Remove all throttles");
    plan.action = Text::tr("Remove throttle");
    plan.doneText = Text::tr("Removed the throttle");
    plan.headline = Text::tr("Every throttle on replication will be removed.");
    QStringList commands;
    for (const bool ofBrokers : {true, false})
        for (const auto& [name, settings] : (ofBrokers ? brokers : topics).asKeyValueRange()) {
            plan.lines.append(ofBrokers ? PlanLine{Text::tr("broker %1").arg(name), rateText(firstRate(settings)), {}}
                                        : PlanLine{name, Text::tr("throttled replicas"), {}});
            commands.append(
                configsCommand(context, ofBrokers, name, u"--delete-config "_s + settings.keys().join(u',')));
        }
    if (commands.isEmpty())
        return fail(ErrorCode::NothingToDo, plan.title, Text::tr("no throttle is set"));
    plan.command = commands.join(u'\n');
    plan.consequences.append(
        Text::tr("This includes throttles that other tools set. Replicas catch up at full speed."));
    warnOfHiddenTopics(context, plan);
    return {};
}

Result<void> describeNewRate(qint64 rate, const client::OngoingMoves& moves, const Throttles& brokers, Context& context,
                             Plan& plan) {
    const QString after = format::byteRate(static_cast<double>(rate));
    plan.title = plan.action = Text::tr("Set throttle");
    plan.doneText = Text::tr("Set the throttle to %1").arg(after);
    plan.headline = Text::tr("Each broker will copy moving partitions at up to %1.").arg(after);
    if (moves.isEmpty())
        return fail(ErrorCode::NotFound, plan.title, Text::tr("no partition is moving between brokers"));
    auto* cluster = TRY(maintenanceOf(context));
    const auto involved = brokersOf(moves, TRY(changes::metadataOf(context)));
    if (const auto refusal = involved.isEmpty() ? std::nullopt : cluster->whyNotConfigurable(involved.first().id))
        return fail(ErrorCode::Unsupported, plan.title,
                    Text::tr("this cluster does not accept a throttle (%1)").arg(*refusal));
    for (const auto& node : involved)
        plan.lines.append(
            {Text::tr("broker %1").arg(node.id), rateText(firstRate(brokers.value(QString::number(node.id)))), after});
    client::Assignment targets;
    for (const auto& [partition, move] : moves.asKeyValueRange())
        targets.insert(partition, move.to);
    plan.command =
        context.kafkaCommand("kafka-reassign-partitions.sh",
                             u"--execute --additional --throttle %1 "_s.arg(rate) + reassignmentOption(targets));
    plan.consequences = {Text::tr("The rate applies to all running moves, whoever started them: %1.")
                             .arg(changes::someOf(partitionNames(moves.keys()))),
                         Text::tr("A move cannot finish while its partitions grow faster than the throttle."),
                         cleanupSentence(context)};
    return {};
}

Result<Change> throttleFromArguments(const Arguments& arguments, Context& context) {
    const bool own = arguments.flag(u"remove"_s), all = arguments.flag(u"remove-all"_s);
    if (QList{arguments.has(u"rate"_s), own, all}.count(true) != 1)
        return fail(ErrorCode::Invalid, {}, Text::tr("Give one of a rate, --remove and --remove-all."));
    if (!own)
        return ThrottleMoves{all ? 0 : TRY(parseByteRate(arguments.text(u"rate"_s)))};
    const auto notes = TRY(throttleNotesOf(context));
    if (notes.own.isEmpty())
        return fail(ErrorCode::NothingToDo, Text::tr("Remove Samsa's throttle"),
                    Text::tr("no throttle of Samsa's is set"));
    return ThrottleMoves{0, notes.own};
}

} // namespace

ChangeType ThrottleMoves::type() {
    return {{{u"ThrottleMoves"_s, Text::tr("Change throttle")}}, {.kafka = true}, true};
}

Result<ThrottleMoves> ThrottleMoves::fromJson(const QJsonObject& json) {
    ThrottleMoves change{json[u"throttle"].toString().toLongLong()};
    for (const QJsonValue each : json[u"own"].toArray())
        change.own.append(
            {{each[0].toBool() ? client::ResourceKind::Topic : client::ResourceKind::Broker, each[1].toString()},
             each[2].toString(),
             each[3].toString(),
             each[4].toString()});
    return change;
}

QJsonObject ThrottleMoves::toJson() const {
    QJsonObject json{{u"kind"_s, u"ThrottleMoves"_s}, {u"throttle"_s, QString::number(bytesPerSecond)}};
    QJsonArray settings;
    for (const auto& each : own)
        settings.append(QJsonArray{each.resource.kind == client::ResourceKind::Topic, each.resource.name, each.name,
                                   each.ours, each.before});
    if (!settings.isEmpty())
        json.insert(u"own"_s, settings);
    return json;
}

QList<QStringList> ThrottleMoves::commands() const {
    const QString what = bytesPerSecond > 0 ? QString::number(bytesPerSecond)
                         : own.isEmpty()    ? u"--remove-all"_s
                                            : u"--remove"_s;
    return {{u"partition"_s, u"throttle"_s, what}};
}

Result<Plan> ThrottleMoves::plan(Context& context) const {
    if (!own.isEmpty())
        return planRemovalOfOwn(*this, context);
    auto* cluster = TRY(maintenanceOf(context));
    const auto moves = TRY(cluster->moves());
    const auto metadata = TRY(changes::metadataOf(context));
    const auto brokers = TRY(brokerThrottles(context, metadata.brokers)).set;
    Plan plan;
    QStringList facts{u"throttle"_s};
    QSet<qint64> rates;
    for (const auto& [id, settings] : brokers.asKeyValueRange())
        for (const auto& value : settings) {
            facts.append(id + u'=' + value);
            rates.insert(value.toLongLong());
        }
    if (bytesPerSecond > 0) {
        TRY(describeNewRate(bytesPerSecond, moves, brokers, context, plan));
    } else {
        const auto topics = TRY(throttlesOfAllTopics(context));
        TRY(describeRemovalOfAll(brokers, topics, context, plan));
        facts += topics.keys();
        if (!moves.isEmpty())
            plan.warnings.append(Text::tr("Still moving: %1. Copying may then slow down producers and consumers.")
                                     .arg(changes::someOf(partitionNames(moves.keys()))));
    }
    if (!moves.isEmpty() && rates.size() <= 1 && !rates.contains(0)) {
        plan.undo = ThrottleMoves{rates.values().value(0)};
        plan.undoText = Text::tr("Undo restores the previous throttle while the partitions are moving.");
    } else {
        plan.undoText = throttleCannotBeUndone();
    }
    plan.target = Text::tr("throttle");
    plan.safety = Safety::Disruptive;
    plan.expectation = fingerprint(facts);
    return plan;
}

Result<QString> ThrottleMoves::apply(const client::ApprovedPlan& approved, Context& context) const {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    if (bytesPerSecond > 0) {
        const auto moves = TRY(admin->maintenance().moves());
        TRY(throttleAndStart(approved, context, {moves, bytesPerSecond, true}, [] { return Result<void>(); }));
        return QString();
    }
    auto* database = TRY(context.backend<store::Database>());
    auto removal = TRY(leftoverOf(context, own.isEmpty() ? TRY(throttleNotesOf(context)).own : own));
    if (own.isEmpty()) {
        const auto metadata = TRY(changes::metadataOf(context));
        removal.topics = resetsOf(TRY(throttlesOfAllTopics(context)));
        removal.brokers = resetsOf(TRY(brokerThrottles(context, metadata.brokers)).set);
    } else {
        TRY(requireNoMoves(context, Text::tr("Remove Samsa's throttle")));
    }
    TRY(admin->maintenance().alterTopics(approved, removal.topics));
    for (const auto& [id, changes] : std::as_const(removal.brokers).asKeyValueRange())
        TRY(admin->alterConfigs(approved, {client::ResourceKind::Broker, id}, changes));
    // If this fails, the notes are forgotten later, when the cleaner finds nothing to remove.
    forgetThrottleNotes(*database, context.cluster().key, removal.checked).waitForFinished();
    return QString();
}

Result<Verified> ThrottleMoves::verify(const Plan& /*plan*/, Context& context) const {
    if (!own.isEmpty())
        return Verified{{}, TRY(leftoverOf(context, own)).present.isEmpty()};
    const auto metadata = TRY(changes::metadataOf(context));
    const auto brokers = TRY(brokerThrottles(context, metadata.brokers)).set;
    if (bytesPerSecond <= 0)
        return Verified{{}, brokers.isEmpty()};
    auto* cluster = TRY(maintenanceOf(context));
    const auto moves = TRY(cluster->moves());
    const bool all = std::ranges::all_of(brokersOf(moves, metadata), [&](const client::Node& node) {
        const auto settings = brokers.value(QString::number(node.id));
        const QString rate = settings.value(kLeaderThrottle);
        return !settings.isEmpty() && (rate.isEmpty() || rate.toLongLong() == bytesPerSecond);
    });
    return Verified{{}, all};
}

void declareThrottleMoves(Registry& registry) {
    registry.addChange<ThrottleMoves>();
    registry.add(
        {.id = u"partition throttle"_s,
         .title = Text::tr("Change or remove the replication throttle"),
         .description = Text::tr("Kafka keeps a throttle after the moves end. Samsa's window removes Samsa's own; a "
                                 "script runs \"samsa partition moves --wait\" and then this command with --remove."),
         .parameters = {{.name = u"rate"_s,
                         .help = Text::tr("The new rate for the running moves, per broker, such as 10MB/s."),
                         .positional = true},
                        {.name = u"remove"_s,
                         .type = Parameter::Type::Flag,
                         .help = Text::tr("Remove only what Samsa set, once no partition is moving.")},
                        {.name = u"remove-all"_s,
                         .type = Parameter::Type::Flag,
                         .help = Text::tr("Remove every replication throttle, whoever set it.")}},
         .examples = {{u"10MB/s"_s}, {u"--remove"_s}, {u"--remove-all"_s}},
         .change = throttleFromArguments});
}

} // namespace models::maintenance
