#include "embedded-broker/groups/group_coordinator.h"

#include "embedded-broker/base/java_hash.h"
#include "embedded-broker/base/log.h"

#include <algorithm>
#include <utility>

namespace broker::groups {

namespace {
constexpr Duration kLoadRetryDelay = seconds(5);

/// True if the topic with this id was deleted and another one has taken its name.
bool wasRecreated(const ClusterView& cluster, const std::string& name, const Uuid& id) {
    const auto topic = id.isZero() ? std::nullopt : cluster.topic(std::string_view(name));
    return topic && topic->id != id;
}
} // namespace

PartitionIndex partitionOfGroup(const std::string& groupId, std::int32_t partitions) { return partitionOfId(groupId, partitions); }

GroupCoordinator::GroupCoordinator(GroupConfig config, Scheduler& scheduler, Random& random, OffsetsLog& log)
    : m_config(std::move(config))
    , m_scheduler(scheduler)
    , m_random(random)
    , m_log(log) {}

GroupCoordinator::~GroupCoordinator() {
    *m_alive = false;
    m_scheduler.cancel(m_expiryTimer);
}

void GroupCoordinator::elected(PartitionIndex partition, LeaderEpoch epoch) {
    Slot& slot = m_slots[partition];
    if (slot.shard && slot.epoch >= epoch)
        return;
    if (slot.shard && slot.loaded) {
        // Still leader in a newer epoch: nobody else can have written in between.
        slot.epoch = epoch;
        return;
    }
    slot.epoch = epoch;
    slot.loaded = false;
    slot.shard = std::make_unique<GroupShard>(partition, m_config, m_scheduler, m_random, m_log, *m_cluster, m_kinds,
                                              [this, partition] { reload(partition); });
    load(partition, epoch);
    if (m_expiryTimer == 0)
        scheduleExpiry();
}

void GroupCoordinator::load(PartitionIndex partition, LeaderEpoch epoch) {
    const auto current = [this, alive = m_alive, partition, epoch]() -> Slot* {
        if (!*alive)
            return nullptr;
        const auto it = m_slots.find(partition);
        return it != m_slots.end() && it->second.epoch == epoch && it->second.shard && !it->second.loaded ? &it->second : nullptr;
    };
    m_log.load(
        partition,
        [current](const OffsetsLogItem& item) {
            Slot* slot = current();
            return slot ? slot->shard->replay(item) : Result<void>();
        },
        [this, alive = m_alive, current, partition, epoch](Result<void> result) {
            Slot* slot = current();
            if (!slot)
                return;
            if (!result) {
                log::error("groups", "__consumer_offsets-{} could not be loaded: {}", partition, result.error().message);
                slot->shard.reset(); // clients are told NotCoordinator and look elsewhere
                m_scheduler.after(kLoadRetryDelay, [this, alive, partition, epoch] {
                    if (!*alive)
                        return;
                    if (const auto it = m_slots.find(partition);
                        it != m_slots.end() && it->second.epoch == epoch && !it->second.shard)
                        elected(partition, epoch);
                });
                return;
            }
            slot->loaded = true;
            slot->shard->start();
            slot->shard->topicsDeleted(
                [this, gone = std::exchange(slot->deletedMeanwhile, {})](const std::string& topic, const Uuid& id) {
                    return (id.isZero() && gone.contains(topic)) || (m_topicExists && !m_topicExists(topic)) ||
                           wasRecreated(*m_cluster, topic, id);
                });
        });
}

void GroupCoordinator::reload(PartitionIndex partition) {
    const LeaderEpoch epoch = m_slots.at(partition).epoch;
    resigned(partition);
    elected(partition, epoch);
}

void GroupCoordinator::resigned(PartitionIndex partition) {
    const auto it = m_slots.find(partition);
    if (it == m_slots.end())
        return;
    auto shard = std::move(it->second.shard);
    m_slots.erase(it);
    if (shard)
        shard->resign();
}

void GroupCoordinator::shutdown() {
    while (!m_slots.empty())
        resigned(m_slots.begin()->first);
    m_scheduler.cancel(std::exchange(m_expiryTimer, 0));
}

void GroupCoordinator::topicsDeleted(const std::vector<std::string>& topics) {
    const std::set<std::string> gone(topics.begin(), topics.end());
    for (auto& [partition, slot] : m_slots)
        if (slot.loaded)
            slot.shard->topicsDeleted([&](const std::string& topic, const Uuid&) { return gone.contains(topic); });
        else
            slot.deletedMeanwhile.insert(topics.begin(), topics.end());
}

void GroupCoordinator::expire(const std::shared_ptr<void>& held) {
    for (auto& [partition, slot] : m_slots)
        if (slot.loaded)
            slot.shard->expire(held);
}

void GroupCoordinator::scheduleExpiry() {
    m_expiryTimer = m_scheduler.after(milliseconds(m_config.retentionCheckIntervalMs), [this] {
        m_expiryTimer = 0;
        expire();
        if (!m_slots.empty()) // a broker that leads nothing has nothing to expire and stays asleep
            scheduleExpiry();
    });
}

std::pair<GroupShard*, GroupError> GroupCoordinator::shardOf(const std::string& groupId) const {
    if (m_partitions <= 0)
        return {nullptr, GroupError::NotCoordinator};
    const auto it = m_slots.find(partitionOfGroup(groupId, m_partitions));
    if (it == m_slots.end() || !it->second.shard)
        return {nullptr, GroupError::NotCoordinator};
    if (!it->second.loaded)
        return {nullptr, GroupError::CoordinatorLoadInProgress};
    return {it->second.shard.get(), GroupError::None};
}

void GroupCoordinator::join(JoinRequest request, JoinReply reply) {
    const auto [shard, error] = shardServing(request.groupId, request.clientId, request.memberId);
    if (shard)
        return shard->join(std::move(request), std::move(reply));
    JoinResult result;
    result.error = request.groupId.empty() ? GroupError::InvalidGroupId : error;
    result.memberId = request.memberId;
    reply(std::move(result));
}

void GroupCoordinator::sync(SyncRequest request, SyncReply reply) {
    const auto [shard, error] = shardServing(request.groupId, {}, request.memberId);
    if (shard)
        return shard->sync(std::move(request), std::move(reply));
    // A coordinator that is still loading has lost the rebalance, so the member must join again. For Java's consumer,
    // COORDINATOR_LOAD_IN_PROGRESS would be fatal here.
    const GroupError told = error == GroupError::CoordinatorLoadInProgress ? GroupError::RebalanceInProgress : error;
    reply(SyncResult{request.groupId.empty() ? GroupError::InvalidGroupId : told, {}, {}, {}});
}

GroupError GroupCoordinator::heartbeat(const std::string& groupId, std::int32_t generationId, const std::string& memberId,
    const std::optional<std::string>& groupInstanceId) {
    if (groupId.empty())
        return GroupError::InvalidGroupId;
    const auto [shard, error] = shardServing(groupId, {}, memberId);
    if (shard)
        return shard->heartbeat(groupId, generationId, {memberId, groupInstanceId});
    // While loading a member shall stay calm: its session begins anew when the shard is there.
    return error == GroupError::CoordinatorLoadInProgress ? GroupError::None : error;
}

LeaveResult GroupCoordinator::leave(const std::string& groupId, const std::vector<MemberIdentity>& members) {
    const auto [shard, error] = shardServing(groupId, {}, {});
    if (shard)
        return shard->leave(groupId, members);
    return {groupId.empty() ? GroupError::InvalidGroupId : error, {}};
}

void GroupCoordinator::consumerHeartbeat(ConsumerHeartbeat request, ConsumerReply reply) {
    if (const auto valid = validate(request, m_config.consumer); !valid)
        return reply(std::unexpected(valid.error()));
    const auto consumers = serving<ConsumerMembers>(request.groupId, request.clientId, request.memberId);
    if (!consumers)
        return reply(std::unexpected(consumers.error()));
    (*consumers)->heartbeat(std::move(request), std::move(reply));
}

GroupResult<const ConsumerGroup*> GroupCoordinator::consumerGroup(const std::string& groupId) const {
    if (groupId.empty())
        return refusal(GroupError::InvalidGroupId);
    return TRY(holding<ConsumerMembers>(groupId))->committed(groupId);
}

void GroupCoordinator::whenCommitted(const std::string& groupId, WriteDone done) {
    const auto [shard, error] = shardOf(groupId);
    if (shard)
        return shard->whenCommitted(groupId, std::move(done));
    done(error);
}

void GroupCoordinator::commit(CommitRequest request, CommitReply reply) {
    if (std::ranges::none_of(request.items, [](const auto& item) { return item.error == GroupError::None; })) {
        std::vector<GroupError> errors; // a group that commits nothing need not be there, nor come to be
        errors.reserve(request.items.size());
        for (const auto& item : request.items)
            errors.push_back(item.error);
        return reply(std::move(errors));
    }
    const auto [shard, error] = shardServing(request.groupId, request.clientId, request.memberId);
    if (shard)
        return shard->commit(std::move(request), std::move(reply));
    reply(std::vector<GroupError>(request.items.size(), error));
}

void GroupCoordinator::commitInTransaction(TransactionalCommitRequest request, CommitReply reply) {
    const auto [shard, error] = shardServing(request.commit.groupId, request.commit.clientId, request.commit.memberId);
    if (shard)
        return shard->commitInTransaction(std::move(request), std::move(reply));
    reply(std::vector<GroupError>(request.commit.items.size(), error));
}

void GroupCoordinator::endTransaction(PartitionIndex partition, const TransactionEnd& end,
                                      Function<void(GroupError)> done) {
    const auto it = m_slots.find(partition);
    if (it == m_slots.end() || !it->second.shard)
        return done(GroupError::NotCoordinator);
    // What is loading does not see what is written meanwhile.
    if (!it->second.loaded)
        return done(GroupError::CoordinatorLoadInProgress);
    it->second.shard->endTransaction(end, std::move(done));
}

GroupCoordinator::Fetched GroupCoordinator::fetchOffsets(const std::string& groupId,
                                                         const std::optional<std::string>& memberId,
                                                         std::int32_t memberEpoch, std::string_view clientId) const {
    const auto [shard, error] = shardServing(groupId, clientId, {});
    if (!shard)
        return {error, {}, {}};
    if (const auto refused = shard->checkFetcher(groupId, memberId, memberEpoch); refused != GroupError::None)
        return {refused, {}, {}};
    const OffsetMap* offsets = shard->offsets(groupId);
    Fetched fetched{GroupError::None, offsets ? *offsets : OffsetMap{}, shard->unstable(groupId)};
    // The tombstones of such offsets may not be committed yet.
    std::erase_if(fetched.offsets,
                  [this](const auto& each) { return wasRecreated(*m_cluster, each.first.topic, each.second.topicId); });
    return fetched;
}

void GroupCoordinator::deleteGroup(const std::string& groupId, Function<void(GroupError)> reply) {
    const auto [shard, error] = shardOf(groupId);
    if (shard)
        return shard->deleteGroup(groupId, std::move(reply));
    reply(error);
}

void GroupCoordinator::deleteOffsets(const std::string& groupId, std::vector<TopicPartition> items,
                                     Function<void(GroupError, std::vector<GroupError>)> reply) {
    if (groupId.empty())
        return reply(GroupError::InvalidGroupId, {});
    const auto [shard, error] = shardOf(groupId);
    if (shard)
        return shard->deleteOffsets(groupId, std::move(items), std::move(reply));
    reply(error, {});
}

GroupDescription GroupCoordinator::describe(const std::string& groupId) const {
    const auto [shard, error] = shardOf(groupId);
    if (shard)
        return shard->describe(groupId);
    GroupDescription result;
    result.groupId = groupId;
    result.error = groupId.empty() ? GroupError::InvalidGroupId : error;
    return result;
}

GroupCoordinator::Listing GroupCoordinator::list() const {
    Listing listing;
    for (const auto& [partition, slot] : m_slots) {
        if (!slot.loaded) {
            if (slot.shard)
                listing.error = GroupError::CoordinatorLoadInProgress;
            continue;
        }
        auto groups = slot.shard->list();
        listing.groups.insert(listing.groups.end(), std::make_move_iterator(groups.begin()), std::make_move_iterator(groups.end()));
    }
    return listing;
}

} // namespace broker::groups
