#pragma once
// Inside models/wire: which requests one broker answers, and in which versions. Each broker has its own: a cluster may
// be half upgraded, and services leave requests out.

#include "models/base/error.h"
#include "models/base/reason.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <utility>

namespace models::wire {

/// Versions of a request that can say what is asked: fields that a version does not have are left out without a word.
struct Versions {
    std::int16_t first = 0;
    std::int16_t last = 32767;
};

struct BrokerVersions {
    std::map<std::int16_t, std::pair<std::int16_t, std::int16_t>> ranges; ///< by request: first and last

    /// The highest version of this request that both sides know, within `allowed`.
    template <class Request>
    [[nodiscard]] Result<std::int16_t> of(const QString& what, Versions allowed = {}) const {
        const auto range = ranges.find(Request::kApiKey);
        if (range == ranges.end())
            return fail(ErrorCode::Unsupported, what, Reason::tr("the broker does not support this request"));
        const auto version = std::min({range->second.second, Request::kMaxVersion, allowed.last});
        if (version < range->second.first || version < Request::kMinVersion)
            return fail(ErrorCode::Unsupported, what,
                        Reason::tr("Samsa and the broker have no version of this request in common"));
        if (version < allowed.first)
            return fail(ErrorCode::Unsupported, what, Reason::tr("the broker is too old for it"));
        return version;
    }

    /// For how long the broker listens to nothing after this answer, because of a quota (KIP-219). One of before
    /// Kafka 2.0 has waited itself before it answered.
    template <class Response>
    [[nodiscard]] std::chrono::milliseconds quietAfter(const Response& response) const {
        if constexpr (requires { response.throttleTimeMs; }) {
            const auto fetch = ranges.find(1);
            if (response.throttleTimeMs > 0 && fetch != ranges.end() && fetch->second.second >= 8)
                return std::min(std::chrono::milliseconds(response.throttleTimeMs), kThrottleMax);
        }
        return {};
    }
    static constexpr std::chrono::milliseconds kThrottleMax{60'000}; ///< what is said beyond it is not believed at once
};

} // namespace models::wire
