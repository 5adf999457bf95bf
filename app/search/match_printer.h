#pragma once
// Prints the matches of one topic on standard output, and what could not be read on standard error.

#include "app/search/search_command.h"
#include "models/masking/masker.h"
#include "models/search/search_run.h"

namespace app::search {

/// Gathers the lines of all workers and writes them in large pieces, the first ones at once. A slow reader of the
/// output holds the workers up, so nothing piles up in memory.
class MatchPrinter : public models::search::MatchSink {
public:
    MatchPrinter(const Request& request, const QString& topic, const models::search::Decoders& decoders,
                 const models::masking::Masks& masks);

    void match(int worker, const models::wire::ScanBatch& batch, const models::wire::RawRecord& record) override;
    void flush(int worker) override;
    void problem(const models::wire::ScanProblem& problem) override;
    void remoteData(qint64 offsets) override;
    /// Call it between two reads. Rules that do not apply to the topic leave the earlier ones in force.
    void maskWith(const models::masking::Masks& masks, const models::search::Decoders& decoders);
    /// Writes the lines that are waiting for more.
    void tick();
    /// Call it when the stored messages have been read. It writes a tail, which was kept back to be sorted by time.
    void finishStored();

    std::function<void()> onClosed;
    std::atomic<int> outputError{0};  ///< The errno with which standard output refused a write.
    std::atomic<int> problems{0};     ///< The number of parts that could not be read.
    std::atomic<int> heldBack{0};     ///< The number of partitions that were read up to an open transaction.
    std::atomic<bool> isStuck{false}; ///< A followed partition cannot be read, and waiting will not help.
    models::serdes::Unread undecoded; ///< The matches that were printed without their decoded key or value.
    models::serdes::Unread withheld;  ///< The matches that could not be masked.

private:
    using Clock = std::chrono::steady_clock;
    struct alignas(64) Worker {
        std::string lines;
        models::messages::MessageView message;
        std::unique_ptr<models::masking::Masker> masker; ///< It is null if no rule can apply.
    };

    void append(std::string& lines, const models::messages::MessageView& message);
    // These three need m_mutex.
    void reportDelay(const models::wire::ScanProblem& problem);
    void releaseTail();
    void write();

    const Request& m_request;
    const std::string m_topic;
    const models::messages::Decoding m_decoding;
    const bool m_isTerminal;
    std::vector<Worker> m_workers;
    std::atomic<bool> m_sorts;
    std::atomic<bool> m_hasMaskedLetters{false};
    std::mutex m_mutex; ///< It guards the members below.
    std::string m_pending;
    Clock::time_point m_lastWrite;
    std::multimap<qint64, std::string> m_tail; ///< By time.
    std::size_t m_tailBytes = 0;
    QHash<int, qint64> m_newestMs; ///< By partition, as is the next one.
    QHash<int, Clock::time_point> m_delayReported;
};

/// Whether a reader that follows a topic should wait for the error to pass.
bool isWorthWaitingFor(const models::Error& error);

} // namespace app::search
