#pragma once
// Decides which replicas move to even out the bytes that the brokers hold. Pure.

#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/placement.h"

#include <set>

namespace models::maintenance {

inline constexpr int kUsualTolerancePercent = 10;

/// Moves replicas from full brokers to emptier ones, largest first.
///
/// A replica moves only if it is smaller than the gap between the two brokers, so no broker ends up fuller than the
/// fullest was. A broker either gives or receives, so no byte moves twice and no broker grows before it shrinks.
/// A broker whose disks are smaller or fuller than the others' receives less.
class SizeBalancer {
public:
    /// Only replicas of `topics` move, or those of all topics if it is empty.
    SizeBalancer(const ReplicaLayout& layout, const QStringList& topics, int tolerancePercent);

    /// Returns the new replicas of the partitions that move.
    client::Assignment run();
    /// By broker. After run(), these are the sizes after the moves.
    [[nodiscard]] const QMap<int, qint64>& bytes() const { return m_bytes; }
    [[nodiscard]] bool isBalanced() const;

private:
    bool moveOne(int pass);
    bool moveBetween(int from, int to, int pass);

    Placement::Sizes m_sizes;
    Placement m_placement;
    QMap<int, qint64> m_bytes;
    QMap<int, double> m_space; ///< What each broker may still receive, if it reports the size of its disks.
    qint64 m_mean = 0;
    qint64 m_tolerance = 0;
    QMap<int, QList<client::TopicPartition>> m_candidates; ///< The replicas that may leave each broker, largest first.
    std::map<std::pair<int, int>, qsizetype> m_next;       ///< The next candidate for each pair of brokers.
    std::set<int> m_givers, m_receivers;
    client::Assignment m_targets;
};

/// The change of `samsa partition balance` without options.
operations::Change balanceAllPartitions();

} // namespace models::maintenance
