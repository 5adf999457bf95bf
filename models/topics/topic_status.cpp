#include "models/topics/topic_status.h"

#include <QCoreApplication>

namespace models::topics {

using session::HealthLevel;

namespace {

struct StatusText {
    Q_DECLARE_TR_FUNCTIONS(TopicStatus)
};

QString minIsrExplanation() {
    return StatusText::tr("Fewer replicas are in sync than min.insync.replicas requires, so producers that use "
                          "acks=all get NOT_ENOUGH_REPLICAS.");
}

QString joined(const QString& first, const QString& second) {
    return (first + u' ' + second).trimmed();
}

} // namespace

int countOf(PartitionProblem problem, const session::Topic& topic) {
    switch (problem) {
    case PartitionProblem::Offline:
        return topic.offline;
    case PartitionProblem::LeaderSilent:
        return topic.leaderSilent;
    case PartitionProblem::UnderMinIsr:
        return topic.underMinIsr;
    case PartitionProblem::UnderReplicated:
        break;
    }
    return topic.underReplicated;
}

HealthStatus statusOf(PartitionProblem problem, int count, const Certainty& certainty) {
    HealthStatus status{HealthLevel::Bad, {}};
    switch (problem) {
    case PartitionProblem::Offline:
        status.text = StatusText::tr("%Ln partition(s) without a leader", nullptr, count);
        break;
    case PartitionProblem::LeaderSilent:
        status.text = StatusText::tr("%Ln unreachable partition(s)", nullptr, count);
        status.explanation = StatusText::tr("The leader is not responding, and no other broker has taken over.");
        break;
    case PartitionProblem::UnderMinIsr:
        status.text = StatusText::tr("%Ln partition(s) under min ISR", nullptr, count);
        status.explanation = minIsrExplanation();
        break;
    case PartitionProblem::UnderReplicated:
        status.level = HealthLevel::Warning;
        status.text = StatusText::tr("%Ln under-replicated partition(s)", nullptr, count);
        break;
    }
    const Certainty shown = session::problemCount(count, certainty).certainty;
    if (shown.kind == Certainty::Kind::Stale) {
        status.level = HealthLevel::Unknown;
        status.text = qualifiedShort(status.text, shown);
    }
    status.explanation = joined(status.explanation, explanation(shown));
    return status;
}

HealthStatus statusOf(const session::Topic& topic) {
    if (topic.error)
        return {HealthLevel::Bad, StatusText::tr("cannot be read"), topic.error->why};
    for (const auto problem : {PartitionProblem::Offline, PartitionProblem::LeaderSilent, PartitionProblem::UnderMinIsr,
                               PartitionProblem::UnderReplicated}) {
        const int count = countOf(problem, topic);
        if (count == 0)
            continue;
        // A count that covers every partition cannot be any higher.
        const bool isAll = count == topic.partitions.size() && topic.health.kind != Certainty::Kind::Stale;
        HealthStatus status = statusOf(problem, count, isAll ? Certainty() : topic.health);
        if (problem == PartitionProblem::UnderReplicated && !topic.minIsrCertainty.isExact())
            status.explanation = joined(
                status.explanation,
                StatusText::tr("Whether writes are refused is unknown because %1.").arg(topic.minIsrCertainty.reason));
        return status;
    }
    if (!topic.health.isExact())
        return {HealthLevel::Unknown, StatusText::tr("state unknown"),
                explanation(session::problemCount(0, topic.health).certainty)};
    if (topic.moving > 0)
        return {HealthLevel::Good, StatusText::tr("moving %n partition(s)", nullptr, topic.moving)};
    return {HealthLevel::Good, StatusText::tr("all replicas in sync")};
}

HealthStatus statusOf(const session::Partition& partition) {
    if (partition.offline())
        return {HealthLevel::Bad, StatusText::tr("no leader")};
    if (partition.leaderSilent)
        return {HealthLevel::Bad, StatusText::tr("leader not responding")};
    if (partition.underMinIsr())
        return {HealthLevel::Bad,
                StatusText::tr("%1 in sync, needs %2").arg(partition.inSync.size()).arg(partition.minInSync),
                minIsrExplanation()};
    if (!partition.confirmed)
        return {HealthLevel::Unknown, StatusText::tr("state unknown"),
                StatusText::tr("The leader and the in-sync replicas may be out of date, because the quorum or one of "
                               "these brokers does not answer.")};
    if (partition.underReplicated())
        return {HealthLevel::Warning,
                StatusText::tr("%1 of %2 replicas").arg(partition.inSync.size()).arg(partition.replicas.size())};
    return {HealthLevel::Good, StatusText::tr("in sync")};
}

} // namespace models::topics
