#include "models/session/clock_watch.h"

#include <QDateTime>
#include <chrono>

namespace models::session {
namespace {

constexpr qint64 kStepMinMs = 200;
/// Requests time out sooner, so only a suspended program takes this long.
constexpr qint64 kAnswerMaxMs = 12'000;

qint64 stepBetween(const ClockWatch::Stamp& earlier, const ClockWatch::Stamp& later) {
    const qint64 stepMs = (later.wallMs - earlier.wallMs) - (later.steadyMs - earlier.steadyMs);
    return std::abs(stepMs) < kStepMinMs ? 0 : stepMs;
}

} // namespace

ClockWatch::Stamp ClockWatch::now() {
    using namespace std::chrono;
    const auto steadyNow = [] { return duration_cast<milliseconds>(steady_clock::now().time_since_epoch()).count(); };
    // A thread that loses the processor between the two clocks would see a step that is not there.
    for (;;) {
        const qint64 steadyMs = steadyNow();
        const qint64 wallMs = QDateTime::currentMSecsSinceEpoch();
        if (steadyNow() - steadyMs < kStepMinMs / 4)
            return {wallMs, steadyMs};
    }
}

std::optional<timeline::Moment> ClockWatch::momentOf(const Stamp& asked, const Stamp& answered) {
    if (stepBetween(asked, answered) != 0 || answered.steadyMs - asked.steadyMs > kAnswerMaxMs)
        return std::nullopt;
    return timeline::Moment::between(std::min(asked.wallMs, answered.wallMs), answered.wallMs);
}

qint64 ClockWatch::takeStepMs(const Stamp& stamp) {
    const auto last = std::exchange(m_last, stamp);
    return last ? stepBetween(*last, stamp) : 0;
}

} // namespace models::session
