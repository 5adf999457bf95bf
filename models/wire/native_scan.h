#pragma once
// Inside models/wire: TopicScan over our own connections. The thread that calls run() hands lanes (one a partition) to
// leaders; each worker thread drives one connection to one leader, keeps several fetches of different lanes in flight
// and scans each answer where it arrived, after the next fetch has been sent. A lane has one fetch in flight at a time,
// so its records come in order.

#include "embedded-broker/base/uuid.h"
#include "embedded-broker/protocol/messages/fetch_response.h"
#include "embedded-broker/protocol/record_batch.h"
#include "models/wire/client_runtime.h"
#include "models/wire/topic_scan.h"

#include <atomic>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>
#include <vector>

namespace models::wire {

class NativeScan : public TopicScan {
public:
    NativeScan(QStringList servers, Security security);
    ~NativeScan() override;

    [[nodiscard]] Route route() const override { return Route::Native; }
    Result<QMap<int, Span>> spans(const QString& topic, const SpanQuery& query) override;
    Result<ScanEnd> run(const QString& topic, const QList<ScanRange>& ranges, const ScanOptions& options, ScanSink& sink) override;
    void cancel() override;
    [[nodiscard]] QMap<int, qint64> positions() const override;
    [[nodiscard]] qint64 bytesRead() const override { return m_bytesRead.load(std::memory_order_relaxed); }

private:
    using Clock = std::chrono::steady_clock;
    static constexpr int kNoLeader = -1;
    static constexpr int kInFlightMax = 3; ///< fetches a connection
    /// A long round trip needs more bytes in flight, so a distant broker gets more and larger fetches for as long as it
    /// answers them quickly.
    static constexpr std::chrono::milliseconds kDistantFrom{8};
    static constexpr std::size_t kDistantInFlightMax = 48;
    static constexpr int kDistantFetchBytesMax = 15 << 20; ///< A FrameBuffer keeps a frame of this size.
    static constexpr int kStrikesMax = 3;
    static constexpr int kWaitMsMin =
        500; ///< Kafka's own choice: shorter waits end before a broker has fetched old segments from remote storage
    static constexpr int kWaitMsMax = 8000;

    /// A broker names aborted transactions only to a reader of committed messages, which it serves up to the last
    /// stable offset. So a lane that marks transactions passes through these stages.
    enum class Stage {
        Stable,    ///< It fetches as such a reader.
        Surveying, ///< It fetches the rest of its range only to collect the markers.
        Unstable,  ///< It fetches the rest again, and scans it.
    };
    /// One partition. Its owner is whoever holds it: a queue, or the worker that has its fetch in flight.
    struct PartitionScan {
        int partition = 0;
        qint64 to = 0;
        std::atomic<qint64> scanned{0}; ///< all before it was looked at
        qint64 fetchNext = 0;
        int fetchBytes = 256 << 10;
        int strikes = 0; ///< answers in a row that made no sense
        int waitMs = kWaitMsMin; ///< longer after an answer without anything, although more was announced
        bool lost = false;       ///< its leader does not have the next offset: where does it begin?
        Clock::time_point lastProgress;
        std::optional<Clock::time_point> throttledSince; ///< a quota has let nothing through since
        Clock::time_point sentAt;
        Error lastError;
        bool over = false;
        Stage stage = Stage::Stable;
        std::map<std::pair<qint64, qint64>, TransactionState> markers; ///< By producer and offset; after Stable.
    };
    /// What the metadata says of the topic.
    struct Layout {
        std::map<int, Address> brokers;
        std::map<int, int> leaders; ///< by partition; kNoLeader = none now
        broker::Uuid topicId;       ///< It is zero before Kafka 2.8.
    };
    struct Worker;
    class Fetch;

