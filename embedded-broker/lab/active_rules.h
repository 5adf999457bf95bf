#pragma once
// The lasting faults that are in force on this broker. The supervisor owns them and sends them. Loop thread only.

#include "embedded-broker/base/scheduler.h"
#include "embedded-broker/faults/rule.h"

#include <memory>

namespace broker::lab {

class Link;

class ActiveRules {
public:
    using RulePtr = std::shared_ptr<const faults::Rule>;

    ActiveRules(Link& supervisor, Scheduler& scheduler);
    ~ActiveRules();

    /// In the order in which they were added.
    [[nodiscard]] const std::vector<RulePtr>& all() const;
    /// Whether the broker should behave as Apache Kafka does where it is usually kinder.
    [[nodiscard]] bool likeKafka() const;
    /// Called after either has changed, before the supervisor is told that the change is in force.
    void onChange(std::function<void()> handler);
    void forgetHandlers();

    /// Applies the rule's trigger to one match, and counts the hit. `done` is called at once unless the supervisor has
    /// to count across brokers. It is not called after forgetHandlers(). A crash needs the client's process.
    void decide(const faults::Rule& rule, std::function<void(bool fires)> done, std::int32_t pid = 0);
    /// Counts hits of a rule that needs no decision, such as frames that a cut held back.
    void countHits(std::int32_t rule, std::int64_t hits = 1);
    /// Puts a hit on the timeline: "Dropped a Produce response to checkout". A rule gets a few entries per second.
    void describeHit(std::int32_t rule, const std::string& text);

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace broker::lab
