#pragma once
// One run of the simulation: it sets the cluster up, takes the steps of a plan, heals everything, demands progress,
// reads everything from every replica, and checks the history.

#include "tests/simulation/swarm/checker.h"
#include "tests/simulation/swarm/plan.h"

namespace tests::swarm {

struct Report {
    std::optional<Finding> finding;
    std::uint64_t digest = 0; ///< Covers every frame and every write to a disk, with its time.
    Duration simulated{};
    std::map<std::string, std::int64_t> counts; ///< The steps that had an effect, and what the clients achieved.
};

/// With `tracing`, it prints the steps, the clients' calls and the brokers' logs.
Report run(const Plan& plan, bool tracing = false);

} // namespace tests::swarm
