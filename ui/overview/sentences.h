#pragma once
// States and verdicts in words. Pure.

#include "models/problems/problem.h"
#include "models/session/cluster_health.h"
#include "ui/overview/broker_facts.h"
#include "ui/theme/theme.h"

#include <QString>

namespace ui::overview {

/// The sentences of the page's cards begin at one edge, because their labels get at least this much room.
inline constexpr int kLabelWidthMin = 130;

struct Sentence {
    QString text;
    theme::Tone tone = theme::Tone::Neutral;
    QString toolTip = {};
    bool operator==(const Sentence&) const = default;
};

/// "13:48", or "21 Nov 13:48" on another day than that of `nowMs`.
QString timeText(qint64 timeMs, qint64 nowMs);
/// A duration in whole minutes, such as "2 h 50 min" or "under 1 min".
QString minutesText(qint64 ms);
/// A duration in whole seconds during the first minute, and then in whole minutes.
QString lastedText(qint64 fromMs, qint64 toMs);
/// The names that a sentence about this problem may contain.
QStringList namesOf(const models::problems::Problem& problem);

/// The state of a broker: "up for 2 min", "down for 22 s", "killed 14 s ago" or "not responding".
Sentence stateSentence(const BrokerFacts& facts, qint64 nowMs);
/// All brokers in one line. Only the verdict in `health` can make it say that every replica is in sync.
Sentence brokersSummary(const QList<BrokerFacts>& brokers, const models::session::ClusterHealth& health);
/// In the chart of traffic while it has no line. It says "No traffic" only if every rate was measured and is zero.
QString emptyTrafficText(const models::session::BrokersSnapshot* brokers, const models::session::TopicsSnapshot* topics,
                         bool bytes);
/// In the chart of lag while it has no line.
QString emptyLagText(const models::session::GroupsSnapshot* groups, bool limitedAccess = false);

} // namespace ui::overview
