#pragma once
// Replication throttles. Kafka keeps one as two rates on each broker, and on each topic two lists of the replicas to
// which the rates apply. The calls that take a context block.

#include "models/maintenance/throttle_moves.h"

namespace models::maintenance {

inline const QString kLeaderThrottle = QStringLiteral("leader.replication.throttled.rate");
inline const QString kFollowerThrottle = QStringLiteral("follower.replication.throttled.rate");
inline const QString kLeaderReplicas = QStringLiteral("leader.replication.throttled.replicas");
inline const QString kFollowerReplicas = QStringLiteral("follower.replication.throttled.replicas");

/// The settings that are set, by broker ID or topic name. An empty rate is one that an older Kafka does not reveal.
using Throttles = QMap<QString, QMap<QString, QString>>;
struct BrokerThrottles {
    Throttles set;       ///< These are set on the broker itself.
    Throttles inherited; ///< These are set for all brokers.
};
/// It fails if one of the brokers does not answer.
Result<BrokerThrottles> brokerThrottles(operations::Context& context, const QList<client::Node>& brokers);
Result<Throttles> topicThrottles(operations::Context& context, const QStringList& topics);
/// The listed brokers that take part in one of the moves.
QList<client::Node> brokersOf(const client::OngoingMoves& moves, const client::ClusterMetadata& metadata);
/// "50 MB/s", "throttled" for a rate that is not revealed, or "no throttle".
QString rateText(const std::optional<QString>& rate);

/// What a move does to one rate of one broker.
struct RateDecision {
    int broker = -1;
    QString name;
    std::optional<QString> set;     ///< The value on the broker itself.
    std::optional<QString> present; ///< The value in effect, which may be inherited.
    std::optional<QString> theirs;  ///< What somebody else set, even if a rate of Samsa's covers it now.
    QString after;
    bool kept = false; ///< Whether a lower or unrevealed rate wins over the requested one.
};
struct ThrottleRequest {
    client::OngoingMoves moves;
    qint64 bytesPerSecond = 0;
    bool replace = false;      ///< Whether the rate replaces a lower one.
    bool othersMoving = false; ///< Whether other moves may rely on a rate that Samsa set earlier.
};
Result<QList<RateDecision>> decideRates(operations::Context& context, const ThrottleRequest& request);
/// Notes the throttle as Samsa's own, writes it, and then calls `start`. Nobody takes it for a leftover before `start`
/// has returned.
Result<void> throttleAndStart(const client::ApprovedPlan& approved, operations::Context& context,
                              const ThrottleRequest& request, const std::function<Result<void>()>& start);
/// Says in a plan when the throttle is removed, and what happens after quitting or on a locked cluster.
QString cleanupSentence(const operations::Context& context);

/// What is left in the cluster of Samsa's own throttle.
struct Leftover {
    QList<ThrottleSetting> checked; ///< The notes that were compared. Those of brokers that are down are missing.
    QList<ThrottleSetting> present; ///< The notes that are still in effect.
    /// The changes that take them back, by broker ID and by topic name.
    QMap<QString, QList<client::ConfigChange>> brokers;
    QMap<QString, QList<client::ConfigChange>> topics;
};
Result<Leftover> leftoverOf(operations::Context& context, const QList<ThrottleSetting>& own);

} // namespace models::maintenance
