#pragma once
// The user's say in what fails a build: waived rules, and warnings that count as errors.

#include "embedded-broker/base/error.h"

#include <array>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

namespace broker::cluster {

inline constexpr std::array<std::string_view, 12> kClientRules{
    "weak-acks", "no-idempotence", "producer-churn", "mixed-partitioners", "commit-each",   "rebalance-storm",
    "slow-poll", "no-close",       "skipped",        "redelivered",        "reads-aborted", "stuck"};
/// These judge a run as a whole: its expectations, and whether there was anything to check.
inline constexpr std::array<std::string_view, 5> kRunRules{"lost", "doubled", "stalled", "unproved", "no-client"};

class CheckupVerdict {
public:
    /// Reads `waive`, `strict` and `needsClient` from the arguments of the call `checkup`.
    static Result<CheckupVerdict> from(const nlohmann::json& arguments);
    /// Whether a check-up that saw no client is an error. That holds for a test, but not for a look at a cluster.
    [[nodiscard]] bool needsClient() const { return m_needsClient; }
    /// Changes the levels of findings, which are in their JSON form. The worst still come first.
    void apply(nlohmann::json& findings) const;

private:
    struct Waiver {
        std::string rule;
        std::string name; ///< A glob for a client ID or a group.
    };

    std::vector<Waiver> m_waivers;
    bool m_isStrict = false;
    bool m_needsClient = false;
};

} // namespace broker::cluster
