#include "models/maintenance/broker_tables.h"

#include "models/maintenance/cells.h"
#include "models/maintenance/stop_forecast.h"
#include "models/maintenance/text.h"

#include <set>

namespace models::maintenance {

using namespace Qt::StringLiterals;

namespace {

constexpr double kNearlyFull = 0.9;
const QString kMetadataVersion = u"metadata.version"_s;

qint64 usedBytes(const client::LogDirectory& directory) {
    qint64 bytes = 0;
    for (const auto& replica : directory.replicas)
        bytes += replica.bytes;
    return bytes;
}

double fullness(const client::LogDirectory& directory) {
    if (directory.totalBytes <= 0 || directory.usableBytes < 0)
        return -1;
    return 1 - static_cast<double>(directory.usableBytes) / static_cast<double>(directory.totalBytes);
}

PlainCell brokerState(const BrokerReport& report, const BrokerFacts& broker, session::BrokerState state,
                      bool metadataIsCurrent) {
    const auto directories = directoriesOf(report, broker.node.id);
    if (state == session::BrokerState::Down)
        return codeCell("down", Text::tr("down"), CellState::Error);
    if (state == session::BrokerState::NotResponding)
        return codeCell("not-responding", Text::tr("not responding"), CellState::Error);
    if (state == session::BrokerState::Unknown)
        return codeCell("unknown", Text::tr("unknown"), CellState::Quiet);
    if (std::ranges::any_of(directories, &client::LogDirectory::offline))
        return codeCell("directory-offline", Text::tr("directory offline"), CellState::Error);
    if (broker.outOfSync > 0 && metadataIsCurrent)
        return codeCell("out-of-sync", Text::tr("%1 out of sync").arg(format::count(broker.outOfSync)),
                        CellState::Warning);
    if (std::ranges::any_of(directories, [](const auto& each) { return fullness(each) >= kNearlyFull; }))
        return codeCell("disk-nearly-full", Text::tr("disk nearly full"), CellState::Warning);
    return codeCell("up", Text::tr("up"), CellState::Quiet);
}

} // namespace

session::BrokerState stateOf(const BrokerFacts& broker, const session::BrokersSnapshot* seen) {
    if (const auto* known = seen != nullptr ? seen->find(broker.node.id) : nullptr)
        return known->state;
    if (!broker.up)
        return session::BrokerState::Down;
    return broker.silent ? session::BrokerState::NotResponding : session::BrokerState::Up;
}

PlainTable brokerTable(const BrokerReport& report, const session::BrokersSnapshot* seen) {
    const bool metadataIsCurrent = seen == nullptr
                                       ? report.metadataCertainty.isExact()
                                       : seen->certainty.isExact() && seen->quorum.state != session::QuorumState::Lost;
    PlainTable table{{{u"id"_s, Text::tr("Broker")},
                      {u"state"_s, Text::tr("State")},
                      {u"rack"_s, Text::tr("Rack")},
                      {u"version"_s, Text::tr("Version"), false,
                       Text::tr("The Kafka release that matches the newest metadata.version the broker supports")},
                      {u"leaders"_s, Text::tr("Leaders"), true},
                      {u"replicas"_s, Text::tr("Replicas"), true},
                      {u"size"_s, Text::tr("Size"), true},
                      {u"listeners"_s, Text::tr("Listeners")}}};
    const bool hidesTopics =
        seen != nullptr && (seen->visibility.clusterDenied || !seen->visibility.hiddenTopics.isEmpty());
    const auto partitionsCell = [hidesTopics](int count) {
        PlainCell cell = countCell(hidesTopics && count == 0 ? -1 : count);
        if (hidesTopics && count > 0)
            cell.text = qualifiedShort(cell.text, Certainty::atLeast({}));
        return cell;
    };
    for (const auto& broker : report.brokers) {
        const auto& node = broker.node;
        qint64 bytes = -1;
        for (const auto& directory : directoriesOf(report, node.id))
            bytes = std::max<qint64>(bytes, 0) + usedBytes(directory);
        const QString address = node.host.isEmpty() ? QString() : node.host + u':' + QString::number(node.port);
        table.rows.append({QString::number(node.id),
                           {idCell(node.id),
                            brokerState(report, broker, stateOf(broker, seen), metadataIsCurrent),
                            {node.rack},
                            {releaseOf(broker.features[kMetadataVersion].supportedMax)},
                            partitionsCell(metadataIsCurrent ? broker.leaders : -1),
                            partitionsCell(broker.replicas),
                            bytesCell(bytes),
                            stateCell(broker.listeners.isEmpty() ? address : broker.listeners.split(u',').join(u", "),
                                      CellState::Quiet)}});
    }
    return table;
}

PlainTable directoryTable(const BrokerReport& report) {
    PlainTable table{
        {{u"broker"_s, Text::tr("Broker")},
         {u"path"_s, Text::tr("Directory")},
         {u"replicas"_s, Text::tr("Replicas"), true},
         {u"size"_s, Text::tr("Size"), true},
         {u"free"_s, Text::tr("Free"), true},
         {u"full"_s, Text::tr("Disk used"), true, Text::tr("Of the whole volume, including other files")}}};
    const auto unknown = countCell(-1);
    for (const auto& [id, directories] : report.directories.asKeyValueRange()) {
        const QString prefix = QString::number(id) + u':';
        if (!directories)
            table.rows.append({prefix,
                               {idCell(id),
                                stateCell(directories.error().code == ErrorCode::NotAuthorized
                                              ? Text::tr("not known: the login needs Describe on the cluster")
                                              : Text::tr("not known: %1").arg(directories.error().why),
                                          CellState::Quiet),
                                unknown, unknown, unknown, unknown}});
        for (const auto& each : directoriesOf(report, id)) {
            if (each.offline)
                table.rows.append({prefix + each.path,
                                   {idCell(id),
                                    {each.path},
                                    unknown,
                                    unknown,
                                    unknown,
                                    {Text::tr("offline"), -1, CellState::Error}}});
            else
                table.rows.append({prefix + each.path,
                                   {idCell(id),
                                    {each.path},
                                    countCell(each.replicas.size()),
                                    bytesCell(usedBytes(each)),
                                    bytesCell(each.usableBytes),
                                    shareCell(fullness(each))}});
        }
    }
    return table;
}

PlainTable replicaTable(const client::LogDirectory& directory) {
    PlainTable table{{{u"partition"_s, Text::tr("Partition")}, {u"size"_s, Text::tr("Size"), true}}};
    for (const auto& [partition, replica] : directory.replicas.asKeyValueRange())
        if (!replica.future)
            table.rows.append(
                {client::partitionName(partition), {{client::partitionName(partition)}, bytesCell(replica.bytes)}});
    std::ranges::sort(table.rows, {}, [](const auto& row) { return std::pair(-*row.cells[1].number, row.key); });
    return table;
}

PlainTable quorumTable(const BrokerReport& report) {
    PlainTable table{{{u"id"_s, Text::tr("Node")},
                      {u"role"_s, Text::tr("Role")},
                      {u"state"_s, Text::tr("State")},
                      {u"lag"_s, Text::tr("Lag"), true, Text::tr("Metadata records behind the leader")},
                      {u"fetched"_s, Text::tr("Last fetch"), true},
                      {u"endpoints"_s, Text::tr("Endpoints")}}};
    for (const auto& each : report.quorum.value_or(QList<client::QuorumMember>())) {
        const bool silent = !followsQuorum(each);
        table.rows.append(
            {(each.voter ? u"voter "_s : u"observer "_s) + QString::number(each.id),
             {idCell(each.id),
              each.leader  ? codeCell("leader", Text::tr("leader"))
              : each.voter ? codeCell("voter", Text::tr("voter"))
                           : codeCell("observer", Text::tr("observer")),
              silent ? codeCell("not-fetching", Text::tr("not fetching"),
                                each.voter ? CellState::Error : CellState::Warning)
                     : codeCell(each.leader ? "active" : "following",
                                each.leader ? Text::tr("active controller") : Text::tr("following"), CellState::Quiet),
              countCell(each.lag),
              each.leader || each.silentMs < 0
                  ? countCell(-1)
                  : PlainCell{format::age(each.silentMs), static_cast<double>(each.silentMs)},
              stateCell(each.endpoints, CellState::Quiet)}});
    }
    return table;
}

PlainTable featureTable(const BrokerReport& report) {
    PlainTable table{{{u"name"_s, Text::tr("Feature")},
                      {u"level"_s, Text::tr("Level"), true},
                      {u"supported"_s, Text::tr("Supported"), true, Text::tr("By every broker that responded")},
                      {u"note"_s, Text::tr("Note")}}};
    std::set<QString> names;
    for (const auto& broker : report.brokers)
        names.insert(broker.features.keyBegin(), broker.features.keyEnd());
    for (const auto& name : names) {
        client::FeatureLevel common{0, 0, std::numeric_limits<int>::max()};
        for (const auto& broker : report.brokers)
            if (const auto own = broker.features[name]; !broker.features.isEmpty())
                common = {std::max(common.finalized, own.finalized), std::max(common.supportedMin, own.supportedMin),
                          std::min(common.supportedMax, own.supportedMax)};
        QStringList notes;
        if (name == kMetadataVersion && common.finalized > 0)
            notes.append(u"Kafka "_s + releaseOf(common.finalized));
        if (common.finalized < common.supportedMax)
            notes.append(Text::tr("can be upgraded"));
        table.rows.append({name,
                           {{name},
                            idCell(common.finalized),
                            {u"%1\u2013%2"_s.arg(common.supportedMin).arg(common.supportedMax)},
                            stateCell(notes.join(u", "), CellState::Quiet)}});
    }
    return table;
}

} // namespace models::maintenance
