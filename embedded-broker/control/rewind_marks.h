#pragma once
// Counters that neither a rewind nor a reset may take back, because clients that stay connected remember them.

#include "embedded-broker/base/ids.h"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace broker::control {

/// Each counter is at least the highest that clients may have seen.
struct RewindMarks {
    LeaderEpoch leaderEpoch = 0;
    ProducerId nextProducerId = 0;
    std::int32_t generation = 0; ///< Also the epochs of the other kinds of groups.

    /// A counter that is missing or is not a whole number counts as 0.
    static RewindMarks fromJson(const nlohmann::json& json) {
        const auto number = [&json]<class Number>(const char* key, Number otherwise) {
            return json.contains(key) && json.at(key).is_number_integer() ? json.at(key).get<Number>() : otherwise;
        };
        return {number("leaderEpoch", LeaderEpoch{0}), number("nextProducerId", ProducerId{0}),
                number("generation", std::int32_t{0})};
    }

    [[nodiscard]] nlohmann::json toJson() const {
        return {{"leaderEpoch", leaderEpoch}, {"nextProducerId", nextProducerId}, {"generation", generation}};
    }

    void raiseTo(const RewindMarks& other) {
        leaderEpoch = std::max(leaderEpoch, other.leaderEpoch);
        nextProducerId = std::max(nextProducerId, other.nextProducerId);
        generation = std::max(generation, other.generation);
    }

    /// Adds a margin for a part of the cluster's history that cannot be read.
    void skipUnreadHistory() {
        leaderEpoch += 10'000;
        nextProducerId += 1'000'000;
        generation += 10'000;
    }

    /// A reset must work when the logs are lost or the disk is full, so it reads none of them. No cluster gives out a
    /// thousand producer IDs in each millisecond, so the time is above all that this one has used or inherited. Such
    /// IDs are still exact as JSON numbers.
    void skipForReset(WallMs now) {
        skipUnreadHistory();
        nextProducerId = std::max(nextProducerId, now * 1000);
    }
};

} // namespace broker::control
