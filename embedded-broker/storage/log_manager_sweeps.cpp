// What the lab's clock and "Compact now" ask of the logs.
#include "embedded-broker/storage/log_manager_impl.h"
#include "embedded-broker/storage/log_rules.h"

#include <fmt/format.h>

namespace broker::storage {

namespace {

bool canRoll(LogCore& core) {
    return !core.metadataLog() && !core.retired && !core.full && !core.context.failed && core.active().size > 0 &&
           core.loadIndex(core.active());
}

/// The age at which the first of a log's time limits applies to a segment.
std::int64_t shortestLimitMs(const LogConfig& config) {
    return deletesByAge(config) ? std::min(rollAfterMs(config), config.retentionMs) : rollAfterMs(config);
}

} // namespace

void LogManager::rollForAging(std::int64_t ms) {
    const auto& scheduler = m_impl->m_seams.scheduler;
    for (const auto& [tp, log] : m_impl->m_logs) {
        auto& core = *log->core();
        if (!canRoll(core))
            continue;
        const auto& segment = core.active();
        const WallMs first = segment.firstTimestamp.value_or(segment.maxTimestamp);
        const WallMs since = scheduler.dataClock().aged(first >= 0 ? first : segment.createdMs);
        if (scheduler.wallNow() - since + ms >= shortestLimitMs(core.config))
            core.rollSegment();
    }
}

void LogManager::roll(const std::string& topic) {
    for (const auto& [tp, log] : m_impl->m_logs)
        if (tp.topic == topic && canRoll(*log->core()))
            log->core()->rollSegment();
}

bool LogManager::closedSegmentsAreSettled() const {
    return std::ranges::all_of(m_impl->m_logs, [](const auto& each) {
        auto& core = *each.second->core();
        return core.metadataLog() || std::min(core.highWatermark, core.progress.durable()) >= core.active().base;
    });
}

void LogManager::compactNow(const std::string& topic, std::function<void(Result<void>)> done) {
    std::vector<std::shared_ptr<LogCore>> requested;
    for (const auto& [tp, log] : m_impl->m_logs) {
        const auto& core = log->core();
        if (tp.topic != topic)
            continue;
        if (core->uncleanable || core->full || core->moves > 0)
            return done(
                fail(ErrorCode::Busy, fmt::format("{}-{} cannot be compacted now, because {}", tp.topic, tp.partition,
                                                  core->uncleanable ? "an earlier run failed; see the broker's log"
                                                  : core->full      ? "its disk is full"
                                                                    : "it is moving to another log directory")));
        requested.push_back(core);
    }
    m_impl->m_cleaner->runNow(requested, std::move(done));
}

std::uint64_t LogManager::bytesOf(const std::string& topic) const {
    std::uint64_t bytes = 0;
    for (const auto& [tp, log] : m_impl->m_logs)
        if (tp.topic == topic)
            for (const auto& [base, segment] : log->core()->segments)
                bytes += segment->size;
    return bytes;
}

} // namespace broker::storage
