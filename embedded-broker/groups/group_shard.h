#pragma once
// The groups of one partition of __consumer_offsets, on the broker that leads it. Loop thread only; owned by GroupCoordinator.
//
// It keeps the groups: their members (group_members.h) and what they have committed. What must survive (a stable generation with its
// assignments, committed offsets) is written as records, and the answer leaves when they are committed. Offsets become visible when they are
// committed and not before, so that a committed offset never goes back.

#include "embedded-broker/base/scheduler.h"
#include "embedded-broker/groups/consumer_members.h"
#include "embedded-broker/groups/group_members.h"
#include "embedded-broker/groups/group_records.h"
#include "embedded-broker/groups/offsets_log.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace broker::groups {

struct CommitRequest {
    struct Item {
        TopicPartition tp;
        CommittedOffset committed;
        GroupError error = GroupError::None; ///< set by the handler for topics that do not exist: left out, answered as set
    };
    std::string groupId;
    std::int32_t generationId = -1;
    std::string memberId;
    std::optional<std::string> groupInstanceId;
    std::vector<Item> items;
    /// What a member of a group that is not there is told: newer requests have an error for it.
    GroupError unknownGroup = GroupError::IllegalGeneration;
    bool knowsMemberEpochs = false; ///< the request's version has STALE_MEMBER_EPOCH
    std::string clientId = {};
};
/// TxnOffsetCommit: the same, visible when the transaction commits.
struct TransactionalCommitRequest {
    CommitRequest commit;
    TransactionalProducer producer;
};
/// One error an item, in the order asked.
using CommitReply = Function<void(std::vector<GroupError>)>;

struct GroupDescription {
    struct Member {
        std::string memberId;
        std::optional<std::string> groupInstanceId;
        std::string clientId;
        std::string clientHost;
        Slice metadata;
        Slice assignment;
    };
    GroupError error = GroupError::None; ///< GroupIdNotFound
    std::string groupId;
    GroupState state = GroupState::Dead;
    std::string protocolType;
    std::string protocol;
    std::vector<Member> members;
    bool isOfAnotherKind = false; ///< why it was not found
};

struct GroupListing {
    std::string groupId;
    std::string protocolType;
    GroupState state = GroupState::Empty;
    std::string_view type = "classic";
};

using OffsetMap = std::map<TopicPartition, CommittedOffset>;

class GroupShard {
public:
    /// `reload` replaces the shard with one that is loaded from the log.
    GroupShard(PartitionIndex partition, const GroupConfig& config, Scheduler& scheduler, Random& random,
               OffsetsLog& log, const ClusterView& cluster, const std::vector<KindFactory>& kinds,
               std::function<void()> reload);
    ~GroupShard();
    GroupShard(const GroupShard&) = delete;
    GroupShard& operator=(const GroupShard&) = delete;

    /// Takes one item of the log, in order; loading ends with start().
    Result<void> replay(const OffsetsLogItem& item);
    /// Begins to serve: loaded members get their session timers.
    void start();
    /// Leadership is gone: every waiting member is told NotCoordinator; nothing is served any more.
    void resign();

    void join(JoinRequest request, JoinReply reply);
    void sync(SyncRequest request, SyncReply reply);
    GroupError heartbeat(const std::string& groupId, std::int32_t generationId, const MemberIdentity& member);
    LeaveResult leave(const std::string& groupId, const std::vector<MemberIdentity>& members);
    /// Null if no kind of that type was added.
    [[nodiscard]] GroupKind* kind(std::string_view type) const;
    void whenCommitted(const std::string& groupId, WriteDone done) { m_store.flush(groupId, std::move(done)); }

    // For the lab; see GroupCoordinator.
    [[nodiscard]] GroupResult<std::vector<MemberNames>> members(const std::string& groupId) const;
    void disturb(const std::string& groupId, const std::string& evictedMemberId, WriteDone done);
    /// Renews the member's session, if the group has that member.
    void keepAlive(const std::string& groupId, const std::string& memberId);

