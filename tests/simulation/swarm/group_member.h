#pragma once
// What the members of classic, consumer and streams groups share. Each reads the topic "log" and commits unique
// offsets.
//
// A member's line may set `group` (by default its kind), `static`, `describes`, and `leaves`: the percentage of its
// heartbeats after which it leaves for a while. With `deletes`, it then tries to delete the group or an offset.

#include "tests/simulation/swarm/client.h"

namespace tests::swarm {

class GroupMember : public Client {
public:
    using Client::Client;

protected:
    /// Keeps up the membership. Returns false if the member has none now.
    virtual Async<> heartbeat() = 0;
    /// Tells the coordinator once. The next heartbeat joins as a new member.
    virtual Async<> leave() = 0;
    /// The partitions that the coordinator lists for all members together.
    virtual Async<std::vector<int>> describe() = 0;

    [[nodiscard]] std::string group() const { return groupOf(spec()); }
    [[nodiscard]] std::optional<std::string> instanceId() const;
    /// The epoch with which a member of a consumer or streams group leaves.
    [[nodiscard]] int leavingEpoch() const { return instanceId() ? -2 : -1; }

    void enter(int newEpoch);
    void own(std::vector<int> partitions);
    /// Returns whether there was none.
    bool handle(KafkaError error);

    int coordinator = 0;
    std::string memberId;
    int epoch = 0;
    std::vector<int> owned;

private:
    Async<> main() override;
    void settle(bool member);
    Async<> stayAway();
    Async<> deleteOffsets();
    Async<> commitOffsets();
    Async<> commitOne();

    Instant m_epochSince = {};
    Instant m_beforeEpoch = {};
    Instant m_asked = {};
    Instant m_lastAsked = stage.now(); ///< When it sent the last heartbeat that gave it an epoch.
    bool m_settled = false;
    bool m_finished = false;
};

} // namespace tests::swarm
