// The risks that lie in a topic's number of replicas and in its settings. check_outages.cpp has those of the brokers.
#include "models/changes/batch_change.h"
#include "models/client/config_scope.h"
#include "models/maintenance/move_partitions.h"
#include "models/maintenance/stop_forecast.h"
#include "models/operations/answer.h"
#include "models/review/replica_layout.h"
#include "models/review/text.h"
#include "models/topics/alter_config.h"

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

using ReplicatedTopics = QList<ReplicatedTopic>;

/// With three replicas and two of them required, one broker can stop and no acknowledged write has a single copy.
constexpr int kSafeReplicas = 3;
constexpr int kSafeMinInSync = 2;

ReplicatedTopics replicatedWhere(ReplicatedTopics topics, const std::function<bool(const ReplicatedTopic&)>& applies) {
    topics.removeIf(std::not_fn(applies));
    return topics;
}

/// Whether the topic has the value that all brokers share, and Samsa may change that value.
bool inheritsFromBrokers(const Facts& facts, const QString& topic, QStringView setting) {
    using enum client::ConfigSource;
    const auto* settings = facts.settingsOf(topic);
    if (settings == nullptr || !facts.brokerSettings || facts.brokerSettings->isEmpty())
        return false;
    const auto source = settings->entries.value(setting.toString()).source;
    const auto& ofBroker = facts.brokerSettings->first().entries;
    const auto shared = ofBroker.constFind(setting.toString());
    return (source == DynamicDefaultBroker || source == StaticBroker || source == Default) &&
           shared != ofBroker.cend() && !shared->readOnly;
}

/// Returns the topics that inherit the setting, and then the others.
std::pair<ReplicatedTopics, ReplicatedTopics> byOrigin(const Facts& facts, const ReplicatedTopics& topics,
                                                       QStringView setting) {
    std::pair<ReplicatedTopics, ReplicatedTopics> parts;
    for (const auto& topic : topics)
        (inheritsFromBrokers(facts, topic.name, setting) ? parts.first : parts.second).append(topic);
    return parts;
}

operations::Change replicationSetting(const client::ConfigResource& resource, QStringView name, const QString& value) {
    return topics::AlterConfig{resource, {{client::ConfigChange::Op::Set, name.toString(), value}}};
}

operations::Change minInSyncSetting(const QString& topic, int value) {
    return replicationSetting({client::ResourceKind::Topic, topic}, kMinInSyncSetting, QString::number(value));
}

Fix fixOnBrokers(QStringView setting, const QString& value) {
    return {Text::tr("Set %1 to %2 on all brokers.").arg(setting, value), Text::tr("Change settings"),
            replicationSetting(client::allBrokers(), setting, value)};
}

Fix fixOnTopics(const ReplicatedTopics& topics, QStringView setting, const QString& value) {
    QList<operations::Change> all;
    for (const auto& topic : topics)
        all.append(replicationSetting({client::ResourceKind::Topic, topic.name}, setting, value));
    return {Text::tr("Set %1 to %2 on %3.").arg(setting, value, topicsText(namesOfTopics(topics))),
            Text::tr("Change settings"), changes::makeBatch(all)};
}

/// Whether new replicas of the topics catch up within seconds, which a producer outlasts by retrying.
bool isCopiedQuickly(const Facts& facts, const ReplicatedTopics& topics) {
    constexpr qint64 kSecondsMax = 5;
    qint64 bytes = 0;
    for (const auto& topic : topics)
        for (const auto& partition : topic.settled) {
            const qint64 size = facts.logs.value({topic.name, partition.partition}).bytes;
            if (size < 0)
                return false;
            bytes += size;
        }
    return bytes <= kSecondsMax * maintenance::kUsualThrottle;
}

