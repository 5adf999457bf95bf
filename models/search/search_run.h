#pragma once
// One search, from its first message to its last: what is looked for, where, and what has been seen so far. Blocking; a worker thread runs it, any
// thread may ask for the progress or stop it. It never ends without a reason, and positions() is where another run goes on.

#include "models/client/kafka_types.h"
#include "models/search/match_sink.h"
#include "models/search/pattern.h"
#include "models/search/time_histogram.h"
#include "models/wire/record_copy.h"
#include "models/wire/topic_tail.h"

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>

namespace models::search {

/// What a search does about messages that tiered storage has moved off the brokers. Reading them is slow, and often
/// billed.
enum class RemoteData {
    Unchecked, ///< It reads them without finding out that they are remote.
    Read,      ///< It tells the sink, and then reads them.
    Ask,       ///< It tells the sink, and ends as Stopped before it reads anything.
    Skip,      ///< It tells the sink, and leaves them out. The result is then partial.
    LocalOnly, ///< The same, but the user has asked for it, so the result is complete.
};

struct SearchOptions {
    TimeRange times;      ///< only messages with these timestamps are searched, wherever they are in their partition
    QSet<int> partitions; ///< empty = all
    wire::ScanOptions scan;
    QMap<int, qint64> from;         ///< next offset of each partition: the search continues there
    qint64 fromOffset = 0;          ///< Where the partitions begin that `from` does not have.
    std::optional<wire::Tail> tail; ///< Only the newest messages are searched.
    qint64 matchesMax = 0;  ///< 0 = no end
    RemoteData remote = RemoteData::Unchecked;
    /// If it is set, only the messages that it accepts can match. The scan's threads call it.
    std::function<bool(int partition, qint64 offset)> accepts;
};

enum class SearchEnd {
    Finished,
    Stopped, ///< by stop()
    Budget,  ///< ScanOptions::bytesMax was read
    Enough,  ///< matchesMax
};

struct SearchProgress {
    qint64 scanned = 0; ///< messages in the time range
    qint64 matched = 0;
    qint64 left = 0;    ///< offsets not looked at yet: at most so many messages
    qint64 total = 0;   ///< offsets there were to look at
    qint64 bytes = 0;   ///< from the wire
    qint64 elapsedMs = 0;
    qint64 oldestMs = -1, newestMs = -1; ///< of the messages scanned; -1 = none with a timestamp
    int partitions = 0;
    [[nodiscard]] double messagesPerSecond() const { return elapsedMs <= 0 ? 0 : static_cast<double>(scanned) * 1000.0 / static_cast<double>(elapsedMs); }
};

class SearchRun : private wire::ScanSink {
public:
    SearchRun(std::shared_ptr<wire::TopicScan> scan, Pattern pattern, MatchSink& sink);
    ~SearchRun() override;

    /// Once. Partitions that cannot be read are problems; an error is what keeps all of it from starting.
    Result<SearchEnd> run(const QString& topic, const SearchOptions& options);
    /// After run(), any number of times: searches what has been written since, also in new partitions. A partition that
    /// cannot be read is a problem, and the next call continues it where it was.
    Result<SearchEnd> readNew(const QString& topic, const SearchOptions& options);
    void stop();
    [[nodiscard]] SearchProgress progress() const;
    [[nodiscard]] TimeHistogram histogram() const;
    [[nodiscard]] QMap<int, qint64> positions() const;
    /// It includes what the sink has counted. While a read is under way, `skipped` is that of the earlier reads.
    [[nodiscard]] Coverage coverage() const;
    [[nodiscard]] const wire::TopicScan& scan() const { return *m_scan; }

private:
    struct Tally;
    Result<void> take(int worker, const wire::ScanBatch& batch) override;
    void problem(const wire::ScanProblem& problem) override;
    using Spans = QMap<int, wire::TopicScan::Span>;
    Result<SearchEnd> readStored(const QString& topic, const SearchOptions& options);
    Result<QList<wire::ScanRange>> rangesIn(const Spans& spans, const QString& topic, const SearchOptions& options);
    Result<SearchEnd> read(const QString& topic, const QList<wire::ScanRange>& ranges, const SearchOptions& options);
    void noteDeletedStarts(const QList<wire::ScanRange>& ranges, const Spans& spans);
    void reportHeldBack(const QList<wire::ScanRange>& searched, const QMap<int, wire::TopicScan::Span>& written);

    const std::shared_ptr<wire::TopicScan> m_scan;
    const Pattern m_pattern;
    MatchSink& m_sink;
    TimeRange m_times;
    std::function<bool(int, qint64)> m_accepts;
    QMap<int, qint64> m_next;                      ///< Where readNew() continues each partition; -1 means at its end.
    std::vector<std::unique_ptr<Tally>> m_tallies; ///< by worker
    std::atomic<qint64> m_matchesMax{0};
    std::atomic<qint64> m_matched{0};
    std::atomic<bool> m_enough{false};
    std::atomic<int> m_startsToSee{0}; ///< The partitions in Coverage::oldestMs whose first message is still to come.
    mutable std::mutex m_mutex; ///< guards what follows
    Coverage m_coverage;
    QMap<int, qint64> m_ends;
    qint64 m_total = 0;
    std::chrono::steady_clock::time_point m_began;
    std::chrono::steady_clock::time_point m_ended; ///< min = it runs
};

} // namespace models::search