    Result<Layout> layout(const QString& topic);
    Result<std::map<int, std::pair<qint64, std::optional<Error>>>> offsetsAt(const Address& leader, const QString& topic, const QList<int>& partitions, qint64 timestamp, bool committed);
    void work(Worker& worker);
    /// One that has worked for this leader, with its connection and the pause that it may have to make, or a new one.
    /// With m_mutex held.
    std::unique_ptr<Worker> workerFor(int leader, const Address& address);
    void findStarts(const Layout& layout);
    void startAgain(PartitionScan* part, qint64 begin, qint64 end);
    void assign(const Layout& layout);
    void giveUpSilent();
    [[nodiscard]] int connectionsOf(int leader) const; ///< with m_mutex held
    [[nodiscard]] std::size_t inFlightOf(int leader) const;

    // ---- the worker's side
    // ----------------------------------------------------------------------------------------------------
    /// The answer's batches that have anything for the lane; sets lane->fetchNext. `quiet`: for how long the broker
    /// listens to nothing now.
    bool readHeads(Worker& worker, PartitionScan* part, const Result<protocol::FetchResponse>& response,
                   std::chrono::milliseconds quiet);
    /// Takes the markers of an answer that readHeads() has read, and moves the lane to its next stage.
    void followTransactions(Worker& worker, PartitionScan* part, bool isAtStableEnd) const;
    static TransactionState transactionOf(const Worker& worker, const PartitionScan& part,
                                          const protocol::RecordBatchView& batch);
    void scanBatches(Worker& worker, PartitionScan* part);
    void scanBatch(Worker& worker, PartitionScan* part, const protocol::RecordBatchView& batch);
    /// Fits the size and number of fetches to how long the last one took.
    void adapt(Worker& worker, PartitionScan* part) const;
    [[nodiscard]] bool isOverdue(const PartitionScan* part) const;
    void strike(PartitionScan* part, const Error& error);
    /// An answer without the partition because of a quota: the same again when the broker listens again.
    void throttled(Worker& worker, PartitionScan* part, std::chrono::milliseconds quiet);
    void restUntil(Clock::time_point until); ///< ends early when the run does
    void pace(qint64 bytes);
    PartitionScan* takeReady(int leader);
    void putBack(PartitionScan* part, int leader);          ///< more to fetch, from the same leader
    void unassign(PartitionScan* part, const Error& error); ///< needs a leader again
    void finishPartition(PartitionScan* part);
    void giveUp(PartitionScan* part, qint64 to, const Error& error);
    void stop(ScanEnd why);

    const QStringList m_servers;
    const Security m_security;
    ClientRuntime m_runtime; ///< for all but the messages
    std::map<int, Address> m_known;

    // ---- of one run ----------------------------------------------------------------------------------------------------------
    QString m_topic;
    ScanOptions m_options;
    ScanSink* m_sink = nullptr;
    std::atomic<bool> m_stopping{false};
    std::atomic<bool> m_cancelled{false};
    std::atomic<qint64> m_bytesRead{0};
    /// When the sink last returned after holding a worker up, as a pager does. That wait is no silence of a broker.
    std::atomic<Clock::time_point> m_resumedAt{Clock::time_point()};
    std::atomic<Clock::duration> m_roundTrip{Clock::duration::max()}; ///< The quickest request for metadata so far.

    mutable std::mutex m_mutex; ///< guards what follows
    std::condition_variable m_changed;
    std::vector<std::unique_ptr<PartitionScan>> m_partitionScans;
    std::map<int, std::deque<PartitionScan*>> m_ready; ///< by leader
    std::deque<PartitionScan*> m_unassigned;
    std::map<int, Address> m_brokers;
    std::map<int, int> m_partitionsPerLeader; ///< by leader, as last assigned
    std::map<int, int> m_workersOf; ///< by leader
    std::vector<int> m_freeWorkers; ///< their numbers
    std::vector<std::shared_ptr<Loop>> m_awake;
    std::map<int, std::vector<std::unique_ptr<Worker>>> m_idleWorkers; ///< by leader
    int m_open = 0; ///< lanes that are not over
    ScanEnd m_end = ScanEnd::Finished;
    Clock::time_point m_paceUntil;
};

} // namespace models::wire
