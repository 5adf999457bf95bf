#pragma once
// What all rules of the check-up share: the clients, the faults, the times that were not observed, and the answers
// from the logs.

#include "embedded-broker/inspect/client_settings.h"
#include "embedded-broker/inspect/finding.h"

#include <deque>
#include <limits>
#include <map>
#include <memory>
#include <set>

namespace broker::inspect {

inline constexpr WallMs kStillOpen = std::numeric_limits<WallMs>::max();
inline constexpr std::size_t kEvidenceMax = 10;

/// A request that shows how far the application got, unlike the fetches and heartbeats that libraries send unasked.
struct NotedRequest {
    std::int16_t api = -1;
    WallMs atMs = 0;
};

struct ObservedClient {
    ClientInfo info; ///< `sinceMs` is that of its oldest connection.
    std::string key;
    WallMs lastMs = 0;
    WallMs lastFetchMs = 0;
    std::set<std::string> groups; ///< It has joined them or committed for them.
    std::set<std::string> transactionalIds;
    bool hasWritten = false;
    WallMs lastSetupMs = 0; ///< When it last looked for its group or for an offset to start at.
    NotedRequest lastRequest;
    NotedRequest lastInTransaction;
    std::vector<WallMs> abortsMs;
    std::map<ProducerId, ProducerEpoch> producers; ///< Those that it used in transactions, with their last epochs.
};

/// An entry of the timeline about a rebalance.
struct RebalanceEntry {
    WallMs atMs = 0;
    std::string group;
    std::int64_t generation = 0;
    std::string cause;
    std::string client;
    bool isStatic = false;
    std::string text;
};

/// A fault, a dead or paused broker, or a snapshot.
struct Disturbance {
    std::string name; ///< "fault 3"
    WallMs fromMs = 0;
    WallMs toMs = kStillOpen;
};

enum class Blindness {
    None,
    BeforeStart, ///< Observing had not begun, or the cluster was rewound since.
    Lost,        ///< Observations may have been dropped, or lost with a broker.
};

class CheckupContext {
public:
    /// Returns null if there are too many. A client keeps its address until restart().
    ObservedClient* noteClient(const ClientInfo& info, WallMs atMs);
    [[nodiscard]] const std::map<std::string, ObservedClient>& clients() const { return m_clients; }
    /// Forgets everything but the disturbances that have not ended.
    void restart(WallMs nowMs);

    /// Whether a table of this size may grow. If not, the caller drops the observation, which is counted.
    bool hasRoom(std::size_t size, std::size_t limit, WallMs atMs);
    void addLoss(WallMs fromMs, WallMs toMs, std::int64_t dropped);
    [[nodiscard]] std::int64_t dropped() const { return m_dropped; }
    void setStart(WallMs atMs) { m_startMs = atMs; }
    [[nodiscard]] Blindness blindnessIn(WallMs fromMs, WallMs toMs) const;

    void beginDisturbance(const std::string& name, WallMs atMs);
    void endDisturbance(const std::string& name, WallMs atMs);
    /// The latest one that overlaps this time, or null.
    [[nodiscard]] const Disturbance* disturbanceIn(WallMs fromMs, WallMs toMs) const;
    /// The latest one that may have made a client or group react at this moment, or null.
    [[nodiscard]] const Disturbance* excuseAt(WallMs atMs) const;

    void noteClosed(std::uint64_t connection, WallMs atMs);
    [[nodiscard]] WallMs closedAt(std::uint64_t connection) const;

    /// Returns the answer if it has arrived. Otherwise the question is noted for takeQuestions().
    std::optional<LogAnswer> askLog(const LogQuestion& question);
    /// Has the question asked again, because its answer may have changed.
    void askAgain(const LogQuestion& question) { m_questions.insert(question); }
    void addAnswer(const LogQuestion& question, const LogAnswer& answer) { m_answers[question] = {answer, true}; }
    /// Also forgets the answers that no rule has used since the last call.
    std::vector<LogQuestion> takeQuestions();
    void forgetAnswers(const std::optional<std::string>& topic);

    std::vector<Duplicate> newDuplicates;

private:
    std::map<std::string, ObservedClient> m_clients;
    WallMs m_startMs = 0;
    std::int64_t m_dropped = 0;
    std::deque<std::pair<WallMs, WallMs>> m_losses;
    std::deque<Disturbance> m_disturbances;
    std::map<std::uint64_t, WallMs> m_closed;
    std::deque<std::uint64_t> m_closedOrder;
    std::set<LogQuestion> m_questions;
    std::map<LogQuestion, std::pair<LogAnswer, bool>> m_answers; ///< With whether it was used.
};

/// One or several rules that share their state. Observations of different brokers arrive in any order, so a rule
/// collects first and judges in report().
class CheckupRules {
public:
    virtual ~CheckupRules() = default;
    virtual void observe(const ObservedClient& client, const Observation& observation) = 0;
    virtual void rebalanced(const RebalanceEntry& /*entry*/) {}
    /// The offsets of this topic, or of all, now name other records. Mistakes that were already found remain.
    virtual void forgetOffsets(const std::optional<std::string>& /*topic*/) {}
    /// A rule that has evidence of correct behavior adds a Passed finding. Checkup removes it if there are others.
    virtual void report(std::vector<Finding>& findings) = 0;
};

class DeliveryLedger;

std::unique_ptr<CheckupRules> makeProducerRules(CheckupContext& context);
std::unique_ptr<CheckupRules> makeDuplicateRules(CheckupContext& context);
std::unique_ptr<CheckupRules> makePartitionerRules(CheckupContext& context);
std::unique_ptr<CheckupRules> makeGroupRules(CheckupContext& context);
std::unique_ptr<CheckupRules> makeDeliveryRules(CheckupContext& context, DeliveryLedger& ledger);

/// The client's ID, or words for a client that has none.
std::string nameOf(const ClientInfo& client);
/// "orders partition 4"
std::string nameOf(const TopicPartition& partition);
/// Returns `finding` with the client and the fix filled in.
Finding about(const ClientInfo& client, Remedy remedy, Finding finding);
/// Keeps the first kEvidenceMax.
void addEvidence(std::vector<Evidence>& list, Evidence evidence);
/// Removes the offsets from evidence about this topic, or about any, since they now name other records.
void outdateEvidence(std::vector<Evidence>& list, const std::optional<std::string>& topic);

} // namespace broker::inspect
