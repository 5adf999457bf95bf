#pragma once
// The state of a topic or partition in a few words, for tables and headers. Pure.

#include "models/session/cluster_health.h"

namespace models::topics {

struct HealthStatus {
    session::HealthLevel level = session::HealthLevel::Good;
    QString text;             ///< The worst problem, such as "3 partitions under min ISR".
    QString explanation = {}; ///< Whole sentences for a tooltip; may be empty.
};

HealthStatus statusOf(const session::Topic& topic);
HealthStatus statusOf(const session::Partition& partition);

/// The kinds of partition that are counted, from the worst to the mildest.
enum class PartitionProblem { Offline, LeaderSilent, UnderMinIsr, UnderReplicated };
int countOf(PartitionProblem problem, const session::Topic& topic);
/// Words a count that is greater than 0, such as "3 partitions without a leader". Its explanation has the doubt.
HealthStatus statusOf(PartitionProblem problem, int count, const Certainty& certainty);

} // namespace models::topics
