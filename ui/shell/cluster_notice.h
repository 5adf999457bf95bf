#pragma once
// How the window says that a page is stale, partial or unknown.

#include "models/base/error.h"
#include "ui/shell/page.h"

#include <optional>

namespace models::session {
class ClusterSession;
struct QuorumStatus;
} // namespace models::session

namespace ui::shell {

/// Returns "no answer since 14:03:41", "not connected" or "no quorum", or nothing while the figures are current.
std::optional<Pill> clusterNotice(const models::session::ClusterSession& session);
/// The pill for a lost quorum. `canStartBrokers` is true for a local cluster.
Pill noQuorumPill(const models::session::QuorumStatus& quorum, bool canStartBrokers);

/// For content whose last request failed with `error`, if any. `answeredMs` is 0 before the first answer.
models::Certainty certaintyAfter(const std::optional<models::Error>& error, qint64 answeredMs);
/// For the states that Kafka Connect or ksqlDB report, which they keep in this cluster.
models::Certainty certaintyOfService(const models::session::ClusterSession& session);
/// Says in a header's pills how sure the page is. Nothing stays green if it is not, or if its cluster `isFailing`.
void qualify(QList<Pill>& pills, const models::Certainty& certainty, bool isFailing);

} // namespace ui::shell
