#include "models/activity/incident_period.h"

#include <algorithm>

namespace models::activity {

qint64 periodStartMs(const QList<GroupEvent>& events, const GroupDates& dates, qint64 nowMs) {
    constexpr qint64 kLeadMinMs = 2 * 60'000;
    constexpr qint64 kPeriodMaxMs = 7 * 86'400'000LL;
    const GroupEvent* incident = nullptr;
    for (const auto& event : events) {
        const bool isRecent = event.untilMs == 0 || nowMs - event.untilMs < kUsualPeriodMs;
        if (!event.isChange() && isRecent && (incident == nullptr || incident->untilMs != 0))
            incident = &event;
    }
    if (incident == nullptr)
        return dates.knownSinceMs > nowMs - kUsualPeriodMs / 2 ? dates.knownSinceMs : 0;
    const bool isOpen = incident->untilMs == 0;
    qint64 startMs = incident->timeMs;
    if (isOpen && incident->beganEarlier && dates.unreadSinceMs > 0)
        startMs = std::min(startMs, dates.unreadSinceMs);
    const qint64 lengthMs = (isOpen ? nowMs : incident->untilMs) - startMs;
    const qint64 fromMs = std::max(nowMs - kPeriodMaxMs, startMs - std::max(kLeadMinMs, lengthMs / 4));
    // What was written is worth showing for all of the incident, even where the lag is unknown.
    return std::max(fromMs, std::min(dates.knownSinceMs, startMs));
}

} // namespace models::activity
