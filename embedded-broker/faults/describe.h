#pragma once
// Rules in plain English, for lists and for the timeline.

#include "embedded-broker/faults/rule.h"

namespace broker::faults {

/// "Cut broker 3 from 1 and 2", "Delay warehouse by 200 ms".
std::string titleOf(const Rule& rule);
/// "Both ways, until healed". `ending` replaces what the rule says about its end: "3 min 30 s left".
std::string detailOf(const Rule& rule, std::string_view ending = {});
/// What the timeline says when the fault begins: "Started delaying warehouse by 200 ms".
std::string startTextOf(const Rule& rule);
/// "Crashed billing after its Produce request"
std::string crashTextOf(const Rule& rule);

/// "200 ms", "1.5 s", "3 min 30 s".
std::string durationText(Duration duration);
/// "broker 3", "brokers 1 and 2".
std::string brokersText(const std::vector<NodeId>& brokers);

} // namespace broker::faults
