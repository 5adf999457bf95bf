#pragma once
// The faults of a cluster, as its supervisor owns them.
//
//   lab_faults.cpp               how a fault begins and ends
//   lab_faults_brokers.cpp       what the brokers are told, and what they report
//   lab_faults_calls.cpp         the calls of control/README.md
//   lab_faults_unreplicated.cpp  lose-unreplicated, which is composed of other faults
//   lab_services.cpp             the services that `crash` kills
//   lab_script.cpp               scripts and the default chaos; lab_chaos.cpp surveys the cluster for them

#include "embedded-broker/cluster/lab_services.h"
#include "embedded-broker/faults/chaos.h"

namespace broker::cluster {

using FaultDone = std::function<void(const Result<void>&)>;

/// Whom a fault belongs to.
struct FaultOwner {
    LabHub::ClientId lease = 0; ///< The fault is healed when this connection closes.
    std::int64_t script = 0;
    bool repeats = false; ///< It is one of many, and leaves the list as soon as it ends.
};

struct Fault {
    enum class Phase {
        Beginning, ///< It is being applied. Healing waits for that.
        Active,
        Spent, ///< It is used up. The brokers keep it until what it holds back is through.
        Ended,
    };

    faults::Rule rule = {};
    FaultOwner owner = {};
    Phase phase = Phase::Beginning;
    WallMs sinceMs = 0;
    WallMs untilMs = 0;
    std::int64_t matches = 0;
    std::int64_t hits = 0;
    std::string text = {}; ///< What happened, for a fault that happens once.
    std::unique_ptr<Random> random = {};
    LabHub::Timer timer = 0;
    std::vector<std::function<void()>> whenBegun = {};

    [[nodiscard]] bool isOver() const { return phase >= Phase::Spent; }
    /// A fault of brokers or coordinators has fired once it is in force. One of clients needs a hit.
    [[nodiscard]] bool hasFired() const {
        return hits > 0 || !rule.nodes.empty() || rule.verb == faults::Verb::Loading;
    }
};
using FaultPtr = std::shared_ptr<Fault>;

class Faults {
public:
    using Added = std::function<void(const Result<FaultPtr>&)>;
    using Healed = std::function<void(const Result<std::vector<FaultPtr>>&)>;
    enum class Heard { Yes, Paused, Late };
    using Unheard = std::map<NodeId, Heard>;

    explicit Faults(LabHub& hub);

    /// Whether this cluster can have the fault: it has the brokers, and its engine can do it.
    [[nodiscard]] Result<void> check(const faults::Rule& rule) const;
    [[nodiscard]] Result<void> checkBroker(NodeId node) const;
    [[nodiscard]] Result<void> checkEngine(std::string_view what) const;

    /// `done` is called when the fault is in force or has happened. A fault that fails leaves nothing behind.
    void add(faults::Rule rule, const FaultOwner& owner, Added done);
    /// Ends the chosen faults and takes them off the list. `done` gets those that were still in force, once the brokers
    /// that they had killed or paused serve again.
    void heal(const std::function<bool(const Fault&)>& chosen, Healed done = {});
    /// Heals cuts between brokers and disk faults, under which no broker can start.
    void healWhatPreventsAStart();
    /// While this is on, disk faults stay listed but the brokers do not apply them, so that they can stop cleanly.
    void suspendDiskFaults(bool on);
    /// Starts observing, so that the check-up sees what faults cause.
    void observe(std::function<void()> done);

    [[nodiscard]] bool likeKafka() const;
    [[nodiscard]] bool likeKafkaIsSet() const { return m_likeKafka; }
    void setLikeKafka(bool on, FaultDone done);

    /// The lasting faults by ID, with those that have ended by themselves a short while ago.
    [[nodiscard]] const std::map<std::int32_t, FaultPtr>& listed() const { return m_faults; }
    [[nodiscard]] Json toJson(const Fault& fault) const;
    [[nodiscard]] NodeState stateOf(NodeId node) const;
    [[nodiscard]] Services& services() { return m_services; }

    /// Calls `done` when every running broker has heard all that was sent so far and has reported its hits. It gets the
    /// brokers that were paused or too slow.
    void awaitBrokers(Duration timeout, std::function<void(const Unheard&)> done);

private:
    struct Wait {
        std::set<NodeId> open = {};
        Unheard unheard = {};
        std::function<void(const Unheard&)> done = {};
    };

    void apply(const FaultPtr& fault, const FaultDone& done);
    void applyOnce(const FaultPtr& fault, const FaultDone& done);
    void applyToProcess(const FaultPtr& fault, const FaultDone& done);
    void finishAdding(const FaultPtr& fault, const Result<void>& result);
    void finishHealing(const std::vector<FaultPtr>& chosen, const Healed& done);
    void spend(const FaultPtr& fault);
    void expire(const FaultPtr& fault, std::string_view why);
    void markEnded(const FaultPtr& fault, std::string_view why);
    void revive(const Fault& fault, const FaultDone& done);
    void record(const Fault& fault, std::string_view phase, const std::string& text, NodeId node = kNoNode);
    void onEvent(const Event& event);

    void listenToBrokers();
    [[nodiscard]] std::vector<NodeId> peersOf(const faults::Rule& rule) const;
    /// The rule with the other side of `cut 3` filled in.
    [[nodiscard]] faults::Rule withPeers(faults::Rule rule) const;
    void sendRules();
    /// Sends the rules, and fails if a running broker does not confirm them.
    void enforceRules(FaultDone done);
    void stopWaitingFor(NodeId node, std::int64_t wait, Heard heard);
    bool decide(std::int32_t id, std::int32_t pid);

    LabHub& m_hub;
    Services m_services;
    std::map<std::int32_t, FaultPtr> m_faults;
    /// Faults that have just left the list. Their last hits may still arrive.
    std::deque<FaultPtr> m_recent;
    std::int32_t m_lastId = 0;
    int m_happening = 0; ///< Faults that happen once and are under way.
    bool m_likeKafka = false;
    bool m_stopping = false;
    bool m_diskFaultsSuspended = false;
    std::map<std::int64_t, Wait> m_waits;
    std::int64_t m_lastWait = 0;
};

/// Returns a function that calls `done` with the first error, if any, once it has been called `count` times.
FaultDone afterAllOf(std::size_t count, FaultDone done);
/// The seed of a rule's --chance. The same words give the same draws.
std::uint64_t chanceSeedOf(const faults::Rule& rule);

/// Sets the fault's text and hits before it calls `done`.
void loseUnreplicated(LabHub& hub, Faults& faults, const FaultPtr& fault, FaultDone done);

/// Asks the brokers for their partitions and groups.
void surveyCluster(LabHub& hub, const Faults& faults, std::function<void(const faults::ClusterView&)> done);

/// What the calls about faults need of the script that is playing.
struct ScriptControl {
    std::function<Json()> describe; ///< Null if there is none.
    std::function<void()> halt;
};
ScriptControl addScripts(LabHub& hub, Faults& faults);

} // namespace broker::cluster
