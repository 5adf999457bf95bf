#include "models/maintenance/stop_forecast.h"

#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/maintenance/text.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kVoterSilenceMaxMs = 5000; ///< Voters fetch at least twice a second.

/// The brokers that hold replicas, but are not up.
QSet<int> brokersDown(const client::ClusterMetadata& metadata) {
    QSet<int> down;
    for (const auto& topic : metadata.topics)
        for (const auto& partition : topic.partitions)
            for (const int id : partition.replicas)
                down.insert(id);
    for (const auto& broker : metadata.brokers)
        down.remove(broker.id);
    return down;
}

qsizetype countRunning(const QList<int>& brokers, const QSet<int>& gone) {
    return std::ranges::count_if(brokers, [&gone](int id) { return !gone.contains(id); });
}

/// Without a quorum, no leader is elected and no replica leaves an in-sync set, so a write waits for it in vain.
PartitionFate fateWithoutQuorum(const client::PartitionState& partition, const QSet<int>& gone, int needed) {
    if (partition.leader < 0 || gone.contains(partition.leader))
        return {Availability::Offline};
    const qsizetype inSync = partition.inSync.size();
    return {countRunning(partition.inSync, gone) < inSync || inSync < needed ? Availability::Blocked
                                                                             : Availability::Writable};
}

QuorumFate quorumFate(const Result<QList<client::QuorumMember>>& members, const QSet<int>& gone) {
    using State = QuorumFate::State;
    if (!members && members.error().code == ErrorCode::NotAuthorized)
        return {.state = State::Unknown, .reason = Text::tr("this login may not describe the cluster")};
    if (!members && members.error().code != ErrorCode::Unsupported)
        return {.state = State::Unknown, .reason = members.error().why};
    QuorumFate fate;
    for (const auto& member : members.value_or(QList<client::QuorumMember>())) {
        if (member.voter)
            fate.voters.append(member.id);
        if (member.voter && followsQuorum(member) && !gone.contains(member.id))
            fate.left.append(member.id);
    }
    if (!fate.voters.isEmpty())
        fate.state = 2 * fate.left.size() > fate.voters.size() ? State::Kept : State::Lost;
    return fate;
}

/// The brokers that do not run, before and after the stop.
struct Outage {
    QSet<int> before;
    QSet<int> after;
};

void forecastTopic(const StopFacts& facts, const client::TopicState& topic, const Outage& outage,
                   StopForecast& forecast) {
    const bool isKnown = facts.rules.contains(topic.name);
    const ReplicationRules rules = facts.rules.value(topic.name);
    for (const auto& partition : topic.partitions) {
        const auto replicas = static_cast<int>(partition.replicas.size());
        const int needed = facts.capsMinInSync ? std::min(rules.minInSync, replicas) : rules.minInSync;
        const auto eligible = facts.eligible.value({topic.name, partition.partition});
        const auto before = fateOf(partition, outage.before, needed, rules.electsUncleanly, eligible);
        const auto after = forecast.quorum.state == QuorumFate::State::Lost
                               ? fateWithoutQuorum(partition, outage.after, needed)
                               : fateOf(partition, outage.after, needed, rules.electsUncleanly, eligible);
        const int shown = isKnown ? needed : -1;
        if (after.availability != Availability::Writable)
            (after.availability == Availability::Offline ? forecast.offline : forecast.blocked)
                .append({topic.name, partition, shown, before.availability == after.availability});
        if (after.losesMessages)
            forecast.unclean.append({topic.name, partition, shown, before.losesMessages});
        if (!isKnown && countRunning(partition.inSync, outage.after) < replicas && forecast.certainty.isExact())
            forecast.certainty = Certainty::atLeast(Text::tr("the settings of %1 cannot be read").arg(topic.name));
    }
}

/// Counts the partitions that fail already, or those that do not, and names their topics.
std::pair<int, QString> summaryOf(const QList<FailingPartition>& partitions, bool already) {
    int count = 0;
    QStringList topics;
    for (const auto& partition : partitions) {
        if (partition.isAlready != already)
            continue;
        ++count;
        topics.append(partition.topic);
    }
    topics.removeDuplicates();
    // Users know the names of their own topics better than those of Kafka's.
    std::ranges::stable_partition(topics, [](const QString& name) { return !isInternalTopic(name); });
    return {count, changes::someOf(topics)};
}

} // namespace

