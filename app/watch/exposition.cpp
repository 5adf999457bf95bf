#include "app/watch/exposition.h"

#include "models/session/whole_health.h"

#include <array>
#include <span>

namespace app::watch {

using namespace models;
using namespace Qt::StringLiterals;
using session::Broker;
using session::BrokerState;
using session::ClusterHealth;
using session::Group;
using session::GroupPartition;
using session::HealthLevel;
using session::Partition;
using session::QuorumState;
using session::Topic;

namespace {

constexpr qsizetype kPieceBytes = 32 << 10;

/// It ends with a comma.
QByteArray label(const char* name, const QString& value) {
    return name + ("=\"" + value.toUtf8().replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")) + "\",";
}

QByteArray label(const char* name, int value) {
    return label(name, QString::number(value));
}

/// The lines of one metric.
struct Lines {
    const Observation& seen;
    qint64 nowMs;
    const char* name;
    const QByteArray& constantLabels;
    QByteArray text = {};

    /// A negative value is unknown, and gets no line.
    void add(const QByteArray& labels, qint64 value) {
        if (value >= 0)
            write(labels, QByteArray::number(value));
    }
    void addSeconds(const QByteArray& labels, qint64 ms) {
        if (ms >= 0)
            write(labels, QByteArray::number(static_cast<double>(ms) / 1000, 'f', 3));
    }
    void write(const QByteArray& labels, const QByteArray& value) {
        text.append(name);
        if (!labels.isEmpty() || !constantLabels.isEmpty())
            text.append('{').append(labels).append(constantLabels).back() = '}';
        text.append(' ').append(value).append('\n');
    }
};

qint64 exactly(const Figure& figure) {
    return figure.certainty.isExact() ? figure.value : -1;
}

// Brokers and the whole cluster

bool isUp(const Observation& seen, int brokerId) {
    const auto* broker = seen.brokers ? seen.brokers->find(brokerId) : nullptr;
    return broker != nullptr && broker->state == BrokerState::Up;
}

std::span<const Broker> brokersOf(const Observation& seen) {
    return seen.brokers ? std::span<const Broker>(seen.brokers->brokers) : std::span<const Broker>();
}

bool areBrokersKnown(const Observation& seen) {
    return seen.brokers && std::ranges::count(brokersOf(seen), BrokerState::Unknown, &Broker::state) == 0;
}

ClusterHealth healthOf(const Observation& seen) {
    return session::ofWholeCluster(assessCluster(seen.brokers.get(), seen.topics.get()));
}

void writeBrokerCount(Lines& out) {
    if (areBrokersKnown(out.seen))
        out.add({}, std::ranges::count(brokersOf(out.seen), BrokerState::Up, &Broker::state));
}

void writeBrokerInfo(Lines& out) {
    for (const auto& broker : brokersOf(out.seen))
        if (broker.state == BrokerState::Up)
            out.add(label("address", u"%1:%2"_s.arg(broker.host, QString::number(broker.port))) +
                        label("id", broker.id),
                    1);
}

void writeBrokerStates(Lines& out) {
    for (const auto& broker : brokersOf(out.seen))
        if (broker.state != BrokerState::Unknown)
            out.add(label("id", broker.id), broker.state == BrokerState::Up ? 1 : 0);
}

void writeQuorum(Lines& out) {
    const auto state = out.seen.brokers ? out.seen.brokers->quorum.state : QuorumState::InDoubt;
    if (state == QuorumState::HasLeader || state == QuorumState::Lost)
        out.add({}, state == QuorumState::HasLeader ? 1 : 0);
}

void writeHealth(Lines& out) {
    if (const auto level = healthOf(out.seen).level; level != HealthLevel::Unknown)
        out.add(label("level", stableName(level)), 1);
}

std::array<std::pair<QString, Figure>, 3> partitionProblemsOf(const Observation& seen) {
    const auto health = healthOf(seen);
    return {{{u"offline"_s, health.offline},
             {u"under-min-isr"_s, health.underMinIsr},
             {u"under-replicated"_s, health.underReplicated}}};
}

void writeProblemCounts(Lines& out) {
    for (const auto& [problem, count] : partitionProblemsOf(out.seen))
        out.add(label("problem", problem), exactly(count));
}

/// A partial count can prove that there is a problem, but not that there is none.
void writeProblems(Lines& out) {
    for (const auto& [problem, count] : partitionProblemsOf(out.seen)) {
        const bool isProven = count.value > 0 && count.certainty.kind == Certainty::Kind::AtLeast;
        out.add(label("problem", problem), isProven ? 1 : std::min<qint64>(1, exactly(count)));
    }
}

void writeKnown(Lines& out) {
    const auto& seen = out.seen;
    const auto add = [&out](const QString& subject, bool known) { out.add(label("subject", subject), known ? 1 : 0); };
    add(u"brokers"_s, areBrokersKnown(seen));
    add(u"quorum"_s, seen.brokers && seen.brokers->quorum.state != QuorumState::InDoubt);
    add(u"partitions"_s,
        std::ranges::all_of(partitionProblemsOf(seen), [](const auto& each) { return exactly(each.second) >= 0; }));
    add(u"groups"_s, seen.groups && seen.groups->completeness.isExact());
}

void writeProblemStarts(Lines& out) {
    for (const auto& each : out.seen.problems)
        out.addSeconds(label("problem", nameOf(each.kind)) +
                           label("state", each.isMuted(out.nowMs) ? u"muted"_s : u"open"_s) +
                           label("subject", each.subject),
                       each.startMs);
}

void writeAlerts(Lines& out) {
    for (const auto& each : out.seen.alerts) {
        QByteArray labels = label("alert", each.alert);
        if (!each.group.isEmpty())
            labels += label("consumergroup", each.group);
        if (!each.topic.isEmpty())
            labels += label("topic", each.topic);
        if (!each.pattern.isEmpty())
            labels += label("pattern", each.pattern);
        out.add(labels + label("state", each.state), 1);
    }
}

// Topics

/// The snapshot keeps the last offsets of a partition whose leader has gone.
bool hasFreshOffsets(const Observation& seen, const Partition& partition) {
    return isUp(seen, partition.leader);
}

using PartitionValue = qint64 (*)(const Observation&, const Partition&);

void writePartitions(Lines& out, const Topic& topic, PartitionValue valueOf) {
    if (topic.error)
        return;
    const QByteArray name = label("topic", topic.name);
    for (const auto& partition : topic.partitions)
        out.add(label("partition", partition.id) + name, valueOf(out.seen, partition));
}

qint64 endOffset(const Observation& seen, const Partition& partition) {
    return hasFreshOffsets(seen, partition) ? partition.end : -1;
}

qint64 beginOffset(const Observation& seen, const Partition& partition) {
    if (!hasFreshOffsets(seen, partition))
        return -1;
    return partition.end == 0 ? 0 : partition.begin;
}

qint64 leaderId(const Observation&, const Partition& partition) {
    return partition.confirmed ? partition.leader : -1;
}

qint64 replicaCount(const Observation&, const Partition& partition) {
    return partition.replicas.size();
}

qint64 inSyncCount(const Observation&, const Partition& partition) {
    return partition.confirmed ? partition.inSync.size() : -1;
}

qint64 leaderIsPreferred(const Observation&, const Partition& partition) {
    if (!partition.confirmed || partition.replicas.isEmpty())
        return -1;
    return partition.leader == partition.replicas.first() ? 1 : 0;
}

qint64 isUnderReplicated(const Observation&, const Partition& partition) {
    if (!partition.confirmed)
        return -1;
    return partition.underReplicated() ? 1 : 0;
}

// Groups

/// The group's snapshot turns stale only some seconds after its coordinator has gone.
bool isCoordinatorFresh(const Observation& seen, const Group& group) {
    if (group.coordinator >= 0 && !isUp(seen, group.coordinator))
        return false;
    return group.lagCertainty.kind != Certainty::Kind::Stale ||
           std::ranges::any_of(group.partitions, [](const auto& each) { return each.lagCertainty.isUpperBound(); });
}

const Topic* topicOf(const Observation& seen, const GroupPartition& partition) {
    return seen.topics ? seen.topics->find(partition.partition.topic) : nullptr;
}

bool hasFreshEnd(const Observation& seen, const GroupPartition& read) {
    const auto* topic = topicOf(seen, read);
    if (topic == nullptr)
        return false;
    const auto found = std::ranges::lower_bound(topic->partitions, read.partition.partition, {}, &Partition::id);
    return found != topic->partitions.end() && found->id == read.partition.partition && hasFreshOffsets(seen, *found);
}

qint64 committedOffset(const Observation&, const GroupPartition& partition) {
    return partition.lagCertainty.kind == Certainty::Kind::Stale ? -1 : partition.committed;
}

/// An upper bound counts, because it is the distance between the offsets, which is what kafka_exporter calls lag.
/// Without a commit, nobody knows where the group will start.
qint64 lagOf(const Observation& seen, const GroupPartition& partition) {
    const bool isKnown = partition.committed < 0 ? partition.lagCertainty.isExact() // There is nothing to read.
                                                 : partition.lagCertainty.isUpperBound();
    return isKnown && hasFreshEnd(seen, partition) ? partition.lag : -1;
}

QByteArray labelsOf(const Group& group, const GroupPartition& partition) {
    return label("consumergroup", group.id) + label("partition", partition.partition.partition) +
           label("topic", partition.partition.topic);
}

using GroupValue = qint64 (*)(const Observation&, const GroupPartition&);

void writeGroupPartitions(Lines& out, const Group& group, GroupValue valueOf) {
    for (const auto& partition : group.partitions)
        out.add(labelsOf(group, partition), valueOf(out.seen, partition));
}

/// Whether the topic has messages in a partition that is not among those `read`, which are sorted.
bool hasOtherMessages(const Topic& topic, std::span<const GroupPartition> read) {
    const auto idOf = [](const GroupPartition& each) { return each.partition.partition; };
    return std::ranges::any_of(topic.partitions, [&](const Partition& partition) {
        return partition.messages() != 0 && !std::ranges::binary_search(read, partition.id, {}, idOf);
    });
}

qint64 lagSum(const Observation& seen, std::span<const GroupPartition> read) {
    const auto* topic = topicOf(seen, read.front());
    if (topic == nullptr || hasOtherMessages(*topic, read))
        return -1;
    qint64 sum = 0;
    for (const auto& partition : read) {
        const qint64 lag = lagOf(seen, partition);
        if (lag < 0)
            return -1;
        sum += lag;
    }
    return sum;
}

qint64 committedSum(const Observation& seen, std::span<const GroupPartition> read) {
    qint64 sum = -1;
    for (const auto& partition : read) {
        if (partition.committed < 0 && partition.lagCertainty.isUpperBound()) // It has certainly no commit.
            continue;
        if (committedOffset(seen, partition) < 0)
            return -1;
        sum = std::max<qint64>(0, sum) + partition.committed;
    }
    return sum;
}

void writeTopicSums(Lines& out, const Group& group,
                    qint64 (*sumOf)(const Observation&, std::span<const GroupPartition>)) {
    for (std::span<const GroupPartition> rest(group.partitions); !rest.empty();) {
        const QString& topic = rest.front().partition.topic;
        const auto end =
            std::ranges::find_if(rest, [&topic](const auto& each) { return each.partition.topic != topic; });
        const auto count = static_cast<std::size_t>(end - rest.begin());
        out.add(label("consumergroup", group.id) + label("topic", topic), sumOf(out.seen, rest.first(count)));
        rest = rest.subspan(count);
    }
}

qint64 wholeLag(const Observation& seen, const Group& group) {
    const auto isKnown = [&seen](const GroupPartition& partition) {
        // The commits in a deleted topic do not count. The group's certainty covers a hidden one.
        return topicOf(seen, partition) == nullptr || lagOf(seen, partition) >= 0;
    };
    const bool isWhole = seen.topics && isCoordinatorFresh(seen, group) && group.lagCertainty.isUpperBound() &&
                         std::ranges::all_of(group.partitions, isKnown);
    return isWhole ? group.lag : -1;
}

void writeMembers(Lines& out, const Group& group) {
    // A group that is not empty has members, even if the request that described it could not list them.
    if (!group.members.isEmpty() ? !group.error : group.state == u"Empty")
        out.add(label("consumergroup", group.id), group.members.size());
}

void writePartitionTimeLags(Lines& out, const Group& group) {
    for (const auto& partition : group.partitions)
        if (lagOf(out.seen, partition) >= 0)
            out.addSeconds(labelsOf(group, partition), exactly(partition.timeLagFigure(out.nowMs)));
}

void writeTimeLag(Lines& out, const Group& group) {
    if (wholeLag(out.seen, group) >= 0)
        out.addSeconds(label("consumergroup", group.id), exactly(group.timeLagFigure(out.nowMs)));
}

void writeVerdict(Lines& out, const Group& group) {
    const auto status = out.seen.groupStatuses.value(group.id);
    // Good news needs every partition.
    if (status.isAlarming() || (status.level == diagnosis::GroupStatus::Level::Fine && wholeLag(out.seen, group) >= 0))
        out.add(label("consumergroup", group.id) + label("verdict", status.name), 1);
}

void writeLagKnown(Lines& out) {
    if (!out.seen.groups)
        return;
    for (const auto& group : out.seen.groups->groups)
        if (!group.readsNothing())
            out.add(label("consumergroup", group.id), wholeLag(out.seen, group) >= 0 ? 1 : 0);
}

/// Exactly one of the functions is set. All metrics are gauges, as in kafka_exporter.
struct Metric {
    const char* name;
    const char* help;
    void (*once)(Lines&) = nullptr;
    void (*perTopic)(Lines&, const Topic&) = nullptr;
    PartitionValue perPartition = nullptr;
    void (*perGroup)(Lines&, const Group&) = nullptr;
};

const auto kMetrics = std::to_array<Metric>({
    {.name = "kafka_brokers", .help = "The number of brokers that answer.", .once = writeBrokerCount},
    {.name = "kafka_broker_info", .help = "A broker that answers, with its address.", .once = writeBrokerInfo},
    {.name = "kafka_topic_partitions",
     .help = "The number of partitions of the topic.",
     .perTopic =
         [](Lines& out, const Topic& topic) {
             out.add(label("topic", topic.name), topic.error ? -1 : topic.partitions.size());
         }},
    {.name = "kafka_topic_partition_current_offset", .help = "The end of the partition.", .perPartition = endOffset},
    {.name = "kafka_topic_partition_oldest_offset",
     .help = "The first offset that the partition still has.",
     .perPartition = beginOffset},
    {.name = "kafka_topic_partition_leader", .help = "The ID of the partition's leader.", .perPartition = leaderId},
    {.name = "kafka_topic_partition_replicas", .help = "The number of replicas.", .perPartition = replicaCount},
    {.name = "kafka_topic_partition_in_sync_replica",
     .help = "The number of in-sync replicas.",
     .perPartition = inSyncCount},
    {.name = "kafka_topic_partition_leader_is_preferred",
     .help = "1 if the preferred replica leads the partition.",
     .perPartition = leaderIsPreferred},
    {.name = "kafka_topic_partition_under_replicated_partition",
     .help = "1 if a replica is not in sync.",
     .perPartition = isUnderReplicated},
    {.name = "kafka_consumergroup_members", .help = "The number of members of the group.", .perGroup = writeMembers},
    {.name = "kafka_consumergroup_current_offset",
     .help = "The group's committed offset.",
     .perGroup = [](Lines& out, const Group& group) { writeGroupPartitions(out, group, committedOffset); }},
    {.name = "kafka_consumergroup_current_offset_sum",
     .help = "The sum of the group's committed offsets in the topic.",
     .perGroup = [](Lines& out, const Group& group) { writeTopicSums(out, group, committedSum); }},
    {.name = "kafka_consumergroup_lag",
     .help = "The number of messages in the partition that the group has not read.",
     .perGroup = [](Lines& out, const Group& group) { writeGroupPartitions(out, group, lagOf); }},
    {.name = "kafka_consumergroup_lag_sum",
     .help = "The number of messages in the topic that the group has not read.",
     .perGroup = [](Lines& out, const Group& group) { writeTopicSums(out, group, lagSum); }},

    {.name = "samsa_up",
     .help = "1 while the cluster answers Samsa.",
     .once = [](Lines& out) { out.add({}, out.seen.brokers ? 1 : 0); }},
    {.name = "samsa_last_answer_timestamp_seconds",
     .help = "When the cluster last answered.",
     .once = [](Lines& out) { out.addSeconds({}, out.seen.lastAnswerMs > 0 ? out.seen.lastAnswerMs : -1); }},
    {.name = "samsa_known", .help = "0 if Samsa cannot tell everything about the subject.", .once = writeKnown},
    {.name = "samsa_cluster_health", .help = "The verdict on the cluster: good, warning or bad.", .once = writeHealth},
    {.name = "samsa_broker_up", .help = "1 if the broker answers, 0 if it is down.", .once = writeBrokerStates},
    {.name = "samsa_quorum_has_leader", .help = "1 if the metadata quorum has a leader.", .once = writeQuorum},
    {.name = "samsa_partition_problem", .help = "1 if any partition has the problem.", .once = writeProblems},
    {.name = "samsa_partitions_with_problem",
     .help = "The number of partitions that have the problem.",
     .once = writeProblemCounts},
    {.name = "samsa_consumergroup_lag_known",
     .help = "0 if Samsa cannot tell the whole lag of the group.",
     .once = writeLagKnown},
    {.name = "samsa_consumergroup_lag_messages",
     .help = "The number of messages in all topics that the group has not read.",
     .perGroup = [](Lines& out,
                    const Group& group) { out.add(label("consumergroup", group.id), wholeLag(out.seen, group)); }},
    {.name = "samsa_consumergroup_lag_seconds",
     .help = "The age of the oldest message that the group has not read.",
     .perGroup = writeTimeLag},
    {.name = "samsa_consumergroup_partition_lag_seconds",
     .help = "The age of the oldest message in the partition that the group has not read.",
     .perGroup = writePartitionTimeLags},
    {.name = "samsa_consumergroup_verdict", .help = "How the group keeps up.", .perGroup = writeVerdict},
    {.name = "samsa_problem_start_timestamp_seconds",
     .help = "When an open problem began.",
     .once = writeProblemStarts},
    {.name = "samsa_alert_state",
     .help = "The state of an alert of samsa watch: ok, pending, firing or unknown.",
     .once = writeAlerts},
});

/// Writes what the metric has for its topic or group at `index`. Returns false if there is none at that index.
bool writeItem(const Metric& metric, Lines& out, qsizetype index) {
    const auto& seen = out.seen;
    if (metric.once != nullptr) {
        if (index > 0)
            return false;
        metric.once(out);
    } else if (metric.perGroup != nullptr) {
        if (!seen.groups || index >= seen.groups->groups.size())
            return false;
        if (const auto& group = seen.groups->groups[index]; isCoordinatorFresh(seen, group))
            metric.perGroup(out, group);
    } else {
        if (!seen.topics || index >= seen.topics->topics.size())
            return false;
        if (metric.perTopic != nullptr)
            metric.perTopic(out, seen.topics->topics[index]);
        else
            writePartitions(out, seen.topics->topics[index], metric.perPartition);
    }
    return true;
}

} // namespace

bool isOwnLabel(const QString& name) {
    return u"address alert consumergroup id level partition pattern problem state subject topic verdict"_s.split(u' ')
        .contains(name);
}

Exposition::Exposition(Observation observation, const QMap<QString, QString>& constantLabels, qint64 nowMs)
    : m_observation(std::move(observation))
    , m_nowMs(nowMs) {
    for (const auto& [name, value] : constantLabels.asKeyValueRange())
        m_constantLabels += label(name.toUtf8().constData(), value);
}

QByteArray Exposition::nextPiece() {
    QByteArray piece;
    while (piece.size() < kPieceBytes && m_metric < kMetrics.size()) {
        const Metric& metric = kMetrics[m_metric];
        Lines lines{m_observation, m_nowMs, metric.name, m_constantLabels};
        if (!writeItem(metric, lines, m_item++)) {
            ++m_metric;
            m_item = 0;
            m_described = false;
        } else if (!lines.text.isEmpty() && !std::exchange(m_described, true)) {
            piece.append("# HELP ").append(metric.name).append(' ').append(metric.help);
            piece.append("\n# TYPE ").append(metric.name).append(" gauge\n");
        }
        piece += lines.text;
    }
    return piece;
}

} // namespace app::watch