    /// Whether this member may fetch the group's offsets.
    [[nodiscard]] GroupError checkFetcher(const std::string& groupId, const std::optional<std::string>& memberId,
                                          std::int32_t epoch) const;
    void commit(CommitRequest request, CommitReply reply);
    void commitInTransaction(TransactionalCommitRequest request, CommitReply reply);
    /// Writes the end marker; what the transaction committed becomes visible, or goes, when the marker is committed.
    void endTransaction(const TransactionEnd& end, Function<void(GroupError)> done);
    /// nullptr = nothing was ever committed.
    [[nodiscard]] const OffsetMap* offsets(const std::string& groupId) const;
    /// Partitions whose offsets wait for the end of a transaction.
    [[nodiscard]] std::set<TopicPartition> unstable(const std::string& groupId) const;
    void deleteGroup(const std::string& groupId, Function<void(GroupError)> reply);
    /// One error an item; a GroupIdNotFound or NonEmptyGroup of the whole request comes as `top`.
    void deleteOffsets(const std::string& groupId, std::vector<TopicPartition> items,
                       Function<void(GroupError top, std::vector<GroupError>)> reply);
    [[nodiscard]] GroupDescription describe(const std::string& groupId) const;
    [[nodiscard]] std::vector<GroupListing> list() const;
    /// Offsets of deleted topics go, in every group, however often that must be tried. `id` is the topic id that an
    /// offset was committed for, or zero if that is not known.
    void topicsDeleted(const std::function<bool(const std::string& topic, const Uuid& id)>& deleted);
    /// Removes what outlived offsets.retention.minutes.
    void expire(const std::shared_ptr<void>& held);

private:
    struct Entry {
        ClassicGroup group; ///< empty while the id belongs to a group of another kind
        OffsetMap offsets;
        /// Commits on their way into the log. What removes offsets must know them: they come first there, and appear
        /// when they are committed.
        std::vector<std::shared_ptr<const std::vector<CommitRequest::Item>>> inFlight;
        /// How many transactions have an offset of the partition, on its way into the log or in it.
        std::map<TopicPartition, int> unstable;
    };
    /// Offsets of an open transaction that are in the log, by group.
    using OpenOffsets = std::map<std::string, OffsetMap>;

    [[nodiscard]] Entry* find(const std::string& groupId);
    [[nodiscard]] const Entry* find(const std::string& groupId) const;
    Entry& obtain(const std::string& groupId);
    /// After the group's tombstones are committed, unless it has come back to life meanwhile.
    void eraseIfUnused(const std::string& groupId);
    void replaceClassic(ClassicGroup group);
    void writeClassic(const std::string& groupId, GroupRecord record, WriteDone done);
    /// Partitions that have an offset in the log, or soon will, that is not in Entry::offsets yet.
    [[nodiscard]] static std::set<TopicPartition> partitionsWithPendingOffsets(const Entry& entry);
    [[nodiscard]] std::vector<TopicPartition> expiredOffsets(const Entry& entry) const;
    /// Every batch goes through here. `settled` runs once its records are applied or refused: before `done`, or after
    /// a timeout only when a later batch is committed.
    void append(OffsetsBatch batch, Function<void(GroupError)> done, Task settled);
    void write(std::vector<GroupRecord> records, Function<void(GroupError)> done);
    /// Any number of records that need not be written together, in batches of a size that every log takes. `done` when
    /// all are committed, or with the first error: then some may be.
    void writeAll(std::vector<GroupRecord> records, Function<void(GroupError)> done);
    /// An offset that must not outlive its topic.
    struct Orphan {
        std::string groupId;
        TopicPartition tp;
        Offset recordOffset = kNoOffset; ///< kNoOffset: it was still coming
    };
    void forget(std::vector<Orphan> orphans);
    void apply(const GroupRecord& record, Offset at, ProducerId producer);
    void apply(OffsetEntry entry, Offset at, ProducerId producer);
    void applyEnd(ProducerId producer, bool commit);
    void hold(const std::string& groupId, const TopicPartition& tp);
    void releaseOffset(const std::string& groupId, const TopicPartition& tp);
    void forgetOpen(const std::string& groupId, const TopicPartition& tp);
    [[nodiscard]] GroupError checkCommitter(const CommitRequest& request, Entry*& entry, bool transactional);
    /// Answers a commit: the write's error goes to each item that has none of its own.
    [[nodiscard]] static WriteDone answering(std::vector<GroupError> errors, CommitReply reply);
    [[nodiscard]] std::vector<GroupRecord> recordsOf(const CommitRequest& request, std::vector<GroupError>& errors) const;
    void apply(const GroupEntry& entry);

    const PartitionIndex m_partition;
    const GroupConfig& m_config;
    Scheduler& m_scheduler;
    OffsetsLog& m_log;
    const ClusterView& m_cluster;
    std::unordered_map<std::string, std::unique_ptr<Entry>> m_groups;
    std::unordered_map<ProducerId, OpenOffsets> m_open; ///< by the producer of the transaction
    std::vector<Task> m_unapplied; ///< Each applies a batch that is in the log, but not known to be committed.
    std::shared_ptr<bool> m_alive = std::make_shared<bool>(true); ///< callbacks of a shard that is gone do nothing
    GroupMembers m_members;
    GroupStore m_store;
    std::vector<std::unique_ptr<GroupKind>> m_kinds;
    ConsumerMembers* m_consumers = nullptr; ///< the first of m_kinds, which also serves classic members
};

} // namespace broker::groups
