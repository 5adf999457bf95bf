#pragma once
// The one verdict on a cluster's brokers, quorum and partitions. The overview, the sidebar and alerts all use it. Pure.

#include "models/session/snapshots.h"

namespace models::session {

/// In order of severity. Good needs fresh evidence for every figure.
enum class HealthLevel { Good, Unknown, Warning, Bad };

/// A count of problems is "at least" when there may be more. It is unknown, never 0, when none were found but some may
/// exist, and it is stale while the session is not connected.
struct ClusterHealth {
    HealthLevel level = HealthLevel::Unknown;
    Figure brokersDown;         ///< Down or not responding.
    QList<int> downIds;         ///< The brokers counted in `brokersDown`.
    QuorumStatus quorum;        ///< Lost is Bad, InDoubt is Unknown, and NotVisible does not affect the level.
    Figure offline;             ///< Partitions without a leader, or whose leader is not responding.
    Figure underMinIsr;         ///< Partitions that have a leader but refuse writes with acks=all.
    Figure underReplicated;     ///< Partitions with a replica outside the in-sync set.
    bool mayHideTopics = false; ///< The login is limited, so the counts cover only the topics that it can see.
    bool pending = false;       ///< Requests are under way that will settle what is unknown.
};

/// Either snapshot is null before its first answer.
ClusterHealth assessCluster(const BrokersSnapshot* brokers, const TopicsSnapshot* topics);

/// How far the states hold that a service such as Kafka Connect keeps in a cluster. No `health` means no answer.
Certainty certaintyOfService(const std::optional<ClusterHealth>& health);

/// The words that programs read in JSON, such as "not-responding".
QString stableName(HealthLevel level);
QString stableName(BrokerState state);
QString stableName(QuorumState state);

/// Qualifies a count of problems as ClusterHealth describes.
Figure problemCount(int found, const Certainty& certainty);

/// The certainty of everything that a session shows while its cluster does not answer.
Certainty unansweredSince(qint64 lastAnswerMs);
/// Withdraws every claim that needs fresh evidence, for a session that is no longer connected.
void markStale(BrokersSnapshot& brokers, const Certainty& stale);
void markStale(TopicsSnapshot& topics, const Certainty& stale);

} // namespace models::session
