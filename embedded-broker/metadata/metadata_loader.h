#pragma once
// Turns committed batches into images and hands them to publishers. One per node, broker or controller; it is the
// quorum's listener. Publishers are called in the order added. Batches that the quorum gives together are one image, up
// to a few hundred records; a batch is never divided. They are read a portion a turn, and whatever comes after them
// waits.

#include "embedded-broker/metadata/metadata_delta.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/metadata/record.h"
#include "embedded-broker/metadata/snapshot_generator.h"
#include "embedded-broker/raft/raft_driver.h"

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace broker::metadata {

class MetadataLoader final : public raft::RaftListener {
public:
    /// Without a scheduler everything is read at once.
    explicit MetadataLoader(Scheduler* scheduler = nullptr);
    void addPublisher(MetadataPublisher* publisher); ///< not owned; before the driver starts
    /// The log cannot be understood or written: the node must end.
    void onFailed(std::function<void(const Error&)> handler) { m_onFailed = std::move(handler); }

    /// Told after the publishers; not owned.
    void setSnapshots(SnapshotGenerator* generator) { m_snapshots = generator; }

    [[nodiscard]] const ImagePtr& image() const { return m_image; } ///< never null
    [[nodiscard]] const raft::LeaderHint& leader() const { return m_leader; }

    void onCommit(const std::vector<raft::Batch>& batches) override;
    void onSnapshot(const raft::Batch& state) override;
    void onLeaderChange(const raft::LeaderHint& leader) override;
    void onRaftFailed(const Error& error) override;

private:
    /// One thing that the quorum said: batches, a snapshot or a leader.
    struct RaftEvent {
        std::vector<raft::Batch> batches;
        std::optional<raft::Batch> snapshot;
        std::optional<raft::LeaderHint> leader;
    };
    /// How far the first of them has been read.
    struct Reading {
        MetadataDelta delta;
        std::size_t batch = 0;
        std::size_t record = 0;
        bool open = false; ///< a metadata transaction
    };
    void take(RaftEvent said);
    void goOn();
    /// Up to `left` records, which it counts down. False: there is more, for another turn.
    bool read(const std::vector<raft::Batch>& batches, std::size_t& left);
    void apply(Record record);
    void load(const raft::Batch& state);
    void publish(const MetadataDelta& delta);
    /// Nothing when it cannot be understood; the node then ends.
    std::optional<Record> decode(Offset batch, const Slice& bytes);
    ImagePtr m_image;
    raft::LeaderHint m_leader;
    std::vector<MetadataPublisher*> m_publishers;
    SnapshotGenerator* m_snapshots = nullptr;
    std::function<void(const Error&)> m_onFailed;
    bool m_inTransaction = false;
    std::vector<Record> m_held; ///< between BeginTransactionRecord and its end: they count together or not at all
    Scheduler* m_scheduler;
    std::deque<RaftEvent> m_raftEvents;
    std::optional<Reading> m_reading;
    bool m_failed = false;
    std::shared_ptr<bool> m_alive = std::make_shared<bool>(true);
};

} // namespace broker::metadata
