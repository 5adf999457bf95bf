#include "models/maintenance/elect_leaders.h"

#include "models/changes/cluster_reads.h"
#include "models/changes/name_patterns.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/move_partitions.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/placement.h"
#include "models/maintenance/text.h"
#include "models/operations/operation.h"
#include "models/operations/shell_text.h"
#include "models/wire/maintenance_client.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

/// Returns the broker that the election would choose, or -1 if it would change nothing.
int electedFor(const client::PartitionState& state, bool unclean, const client::ClusterMetadata& metadata) {
    if (!unclean) {
        const int preferred = state.replicas.value(0, -1);
        const bool possible = state.inSync.contains(preferred) && isListed(metadata, preferred);
        return preferred != state.leader && possible ? preferred : -1;
    }
    for (const int id : state.replicas)
        if (state.leader < 0 && isListed(metadata, id))
            return id;
    return -1;
}

/// With other brokers than the partition has now, a new order would start a move or cancel one.
Result<void> requireReorderable(const client::TopicPartition& partition, const client::PartitionState& state,
                                const QList<int>& order, const QString& title) {
    const QString name = client::partitionName(partition);
    if (order.isEmpty() || !std::ranges::is_permutation(order, state.replicas))
        return fail(ErrorCode::Refused, title, Text::tr("the replicas of %1 have moved").arg(name));
    if (state.inSync.size() < state.replicas.size())
        return fail(ErrorCode::Refused, title, Text::tr("a replica of %1 is out of sync").arg(name));
    return {};
}

/// Adds what the new orders mean, and their undo. `earlier` has the orders that they replace.
void describeOrders(const ElectLeaders& change, const client::Assignment& earlier, bool restoresLeaders,
                    Context& context, Plan& plan) {
    plan.title = plan.action = Text::tr("Change leaders");
    plan.doneText = Text::tr("Changed leaders");
    plan.headline = Text::tr("Other replicas will lead %1.").arg(plan.target);
    plan.consequences.append(Text::tr("The new leaders become the preferred replicas, so they lead again after a "
                                      "restart."));
    plan.command.prepend(context.kafkaCommand("kafka-reassign-partitions.sh",
                                              u"--execute --additional "_s + reassignmentOption(change.orders)) +
                         u'\n');
    plan.hasSteps = true;
    plan.undo = ElectLeaders{false, earlier.keys(), earlier};
    plan.undoIsPartial = !restoresLeaders;
    plan.undoText = restoresLeaders ? Text::tr("Undo restores the earlier leaders.")
                                    : Text::tr("Undo restores the earlier preferred replicas, and they will lead.");
}

Result<Change> electionFromArguments(const Arguments& arguments, Context& context) {
    ElectLeaders change{arguments.flag(u"unclean"_s), TRY(parsePartitions(arguments.texts(u"partition"_s)))};
    const QStringList topics = TRY(changes::topicsNamed(context, arguments.texts(u"topic"_s)));
    const auto metadata = TRY(changes::metadataOf(context));
    TRY(requireTopics(metadata, topics, Text::tr("Elect leaders")));
    for (const auto& topic : metadata.topics)
        if (topics.contains(topic.name))
            for (const auto& each : topic.partitions)
                change.partitions.append({topic.name, each.partition});
    return change;
}

} // namespace

ChangeType ElectLeaders::type() {
    return {{{u"ElectLeaders"_s, Text::tr("Elect leaders")}}, {.kafka = true}};
}

Result<ElectLeaders> ElectLeaders::fromJson(const QJsonObject& json) {
    return ElectLeaders{json[u"unclean"].toBool(), partitionsFromJson(json[u"partitions"]),
                        TRY(MovePartitions::fromJson(json[u"reorder"].toObject())).targets};
}

QJsonObject ElectLeaders::toJson() const {
    QJsonObject json{
        {u"kind"_s, u"ElectLeaders"_s}, {u"unclean"_s, unclean}, {u"partitions"_s, partitionsToJson(partitions)}};
    if (!orders.isEmpty())
        json.insert(u"reorder"_s, MovePartitions{.targets = orders}.toJson());
    return json;
}

QList<QStringList> ElectLeaders::commands() const {
    QStringList words = QStringList{u"partition"_s, u"elect"_s} + partitionNames(partitions);
    if (unclean)
        words.append(u"--unclean"_s);
    if (orders.isEmpty())
        return {words};
    return MovePartitions{.throttle = kUsualThrottle, .targets = orders}.commands() << words;
}

