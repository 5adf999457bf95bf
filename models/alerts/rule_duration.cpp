#include "models/alerts/rule_duration.h"

#include "models/alerts/text.h"
#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/problems/notice_time.h"

namespace models::alerts {

Result<Rule> withDuration(Rule rule, const QString& text) {
    rule.forMs = TRY(parseDuration(text));
    const qint64 leastMs = problems::noticedAfterMs(rule.kind);
    if (rule.forMs == 0 || rule.forMs >= leastMs)
        return rule;
    return fail(ErrorCode::Invalid, text,
                Text::tr("Samsa needs %1 to tell this problem from a pause. Enter at least that, or 0 to be notified "
                         "as soon as it can tell.")
                    .arg(format::duration(leastMs)));
}

QString delayText(const Rule& rule) {
    constexpr qint64 kAmpleMs = 5 * 60'000LL;
    if (problems::noticedAfterMs(rule.kind) == 0 || rule.forMs >= kAmpleMs || rule.isRecommended)
        return {};
    if (rule.spec().subject == problems::Subject::Topic)
        return Text::tr("The alert needs six minutes of steady traffic first. It fires later if fewer than 60 messages "
                        "are missing by then, or if the topic has paused before.");
    return Text::tr("The alert fires later if the problem could still be a restart, a wave of traffic, or a consumer "
                    "that commits rarely.");
}

} // namespace models::alerts
