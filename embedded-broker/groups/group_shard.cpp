#include "embedded-broker/groups/group_shard.h"

#include <algorithm>
#include <utility>

namespace broker::groups {

GroupShard::GroupShard(PartitionIndex partition, const GroupConfig& config, Scheduler& scheduler, Random& random,
                       OffsetsLog& log, const ClusterView& cluster, const std::vector<KindFactory>& kinds,
                       std::function<void()> reload)
    : m_partition(partition)
    , m_config(config)
    , m_scheduler(scheduler)
    , m_log(log)
    , m_cluster(cluster)
    , m_members(config,
                {.scheduler = scheduler,
                 .random = random,
                 .find =
                     [this](const std::string& groupId) {
                         Entry* entry = find(groupId);
                         return entry == nullptr ? nullptr : &entry->group;
                     },
                 .obtain = [this](const std::string& groupId) -> ClassicGroup& { return obtain(groupId).group; },
                 .write = std::bind_front(&GroupShard::writeClassic, this)})
    , m_store({.write = std::bind_front(&GroupShard::write, this), .reload = std::move(reload)}) {
    const GroupKind::Seams seams{.scheduler = scheduler,
                                 .random = random,
                                 .cluster = cluster,
                                 .config = config,
                                 .store = m_store,
                                 .findClassic =
                                     [this](const std::string& groupId) {
                                         const Entry* entry = find(groupId);
                                         return entry == nullptr ? nullptr : &entry->group;
                                     },
                                 .replaceClassic = std::bind_front(&GroupShard::replaceClassic, this)};
    auto consumers = std::make_unique<ConsumerMembers>(seams);
    m_consumers = consumers.get();
    m_kinds.reserve(kinds.size() + 1);
    m_kinds.push_back(std::move(consumers));
    for (const auto& make : kinds)
        m_kinds.push_back(make(seams));
    for (const auto& each : m_kinds)
        m_store.addKind(*each);
}

GroupShard::~GroupShard() {
    *m_alive = false;
    for (auto& [id, entry] : m_groups)
        m_members.clearTimers(entry->group);
}

GroupKind* GroupShard::kind(std::string_view type) const {
    const auto found = std::ranges::find(m_kinds, type, &GroupKind::type);
    return found == m_kinds.end() ? nullptr : found->get();
}

GroupShard::Entry* GroupShard::find(const std::string& groupId) {
    const auto it = m_groups.find(groupId);
    return it == m_groups.end() ? nullptr : it->second.get();
}

const GroupShard::Entry* GroupShard::find(const std::string& groupId) const {
    const auto it = m_groups.find(groupId);
    return it == m_groups.end() ? nullptr : it->second.get();
}

GroupShard::Entry& GroupShard::obtain(const std::string& groupId) {
    auto& slot = m_groups[groupId];
    if (!slot)
        slot = std::make_unique<Entry>(Entry{ClassicGroup(groupId, m_scheduler.wallNow()), {}, {}, {}});
    return *slot;
}

void GroupShard::eraseIfUnused(const std::string& groupId) {
    Entry* entry = find(groupId);
    if (!entry || !entry->group.isIn(GroupState::Empty) || !entry->offsets.empty() || !entry->inFlight.empty() ||
        !entry->unstable.empty())
        return;
    m_members.clearTimers(entry->group);
    m_groups.erase(groupId);
}

void GroupShard::append(OffsetsBatch batch, Function<void(GroupError)> done, Task settled) {
    auto kept = batch; // slices: this copies reference counts
    m_log.append(m_partition, std::move(batch),
                 [this, alive = m_alive, kept = std::move(kept), done = std::move(done),
                  settled = std::move(settled)](GroupError error, Offset at) mutable {
                     if (!*alive)
                         return done(GroupError::NotCoordinator);
                     const bool timedOut = error == GroupError::CoordinatorNotAvailable && at != kNoOffset;
                     if (error != GroupError::None && !timedOut) {
                         settled();
                         return done(error);
                     }
                     m_unapplied.emplace_back(
                         [this, kept = std::move(kept), settled = std::move(settled), at]() mutable {
                             for (const auto& record : kept.records)
                                 apply(record, at++, kept.producer ? kept.producer->id : kNoProducerId);
                             if (kept.end)
                                 applyEnd(kept.end->producer.id, kept.end->commit);
                             settled();
                         });
                     if (!timedOut)
                         for (auto& applyBatch : std::exchange(m_unapplied, {}))
                             applyBatch();
                     done(error);
                 });
}

void GroupShard::write(std::vector<GroupRecord> records, Function<void(GroupError)> done) {
    append({std::move(records), std::nullopt, std::nullopt}, std::move(done), [] {});
}

void GroupShard::writeAll(std::vector<GroupRecord> records, Function<void(GroupError)> done) {
    constexpr std::size_t kBatchBytes =
        32U << 10; // max.message.bytes may be set as low as one likes, but rarely below this
    constexpr std::size_t kRecordOverhead = 24;
    struct PendingResults {
        std::size_t missing = 1;
        GroupError error = GroupError::None;
        Function<void(GroupError)> done;
        void take(GroupError one) {
            if (error == GroupError::None)
                error = one;
            if (--missing == 0)
                done(error);
        }
    };
    const auto gathering = std::make_shared<PendingResults>();
    gathering->done = std::move(done);
    for (std::size_t at = 0; at < records.size();) {
        std::vector<GroupRecord> some;
        for (std::size_t bytes = 0; at < records.size() && (some.empty() || bytes < kBatchBytes); ++at) {
            bytes += records[at].key.size() + (records[at].value ? records[at].value->size() : 0) + kRecordOverhead;
            some.push_back(std::move(records[at]));
        }
        ++gathering->missing;
        auto kept = some;
        write(std::move(some), [this, alive = m_alive, gathering, kept = std::move(kept)](GroupError error) mutable {
            if (error != GroupError::InvalidCommitOffsetSize || kept.size() == 1 || !*alive)
                return gathering->take(error);
            const auto half = kept.begin() + static_cast<std::ptrdiff_t>(kept.size() / 2);
            gathering->missing += 1;
            for (auto part : {std::vector(kept.begin(), half), std::vector(half, kept.end())})
                writeAll(std::move(part), [gathering](GroupError each) { gathering->take(each); });
        });
    }
    gathering->take(GroupError::None);
}

void GroupShard::start() {
    // Deleted consumer and streams groups leave behind the entries that held their offsets.
    std::erase_if(m_groups, [](const auto& each) {
        const Entry& entry = *each.second;
        return !entry.group.protocolType() && entry.offsets.empty() && entry.unstable.empty();
    });
    m_store.start();
    for (auto& [id, entry] : m_groups)
        m_members.start(entry->group);
}

void GroupShard::resign() {
    *m_alive = false;
    m_alive = std::make_shared<bool>(true);
    m_members.forgetWrites();
    m_store.resign();
    for (auto& [id, entry] : m_groups)
        m_members.resign(entry->group);
    m_groups.clear();
    m_open.clear();
    m_unapplied.clear();
}

} // namespace broker::groups
