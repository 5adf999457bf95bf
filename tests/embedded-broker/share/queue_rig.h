#pragma once
// A share partition with a persister and a dead-letter queue whose answers the test gives.

#include "embedded-broker/share/share_partition.h"
#include "tests/support/manual_scheduler.h"

#include <algorithm>
#include <fmt/format.h>

namespace tests {

class QueueRig final : public broker::share::StatePersister,
                       public broker::share::SettingsSource,
                       public broker::share::DeadLetterQueue {
public:
    using Offset = broker::Offset;
    using Error = broker::protocol::KafkaError;
    using StateKey = broker::share::StateKey;
    struct Write {
        broker::share::StoredState change;
        Done done;
    };
    struct Letters {
        broker::share::DeadLetterRange range;
        broker::Task done;
    };

    /// A new leader loads what is stored. The old one is not told.
    void elect(Offset resetOffset = 0) {
        ++stored.leaderEpoch;
        auto state = stored;
        for (const auto& [offset, each] : offsets) {
            auto* last = state.batches.empty() ? nullptr : &state.batches.back();
            if (last != nullptr && last->lastOffset + 1 == offset && last->deliveryCount == each.first &&
                last->deliveryState == each.second)
                last->lastOffset = offset;
            else
                state.batches.push_back({offset, offset, each.second, each.first});
        }
        partition = broker::share::SharePartition::open({scheduler, *this, *this, *this}, {"workers", {}, 0}, "jobs",
                                                        state, resetOffset, [this] { ++wakes; });
    }

    void append(Offset count, bool aborted = false) {
        log.push_back({end, end + count - 1, aborted});
        end += count;
    }

    std::vector<broker::share::AcquiredRange> acquire(const std::string& member, broker::share::AcquireLimits limits) {
        const auto from = partition->fetchOffset(settings);
        if (!from)
            return {};
        const auto first = std::ranges::lower_bound(log, *from, {}, &broker::share::LogBatch::last);
        return partition->acquire(member, {first, log.end()}, limits, settings);
    }

    /// "0-4x1 5-5x2": offsets and delivery counts.
    std::string fetch(const std::string& member, broker::share::AcquireLimits limits = {500, 500}) {
        std::string text;
        for (const auto& each : acquire(member, limits))
            text += fmt::format("{}{}-{}x{}", text.empty() ? "" : " ", each.first, each.last, each.deliveryCount);
        return text;
    }

    /// Its argument appears in `answer`.
    broker::share::SharePartition::Done answerHere() {
        answer = "waiting";
        return [this](const broker::share::ShareOutcome& outcome) { answer = broker::protocol::name(outcome.error); };
    }

    std::string begin(const std::string& member, const std::vector<broker::share::Acknowledgement>& ranges) {
        partition->acknowledge(member, ranges, answerHere());
        return answer;
    }

    std::string acknowledge(const std::string& member, const std::vector<broker::share::Acknowledgement>& ranges) {
        begin(member, ranges);
        commitAll();
        return answer;
    }

    /// Answers the oldest write. One that fails may have been stored all the same.
    void finishWrite(bool succeeds = true, bool stores = true) {
        auto write = std::move(writes.front());
        writes.pop_front();
        if (write.change.stateEpoch < stored.stateEpoch)
            return write.done({.error = Error::FencedStateEpoch});
        if (write.change.leaderEpoch < stored.leaderEpoch)
            return write.done({.error = Error::FencedLeaderEpoch});
        if (stores) {
            stored.startOffset = std::max(stored.startOffset, write.change.startOffset);
            stored.deliveryCompleteCount = write.change.deliveryCompleteCount;
            for (const auto& batch : write.change.batches)
                for (Offset offset = batch.firstOffset; offset <= batch.lastOffset; ++offset)
                    offsets[offset] = std::max(offsets[offset], std::pair(batch.deliveryCount, batch.deliveryState));
            offsets.erase(offsets.begin(), offsets.lower_bound(stored.startOffset));
        }
        write.done({.error = succeeds ? Error::None : Error::NotCoordinator});
    }

    void commitAll() {
        while (!writes.empty())
            finishWrite();
    }

    broker::share::DeadLetterRange finishLetters() {
        auto oldest = std::move(letters.front());
        letters.pop_front();
        oldest.done();
        return oldest.range;
    }

    void write(const StateKey&, broker::share::StoredState change, Done done) override {
        writes.push_back({std::move(change), std::move(done)});
    }
    void initialize(const StateKey&, std::int32_t, Offset, std::int64_t, Done) override { std::abort(); }
    void read(const StateKey&, broker::LeaderEpoch, Done) override { std::abort(); }
    void summary(const StateKey&, Done done) override { summaries.push_back(std::move(done)); }
    void remove(const StateKey&, std::int64_t, Done) override { std::abort(); }
    [[nodiscard]] broker::share::GroupSettings of(const std::string&) const override { return settings; }
    void add(const StateKey&, broker::LeaderEpoch, broker::share::DeadLetterRange range, broker::Task done) override {
        letters.push_back({range, std::move(done)});
    }

    ManualScheduler scheduler;
    broker::share::GroupSettings settings{.offsetReset = broker::share::GroupSettings::OffsetReset::Earliest};
    std::vector<broker::share::LogBatch> log;
    Offset end = 0;
    broker::share::StoredState stored;
    std::map<Offset, std::pair<std::int16_t, std::int8_t>> offsets; ///< the stored delivery counts and states
    std::deque<Write> writes;
    std::deque<Done> summaries;
    std::deque<Letters> letters;
    std::string answer;
    int wakes = 0;
    std::shared_ptr<broker::share::SharePartition> partition;
};

} // namespace tests
