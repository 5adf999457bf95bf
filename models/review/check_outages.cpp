// What stopping a broker or a rack would break although the topics' settings leave room for it.
#include "models/maintenance/move_partitions.h"
#include "models/maintenance/placement.h"
#include "models/maintenance/stop_forecast.h"
#include "models/operations/answer.h"
#include "models/review/replica_layout.h"
#include "models/review/text.h"

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

using maintenance::Availability;

/// What the stop of one broker or rack would break.
struct StopDamage {
    int offline = 0;
    int blocked = 0;
    int unclean = 0;
    bool losesQuorum = false;

    void add(const maintenance::PartitionFate& fate) {
        offline += fate.availability == Availability::Offline ? 1 : 0;
        blocked += fate.availability == Availability::Blocked ? 1 : 0;
        unclean += fate.losesMessages ? 1 : 0;
    }
};

template <class Key>
PlainTable damageTable(const Column& first, const QMap<Key, StopDamage>& damages) {
    PlainTable table{{first,
                      {u"offline"_s, Text::tr("Offline"), true},
                      {u"blocked"_s, Text::tr("Blocked"), true},
                      {u"unclean"_s, Text::tr("Unclean"), true},
                      {u"losesQuorum"_s, Text::tr("Loses quorum")}}};
    for (const auto& [key, damage] : damages.asKeyValueRange()) {
        const QString name = QVariant(key).toString();
        table.rows.append({name,
                           {{name},
                            countCell(damage.offline),
                            countCell(damage.blocked),
                            countCell(damage.unclean),
                            operations::flagCell(damage.losesQuorum)}});
    }
    return table;
}

bool losesQuorumWithout(const Facts& facts, const QList<int>& nodes) {
    return maintenance::quorumWithout({.metadata = facts.metadata, .quorum = facts.quorum}, nodes).state ==
           maintenance::QuorumFate::State::Lost;
}

QList<int> votersOf(const Facts& facts) {
    return maintenance::quorumWithout({.quorum = facts.quorum}, {}).voters;
}

/// A quorum of three voters is the smallest that outlasts one of them.
constexpr qsizetype kSafeVoters = 3;

/// What follows from the replicas and voters that are down or behind right now.
struct Weakness {
    QMap<int, StopDamage> damages; ///< By the node that would stop.
    QStringList topics;
    QSet<int> lagging;
};

void addWeakPartition(const client::PartitionState& partition, const ReplicatedTopic& topic, const QSet<int>& down,
                      Weakness& weakness) {
    const int needed = std::min(topic.minInSync, static_cast<int>(partition.replicas.size()));
    const auto now = maintenance::fateOf(partition, down, needed, topic.electsUncleanly);
    bool isWeak = false;
    for (const int id : partition.inSync) {
        const auto fate = maintenance::fateOf(partition, down + QSet{id}, needed, topic.electsUncleanly);
        if (fate != now)
            weakness.damages[id].add(fate);
        isWeak = isWeak || fate != now;
    }
    if (!isWeak)
        return;
    if (weakness.topics.isEmpty() || weakness.topics.last() != topic.name)
        weakness.topics.append(topic.name);
    for (const int id : partition.replicas)
        if (!partition.inSync.contains(id) || down.contains(id))
            weakness.lagging.insert(id);
}

void addWeakQuorum(const Facts& facts, Weakness& weakness) {
    const auto now = maintenance::quorumWithout({.metadata = facts.metadata, .quorum = facts.quorum}, {});
    if (now.voters.size() < kSafeVoters || now.left.isEmpty() || !losesQuorumWithout(facts, {now.left.first()}))
        return;
    for (const int id : now.voters) {
        if (now.left.contains(id))
            weakness.damages[id].losesQuorum = true;
        else
            weakness.lagging.insert(id);
    }
}

QList<int> inOrder(const QSet<int>& ids) {
    QList<int> list = ids.values();
    std::ranges::sort(list);
    return list;
}

/// Replicas can move off one broker that is down, if each of its partitions has a leader and a broker to go to.
Fix fixOfWeakness(const Facts& facts, const Weakness& weakness, const QSet<int>& down) {
    const QSet<int> missing = weakness.lagging & down;
    if (missing.isEmpty())
        return {Text::tr("Stop nothing until they have caught up.")};
    const int broker = *missing.begin();
    const QSet<QString> weak(weakness.topics.begin(), weakness.topics.end());
    const auto canMove = [&](const ReplicatedTopic& topic) {
        return !weak.contains(topic.name) || (topic.canMove && topic.most <= facts.metadata.brokers.size());
    };
    if (missing.size() > 1 || weak.isEmpty() || !std::ranges::all_of(replicatedTopics(facts), canMove))
        return {Text::tr("Start the brokers that are down, and let them catch up.")};
    return {Text::tr("Start broker %1. If it will not return, move its replicas to other brokers.").arg(broker),
            Text::tr("Move partitions"),
            maintenance::MovePartitions{maintenance::MovePartitions::Goal::OffBroker, broker, weakness.topics,
                                        maintenance::kUsualThrottle}};
}

