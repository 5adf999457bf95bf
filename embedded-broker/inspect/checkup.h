#pragma once
// Judges what clients do, from the brokers' observations and the timeline (docs/test-suites.md). It has no clock and
// does no I/O. Where only a log can decide, it has questions, which its owner passes to the partition's leader.

#include "embedded-broker/inspect/delivery_ledger.h"

namespace broker::inspect {

class Checkup {
public:
    explicit Checkup(WallMs sinceMs);
    Checkup(const Checkup&) = delete;
    Checkup& operator=(const Checkup&) = delete;

    /// Forgets everything but the faults that are in force and the brokers that are down.
    void restart(WallMs sinceMs);

    void observe(const ClientInfo& client, const Observation& observation);
    /// Takes any entry of the timeline.
    void addEntry(const nlohmann::json& entry);
    /// The broker was killed, stopped or paused. Its last observations may never arrive.
    void brokerDown(NodeId broker, WallMs atMs);
    void brokerUp(NodeId broker, WallMs atMs);
    /// A broker dropped `count` observations, or did not answer.
    void missed(WallMs fromMs, WallMs toMs, std::int64_t count) { m_context.addLoss(fromMs, toMs, count); }

    /// What the findings depend on. A question that gets no answer is returned again.
    std::vector<LogQuestion> questions();
    void answer(const LogQuestion& question, const LogAnswer& answer) { m_context.addAnswer(question, answer); }

    /// The worst come first. No rule is Passed unless all brokers were heard and nothing was dropped.
    std::vector<Finding> findings(bool allHeard = true);
    /// Whether a client has produced or consumed. Otherwise, the absence of errors proves nothing.
    [[nodiscard]] bool sawClient() const;
    /// The result of the call `activity` in control/README.md. `topic` may be empty.
    [[nodiscard]] nlohmann::json activity(const std::string& topic, WallMs nowMs) const;
    /// The duplicates that were confirmed since the last call.
    std::vector<Duplicate> takeDuplicates() { return std::exchange(m_context.newDuplicates, {}); }
    [[nodiscard]] std::int64_t dropped() const { return m_context.dropped(); }
    /// Returns null if no client with this key was observed.
    [[nodiscard]] const ObservedClient* client(const std::string& key) const;

private:
    static void noteActivity(ObservedClient& client, const Observation& seen);
    std::vector<Finding> judge();
    void forgetOffsets(const std::optional<std::string>& topic);

    CheckupContext m_context;
    std::optional<DeliveryLedger> m_ledger; ///< Every restart makes a new one.
    std::vector<std::unique_ptr<CheckupRules>> m_rules;
    std::map<std::string, std::pair<std::string, WallMs>> m_topicIds; ///< With the time of their last use.
    WallMs m_sinceMs = 0;
};

nlohmann::json toJson(const Finding& finding);

} // namespace broker::inspect
