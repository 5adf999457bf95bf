#include "models/alerts/rule_duration.h"

#include "models/alerts/text.h"
#include "models/problems/notice_time.h"

namespace models::alerts {

QString delayText(const Rule& rule) {
    constexpr qint64 kAmpleMs = 5 * 60'000LL;
    if (problems::noticedAfterMs(rule.kind) == 0 || rule.forMs >= kAmpleMs || rule.isRecommended)
        return {};
    if (rule.spec().subject == problems::Subject::Topic)
        return Text::tr(
            "The alert takes at least a minute, and longer for a slow topic or one that has paused before.");
    return Text::tr("The alert waits until the problem cannot be a restart or a wave, which takes a minute or more.");
}

} // namespace models::alerts
