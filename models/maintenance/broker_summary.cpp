#include "models/maintenance/broker_summary.h"

#include "models/maintenance/broker_tables.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/text.h"
#include "models/wire/maintenance_client.h"

#include <numeric>

namespace models::maintenance {

namespace {

constexpr double kFullDiskShare = 0.9;
/// The load is uneven if the busiest and the idlest broker differ by this share of the mean, and by more than a trifle.
constexpr double kUnevenSpread = 0.3;
constexpr qint64 kTrifleLeaders = 2;
constexpr qint64 kTrifleBytes = 1'000'000'000;

/// `why` is a clause that can follow "because".
SummaryFigure unknownFigure(const QString& title, const QString& why) {
    return {title, Text::tr("Unknown"), {}, CellState::Quiet, explanation(Certainty::unknown(why))};
}

bool hasCurrentMetadata(const BrokerReport& report, const session::BrokersSnapshot* seen) {
    return seen == nullptr ? report.metadataCertainty.isExact() : seen->quorum.state != session::QuorumState::Lost;
}

/// The metadata may then be older than the failure of a broker.
bool isControllerInDoubt(const session::BrokersSnapshot* seen) {
    return seen != nullptr && seen->quorum.state == session::QuorumState::InDoubt;
}

SummaryFigure controllerFigure(const BrokerReport& report, const session::BrokersSnapshot* seen) {
    using session::QuorumState;
    const QString title = Text::tr("Controller");
    const auto state = seen != nullptr ? seen->quorum.state : QuorumState::NotVisible;
    if (state == QuorumState::Lost)
        return {title, Text::tr("None", "no controller"), Text::tr("the quorum is lost"), CellState::Error};
    if (state == QuorumState::InDoubt)
        return unknownFigure(title, Text::tr("no controller answers"));
    const auto members = report.quorum.value_or(QList<client::QuorumMember>());
    int leader = state == QuorumState::HasLeader ? seen->quorumLeader : -1;
    if (const auto found = std::ranges::find(members, true, &client::QuorumMember::leader);
        leader < 0 && found != members.cend())
        leader = found->id;
    if (leader < 0)
        return unknownFigure(title, Text::tr("it is not reported to this login"));
    const auto voters = static_cast<int>(std::ranges::count(members, true, &client::QuorumMember::voter));
    return {title, (report.brokers.contains(leader) ? Text::tr("Broker %1") : Text::tr("Node %1")).arg(leader),
            voters > 0 ? Text::tr("in a quorum of %n voter(s)", nullptr, voters) : QString()};
}

bool isUneven(const QList<qint64>& amounts, qint64 trifle) {
    if (amounts.isEmpty())
        return false;
    const auto [least, most] = std::ranges::minmax(amounts);
    const double mean = std::accumulate(amounts.begin(), amounts.end(), 0.0) / static_cast<double>(amounts.size());
    return most - least > trifle && static_cast<double>(most - least) > kUnevenSpread * mean;
}

/// The size of each broker's data. Brokers that do not report all of it are left out.
QList<qint64> knownBrokerSizes(const BrokerReport& report) {
    QList<qint64> sizes;
    for (const auto& broker : report.brokers) {
        const auto directories = directoriesOf(report, broker.node.id);
        if (directories.isEmpty() || std::ranges::any_of(directories, &client::LogDirectory::offline))
            continue;
        sizes.append(0);
        for (const auto& directory : directories)
            for (const auto& replica : directory.replicas)
                sizes.last() += replica.bytes;
    }
    return sizes;
}

SummaryFigure loadFigure(const BrokerReport& report, const session::BrokersSnapshot* seen) {
    const QString title = Text::tr("Load");
    if (!hasCurrentMetadata(report, seen))
        return unknownFigure(title, Text::tr("the metadata is out of date"));
    if (isControllerInDoubt(seen))
        return unknownFigure(title, Text::tr("no controller answers"));
    if (seen != nullptr && seen->visibility.isLimited())
        return unknownFigure(title, Text::tr("some topics may be hidden from this login"));
    QList<qint64> leaders;
    for (const auto& broker : report.brokers)
        leaders.append(broker.leaders);
    const auto [fewest, most] = std::ranges::minmax(leaders);
    if (isUneven(leaders, kTrifleLeaders))
        return {title, Text::tr("Uneven"),
                Text::tr("%1 to %2 leaders per broker").arg(format::count(fewest), format::count(most)),
                CellState::Warning};
    const auto sizes = knownBrokerSizes(report);
    if (isUneven(sizes, kTrifleBytes))
        return {title, Text::tr("Uneven"),
                Text::tr("%1 to %2 per broker")
                    .arg(format::bytes(std::ranges::min(sizes)), format::bytes(std::ranges::max(sizes))),
                CellState::Warning};
    if (sizes.size() < leaders.size())
        return unknownFigure(title, Text::tr("some brokers do not report their sizes"));
    return {title, Text::tr("Even")};
}

SummaryFigure diskFigure(const BrokerReport& report) {
    const QString title = Text::tr("Fullest disk");
    double fullest = -1;
    QString where;
    bool isComplete = true;
    for (const auto& broker : report.brokers) {
        const auto directories = directoriesOf(report, broker.node.id);
        isComplete = isComplete && !directories.isEmpty();
        for (const auto& each : directories) {
            if (each.offline || each.totalBytes <= 0 || each.usableBytes < 0) {
                isComplete = false;
                continue;
            }
            const double share = 1 - static_cast<double>(each.usableBytes) / static_cast<double>(each.totalBytes);
            if (share > fullest) {
                fullest = share;
                where = Text::tr("%1 free on broker %2").arg(format::bytes(each.usableBytes)).arg(broker.node.id);
            }
        }
    }
    if (fullest < 0)
        return unknownFigure(title, Text::tr("no broker reports its disks"));
    const auto state = fullest >= kFullDiskShare ? CellState::Warning : CellState::Normal;
    const auto certainty = isComplete ? Certainty() : Certainty::atLeast(Text::tr("some disks are unknown"));
    return {title, format::percent(fullest), where, state, explanation(certainty)};
}

/// There is none if all brokers were compared and agree.
std::optional<SummaryFigure> settingsFigure(const SettingDifferences& differences) {
    const QString title = Text::tr("Settings that differ");
    if (differences.compared.isEmpty())
        return unknownFigure(title, Text::tr("the settings could not be read"));
    const auto unread = static_cast<int>(differences.unread.size());
    const auto certainty =
        unread > 0 ? Certainty::atLeast(Text::tr("%n broker(s) could not be read", nullptr, unread)) : Certainty();
    if (differences.settings.isEmpty())
        return unread > 0 ? std::optional(unknownFigure(title, certainty.reason)) : std::nullopt;
    const QString first = differences.settings.firstKey();
    return SummaryFigure{title, format::count(differences.settings.size()),
                         differences.settings.size() == 1 ? first : Text::tr("such as %1").arg(first),
                         CellState::Normal, explanation(certainty)};
}

/// The headline, and which brokers are not up.
Summary availabilityOf(const BrokerReport& report, const session::BrokersSnapshot* seen) {
    using session::BrokerState;
    QMap<BrokerState, QList<int>> ids;
    for (const auto& broker : report.brokers)
        ids[stateOf(broker, seen)].append(broker.node.id);
    const auto all = static_cast<int>(report.brokers.size());
    const auto up = static_cast<int>(ids.value(BrokerState::Up).size());
    if (up == all && !hasCurrentMetadata(report, seen)) // Brokers that the stale metadata omits may be down.
        return {Text::tr("%n broker(s) answer, but the controller does not", nullptr, up), {}, CellState::Error};
    if (up == all)
        return {all == 1 ? Text::tr("The broker is up") : Text::tr("All %1 brokers are up").arg(all)};

    Summary summary{ids.contains(BrokerState::Unknown) ? Text::tr("Brokers known to be up: %1 of %2").arg(up).arg(all)
                                                       : Text::tr("%n of %1 brokers are up", nullptr, up).arg(all)};
    const auto say = [&](BrokerState state, const QString& ofOne, const QString& ofMany) {
        if (const auto some = ids.value(state); !some.isEmpty())
            summary.sentences.append((some.size() == 1 ? ofOne : ofMany).arg(brokerIdsText(some)));
    };
    say(BrokerState::Down, Text::tr("Broker %1 is down."), Text::tr("Brokers %1 are down."));
    say(BrokerState::NotResponding, Text::tr("Broker %1 is not responding."),
        Text::tr("Brokers %1 are not responding."));
    if (!summary.sentences.isEmpty())
        summary.state = CellState::Error;
    say(BrokerState::Unknown, Text::tr("The state of broker %1 is unknown."),
        Text::tr("The state of brokers %1 is unknown."));
    return summary;
}

void addReplicaSentences(Summary& summary, const BrokerReport& report, const session::BrokersSnapshot* seen) {
    int offline = 0, outOfSync = 0, replicas = 0;
    for (const auto& broker : report.brokers) {
        offline += static_cast<int>(
            std::ranges::count(directoriesOf(report, broker.node.id), true, &client::LogDirectory::offline));
        outOfSync += broker.outOfSync;
        replicas += broker.replicas;
    }
    const bool isWell = summary.sentences.isEmpty() && offline == 0;
    if (offline > 0) {
        summary.sentences.append(Text::tr("%n log directory(s) are offline.", nullptr, offline));
        summary.state = CellState::Error;
    }
    if (!hasCurrentMetadata(report, seen)) {
        summary.sentences.append(Text::tr("Without a controller, no leader can be elected and no topic can change."));
        summary.state = CellState::Error;
    } else if (isControllerInDoubt(seen)) {
        summary.sentences.append(Text::tr("No controller answers, so it is not known which replicas are in sync."));
        summary.state = std::max(summary.state, CellState::Warning);
    } else if (outOfSync > 0) {
        summary.sentences.append(Text::tr("%Ln replica(s) are out of sync.", nullptr, outOfSync));
        summary.state = std::max(summary.state, CellState::Warning);
    } else if (isWell && replicas > 0) {
        const bool isLimited = seen != nullptr && seen->visibility.isLimited();
        summary.sentences.append(isLimited ? Text::tr("The replicas that this login can see are in sync.")
                                           : Text::tr("No replica is out of sync."));
    }
}

} // namespace

operations::Query brokersOverviewQuery(bool hasQuorum) {
    return [brokers = brokersQuery(hasQuorum)](const operations::Arguments& arguments,
                                               operations::Context& context) -> Result<operations::Answer> {
        auto answer = TRY(brokers(arguments, context));
        const auto detail = std::any_cast<BrokersDetail>(answer.detail);
        QList<client::Node> answering; // Asking the others would only cost another timeout.
        QMap<int, std::optional<QList<client::ConfigEntry>>> settings;
        for (const auto& broker : detail.report.brokers) {
            settings.insert(broker.node.id, std::nullopt);
            if (broker.up && !broker.silent && !broker.settingsDenied)
                answering.append(broker.node);
        }
        auto* cluster = TRY(maintenanceOf(context));
        const auto configs = cluster->brokerConfigs(answering, {});
        for (const auto& [id, entries] : configs.asKeyValueRange())
            if (entries && !entries->isEmpty())
                settings.insert(id.toInt(), *entries);
        answer.detail = BrokersOverview{detail, compareSettings(settings)};
        return answer;
    };
}

Summary summarizeBrokers(const BrokerReport& report, const SettingDifferences& settings,
                         const session::BrokersSnapshot* seen) {
    if (seen != nullptr && !seen->certainty.isExact())
        return {Text::tr("The state of the brokers is unknown"), {explanation(seen->certainty)}, CellState::Warning};
    if (report.brokers.isEmpty())
        return {Text::tr("The cluster lists no brokers"), {}, CellState::Warning};
    Summary summary = availabilityOf(report, seen);
    addReplicaSentences(summary, report, seen);
    if (report.brokers.size() == 1) { // There is nothing to compare it with.
        summary.figures = {controllerFigure(report, seen), diskFigure(report)};
        return summary;
    }
    summary.figures = {controllerFigure(report, seen), loadFigure(report, seen), diskFigure(report)};
    if (const auto differing = settingsFigure(settings))
        summary.figures.append(*differing);
    return summary;
}

} // namespace models::maintenance
