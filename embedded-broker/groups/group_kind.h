#pragma once
// A kind of group whose state is exactly its records: consumer, share or streams groups. Each shard has one object of
// each kind, which holds all of the shard's groups of that kind. Classic groups are built into the shard instead.
// Loop thread only.
//
// A kind derives from StoredGroups, changes its groups only through GroupStore::stage(), and is registered with
// GroupCoordinator::addKind(). Handlers reach it through GroupCoordinator::serving() and holding().

#include "embedded-broker/base/random.h"
#include "embedded-broker/base/scheduler.h"
#include "embedded-broker/groups/cluster_view.h"
#include "embedded-broker/groups/consumer_heartbeat.h"
#include "embedded-broker/groups/group_store.h"

#include <memory>
#include <unordered_map>

namespace broker::groups {

struct CommitRequest;

struct MemberNames {
    std::string memberId;
    std::optional<std::string> instanceId;
    std::string clientId;
};

class GroupKind {
public:
    /// All of these outlive the kind.
    struct Seams {
        Scheduler& scheduler;
        Random& random;
        const ClusterView& cluster;
        const GroupConfig& config;
        GroupStore& store;
        /// The classic group with that ID. A group of another kind that has offsets also has an empty classic one.
        std::function<const ClassicGroup*(const std::string& groupId)> findClassic;
        /// Replaces the classic group with that ID. Its offsets stay.
        std::function<void(ClassicGroup group)> replaceClassic;
    };
    explicit GroupKind(Seams seams)
        : m_seams(std::move(seams)) {}
    /// The shard has resigned or will be reloaded. Cancel all timers here.
    virtual ~GroupKind() = default;
    GroupKind(const GroupKind&) = delete;
    GroupKind& operator=(const GroupKind&) = delete;

    /// "consumer", "share" or "streams": the group type and the protocol type in ListGroups.
    [[nodiscard]] virtual std::string_view type() const = 0;

    // StoredGroups implements these. Only applyCommitted() deals with the committed state.
    /// Both return false for a record of another kind.
    virtual Result<bool> applyStaged(const GroupRecord& record) = 0;
    virtual Result<bool> applyCommitted(const GroupRecord& record) = 0;
    /// While loading: a record of a classic group supersedes the group with that ID.
    virtual void supersede(const std::string& groupId) = 0;
    virtual void finishLoading() = 0;
    /// Returns the group to its committed state. False if the kind has no such group in either state.
    virtual bool rollBack(const std::string& groupId) = 0;
    [[nodiscard]] virtual bool has(const std::string& groupId) const = 0;
    [[nodiscard]] virtual std::vector<std::string> groupIds() const = 0;

    /// Makes timers and other unstored state match the group after a load or a rollback. The group may be gone.
    virtual void adopt(const std::string& groupId) = 0;
    /// Runs after loading and whenever topics were deleted. Look them up in the cluster view, or ask `deleted`, which
    /// takes a topic's name and the ID that the group knows it by.
    virtual void topicsDeleted(const std::function<bool(const std::string& topic, const Uuid& id)>& /*deleted*/) {}
    /// For OffsetFetch, by the committed state. The group may not exist.
    [[nodiscard]] virtual GroupError checkFetcher(const std::string& /*groupId*/,
                                                  const std::optional<std::string>& /*memberId*/,
                                                  std::int32_t /*epoch*/) const {
        return GroupError::None;
    }
    /// Groups that keep no offsets here refuse commits and OffsetDelete with GroupIdNotFound, never expire, and keep
    /// their ID from classic members even while they are empty.
    [[nodiscard]] virtual bool keepsOffsets() const { return false; }