/// Adds replicas, and lowers min.insync.replicas where it would block writes. Kafka caps that setting at the number of
/// replicas, but counts the new ones as soon as they begin to copy.
Fix fixByAddingReplicas(const Facts& facts, const ReplicatedTopics& topics) {
    const auto brokers = static_cast<int>(facts.metadata.brokers.size());
    const int usual = std::min(kSafeReplicas, static_cast<int>(allBrokersOf(facts).size()));
    if (usual < 2)
        return {Text::tr("Start more brokers, and then add replicas.")};
    if (brokers < usual)
        return {Text::tr("Start the brokers that are down, and then add replicas.")};
    const auto movable = replicatedWhere(topics, &ReplicatedTopic::canMove);
    const bool mayBlockWrites = isCopiedQuickly(facts, movable);
    QList<operations::Change> all;
    QMap<int, QStringList> byFactor;
    QStringList moving;
    for (const auto& topic : movable) {
        const int factor = std::clamp(topic.most, usual, brokers);
        byFactor[factor].append(topic.name);
        moving.append(topic.name);
        if (const int most = mayBlockWrites ? factor - 1 : std::min(factor - 1, topic.fewest); topic.minInSync > most)
            all.append(minInSyncSetting(topic.name, most));
    }
    if (moving.isEmpty())
        return {Text::tr("Add replicas once every partition has a leader and none is moving.")};
    const QString sentence =
        all.isEmpty()
            ? Text::tr("Raise the replicas of %1 to %2.")
            : Text::tr("Raise the replicas of %1 to %2, and lower min.insync.replicas so that writes continue.");
    for (const auto& [factor, names] : byFactor.asKeyValueRange())
        all.append(maintenance::MovePartitions{maintenance::MovePartitions::Goal::ReplicationFactor, factor, names,
                                               maintenance::kUsualThrottle});
    return {sentence.arg(topicsText(moving), QString::number(byFactor.firstKey())), Text::tr("Add replicas"),
            changes::makeBatch(all)};
}

/// The brokers of which any one can stop the topic's writes.
QList<int> vitalBrokers(const ReplicatedTopic& topic) {
    QSet<int> vital;
    for (const auto& partition : topic.settled)
        for (const int id : partition.replicas)
            if (maintenance::fateOf(partition, {id}, topic.minInSync).availability !=
                maintenance::Availability::Writable)
                vital.insert(id);
    QList<int> ids = vital.values();
    std::ranges::sort(ids);
    return ids;
}

PlainTable replicationTable(const ReplicatedTopics& topics) {
    const bool lacksRoom = std::ranges::all_of(topics, &ReplicatedTopic::lacksRoom);
    PlainTable table{{{u"topic"_s, Text::tr("Topic")},
                      {u"replicas"_s, Text::tr("Replicas"), true},
                      {u"minInSync"_s, Text::tr("Min ISR"), true}}};
    if (lacksRoom)
        table.columns.append({u"brokers"_s, Text::tr("Needs brokers")});
    for (const auto& topic : topics) {
        table.rows.append({topic.name, {{topic.name}, countCell(topic.fewest), countCell(topic.minInSync)}});
        if (lacksRoom)
            table.rows.last().cells.append(operations::listCell(vitalBrokers(topic)));
    }
    return table;
}

/// What a finding about some topics says. In `sentence`, %1 stands for the topics.
struct ReplicationWords {
    QString key;
    Severity severity;
    QString sentence;
    QString headline;
};

Finding replicationFinding(const ReplicatedTopics& topics, const ReplicationWords& words, const Fix& fix) {
    const QStringList names = namesOfTopics(topics);
    return {.key = words.key,
            .severity = words.severity,
            .subjects = names,
            .sentence = words.sentence.arg(topicsText(names)),
            .evidence = {words.headline, replicationTable(topics)},
            .fix = fix};
}

Result<Checked> checkSingleReplicas(const Facts& facts) {
    const auto topics = replicatedWhere(replicatedTopics(facts), [](const auto& topic) { return topic.fewest == 1; });
    if (topics.isEmpty() || (facts.isLocal && allBrokersOf(facts).size() == 1))
        return Checked();
    const ReplicationWords words{
        {},
        Severity::Severe,
        topics.size() == 1 ? Text::tr("%1 has only one replica.") : Text::tr("%1 have only one replica."),
        Text::tr("A partition is offline while its broker is stopped, and lost with that broker's disk.")};
    return Checked{{replicationFinding(topics, words, fixByAddingReplicas(facts, topics))}};
}

