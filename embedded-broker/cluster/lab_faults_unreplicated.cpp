// lose-unreplicated: cut off a partition's leader, wait until it has taken a write, kill it, wait for its successor,
// and bring it back. The cut lasts until the election, because it still holds fetch responses with the doomed records.
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/cluster/lab_faults.h"
#include "embedded-broker/faults/describe.h"

namespace broker::cluster {

namespace {

class UnreplicatedLoss : public std::enable_shared_from_this<UnreplicatedLoss> {
public:
    UnreplicatedLoss(LabHub& hub, Faults& faults, FaultPtr fault, FaultDone done)
        : m_hub(hub)
        , m_faults(faults)
        , m_fault(std::move(fault))
        , m_done(std::move(done))
        , m_where{{"topic", m_fault->rule.partition.topic}, {"partition", m_fault->rule.partition.partition}}
        , m_name(fmt::format("{}-{}", m_fault->rule.partition.topic, m_fault->rule.partition.partition)) {}

    void start() {
        m_hub.askAll("locate", m_where, kAskTimeout, [self = shared_from_this()](const LabHub::Answers& answers) {
            if (const auto found = self->findLeader(answers); !found)
                return self->m_done(found);
            self->addPart("cut", &UnreplicatedLoss::beginWaitingForWrite);
        });
    }

private:
    static constexpr Duration kAskTimeout = seconds(5);
    static constexpr Duration kWriteWait = seconds(5);
    static constexpr Duration kElectionWait = seconds(60);
    static constexpr Duration kAskAgain = milliseconds(50);

    Result<void> findLeader(const LabHub::Answers& answers) {
        Error problem{ErrorCode::Unavailable, m_name + " has no leader that is running"};
        for (const auto& [node, answer] : answers) {
            if (!answer && answer.error().code == ErrorCode::NotFound)
                problem = answer.error();
            if (!answer || answer->value("leader", kNoNode) != node)
                continue;
            m_leader = node;
            const auto isr = answer->value("isr", std::vector<NodeId>());
            const auto canSucceed = [&](NodeId each) {
                return each != node && m_faults.stateOf(each) == NodeState::Running;
            };
            if (std::ranges::none_of(isr, canSucceed))
                return fail(ErrorCode::InvalidArgument,
                            fmt::format("{} has no other in-sync replica that could replace its leader", m_name));
            const auto& nodes = m_hub.host().file.nodes;
            const auto voters = std::ranges::count_if(nodes, &NodePlan::controller);
            const auto left =
                std::ranges::count_if(nodes, [&](const auto& each) { return each.controller && canSucceed(each.id); });
            if (left <= voters / 2)
                return fail(ErrorCode::InvalidArgument,
                            fmt::format("no leader could be elected without broker {}, which leads {}; this needs a "
                                        "cluster with three running brokers",
                                        node, m_name));
            return {};
        }
        return std::unexpected(problem);
    }

    /// Adds a fault of the leader that the timeline shows like any other.
    void addPart(const char* verb, void (UnreplicatedLoss::*next)()) {
        FaultOwner owner = m_fault->owner;
        owner.repeats = true;
        m_faults.add(faults::parseRule({verb, std::to_string(m_leader)}).value(), owner,
                     [self = shared_from_this(), next](const Result<FaultPtr>& part) {
                         if (!part)
                             return self->finish(std::unexpected(part.error()));
                         self->m_parts.push_back(*part);
                         (*self.*next)();
                     });
    }

    [[nodiscard]] Duration writeWait() const {
        return m_fault->rule.trigger.lasts == Duration{} ? kWriteWait : m_fault->rule.trigger.lasts;
    }

    /// Returns false, and finishes, if the cut has been healed meanwhile.
    bool isStillCut() {
        if (!m_parts.front()->isOver())
            return true;
        finish(fail(ErrorCode::Cancelled, "the fault was healed before it was complete"));
        return false;
    }

    void beginWaitingForWrite() {
        m_deadline = monotonic() + writeWait();
        lookForWrite();
    }

    void lookForWrite() {
        m_hub.ask(m_leader, "locate", m_where, kAskTimeout, [self = shared_from_this()](const Result<Json>& answer) {
            if (self->isStillCut())
                self->onLeaderEnd(answer ? answer->value("endOffset", kNoOffset) : kNoOffset);
        });
    }

    void onLeaderEnd(Offset end) {
        // No follower can have what the leader appended after the cut.
        if (m_endAtCut == kNoOffset)
            m_endAtCut = end;
        if (end > m_endAtCut) {
            m_fault->hits = end - m_endAtCut;
            return addPart("kill", &UnreplicatedLoss::beginWaitingForElection);
        }
        if (monotonic() < m_deadline)
            m_hub.after(kAskAgain, [self = shared_from_this()] { self->lookForWrite(); });
        else
            finish(fail(ErrorCode::TimedOut,
                        fmt::format("no record reached the leader of {} within {}, so none was lost; keep a producer "
                                    "writing to the partition while this fault runs",
                                    m_name, faults::durationText(writeWait()))));
    }

    void beginWaitingForElection() {
        m_deadline = monotonic() + kElectionWait;
        lookForSuccessor();
    }

    void lookForSuccessor() {
        m_hub.askAll("locate", m_where, kAskTimeout, [self = shared_from_this()](const LabHub::Answers& answers) {
            if (self->isStillCut())
                self->onLeaders(answers);
        });
    }

    void onLeaders(const LabHub::Answers& answers) {
        for (const auto& [node, answer] : answers) {
            if (node == m_leader || !answer || answer->value("leader", kNoNode) != node ||
                !answer->contains("endOffset"))
                continue;
            m_fault->text = fmt::format("Lost at least {} record{} of {} that only broker {} had; broker {} leads now",
                                        m_fault->hits, m_fault->hits == 1 ? "" : "s", m_name, m_leader, node);
            return finish({});
        }
        if (monotonic() < m_deadline)
            m_hub.after(kAskAgain, [self = shared_from_this()] { self->lookForSuccessor(); });
        else
            finish(fail(ErrorCode::TimedOut, fmt::format("broker {} was killed, but {} got no new leader within {}",
                                                         m_leader, m_name, faults::durationText(kElectionWait))));
    }

    void finish(const Result<void>& result) {
        const auto isPart = [this](const Fault& fault) {
            return std::ranges::any_of(m_parts, [&fault](const FaultPtr& part) { return part.get() == &fault; });
        };
        m_faults.heal(isPart, [done = m_done, result](const Result<std::vector<FaultPtr>>& healed) {
            done(result && !healed ? std::unexpected(healed.error()) : result);
        });
    }

    LabHub& m_hub;
    Faults& m_faults;
    FaultPtr m_fault;
    FaultDone m_done;
    Json m_where;
    std::string m_name;
    NodeId m_leader = kNoNode;
    Offset m_endAtCut = kNoOffset;
    Instant m_deadline;
    std::vector<FaultPtr> m_parts; ///< The cut, and then the kill.
};

} // namespace

void loseUnreplicated(LabHub& hub, Faults& faults, const FaultPtr& fault, FaultDone done) {
    std::make_shared<UnreplicatedLoss>(hub, faults, fault, std::move(done))->start();
}

} // namespace broker::cluster
