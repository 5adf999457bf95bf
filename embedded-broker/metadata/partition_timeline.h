#pragma once
// Sums up the controller's elections and ISR changes for the lab's timeline. Changes with the same cause that are
// committed within a moment become one entry, however many writes they took. Loop thread only.

#include "embedded-broker/base/scheduler.h"
#include "embedded-broker/metadata/metadata_image.h"

#include <set>

namespace broker::metadata {

class PartitionTimeline {
public:
    struct Change {
        enum class Kind : std::uint8_t { NewLeader, UncleanLeader, NoLeader, LeftIsr, JoinedIsr };
        Kind kind = Kind::NewLeader;
        std::string cause; ///< It follows "because".
        TopicPartition partition;
        NodeId broker = kNoNode; ///< The new leader, or the broker that left or joined.
        NodeId formerLeader = kNoNode;
    };

    explicit PartitionTimeline(Scheduler& scheduler)
        : m_scheduler(scheduler) {}
    ~PartitionTimeline() { m_scheduler.cancel(m_timer); }
    PartitionTimeline(const PartitionTimeline&) = delete;
    PartitionTimeline& operator=(const PartitionTimeline&) = delete;

    /// What `records` would change in `before`. Without a `cause`, a leader or a reassignment asked for them.
    [[nodiscard]] static std::vector<Change> changesIn(const std::vector<Record>& records, const MetadataImage& before,
                                                       const std::string& cause);
    void add(const std::vector<Change>& committed);

private:
    struct Sum {
        Change first;
        std::set<TopicPartition> partitions;
        WallMs atMs = 0;
    };
    void flush();

    Scheduler& m_scheduler;
    std::vector<Sum> m_sums;
    TimerId m_timer = 0;
};

} // namespace broker::metadata