Result<Plan> ElectLeaders::plan(Context& context) const {
    const auto metadata = TRY(changes::metadataOf(context));
    const auto states = changes::partitionStates(metadata);
    Plan plan;
    plan.title = plan.action = unclean ? Text::tr("Elect unclean leaders") : Text::tr("Elect preferred leaders");
    ElectLeaders decided{unclean};
    QJsonArray list;
    QStringList facts{u"elect"_s};
    QSet<client::TopicPartition> seen;
    client::Assignment earlier;
    bool restoresLeaders = true;
    for (const auto& partition : partitions.isEmpty() ? states.keys() : partitions) {
        const QString name = client::partitionName(partition);
        if (!states.contains(partition))
            return fail(ErrorCode::NotFound, plan.title, Text::tr("there is no partition %1").arg(name));
        const auto state = states.value(partition);
        const auto order = orders.value(partition, state.replicas);
        const bool reorders = order != state.replicas;
        const int elected = reorders ? order.value(0) : electedFor(state, unclean, metadata);
        if (elected < 0 || seen.contains(partition))
            continue;
        seen.insert(partition);
        if (reorders) {
            TRY(requireReorderable(partition, state, order, plan.title));
            decided.orders.insert(partition, order);
            earlier.insert(partition, state.replicas);
            facts.append(brokerList(state.replicas));
        }
        restoresLeaders = restoresLeaders && reorders && state.leader == state.replicas.first();
        decided.partitions.append(partition);
        list.append(QJsonObject{{u"topic"_s, partition.topic}, {u"partition"_s, partition.partition}});
        facts.append(name + u'@' + QString::number(elected));
        plan.lines.append({name, state.leader < 0 ? Text::tr("no leader") : Text::tr("broker %1").arg(state.leader),
                           Text::tr("broker %1").arg(elected)});
    }
    if (list.isEmpty()) // Brokers without a quorum serve old metadata, and then this request fails.
        if (const auto moves = TRY(maintenanceOf(context))->moves(); !moves && isSilence(moves.error()))
            return fail(moves.error().code, plan.title,
                        Text::tr("the controller does not answer, so it is unknown which brokers lead"));
    if (list.isEmpty())
        return fail(unclean ? ErrorCode::Invalid : ErrorCode::NothingToDo, plan.title,
                    unclean ? Text::tr("no offline partition has a replica on a broker that is up")
                            : Text::tr("every preferred replica that is in sync is already the leader"));
    plan.target = changes::partitionCount(list.size());
    plan.doneText = unclean ? Text::tr("Elected unclean leaders") : Text::tr("Elected preferred leaders");
    plan.headline = (unclean ? Text::tr("Replicas that are out of sync will lead %1, and messages may be lost.")
                             : Text::tr("The preferred replicas will lead %1."))
                        .arg(plan.target);
    if (unclean)
        plan.losses.append(Text::tr("The new leaders are out of sync. Messages they lack will be permanently lost, "
                                    "even acknowledged ones. If you can, start the brokers that are down instead."));
    else
        plan.consequences.append(
            Text::tr("Changes the leader of %1. Clients switch over by themselves, and no data is copied.")
                .arg(plan.target));
    if (partitions.isEmpty())
        warnOfHiddenTopics(context, plan);
    assumeTopicsOf(decided.partitions, metadata, plan);
    // This tool had its own name for the option until Kafka 4.2, and still accepts it.
    plan.command = context
                       .kafkaCommand("kafka-leader-election.sh",
                                     u"--election-type %1 --path-to-json-file %2"_s.arg(
                                         unclean ? u"unclean"_s : u"preferred"_s, partitionsFile(list)))
                       .replace(u" --command-config "_s, u" --admin.config "_s);
    plan.safety = unclean ? Safety::Destructive : Safety::Safe;
    plan.undoText = Text::tr("Cannot be undone.");
    if (!earlier.isEmpty())
        describeOrders(decided, earlier, restoresLeaders, context, plan);
    plan.expectation = fingerprint(facts);
    plan.change = decided;
    return plan;
}

Result<QString> ElectLeaders::apply(const client::ApprovedPlan& approved, Context& context) const {
    auto* cluster = TRY(maintenanceOf(context));
    if (!orders.isEmpty())
        TRY(cluster->reassign(approved, orders));
    TRY(cluster->electLeaders(approved, partitions, unclean));
    return QString();
}

Result<Verified> ElectLeaders::verify(const Plan& /*plan*/, Context& context) const {
    const auto states = changes::partitionStates(TRY(changes::metadataOf(context)));
    const auto led = std::ranges::count_if(partitions, [&](const auto& each) {
        const auto state = states.value(each);
        return state.leader >= 0 && (unclean || state.leader == orders.value(each, state.replicas).value(0));
    });
    return Verified{Text::tr("%n new leader(s)", nullptr, static_cast<int>(led)), led == partitions.size()};
}

void declareElectLeaders(Registry& registry) {
    registry.addChange<ElectLeaders>();
    registry.add(
        {.id = u"partition elect"_s,
         .title = Text::tr("Elect partition leaders"),
         .description = Text::tr("It returns leadership to the first replica of each partition."),
         .parameters = {{.name = u"partition"_s,
                         .help = Text::tr("Partitions such as orders-3. The default is all that need an election."),
                         .positional = true,
                         .repeated = true},
                        {.name = u"topic"_s,
                         .help = Text::tr("Include the partitions of this topic."),
                         .repeated = true,
                         .completion = Parameter::Names::Topics},
                        {.name = u"unclean"_s,
                         .type = Parameter::Type::Flag,
                         .help =
                             Text::tr("Give offline partitions a leader that is out of sync. Messages may be lost.")}},
         .examples = {QStringList(), {u"--topic"_s, u"orders"_s}, {u"orders-0"_s, u"--unclean"_s}},
         .change = electionFromArguments});
}

} // namespace models::maintenance
