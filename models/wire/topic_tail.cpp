#include "models/wire/topic_tail.h"

#include "models/base/reason.h"

#include <deque>
#include <map>
#include <mutex>
#include <queue>

namespace models::wire {
namespace {

struct VisitingSink final : ScanSink {
    Result<void> take(int /*worker*/, const ScanBatch& batch) override {
        const std::lock_guard lock(mutex);
        RecordCursor cursor(batch);
        for (RawRecord record; cursor.next(record);)
            visit(batch, record);
        if (cursor.broken())
            return fail(ErrorCode::Corrupt, {}, Reason::tr("a message extends past its end"));
        return {};
    }
    void problem(const ScanProblem& problem) override {
        const std::lock_guard lock(mutex);
        problems.append(problem);
    }

    std::function<void(const ScanBatch&, const RawRecord&)> visit;
    QList<ScanProblem> problems;
    std::mutex mutex;
};

/// What is known of the end of one partition.
struct PartitionTail {
    struct Stamp {
        qint64 offset = 0, timestampMs = 0;
    };
    ScanRange unread;
    std::vector<Stamp> known = {};   ///< The newest comes first.
    std::deque<Stamp> arriving = {}; ///< Those of the current step, newest first.
    std::size_t chosen = 0;          ///< How many of `known` are in the tail.
};

void chooseNewest(std::map<int, PartitionTail>& partitions, const Tail& tail) {
    std::priority_queue<std::pair<qint64, int>> newest;
    for (auto& [number, partition] : partitions) {
        partition.chosen = tail.ofEachPartition ? partition.known.size() : 0;
        if (partition.chosen < partition.known.size())
            newest.emplace(partition.known.front().timestampMs, number);
    }
    for (qint64 count = 0; count < tail.count && !newest.empty(); ++count) {
        const int number = newest.top().second;
        newest.pop();
        if (auto& partition = partitions.at(number); ++partition.chosen < partition.known.size())
            newest.emplace(partition.known[partition.chosen].timestampMs, number);
    }
}

} // namespace

Result<Visited> visitRecords(TopicScan& scan, const QString& topic, const QList<ScanRange>& ranges,
                             const ScanOptions& options,
                             const std::function<void(const ScanBatch&, const RawRecord&)>& visit) {
    if (std::ranges::all_of(ranges, [](const ScanRange& range) { return range.from >= range.to; }))
        return Visited();
    VisitingSink sink;
    sink.visit = visit;
    const ScanEnd end = TRY(scan.run(topic, ranges, options, sink));
    return Visited{end, sink.problems};
}

Result<Visited> narrowToTail(TopicScan& scan, const QString& topic, QList<ScanRange>& ranges, const Tail& tail,
                             const TimeRange& times, ScanOptions options) {
    constexpr qint64 kStepMin = 16, kStepMax = qint64{1} << 56;
    options.keepsConnections = true;
    std::map<int, PartitionTail> partitions;
    for (const auto& range : std::as_const(ranges))
        partitions[range.partition].unread = range;
    const auto note = [&](const ScanBatch& batch, const RawRecord& record) {
        auto& partition = partitions.at(batch.partition);
        if (times.contains(record.timestampMs))
            partition.arriving.push_front({record.offset, record.timestampMs});
        if (std::ssize(partition.known) + std::ssize(partition.arriving) > tail.count)
            partition.arriving.pop_back();
    };
    Visited all;
    const qint64 share = tail.count / (tail.ofEachPartition ? 1 : std::max<qint64>(1, ranges.size()));
    for (qint64 step = std::min(share, kStepMax) + kStepMin; all.end == ScanEnd::Finished;
         step = std::min(step * 4, kStepMax)) {
        QList<ScanRange> earlier;
        for (auto& [number, partition] : partitions)
            if (auto& unread = partition.unread; unread.from < unread.to && std::ssize(partition.known) < tail.count &&
                                                 partition.chosen == partition.known.size()) {
                earlier.append({number, std::max(unread.from, unread.to - step), unread.to});
                unread.to = earlier.last().from;
            }
        if (earlier.isEmpty())
            break;
        const Visited read = TRY(visitRecords(scan, topic, earlier, options, note));
        all = {read.end, all.problems + read.problems};
        for (const auto& problem : read.problems)
            if (problem.to < 0 && partitions.contains(problem.partition)) // The scan has given up on it.
                partitions.at(problem.partition).unread = {};
        for (auto& [number, partition] : partitions)
            std::ranges::copy(std::exchange(partition.arriving, {}), std::back_inserter(partition.known));
        chooseNewest(partitions, tail);
    }
    for (auto& range : ranges) {
        const auto& partition = partitions.at(range.partition);
        range.from = partition.chosen == 0 ? range.to : partition.known[partition.chosen - 1].offset;
    }
    return all;
}

} // namespace models::wire