Finding findingOfWeakness(const Facts& facts, const Weakness& weakness, const QSet<int>& down) {
    const QList<int> vital = weakness.damages.keys(), lagging = inOrder(weakness.lagging);
    const QString brokers =
        vital.size() > 1
            ? Text::tr("broker %1 or %2").arg(maintenance::brokerList(vital.first(vital.size() - 1))).arg(vital.last())
            : Text::tr("broker %1").arg(vital.value(0));
    Finding finding{.severity = Severity::Severe, .subjects = weakness.topics};
    for (const int id : inOrder(weakness.lagging + QSet<int>(vital.begin(), vital.end())))
        finding.subjects.append(brokerSubject(id));
    const auto stopsWrites = [](const StopDamage& damage) { return damage.offline + damage.blocked > 0; };
    finding.sentence =
        weakness.topics.isEmpty() ? Text::tr("Stopping %1 now would lose the quorum.").arg(brokers)
        : std::ranges::any_of(weakness.damages, stopsWrites)
            ? Text::tr("Stopping %1 now would stop writes to %2.").arg(brokers, topicsText(weakness.topics))
            : Text::tr("Stopping %1 now would lose messages of %2.").arg(brokers, topicsText(weakness.topics));
    finding.evidence = {lagging.size() == 1
                            ? Text::tr("Broker %1 is down or behind.").arg(lagging.first())
                            : Text::tr("The brokers %1 are down or behind.").arg(maintenance::brokerList(lagging)),
                        damageTable({u"broker"_s, Text::tr("Broker")}, weakness.damages)};
    finding.fix = fixOfWeakness(facts, weakness, down);
    return finding;
}

Result<Checked> checkStopsOfBrokers(const Facts& facts) {
    TRY(facts.topicSettings);
    QSet<int> down = allBrokersOf(facts);
    for (const auto& broker : facts.metadata.brokers)
        down.remove(broker.id);
    QHash<QString, ReplicatedTopic> roomy; // The other topics are reported for their replicas or their settings.
    for (const auto& topic : replicatedTopics(facts))
        if (!topic.lacksRoom())
            roomy.insert(topic.name, topic);
    Weakness weakness;
    for (const auto& state : facts.metadata.topics)
        if (const auto topic = roomy.constFind(state.name); topic != roomy.cend())
            for (const auto& partition : state.partitions)
                addWeakPartition(partition, *topic, down, weakness);
    addWeakQuorum(facts, weakness);
    return weakness.damages.isEmpty() ? Checked() : Checked{{findingOfWeakness(facts, weakness, down)}};
}

Result<Checked> checkQuorumSize(const Facts& facts) {
    if (!facts.quorum && facts.quorum.error().code != ErrorCode::Unsupported)
        return std::unexpected(facts.quorum.error());
    const QList<int> voters = votersOf(facts);
    const QSet<int> brokers = allBrokersOf(facts);
    // With one broker, the single replicas say the same. A local cluster of two cannot have more voters.
    if (voters.isEmpty() || voters.size() >= kSafeVoters || brokers.size() < (facts.isLocal ? kSafeVoters : 2))
        return Checked();
    Finding finding{.severity = Severity::Severe,
                    .sentence = Text::tr("Stopping one controller would lose the quorum: it has only %n voter(s).",
                                         nullptr, static_cast<int>(voters.size())),
                    .evidence = {Text::tr("Without a quorum, no leader is elected and no topic can be changed."),
                                 {{{u"voter"_s, Text::tr("Voter"), true}}}},
                    .fix = {Text::tr("Run three controllers.")}};
    for (const int id : voters) {
        finding.subjects.append(brokers.contains(id) ? brokerSubject(id) : u"controller %1"_s.arg(id));
        finding.evidence.table.rows.append({QString::number(id), {idCell(id)}});
    }
    return Checked{{finding}};
}

/// The brokers that are up, by rack. It is empty unless there are several racks.
using Racks = QMap<QString, QSet<int>>;

Racks racksOf(const Facts& facts) {
    Racks racks;
    for (const auto& broker : facts.metadata.brokers)
        if (!broker.rack.isEmpty())
            racks[broker.rack].insert(broker.id);
    return racks.size() > 1 ? racks : Racks();
}

/// The rack whose stop is worst for these replicas when all of them are in sync, and what it does.
std::pair<Availability, QString> worstRack(const QList<int>& replicas, int minInSync, const Racks& racks) {
    // A setting that requires every replica is reported as such.
    const int needed = std::min(minInSync, static_cast<int>(replicas.size()) - 1);
    std::pair worst{Availability::Writable, QString()};
    for (const auto& [rack, brokers] : racks.asKeyValueRange())
        if (const auto fate = maintenance::fateOf({0, replicas.first(), replicas, replicas}, brokers, needed);
            fate.availability > worst.first)
            worst = {fate.availability, rack};
    return worst;
}

/// The partitions that the stop of a rack would break.
struct RackExposure {
    client::Assignment better;             ///< Where those would be safer that a move can help.
    QMap<QString, StopDamage> avoidable;   ///< By rack, for those partitions.
    QMap<QString, StopDamage> unavoidable; ///< By rack, for the others.
    QStringList unavoidableTopics;
};

