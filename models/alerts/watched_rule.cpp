#include "models/alerts/watched_rule.h"

#include "models/alerts/text.h"
#include "models/base/format.h"

namespace models::alerts {

QString Alert::text() const {
    if (status != Status::Unknown)
        return sentenceOf(problem);
    return Text::tr("Samsa last saw a problem on %1, and has not checked it again yet.")
        .arg(format::dayAndClock(problem.seenMs, false));
}

bool WatchedRule::hasUncheckedAlert() const {
    return std::ranges::count(alerts, Status::Unknown, &Alert::status) > 0;
}

Status WatchedRule::status() const {
    const Status worst = alerts.isEmpty() ? Status::Ok : alerts.first().status;
    return unchecked && worst != Status::Firing ? Status::Unknown : worst;
}

QString WatchedRule::text() const {
    if (unchecked && status() == Status::Unknown) {
        if (unchecked->reason.isEmpty())
            return Text::tr("Samsa has not checked this yet.");
        return unchecked->subject.isEmpty() || !rule.hasWildcard()
                   ? Text::tr("The status is unknown because %1.").arg(unchecked->reason)
                   : Text::tr("The status of %1 is unknown because %2.").arg(unchecked->subject, unchecked->reason);
    }
    if (alerts.isEmpty())
        return Text::tr("Nothing needs attention.");
    const QString first = alerts.first().text();
    const auto others = static_cast<int>(alerts.size() - 1);
    return others == 0 ? first : Text::tr("%1 The rule covers %Ln more problem(s).", nullptr, others).arg(first);
}

bool WatchedRule::isResting() const {
    return rule.isRecommended && alerts.isEmpty() && unchecked && unchecked->mattersOnlyToRules && !isAwaited();
}

} // namespace models::alerts
