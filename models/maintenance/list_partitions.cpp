// Lists partitions with their state, and says why one is not healthy.
#include "models/changes/cluster_reads.h"
#include "models/changes/name_patterns.h"
#include "models/maintenance/cells.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/placement.h"
#include "models/maintenance/queries.h"
#include "models/maintenance/text.h"
#include "models/wire/maintenance_client.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

struct Diagnosis {
    bool offline = false;
    bool underMinIsr = false;
    bool underReplicated = false;
    bool notPreferred = false;
    bool moving = false;
    bool confirmed = true; ///< False if the metadata may be out of date.
    QStringList why;
};

QString troubleOf(const BrokerReport& report, int id) {
    const auto broker = report.brokers.value(id);
    if (!broker.up)
        return Text::tr("broker %1 is down").arg(id);
    if (broker.silent)
        return Text::tr("broker %1 is not responding").arg(id);
    if (std::ranges::any_of(directoriesOf(report, id), &client::LogDirectory::offline))
        return Text::tr("broker %1 has an offline log directory").arg(id);
    return Text::tr("broker %1 is up but has fallen behind").arg(id);
}

Diagnosis diagnose(const BrokerReport& report, const client::TopicPartition& name, const client::PartitionState& state,
                   int minInSync) {
    Diagnosis found;
    found.moving = report.moving.contains(name);
    found.confirmed = report.metadataCertainty.isExact();
    const auto move = found.moving ? report.moves->value(name) : client::OngoingMove{state.replicas, {}};
    for (const int id : state.replicas) {
        const bool silent = report.brokers.value(id).silent;
        // Like Kafka's tools, this does not count a replica that a move is still copying.
        const bool missing = !state.inSync.contains(id) && move.from.contains(id);
        found.underReplicated = found.underReplicated || missing;
        found.confirmed = found.confirmed && !(silent && state.inSync.contains(id));
        if (missing || silent || state.leader < 0)
            found.why.append(troubleOf(report, id));
    }
    found.offline = state.leader < 0 || report.brokers.value(state.leader).silent;
    found.underMinIsr = state.leader >= 0 && state.inSync.size() < minInSync;
    found.notPreferred = state.leader >= 0 && state.leader != state.replicas.value(0, -1) &&
                         state.inSync.contains(state.replicas.value(0, -1));
    if (found.moving)
        found.why.append(Text::tr("it is moving to %1").arg(brokerList(move.to)));
    return found;
}

PlainCell partitionStateCell(const Diagnosis& found) {
    if (found.offline)
        return codeCell("offline", Text::tr("offline"), CellState::Error);
    if (found.underMinIsr)
        return codeCell("under-min-isr", Text::tr("under min ISR"), CellState::Error);
    if (found.underReplicated)
        return codeCell("under-replicated", Text::tr("under-replicated"), CellState::Warning);
    if (!found.confirmed)
        return codeCell("unknown", Text::tr("unknown"), CellState::Quiet);
    return found.moving ? codeCell("moving", Text::tr("moving"), CellState::Busy)
                        : codeCell("in-sync", Text::tr("in sync"), CellState::Quiet);
}

/// Topics whose setting cannot be read are missing from the result.
QHash<QString, int> minInSyncOf(wire::MaintenanceClient& cluster, const QList<client::TopicState>& topics) {
    const QString setting = u"min.insync.replicas"_s;
    QStringList names;
    for (const auto& topic : topics)
        names.append(topic.name);
    const auto configs = cluster.topicConfigs(names, {setting}).value_or(wire::MaintenanceClient::Configs());
    QHash<QString, int> values;
    for (const auto& [topic, entries] : configs.asKeyValueRange())
        for (const auto& entry : entries.value_or(QList<client::ConfigEntry>()))
            if (entry.name == setting && entry.value)
                values.insert(topic, entry.value->toInt());
    return values;
}

PlainTable partitionColumns() {
    return {{{u"topic"_s, Text::tr("Topic")},
             {u"partition"_s, Text::tr("Partition"), true},
             {u"leader"_s, Text::tr("Leader"), true},
             {u"replicas"_s, Text::tr("Replicas")},
             {u"inSync"_s, Text::tr("In sync")},
             {u"minInSync"_s, Text::tr("Min ISR"), true},
             {u"size"_s, Text::tr("Size"), true},
             {u"state"_s, Text::tr("State")},
             {u"why"_s, Text::tr("Why")}}};
}