/// It fails if the settings of topics cannot be read, or if the cluster does not have this one.
Result<ReplicatedTopics> topicsWithSetting(const Facts& facts, QStringView setting) {
    const auto all = TRY(facts.topicSettings);
    const auto hasIt = [name = setting.toString()](const Settings& each) { return !each.text(name).isEmpty(); };
    if (!all.isEmpty() && std::ranges::none_of(all, hasIt))
        return fail(ErrorCode::Unsupported, {}, Text::tr("the cluster does not report %1").arg(setting));
    return replicatedTopics(facts);
}

Fix fixByLoweringMinInSync(const ReplicatedTopics& topics) {
    QList<operations::Change> all;
    for (const auto& topic : topics)
        all.append(minInSyncSetting(topic.name, topic.fewest - 1));
    return {Text::tr("Set min.insync.replicas of %1 to one less than the number of replicas.")
                .arg(topicsText(namesOfTopics(topics))),
            Text::tr("Change settings"), changes::makeBatch(all)};
}

/// A lower default must not weaken the topics that have more replicas, or topics that are hidden.
Fix fixByLoweringDefault(const Facts& facts, const ReplicatedTopics& tight, const ReplicatedTopics& all) {
    const int fewest = std::ranges::min(tight, {}, &ReplicatedTopic::fewest).fewest;
    const auto isWeakened = [fewest](const ReplicatedTopic& topic) { return topic.fewest > fewest; };
    if (!facts.topicVisibility.isExact() ||
        std::ranges::any_of(byOrigin(facts, all, kMinInSyncSetting).first, isWeakened))
        return fixByLoweringMinInSync(tight);
    return fixOnBrokers(kMinInSyncSetting, QString::number(fewest - 1));
}

Result<Checked> checkRoomToStop(const Facts& facts) {
    const auto all = TRY(topicsWithSetting(facts, kMinInSyncSetting));
    const auto tight = replicatedWhere(all, [](const auto& topic) { return topic.fewest > 1 && topic.lacksRoom(); });
    // Lowering the setting to 1 would trade the room for safety, so such a topic needs another replica.
    const auto needsReplica = [hasBrokers = allBrokersOf(facts).size() >= kSafeReplicas](const ReplicatedTopic& topic) {
        return hasBrokers && topic.fewest < kSafeReplicas;
    };
    const QString headline = Text::tr("Writes with acks=all need every replica, so one stopped broker blocks them.");
    Checked checked;
    const auto add = [&](const ReplicatedTopics& topics, const QString& key, const QString& sentence, const Fix& fix) {
        checked.findings.append(replicationFinding(topics, {key, Severity::Severe, sentence, headline}, fix));
    };
    if (const auto topics = replicatedWhere(tight, needsReplica); !topics.isEmpty())
        add(topics, u"replicas"_s,
            Text::tr("Stopping one broker would block writes to %1: both replicas are required."),
            fixByAddingReplicas(facts, topics));
    const auto [inheriting, own] =
        byOrigin(facts, replicatedWhere(tight, std::not_fn(needsReplica)), kMinInSyncSetting);
    if (!inheriting.isEmpty())
        add(inheriting, u"brokers"_s,
            Text::tr("Stopping one broker would block writes to %1: the brokers' min.insync.replicas is too high."),
            fixByLoweringDefault(facts, inheriting, all));
    if (!own.isEmpty())
        add(own, u"topics"_s,
            Text::tr("Stopping one broker would block writes to %1: min.insync.replicas is too high."),
            fixByLoweringMinInSync(own));
    return checked;
}

