#include "embedded-broker/faults/schedule.h"

#include <algorithm>

namespace broker::faults {

Schedule::Schedule(const std::vector<Step>& steps, std::uint64_t seed)
    : m_seed(seed)
    , m_random(makeSeededRandom(seed)) {
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const Step& step = steps[i];
        if (step.timing == Step::Timing::Every) {
            m_intervals[i] = {toMs(step.earliest), toMs(step.latest)};
            repeat(i, {});
        } else if (step.timing != Step::Timing::WhenStable && !isPreparation(step)) {
            m_due.emplace(step.earliest, i);
        }
    }
}

void Schedule::repeat(std::size_t step, Duration last) {
    if (const auto found = m_intervals.find(step); found != m_intervals.end())
        m_due.emplace(last + milliseconds(m_random->between(found->second.minMs, found->second.maxMs)), step);
}

Schedule::Due Schedule::take() {
    Due due{.at = nextTime()};
    while (!empty() && nextTime() == due.at) {
        due.steps.push_back(m_due.extract(m_due.begin()).value().second);
        repeat(due.steps.back(), due.at);
    }
    return due;
}

Rule Schedule::seededRule(const Step& step, Duration at) const {
    Rule rule = step.rule;
    if (rule.trigger.chance < 1 && !rule.trigger.seed) {
        const auto place = static_cast<std::uint64_t>(toMs(at) * 1'000'003 + step.line);
        rule.trigger.seed = makeSeededRandom(makeSeededRandom(m_seed)->next() ^ place)->below(1'000'000);
        const auto end = std::ranges::find(rule.words, "--");
        rule.words.insert(end, {"--seed", std::to_string(*rule.trigger.seed)});
    }
    return rule;
}

} // namespace broker::faults