Result<Answer> listPartitions(const Arguments& arguments, Context& context) {
    auto* cluster = TRY(maintenanceOf(context));
    auto metadata = TRY(changes::metadataOf(context));
    const QStringList wanted = TRY(changes::topicsNamed(context, arguments.texts(u"topic"_s)));
    TRY(requireTopics(metadata, wanted, Text::tr("list partitions")));
    const auto report = reportBrokers(*cluster, metadata);
    const int broker = arguments.integer(u"broker"_s);
    if (arguments.has(u"broker"_s) && !report.brokers.contains(broker))
        return fail(ErrorCode::NotFound, Text::tr("broker %1").arg(broker), Text::tr("there is no such broker"));
    metadata.topics.removeIf(
        [&wanted](const auto& topic) { return !wanted.isEmpty() && !wanted.contains(topic.name); });
    const auto sizes = partitionSizes(report.directories);
    const auto minimums = minInSyncOf(*cluster, metadata.topics);
    const bool offline = arguments.flag(u"offline"_s), underMinIsr = arguments.flag(u"under-min-isr"_s),
               underReplicated = arguments.flag(u"under-replicated"_s),
               notPreferred = arguments.flag(u"not-preferred"_s);
    const bool filtered = offline || underMinIsr || underReplicated || notPreferred;

    Section section{u"partitions"_s, Text::tr("Partitions"), partitionColumns(),
                    wanted.isEmpty() ? changes::topicVisibility(context) : Certainty()};
    const auto doubt = [&section](const QString& reason) {
        if (section.certainty.isExact())
            section.certainty = Certainty::atLeast(reason);
    };
    if (!report.metadataCertainty.isExact())
        doubt(report.metadataCertainty.reason);
    for (const auto& topic : std::as_const(metadata.topics))
        for (const auto& state : topic.partitions) {
            if (broker >= 0 && !state.replicas.contains(broker))
                continue;
            const client::TopicPartition name{topic.name, state.partition};
            // Kafka caps the setting at the number of replicas.
            const int minimum = std::min(minimums.value(topic.name, -1), static_cast<int>(state.replicas.size()));
            const auto found = diagnose(report, name, state, minimum);
            if (filtered && !found.confirmed)
                doubt(found.why.value(0));
            if (underMinIsr && minimum < 0 && found.underReplicated)
                doubt(Text::tr("min.insync.replicas of %1 cannot be read").arg(topic.name));
            if (filtered && !(offline && found.offline) && !(underMinIsr && found.underMinIsr) &&
                !(underReplicated && found.underReplicated) && !(notPreferred && found.notPreferred))
                continue;
            section.table.rows.append({client::partitionName(name),
                                       {{topic.name},
                                        idCell(state.partition),
                                        state.leader < 0 ? nullCell() : idCell(state.leader),
                                        listCell(state.replicas),
                                        listCell(state.inSync),
                                        countCell(minimum),
                                        bytesCell(sizes.value(name, -1)),
                                        partitionStateCell(found),
                                        {found.why.join(u"; ")}}});
        }
    section.emptyText = section.certainty.isExact() ? Text::tr("No partition matches.")
                                                    : Text::tr("None was found, but the list may be incomplete.");
    return Answer{{section}};
}

} // namespace

void declareListPartitions(Registry& registry) {
    const auto filter = [](const QString& name, const QString& help) {
        return Parameter{.name = name, .type = Parameter::Type::Flag, .help = help};
    };
    registry.add(
        {.id = u"partition list"_s,
         .title = Text::tr("List partitions, and say why one is not healthy"),
         .description = Text::tr("With several filters, it lists the partitions that match any of them."),
         .parameters = {{.name = u"topic"_s,
                         .help = Text::tr("The topics to list. The default is all."),
                         .positional = true,
                         .repeated = true,
                         .completion = Parameter::Names::Topics},
                        {.name = u"broker"_s,
                         .type = Parameter::Type::Integer,
                         .help = Text::tr("Only partitions with a replica on this broker."),
                         .completion = Parameter::Names::Brokers},
                        filter(u"under-replicated"_s, Text::tr("Only partitions with a replica that is out of sync.")),
                        filter(u"under-min-isr"_s, Text::tr("Only partitions that refuse writes with acks=all.")),
                        filter(u"offline"_s, Text::tr("Only partitions whose leader is missing or not responding.")),
                        filter(u"not-preferred"_s,
                               Text::tr("Only partitions whose first replica could lead but does not."))},
         .examples = {{u"orders"_s}, {u"--under-replicated"_s}},
         .query = listPartitions});
}

} // namespace models::maintenance