RackExposure exposureToRacks(const Facts& facts, const Racks& racks) {
    RackExposure exposure;
    if (racks.isEmpty())
        return exposure;
    QSet<int> placed;
    for (const auto& brokers : racks)
        placed += brokers;
    const auto isPlaced = [&placed](int id) { return placed.contains(id); };
    maintenance::Placement placement(facts.metadata, {}, facts.moves.value_or(client::OngoingMoves()));
    for (const auto& topic : replicatedTopics(facts))
        for (const auto& partition : topic.settled) {
            if (partition.replicas.size() < 2 || !std::ranges::all_of(partition.replicas, isPlaced))
                continue;
            const auto [now, rack] = worstRack(partition.replicas, topic.minInSync, racks);
            if (now == Availability::Writable)
                continue;
            const client::TopicPartition name{topic.name, partition.partition};
            const auto spread = placement.spreadOverRacks(name);
            if (std::ranges::all_of(spread, isPlaced) && worstRack(spread, topic.minInSync, racks).first < now) {
                exposure.better.insert(name, spread);
                exposure.avoidable[rack].add({now});
            } else {
                exposure.unavoidable[rack].add({now});
                exposure.unavoidableTopics.append(topic.name);
            }
        }
    exposure.unavoidableTopics.removeDuplicates();
    return exposure;
}

QString racksText(const QStringList& racks) {
    return racks.size() == 1 ? Text::tr("rack %1").arg(racks.first())
                             : Text::tr("one of the racks %1").arg(racks.join(u", "));
}

Result<Checked> checkSpreadOverRacks(const Facts& facts) {
    TRY(facts.topicSettings);
    const auto exposure = exposureToRacks(facts, racksOf(facts));
    if (exposure.better.isEmpty())
        return Checked();
    QStringList topics;
    for (const auto& partition : exposure.better.keys())
        topics.append(partition.topic);
    topics.removeDuplicates();
    const bool goesOffline =
        std::ranges::any_of(exposure.avoidable, [](const StopDamage& damage) { return damage.offline > 0; });
    const QString sentence = goesOffline ? Text::tr("Stopping %1 would take partitions of %2 offline.")
                                         : Text::tr("Stopping %1 would block writes to %2.");
    const auto count = static_cast<int>(exposure.better.size());
    return Checked{
        {{.severity = goesOffline ? Severity::Severe : Severity::Moderate,
          .subjects = topics,
          .sentence = sentence.arg(racksText(exposure.avoidable.keys()), topicsText(topics)),
          .evidence = {Text::tr("Too many replicas of a partition share a rack."),
                       damageTable({u"rack"_s, Text::tr("Rack")}, exposure.avoidable)},
          .fix = {Text::tr("Spread %Ln partition(s) over the racks.", nullptr, count), Text::tr("Move partitions"),
                  maintenance::MovePartitions{.throttle = maintenance::kUsualThrottle, .targets = exposure.better}}}}};
}

/// Its subjects are the racks, because no topic is at fault and every new one would be affected too.
Result<Checked> checkNumberOfRacks(const Facts& facts) {
    TRY(facts.topicSettings);
    const Racks racks = racksOf(facts);
    auto exposure = exposureToRacks(facts, racks);
    const QList<int> voters = votersOf(facts);
    bool losesQuorum = false;
    for (const auto& [rack, brokers] : racks.asKeyValueRange()) {
        const auto inRack = (brokers & QSet<int>(voters.begin(), voters.end())).size();
        if (voters.size() >= kSafeVoters && 2 * inRack >= voters.size())
            losesQuorum = exposure.unavoidable[rack].losesQuorum = true;
    }
    if (exposure.unavoidable.isEmpty())
        return Checked();
    const QString named = racksText(exposure.unavoidable.keys());
    Finding finding{
        .severity = Severity::Moderate,
        .sentence =
            losesQuorum
                ? Text::tr("Stopping %1 would lose the quorum or block writes.").arg(named)
                : Text::tr("Stopping %1 would block writes to %2.").arg(named, topicsText(exposure.unavoidableTopics)),
        .evidence = {Text::tr("The brokers are in too few racks, so moving replicas does not help."),
                     damageTable({u"rack"_s, Text::tr("Rack")}, exposure.unavoidable)},
        .fix = {Text::tr("Spread the brokers and the controllers evenly over at least three racks.")}};
    for (const auto& rack : exposure.unavoidable.keys())
        finding.subjects.append(u"rack "_s + rack);
    return Checked{{finding}};
}

} // namespace

QList<Check> outageChecks() {
    return {{u"stop-broker"_s, Area::Availability, Text::tr("brokers that must not stop now"), checkStopsOfBrokers},
            {u"small-quorum"_s, Area::Availability, Text::tr("the size of the quorum"), checkQuorumSize},
            {u"stop-rack"_s, Area::Availability, Text::tr("replicas that share a rack"), checkSpreadOverRacks},
            {u"few-racks"_s, Area::Availability, Text::tr("the number of racks"), checkNumberOfRacks}};
}

} // namespace models::review
