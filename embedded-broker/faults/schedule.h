#pragma once
// When the lines of a script are due. One script and one seed give one schedule.

#include "embedded-broker/base/random.h"
#include "embedded-broker/faults/script.h"

#include <map>
#include <set>

namespace broker::faults {

class Schedule {
public:
    struct Due {
        Duration at{};                       ///< Since the script's clock started.
        std::vector<std::size_t> steps = {}; ///< Their positions in the script, rising.
    };

    /// It leaves out preparations and steps that wait for a group.
    Schedule(const std::vector<Step>& steps, std::uint64_t seed);

    [[nodiscard]] bool empty() const { return m_due.empty(); }
    /// These two need a schedule that is not empty.
    [[nodiscard]] Duration nextTime() const { return m_due.begin()->first; }
    Due take();

    /// The step's rule. If it has --chance and no --seed, it gets one from the script's seed and the time.
    [[nodiscard]] Rule seededRule(const Step& step, Duration at) const;

private:
    struct Interval {
        std::int64_t minMs = 0;
        std::int64_t maxMs = 0;
    };

    void repeat(std::size_t step, Duration last);

    std::uint64_t m_seed;
    std::unique_ptr<Random> m_random;
    std::map<std::size_t, Interval> m_intervals;
    std::set<std::pair<Duration, std::size_t>> m_due;
};

} // namespace broker::faults
