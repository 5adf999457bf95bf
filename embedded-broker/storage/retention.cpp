#include "embedded-broker/storage/retention.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/storage/log_rules.h"

namespace broker::storage {
namespace {

/// End of the segment at `at`: the next one's base.
Offset endOf(const LogCore& core, std::map<Offset, std::unique_ptr<Segment>>::const_iterator at) {
    const auto next = std::next(at);
    return next == core.segments.end() ? core.logEnd : next->first;
}

/// Clients keep real time, so a transaction can still be open after the lab's clock has aged its records. They stay
/// until its marker is old, too.
Offset startBeforeOpenTransactions(LogCore& core, Offset start) {
    const auto producers = core.producersAt(start);
    if (!producers)
        log::warning("storage", "{}: retention ignores the clock's jump: {}", core.directory,
                     producers.error().message);
    return producers ? std::min(start, producers->firstUnstableOffset().value_or(start)) : core.logStart;
}

} // namespace

void applyRetention(LogCore& core, WallMs now, std::int64_t producerExpirationMs) {
    if (core.metadataLog() || core.retired || core.full || core.context.failed)
        return;
    const auto& clock = core.context.scheduler.dataClock();
    core.producers.expire(now, producerExpirationMs, clock);
    if (!core.config.deleteOld)
        return;
    const auto safe = std::min(core.highWatermark, core.progress.durable());
    std::uint64_t total = 0;
    for (const auto& [base, segment] : core.segments)
        total += segment->size;
    auto start = core.logStart;
    auto startInRealTime = start;
    std::string_view reason;
    for (auto at = core.segments.begin(); at != core.segments.end(); ++at) {
        auto& segment = *at->second;
        const bool emptyActive = segment.size == 0 && &segment == &core.active();
        if (emptyActive || endOf(core, at) > safe)
            break;
        const bool tooMuch = total >= deletedAtLogBytes(core.config, segment.size);
        bool tooOld = false;
        bool byJump = false;
        if (!tooMuch && deletesByAge(core.config)) {
            if (!core.loadIndex(segment))
                break;
            const WallMs newest = segment.newestMs();
            tooOld = now >= expiresAtMs(core.config, clock.aged(newest));
            byJump = now < expiresAtMs(core.config, newest);
        }
        if (!tooMuch && !tooOld)
            break;
        reason = tooMuch ? "size" : "time";
        total -= segment.size;
        if (!byJump && startInRealTime == start)
            startInRealTime = endOf(core, at);
        start = endOf(core, at);
    }
    if (start > startInRealTime)
        start = std::max(startInRealTime, startBeforeOpenTransactions(core, start));
    if (start > core.logStart) {
        log::info("storage", "{}: now starts at {} (retention by {})", core.directory, start, reason);
        core.setLogStart(start);
    }
}

} // namespace broker::storage