PartitionFate fateOf(const client::PartitionState& partition, const QSet<int>& gone, int needed, bool electsUncleanly,
                     const QList<int>& eligible) {
    const auto with = [needed](qsizetype inSync) {
        return inSync < needed ? Availability::Blocked : Availability::Writable;
    };
    // A partition without a leader keeps its last in-sync replica in the list, also if that replica's disk has failed.
    if (partition.leader < 0)
        return {Availability::Offline};
    if (const qsizetype inSync = countRunning(partition.inSync, gone); inSync > 0)
        return {with(inSync)};
    // A leader from outside the in-sync set begins as its only member.
    if (countRunning(eligible, gone) > 0)
        return {with(1)};
    if (electsUncleanly && countRunning(partition.replicas, gone) > 0)
        return {with(1), true};
    return {Availability::Offline};
}

bool followsQuorum(const client::QuorumMember& member) {
    return member.leader || (member.lag >= 0 && member.silentMs <= kVoterSilenceMaxMs);
}

QuorumFate quorumWithout(const StopFacts& facts, const QList<int>& nodes) {
    return quorumFate(facts.quorum, brokersDown(facts.metadata) + QSet<int>(nodes.begin(), nodes.end()));
}

bool StopForecast::isSafe() const {
    return !harmsPartitions() && certainty.isExact() &&
           (quorum.state == QuorumFate::State::Kept || quorum.state == QuorumFate::State::Absent);
}

StopForecast forecastStop(const StopFacts& facts, const QList<int>& nodes) {
    const QSet<int> down = brokersDown(facts.metadata);
    const Outage outage{down, down + QSet<int>(nodes.begin(), nodes.end())};
    StopForecast forecast{.quorum = quorumFate(facts.quorum, outage.after), .certainty = facts.completeness};
    for (const auto& topic : facts.metadata.topics) {
        if (topic.partitions.isEmpty() && topic.error && forecast.certainty.isExact())
            forecast.certainty = Certainty::atLeast(Text::tr("the partitions of %1 cannot be read").arg(topic.name));
        forecastTopic(facts, topic, outage, forecast);
    }
    return forecast;
}

QStringList failureSentences(const StopForecast& forecast) {
    QStringList sentences;
    if (const auto& quorum = forecast.quorum; quorum.state == QuorumFate::State::Lost)
        sentences.append(Text::tr("The controller quorum would be lost, with %1 of its %2 voters left. No leader "
                                  "could be elected.")
                             .arg(quorum.left.size())
                             .arg(quorum.voters.size()));
    if (const auto [count, topics] = summaryOf(forecast.offline, false); count > 0)
        sentences.append(Text::tr("%Ln partition(s) of %1 would go offline.", nullptr, count).arg(topics));
    if (const auto [count, topics] = summaryOf(forecast.unclean, false); count > 0)
        sentences.append(
            Text::tr("%Ln partition(s) of %1 would lose messages in an unclean election.", nullptr, count).arg(topics));
    if (const auto [count, topics] = summaryOf(forecast.blocked, false); count > 0)
        sentences.append(
            Text::tr("%Ln partition(s) of %1 would refuse writes with acks=all.", nullptr, count).arg(topics));
    const auto failing = forecast.offline + forecast.blocked;
    const auto fails = [&failing](const QString& topic) {
        return std::ranges::find(failing, topic, &FailingPartition::topic) != failing.end();
    };
    if (fails(u"__consumer_offsets"_s))
        sentences.append(Text::tr("Some groups could not commit offsets or rebalance."));
    if (fails(u"__transaction_state"_s))
        sentences.append(Text::tr("Some producers could not begin or end a transaction."));
    if (const auto [count, topics] = summaryOf(failing + forecast.unclean, true); count > 0)
        sentences.append(Text::tr("%Ln partition(s) of %1 would still be failing.", nullptr, count).arg(topics));
    return sentences;
}

} // namespace models::maintenance