/// Raising the setting at once blocks a partition that has one replica in sync, so such a topic is left out.
Fix fixByRaisingMinInSync(const ReplicatedTopics& topics) {
    const auto ready = replicatedWhere(topics, [](const auto& topic) { return topic.fewestInSync >= kSafeMinInSync; });
    if (ready.isEmpty())
        return {Text::tr("Set min.insync.replicas to 2 once the replicas have caught up.")};
    return fixOnTopics(ready, kMinInSyncSetting, QString::number(kSafeMinInSync));
}

Result<Checked> checkSafetyOfWrites(const Facts& facts) {
    const auto all = TRY(topicsWithSetting(facts, kMinInSyncSetting));
    const auto isUnsafe = [](const auto& topic) { return topic.minInSync == 1 && topic.fewest >= kSafeReplicas; };
    const auto [inheriting, own] = byOrigin(facts, replicatedWhere(all, isUnsafe), kMinInSyncSetting);
    const QString headline =
        Text::tr("While the followers lag, a write with acks=all is acknowledged by the leader alone.");
    Checked checked;
    if (!inheriting.isEmpty()) {
        // A higher default must not block topics that have fewer replicas, including hidden ones and future ones.
        const int newReplicas = facts.brokerSetting(u"default.replication.factor"_s).toInt();
        const auto suffers = [](const ReplicatedTopic& topic) {
            return topic.fewest < kSafeReplicas || topic.fewestInSync < kSafeMinInSync;
        };
        const bool mayRaiseDefault = facts.topicVisibility.isExact() && newReplicas >= kSafeReplicas &&
                                     std::ranges::none_of(byOrigin(facts, all, kMinInSyncSetting).first, suffers);
        checked.findings.append(replicationFinding(
            inheriting,
            {u"brokers"_s, Severity::Moderate,
             Text::tr("%1 can lose acknowledged writes: the brokers' min.insync.replicas is 1."), headline},
            mayRaiseDefault ? fixOnBrokers(kMinInSyncSetting, QString::number(kSafeMinInSync))
                            : fixByRaisingMinInSync(inheriting)));
    }
    if (!own.isEmpty())
        checked.findings.append(
            replicationFinding(own,
                               {u"topics"_s, Severity::Moderate,
                                Text::tr("%1 can lose acknowledged writes: min.insync.replicas is 1."), headline},
                               fixByRaisingMinInSync(own)));
    return checked;
}

Result<Checked> checkUncleanElections(const Facts& facts) {
    // A single replica has no other that could be elected.
    const auto topics = replicatedWhere(TRY(topicsWithSetting(facts, kUncleanSetting)),
                                        [](const auto& topic) { return topic.electsUncleanly && topic.most > 1; });
    const auto [inheriting, own] = byOrigin(facts, topics, kUncleanSetting);
    const QString headline =
        Text::tr("If the in-sync replicas fail, one that lags becomes the leader, and what it lacks is lost.");
    Checked checked;
    if (!inheriting.isEmpty())
        checked.findings.append(replicationFinding(
            inheriting,
            {u"brokers"_s, Severity::Moderate,
             Text::tr("%1 can lose acknowledged writes: the brokers allow unclean leader elections."), headline},
            fixOnBrokers(kUncleanSetting, u"false"_s)));
    if (!own.isEmpty())
        checked.findings.append(
            replicationFinding(own,
                               {u"topics"_s, Severity::Moderate,
                                Text::tr("%1 can lose acknowledged writes: unclean leader election is on."), headline},
                               fixOnTopics(own, kUncleanSetting, u"false"_s)));
    return checked;
}

} // namespace

QList<Check> availabilityChecks() {
    return outageChecks() +
           QList<Check>{
               {u"single-replica"_s, Area::Availability, Text::tr("single replicas"), checkSingleReplicas},
               {u"min-insync-no-room"_s, Area::Availability, Text::tr("topics that need every replica"),
                checkRoomToStop},
               {u"min-insync-no-safety"_s, Area::Availability, Text::tr("writes that one replica acknowledges"),
                checkSafetyOfWrites},
               {u"unclean-election"_s, Area::Availability, Text::tr("unclean elections"), checkUncleanElections}};
}

} // namespace models::review
