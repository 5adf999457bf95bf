#include "models/maintenance/check_stop.h"

#include "models/changes/cluster_reads.h"
#include "models/maintenance/cells.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/placement.h"
#include "models/maintenance/text.h"
#include "models/operations/operation.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"
#include "models/wire/shared_connections.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

constexpr std::chrono::seconds kStopPlanPatience{3};
/// Brokers answer ConsumerGroupHeartbeat since Kafka 3.7, which is also the first release to cap min.insync.replicas.
constexpr int kRequestSinceCapping = 68;

Result<QHash<QString, ReplicationRules>> readReplicationRules(wire::MaintenanceClient& cluster,
                                                              const client::ClusterMetadata& metadata) {
    const QString minInSync = u"min.insync.replicas"_s, unclean = u"unclean.leader.election.enable"_s;
    QStringList names;
    for (const auto& topic : metadata.topics)
        names.append(topic.name);
    const auto configs = TRY(cluster.topicConfigs(names, {minInSync, unclean}));
    QHash<QString, ReplicationRules> rules;
    for (const auto& [topic, entries] : configs.asKeyValueRange()) {
        QHash<QString, QString> values;
        for (const auto& entry : entries.value_or(QList<client::ConfigEntry>()))
            values.insert(entry.name, entry.value.value_or(QString()));
        if (const int least = values.value(minInSync).toInt(); least > 0)
            rules.insert(topic, {least, values.value(unclean).compare(u"true", Qt::CaseInsensitive) == 0});
    }
    return rules;
}

/// Only a partition that has fewer in-sync replicas than min.insync.replicas has eligible leader replicas.
QStringList topicsUnderMinInSync(const StopFacts& facts) {
    QStringList names;
    for (const auto& topic : facts.metadata.topics) {
        const auto isShort = [least = facts.rules.value(topic.name).minInSync](const client::PartitionState& each) {
            return each.inSync.size() < std::min<qsizetype>(least, each.replicas.size());
        };
        if (std::ranges::any_of(topic.partitions, isShort))
            names.append(topic.name);
    }
    return names;
}

/// A broker that has just failed is still listed and in sync, so each listed broker is asked whether it answers.
Result<StopFacts> readStopFacts(wire::AdminClient& admin, const client::ClusterMetadata& metadata) {
    auto& cluster = admin.maintenance();
    StopFacts facts{.metadata = metadata};
    auto quorum = wire::sideBySide([&cluster] { return cluster.quorum(); });
    const auto answers = cluster.features(metadata.brokers);
    facts.metadata.brokers.removeIf([&answers](const client::Node& broker) {
        const auto answer = answers.value(broker.id);
        return !answer && isSilence(answer.error());
    });
    facts.rules = TRY(readReplicationRules(cluster, metadata));
    facts.capsMinInSync = TRY(admin.requests()).contains(kRequestSinceCapping);
    // If the request fails, a partition that would only be blocked is taken to go offline.
    if (const auto eligible = cluster.eligibleReplicas(topicsUnderMinInSync(facts)))
        facts.eligible = *eligible;
    facts.quorum = quorum.get();
    return facts;
}

/// The brokers that the cluster lists, that hold replicas, or that are registered.
QSet<int> knownBrokers(const client::ClusterMetadata& metadata, const QList<client::Node>& registered) {
    QSet<int> ids;
    for (const auto& broker : metadata.brokers + registered)
        ids.insert(broker.id);
    for (const auto& topic : metadata.topics)
        for (const auto& partition : topic.partitions)
            for (const int id : partition.replicas)
                ids.insert(id);
    return ids;
}

Result<QList<int>> brokersInRack(const QList<client::Node>& brokers, const QString& rack) {
    QList<int> ids;
    QStringList racks;
    for (const auto& broker : brokers) {
        if (broker.rack.isEmpty())
            continue;
        racks.append(broker.rack);
        if (broker.rack == rack)
            ids.append(broker.id);
    }
    if (!ids.isEmpty())
        return ids;
    racks.sort();
    racks.removeDuplicates();
    return fail(ErrorCode::NotFound, Text::tr("rack %1").arg(rack),
                racks.isEmpty() ? Text::tr("the brokers have no racks")
                                : Text::tr("there is no such rack; choose one of %1").arg(racks.join(u", ")));
}

