#pragma once
// Keeps requests from waiting for the disk on the loop. Inside ColdReads::attempt, a read of bytes that are not in the
// page cache fails with Busy. A pool thread then loads them, and the request tries again. Loop thread.

#include "embedded-broker/base/disk.h"
#include "embedded-broker/base/scheduler.h"

#include <map>
#include <optional>

namespace broker::storage {

/// Chunks [first, end) of a file.
struct ColdRange {
    static constexpr std::uint64_t kChunkBytes = 256U << 10;
    std::shared_ptr<File> file;
    std::uint64_t first = 0, end = 0;
    /// Blocks; any thread. Errors are left for the read that follows to find.
    void load() const;
};

class ColdReads {
public:
    explicit ColdReads(Scheduler& scheduler)
        : m_scheduler(scheduler) {}

    /// Runs `read`, and returns what it missed. Its result only counts if that is nothing.
    template <class Read>
    std::optional<ColdRange> attempt(Read read) {
        m_attempting = true;
        read();
        m_attempting = false;
        return std::exchange(m_missed, std::nullopt);
    }
    /// For steps that cannot stop halfway. They require what they need beforehand.
    template <class Read>
    auto blocking(Read read) {
        if (!m_attempting) // A start loads logs on several threads, which must not write here.
            return read();
        m_attempting = false;
        auto result = read();
        m_attempting = true;
        return result;
    }
    [[nodiscard]] bool isAttempting() const { return m_attempting; }
    [[nodiscard]] bool hasMissed() const { return m_missed.has_value(); }

    /// Before each read.
    Result<void> require(const std::shared_ptr<File>& file, std::uint64_t position, std::uint64_t length);
    /// The range counts as cached for a while, whatever the kernel says: ZFS, for one, has a cache of its own.
    void loaded(const ColdRange& range);

private:
    Scheduler& m_scheduler;
    bool m_attempting = false;
    std::optional<ColdRange> m_missed;
    std::map<std::pair<std::string, std::uint64_t>, Instant> m_trusted; ///< until when, by path and chunk
    Instant m_nextPrune{};
};

} // namespace broker::storage
