#pragma once
// The user's say in what fails a build: waived rules, and warnings that count as errors.

#include "embedded-broker/base/error.h"

#include <array>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

namespace broker::cluster {

/// The last two judge expectations.
inline constexpr std::array<std::string_view, 14> kCheckupRules{
    "weak-acks", "no-idempotence", "producer-churn", "mixed-partitioners", "commit-each",   "rebalance-storm",
    "slow-poll", "no-close",       "skipped",        "redelivered",        "reads-aborted", "stuck",
    "lost",      "doubled"};

class CheckupVerdict {
public:
    /// Reads `waive` and `strict` from the arguments of the call `checkup`.
    static Result<CheckupVerdict> from(const nlohmann::json& arguments);
    /// Changes the levels of findings, which are in their JSON form. The worst still come first.
    void apply(nlohmann::json& findings) const;

private:
    struct Waiver {
        std::string rule;
        std::string name; ///< A glob for a client ID or a group.
    };

    std::vector<Waiver> m_waivers;
    bool m_isStrict = false;
};

} // namespace broker::cluster
