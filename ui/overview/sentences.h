#pragma once
// States and verdicts in words. Pure.

#include "models/session/cluster_health.h"
#include "ui/overview/broker_facts.h"
#include "ui/theme/theme.h"

#include <QString>

namespace ui::overview {

struct Sentence {
    QString text;
    theme::Tone tone = theme::Tone::Neutral;
    QString toolTip = {};
    bool operator==(const Sentence&) const = default;
};

/// The state of a broker: "up for 2 min", "killed 14 s ago" or "not responding".
Sentence stateSentence(const BrokerFacts& facts, qint64 nowMs);
/// Above the table of brokers. Only the verdict in `health` can make it say that all replicas are in sync.
QString brokersSummary(const QList<BrokerFacts>& brokers, const models::session::ClusterHealth& health);
/// In the chart of traffic while it has no line. It says "No traffic" only if every rate was measured and is zero.
QString emptyTrafficText(const models::session::BrokersSnapshot* brokers, const models::session::TopicsSnapshot* topics,
                         bool bytes);
/// In the chart of lag while it has no line.
QString emptyLagText(const models::session::GroupsSnapshot* groups, bool limitedAccess = false);

} // namespace ui::overview
