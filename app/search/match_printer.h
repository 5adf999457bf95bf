#pragma once
// Prints the matches of one topic on standard output, and what a follower waits for on standard error.

#include "app/search/search_command.h"
#include "models/search/search_run.h"

namespace app::search {

/// Gathers the lines of all workers and writes them in large pieces, the first ones at once. A slow reader of the
/// output holds the workers up, so nothing piles up in memory.
class MatchPrinter : public models::search::MatchSink {
public:
    MatchPrinter(const Request& request, const QString& topic, const models::search::Decoders& decoders);

    void match(int worker, const models::wire::ScanBatch& batch, const models::wire::RawRecord& record) override;
    void flush(int worker) override;
    bool waitsFor(const models::wire::ScanProblem& problem) override;
    void remoteData(qint64 offsets) override;
    /// Writes the lines that are waiting for more.
    void tick();
    /// Call it when the stored messages have been read. It writes a tail, which was kept back to be sorted by time.
    void finishStored();

    std::function<void()> onClosed;
    std::atomic<int> outputError{0};           ///< The errno with which standard output refused a write.
    std::atomic<bool> isStuck{false};          ///< A followed partition cannot be read, and waiting will not help.
    std::atomic<bool> hasPrintedBase64{false}; ///< A line of JSON has a binary key or value.

private:
    using Clock = std::chrono::steady_clock;
    struct alignas(64) Worker {
        std::string lines;
        models::messages::MessageView message;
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
