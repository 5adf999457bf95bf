#pragma once

#include "embedded-broker/base/function.h"
#include "embedded-broker/groups/offsets_log.h"

#include <map>
#include <utility>

namespace broker::groups {

/// __consumer_offsets in memory: what was committed, per partition, in order. Holds writes back when told to.
class FakeOffsetsLog final : public OffsetsLog {
public:
    explicit FakeOffsetsLog(Scheduler& scheduler)
        : m_scheduler(scheduler) {}

    void append(PartitionIndex partition, OffsetsBatch batch, Function<void(GroupError, Offset)> done) override {
        auto commit = [this, partition, batch = std::move(batch), done = std::move(done)]() mutable {
            auto& log = committed[partition];
            const auto first = static_cast<Offset>(log.size());
            if (batch.records.size() > recordsMax)
                return done(GroupError::InvalidCommitOffsetSize, kNoOffset);
            const bool kept = nextError == GroupError::None || keepsFailedWrites;
            if (kept) {
                for (auto& record : batch.records)
                    log.push_back({static_cast<Offset>(log.size()),
                                   batch.producer ? batch.producer->id : kNoProducerId,
                                   {},
                                   std::move(record.key),
                                   std::move(record.value)});
                if (batch.end)
                    log.push_back({first, batch.end->producer.id, batch.end->commit, {}, {}});
            }
            done(nextError, kept ? first : kNoOffset);
        };
        if (hold)
            m_held.push_back(std::move(commit));
        else
            m_scheduler.post(std::move(commit));
    }

    void load(PartitionIndex partition, Function<Result<void>(const OffsetsLogItem&)> each,
              Function<void(Result<void>)> done) override {
        m_scheduler.post([this, partition, each = std::move(each), done = std::move(done)]() mutable {
            if (!readable)
                return done(fail(ErrorCode::IoError, "unreadable"));
            for (const auto& item : committed[partition])
                if (const auto taken = each(item); !taken)
                    return done(taken);
            done({});
        });
    }

    void release() {
        hold = false;
        for (auto& task : std::exchange(m_held, {}))
            m_scheduler.post(std::move(task));
    }

    std::map<PartitionIndex, std::vector<OffsetsLogItem>> committed;
    GroupError nextError = GroupError::None;
    std::size_t recordsMax = 1000;  ///< of a batch; larger ones are refused, as by max.message.bytes
    bool keepsFailedWrites = false; ///< as after a timeout
    bool hold = false;
    bool readable = true;

private:
    Scheduler& m_scheduler;
    std::vector<Task> m_held;
};

} // namespace broker::groups