/// The nodes that the arguments name, in order.
Result<QList<int>> nodesToStop(const Arguments& arguments, const QList<client::Node>& brokers, const QSet<int>& known) {
    QList<int> nodes = arguments.integers(u"broker"_s);
    for (const int id : std::as_const(nodes))
        if (!known.contains(id))
            return fail(ErrorCode::NotFound, Text::tr("broker %1").arg(id), Text::tr("there is no such broker"));
    for (const auto& rack : arguments.texts(u"rack"_s))
        nodes += TRY(brokersInRack(brokers, rack));
    std::ranges::sort(nodes);
    nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
    return nodes;
}

/// Kafka does not say in which rack a controller stands that is not a broker too.
void doubtRacksOfControllers(const QSet<int>& brokers, const QList<int>& stopping, QuorumFate& quorum) {
    QList<int> separate = quorum.voters;
    separate.removeIf([&brokers](int id) { return brokers.contains(id); });
    if (quorum.state != QuorumFate::State::Kept || separate.isEmpty() ||
        std::ranges::find_first_of(separate, stopping) != separate.end())
        return;
    quorum.state = QuorumFate::State::Unknown;
    quorum.reason = Text::tr("the racks of the controllers %1 are not known; add the IDs of those that would stop")
                        .arg(brokerList(separate));
}

PlainCell quorumFateCell(QuorumFate::State state) {
    switch (state) {
    case QuorumFate::State::Kept:
        return codeCell("kept", Text::tr("kept"));
    case QuorumFate::State::Lost:
        return codeCell("lost", Text::tr("lost"), CellState::Error);
    case QuorumFate::State::Absent:
        return codeCell("not-visible", Text::tr("not visible"), CellState::Quiet);
    case QuorumFate::State::Unknown:
        break;
    }
    return codeCell("unknown", Text::tr("unknown"), CellState::Warning);
}

Section stopSummarySection(const QList<int>& nodes, const QuorumFate& quorum) {
    const auto voters = [&quorum](const QList<int>& ids) {
        return quorum.voters.isEmpty() ? nullCell() : listCell(ids);
    };
    const PlainTable table{
        {{u"brokers"_s, Text::tr("Brokers")},
         {u"quorum"_s, Text::tr("Quorum")},
         {u"voters"_s, Text::tr("Voters")},
         {u"votersLeft"_s, Text::tr("Voters left")}},
        {{u"stop"_s, {listCell(nodes), quorumFateCell(quorum.state), voters(quorum.voters), voters(quorum.left)}}}};
    return {u"stop"_s, Text::tr("Stopping"), table, {}, true};
}

Section failingSection(const QString& id, const QString& title, const QList<FailingPartition>& partitions,
                       const Certainty& certainty) {
    PlainTable table{{{u"topic"_s, Text::tr("Topic")},
                      {u"partition"_s, Text::tr("Partition"), true},
                      {u"replicas"_s, Text::tr("Replicas")},
                      {u"inSync"_s, Text::tr("In sync")},
                      {u"minInSync"_s, Text::tr("Min ISR"), true},
                      {u"already"_s, Text::tr("Already")}}};
    for (const auto& [topic, state, needed, isAlready] : partitions)
        table.rows.append({client::partitionName({topic, state.partition}),
                           {{topic},
                            idCell(state.partition),
                            listCell(state.replicas),
                            listCell(state.inSync),
                            countCell(needed),
                            flagCell(isAlready)}});
    return {id, title, table, certainty, false, certainty.isExact() ? Text::tr("None.") : Text::tr("None was found.")};
}

Answer stopAnswer(const QList<int>& nodes, const StopForecast& forecast) {
    Answer answer{{stopSummarySection(nodes, forecast.quorum),
                   failingSection(u"offline"_s, Text::tr("Offline"), forecast.offline, forecast.certainty),
                   failingSection(u"blocked"_s, Text::tr("Blocked"), forecast.blocked, forecast.certainty),
                   failingSection(u"unclean"_s, Text::tr("Unclean elections"), forecast.unclean, forecast.certainty)},
                  failureSentences(forecast),
                  forecast.isSafe()};
    if (forecast.quorum.state == QuorumFate::State::Unknown)
        answer.notes.append(Text::tr("The quorum could not be checked because %1.").arg(forecast.quorum.reason));
    if (answer.ok)
        answer.notes.append(Text::tr("Every partition would keep a leader and accept writes."));
    return answer;
}

