#pragma once
// Holds a history against Kafka's guarantees, as ../README.md lists them. It shares no code with the engine.

#include "tests/simulation/swarm/history.h"

namespace tests::swarm {

struct Finding {
    std::string rule; ///< One word, which the shrinker keeps the same.
    std::string text;
};

/// The first broken guarantee.
std::optional<Finding> check(const History& history);
/// A record that the share group owes its members. It is a finding only once the group has had time.
std::optional<Finding> undelivered(const History& history);
/// Whether retention or DeleteRecords may have removed the write by `now`.
bool mayHaveExpired(const History& history, const Write& write, Offset offset, Instant now);

} // namespace tests::swarm
