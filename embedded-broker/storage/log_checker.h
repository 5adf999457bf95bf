#pragma once
// Bits flip while nobody looks. What lay in the segments when the process started is read in the pool before anybody
// gets it: at once where a reader waits, and all of it, slowly, in the background. What this process wrote itself needs
// no look. Loop thread.
//
//   reader -> Log::read: nobody knows -> want() -> pool -> right: Log::onChecked, and the reader comes again
//                                                     \--> damaged: onDamage(), once for each place

#include "embedded-broker/storage/flusher.h"
#include "embedded-broker/storage/log_manager.h"
#include "embedded-broker/storage/segment_check.h"

#include <functional>
#include <memory>
#include <vector>

namespace broker::storage {

class LogChecker {
public:
    using Damaged = std::function<void(const TopicPartition&, Offset from)>;

    LogChecker(Scheduler& scheduler, Flusher& flusher, CheckerOptions options);
    ~LogChecker();
    LogChecker(const LogChecker&) = delete;
    LogChecker& operator=(const LogChecker&) = delete;

    void onDamage(Damaged handler) { m_damaged = std::move(handler); }
    /// The background begins with what `logs` have now.
    void start(const std::vector<std::shared_ptr<LogCore>>& logs);
    void stop();
    /// Somebody waits to read what begins at byte `from`: an earlier check, or the index, says that a batch does.
    void want(LogCore& log, Segment& segment, std::uint64_t from);
    /// Verifies the segment from the batch at `offset` on, on this thread. Returns the offset of a damaged batch, which
    /// is an earlier one if its header hides where that batch begins. `epoch` is a leader epoch without records.
    std::optional<Offset> checkNow(LogCore& log, Segment& segment, Offset offset, LeaderEpoch epoch);
    /// Somebody waits for bytes that are not in the page cache.
    void load(LogCore& log, const ColdRange& range);
    /// The batch at byte `position` is not what was written.
    void found(LogCore& log, Segment& segment, std::uint64_t position, Offset offset, const std::string& what);

private:
    enum class For : std::uint8_t { Reader, Index, Background };
    static SegmentRange segmentRangeOf(const LogCore& log, const Segment& segment, std::uint64_t from,
                                       std::uint64_t bytes);
    void check(LogCore& log, const Segment& segment, SegmentRange stretch, For whom);
    /// Whoever wanted this check asks for it again in a while.
    void checkLater(const std::shared_ptr<LogCore>& log, Offset base, std::uint64_t from, For whom);
    void checked(LogCore& log, Offset base, const SegmentRange& stretch, const RangeReport& report, For whom);
    void tell(const TopicPartition& tp, Offset offset); ///< in a turn of its own
    void goOn();                                        ///< the next stretch of the background
    void goOnAfter(Duration delay);

    Scheduler& m_scheduler;
    Flusher& m_flusher;
    CheckerOptions m_options;
    Damaged m_damaged;
    std::vector<std::weak_ptr<LogCore>> m_left; ///< of the background
    TimerId m_timer = 0;
    bool m_stopped = false;
    std::shared_ptr<LogChecker*> m_self = std::make_shared<LogChecker*>(this);
};

} // namespace broker::storage