Result<Answer> checkStop(const Arguments& arguments, Context& context) {
    if (!arguments.has(u"broker"_s) && !arguments.has(u"rack"_s))
        return fail(ErrorCode::Invalid, {}, Text::tr("Name a broker, or a rack (--rack)."));
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto metadata = TRY(changes::metadataOf(context));
    auto facts = TRY(readStopFacts(*admin, metadata));
    facts.completeness = changes::topicVisibility(context);
    const auto registered = admin->maintenance().registeredBrokers().value_or(metadata.brokers);
    const auto brokers = knownBrokers(metadata, registered);
    const auto voters = quorumWithout(facts, {}).voters;
    const auto nodes = TRY(nodesToStop(arguments, registered, brokers + QSet<int>(voters.begin(), voters.end())));
    auto forecast = forecastStop(facts, nodes);
    if (arguments.has(u"rack"_s))
        doubtRacksOfControllers(brokers, nodes, forecast.quorum);
    return stopAnswer(nodes, forecast);
}

Result<StopFacts> readStopFactsQuickly(const client::ClientConfig& config, const QList<int>& down) {
    const wire::SharedConnections::Use alone(nullptr); // Cancelling this client must not cancel others.
    wire::AdminClient admin(config);
    auto facts = wire::sideBySide([&]() -> Result<StopFacts> {
        auto metadata = TRY(admin.metadata());
        metadata.brokers.removeIf([&down](const client::Node& broker) { return down.contains(broker.id); });
        return readStopFacts(admin, metadata);
    });
    if (facts.wait_for(kStopPlanPatience) == std::future_status::ready)
        return facts.get();
    admin.cancel();
    return fail(ErrorCode::TimedOut, {}, Text::tr("the cluster does not answer"));
}

} // namespace

void describeStop(const client::ClientConfig& config, const QList<int>& brokers, const QList<int>& down, Plan& plan) {
    const auto facts = readStopFactsQuickly(config, down);
    const auto forecast = facts ? forecastStop(*facts, brokers + down) : StopForecast();
    const QStringList failures = failureSentences(forecast);
    plan.warnings += failures;
    const auto failing = forecast.offline + forecast.blocked + forecast.unclean;
    if (forecast.quorum.state == QuorumFate::State::Lost || !std::ranges::all_of(failing, &FailingPartition::isAlready))
        plan.safety = std::max(plan.safety, Safety::Disruptive);
    const QString doubt = !facts                         ? facts.error().why
                          : forecast.certainty.isExact() ? forecast.quorum.reason
                                                         : forecast.certainty.reason;
    if (!doubt.isEmpty())
        plan.warnings.append(Text::tr("Samsa could not check which partitions would fail, because %1.").arg(doubt));
    else if (failures.isEmpty())
        plan.consequences.append(Text::tr("Every partition would keep a leader and accept writes."));
}

void declareCheckStop(Registry& registry) {
    registry.add({
        .id = u"broker check-stop"_s,
        .title = Text::tr("Check what stopping brokers would break"),
        .description = Text::tr(
            "Lists the partitions that would be offline, that would be blocked for writes with acks=all, or that would "
            "lose messages in an unclean election. It changes nothing. The check fails if there are any, if the "
            "controller quorum would be lost, or if that cannot be found out."),
        .parameters = {{.name = u"broker"_s,
                        .type = Parameter::Type::Integer,
                        .help = Text::tr("The IDs of the brokers or controllers that would stop together."),
                        .positional = true,
                        .repeated = true,
                        .completion = Parameter::Names::Brokers},
                       {.name = u"rack"_s, .help = Text::tr("A rack whose brokers would all stop."), .repeated = true}},
        .examples = {{u"2"_s}, {u"--rack"_s, u"rack-1"_s}},
        .query = checkStop,
    });
}

} // namespace models::maintenance
