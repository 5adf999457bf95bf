#pragma once
// Waits for the user's application to finish its work, and judges what came out against what went in.

#include "app/cli/expectation.h"
#include "app/cli/services.h"

#include <functional>
#include <nlohmann/json_fwd.hpp>

namespace app::cli {

class AuditedLab;

/// Also fails in a build that cannot decode messages.
broker::Result<std::vector<Expectation>> parseExpectations(const std::vector<std::string>& texts);

/// Returns when the results are there, or when no more can be expected. Chaos plays on for a while, and `stopChaos` is
/// called once when it should end. Without `waitsForOthers`, only services are waited for.
void awaitResults(AuditedLab& lab, const Services& services, const std::vector<Expectation>& expectations,
                  bool waitsForOthers, const std::function<void()>& stopChaos);

/// Findings of the rules `lost` and `doubled`, in the form that the call `checkup` gives them.
nlohmann::json judgeResults(AuditedLab& lab, const std::vector<Expectation>& expectations);

/// What the cluster holds for one expectation.
struct Results {
    Comparison comparison = {};
    std::set<std::string> topics = {}; ///< Those that exist.
    std::string problem = {};          ///< Why the comparison is missing or incomplete.
    bool isCommitted = false;          ///< A group has committed past all of the input, and no active one is behind.
    bool anyGroup = false;
    bool anyMember = false;
    bool allGroupsAreStable = true;
};
Results readResults(AuditedLab& lab, const Expectation& expectation);

} // namespace app::cli
