#pragma once

#include "tests/simulation/swarm/plan.h"

#include <optional>

namespace tests::swarm {

/// The rule that the plan breaks, or "crash" if the process dies or hangs. It runs in a child process.
std::optional<std::string> brokenRule(const Plan& plan);

/// Drops steps, clients and settings for as long as the plan breaks the same rule.
Plan shrink(Plan plan, const std::string& rule);

} // namespace tests::swarm