    // The following require that the group exists.
    [[nodiscard]] virtual GroupState state(const std::string& groupId) const = 0;
    /// The group is empty. The kind stages and flushes the tombstones, at once if it keeps offsets.
    virtual void deleteGroup(const std::string& groupId, WriteDone done) = 0;
    [[nodiscard]] virtual GroupError checkCommitter(const CommitRequest& /*request*/, bool /*transactional*/) const {
        return GroupError::GroupIdNotFound;
    }
    /// Offsets of these topics neither expire nor can be deleted.
    [[nodiscard]] virtual std::set<std::string> topicsInUse(const std::string& /*groupId*/) const { return {}; }

    // For the lab.
    [[nodiscard]] virtual std::vector<MemberNames> members(const std::string& groupId) const = 0;
    /// Evicts that member, which exists, or forces a rebalance if the ID is empty. The caller flushes the store.
    virtual void disturb(const std::string& groupId, const std::string& evictedMemberId) = 0;
    /// The member exists.
    virtual void renewSession(const std::string& groupId, const std::string& memberId) = 0;

protected:
    /// Whether a classic group, even an empty one, or a group of another kind has the ID.
    [[nodiscard]] bool isOfAnotherKind(const std::string& groupId) const;
    /// GroupIdNotFound with Kafka's message: "Group G not found." or "Group G is not a share group."
    [[nodiscard]] std::unexpected<GroupRefusal> notFound(const std::string& groupId) const;
    /// Stages the end of an empty classic group with that ID, if there is one, so that this kind can take the ID.
    void replaceEmptyClassic(const std::string& groupId);

    Seams m_seams;
};

using KindFactory = std::function<std::unique_ptr<GroupKind>(const GroupKind::Seams& seams)>;

/// Keeps each group twice: with all staged records, which decisions are based on, and with the committed ones.
template <class Group>
class StoredGroups : public GroupKind {
public:
    using Map = std::unordered_map<std::string, Group>;
    /// The only way in which the groups change, live and at load alike. False for a record of another kind.
    using Apply = Result<bool> (*)(Map& groups, const GroupRecord& record);
    StoredGroups(Seams seams, Apply apply)
        : GroupKind(std::move(seams))
        , m_apply(apply) {}

    [[nodiscard]] const Map& groups() const { return m_latest; }
    [[nodiscard]] const Group* find(const std::string& groupId) const { return findIn(m_latest, groupId); }
    [[nodiscard]] const Group* findCommitted(const std::string& groupId) const { return findIn(m_committed, groupId); }
    /// For describing; valid until the coordinator does anything else.
    [[nodiscard]] GroupResult<const Group*> committed(const std::string& groupId) const {
        if (const Group* group = findCommitted(groupId))
            return group;
        return notFound(groupId);
    }

    Result<bool> applyStaged(const GroupRecord& record) final { return m_apply(m_latest, record); }
    Result<bool> applyCommitted(const GroupRecord& record) final { return m_apply(m_committed, record); }
    void supersede(const std::string& groupId) final { m_committed.erase(groupId); }
    void finishLoading() final { m_latest = m_committed; }
    bool rollBack(const std::string& groupId) final {
        const Group* group = findCommitted(groupId);
        if (!group)
            return m_latest.erase(groupId) > 0;
        m_latest.insert_or_assign(groupId, *group);
        return true;
    }
    [[nodiscard]] bool has(const std::string& groupId) const final { return m_latest.contains(groupId); }
    [[nodiscard]] std::vector<std::string> groupIds() const final {
        std::vector<std::string> ids;
        ids.reserve(m_latest.size());
        for (const auto& [id, group] : m_latest)
            ids.push_back(id);
        return ids;
    }

protected:
    /// The group must exist. The reference stays valid until the group is deleted.
    [[nodiscard]] const Group& groupOf(const std::string& groupId) const { return m_latest.at(groupId); }

private:
    static const Group* findIn(const Map& groups, const std::string& groupId) {
        const auto found = groups.find(groupId);
        return found == groups.end() ? nullptr : &found->second;
    }

    Apply m_apply;
    Map m_latest;
    Map m_committed;
};

} // namespace broker::groups
