// The part of group_events.h that says since when a group has had its problem, and what came just before.
#include "models/activity/group_events.h"
#include "models/activity/text.h"
#include "models/base/format.h"
#include "models/client/admin_types.h"
#include "models/diagnosis/text.h"
#include "models/problems/time_bounds.h"

#include <algorithm>

namespace models::activity {

using diagnosis::Cause;

namespace {

QString leadOf(const diagnosis::Finding& finding, const QString& since) {
    switch (finding.cause) {
    case Cause::Stuck:
        if (finding.partitions.size() == 1)
            return Text::tr("Stuck in %1 since %2").arg(client::partitionName(finding.partitions.first()), since);
        return Text::tr("Stuck in %Ln partition(s) since %1", nullptr, diagnosis::plural(finding.partitions.size()))
            .arg(since);
    case Cause::NoMembers:
        return Text::tr("Not being read since %1").arg(since);
    case Cause::Rebalancing:
        return Text::tr("Rebalancing since %1").arg(since);
    case Cause::OpenTransaction:
        return Text::tr("Waiting for an open transaction since %1").arg(since);
    case Cause::Unavailable:
        return Text::tr("Waiting for a broker since %1").arg(since);
    default:
        return Text::tr("Falling behind since %1").arg(since);
    }
}

QString minuteText(qint64 timeMs, qint64 nowMs) {
    constexpr qint64 kHalfDayMs = 12 * 3'600'000;
    constexpr qsizetype kSecondsLength = 3;
    return nowMs - timeMs < kHalfDayMs ? format::clock(timeMs, false).chopped(kSecondsLength)
                                       : format::dayAndClock(timeMs, false);
}

/// A member's last commit comes before it is known to have left, by up to a session's timeout.
std::optional<GroupEvent> changeBefore(const QList<GroupEvent>& events, qint64 sinceMs) {
    constexpr qint64 kJustBeforeMs = 15 * 60'000, kNoticedLateMs = 50'000;
    std::optional<GroupEvent> found;
    for (const GroupEvent& event : events) {
        if (!event.isChange() || event.changeId != 0 || event.beganEarlier || event.untilMs < sinceMs - kJustBeforeMs)
            continue;
        const bool isEarlierLoop = event.kind == GroupEvent::Kind::MembersChanged && !event.isReplacement &&
                                   event.untilMs - event.timeMs > kNoticedLateMs &&
                                   sinceMs - event.untilMs > kNoticedLateMs;
        if (isEarlierLoop)
            continue;
        const bool isLate = !found && event.kind == GroupEvent::Kind::MembersChanged;
        if (event.timeMs <= sinceMs + (isLate ? kNoticedLateMs : 0))
            found = event;
    }
    return found;
}

} // namespace

Headline headlineOf(const diagnosis::Diagnosis& diagnosis, const QList<GroupEvent>& events) {
    constexpr qint64 kSameMomentMs = 10'000;
    const diagnosis::Finding& finding = diagnosis.progress();
    if (!isAlarming(finding.cause))
        return {.text = diagnosis.headline()};
    const auto problem = std::ranges::find_if(
        events, [](const GroupEvent& event) { return event.kind >= GroupEvent::Kind::Stalled && event.untilMs == 0; });
    const bool hasRecord = problem != events.end();
    Headline headline;
    if (hasRecord && (!problem->beganEarlier || finding.sinceMs == 0 || finding.sinceMs > problem->timeMs)) {
        headline.sinceMs = problem->timeMs;
        headline.beganEarlier = problem->beganEarlier;
        // The record is moved back only when all of the past has been read.
        if (headline.beganEarlier && finding.sinceMs == 0 && finding.cause <= Cause::Stuck)
            headline.sinceMs = std::min(headline.sinceMs, diagnosis.takenMs - diagnosis.watchedMs);
    } else {
        headline.beganEarlier = finding.sinceMs == 0;
        headline.sinceMs = headline.beganEarlier ? diagnosis.takenMs - diagnosis.watchedMs : finding.sinceMs;
        // The past of an overtaken consumer is deleted, and may reach back before its start. Only its losses are known.
        if (headline.beganEarlier && diagnosis.cause() == Cause::Expired && finding.cause > Cause::Stuck)
            headline.sinceMs = std::max(headline.sinceMs, diagnosis.first().sinceMs);
    }
    const qint64 latestMs = std::min(problems::roundedUpToMinute(headline.sinceMs), diagnosis.takenMs);
    const QString time = minuteText(headline.beganEarlier ? latestMs : headline.sinceMs, diagnosis.takenMs);
    headline.text = leadOf(finding, headline.beganEarlier ? Text::tr("at least %1").arg(time) : time);
    // Of the changes to the cluster, only the one that fits the diagnosis is named.
    if (const auto named = std::ranges::find(events, finding.changeId, &GroupEvent::changeId);
        finding.changeId != 0 && named != events.end()) {
        headline.before = *named;
        headline.text = Text::tr("%1, after %2").arg(headline.text, named->clause);
        return headline;
    }
    if (!headline.beganEarlier)
        headline.before = changeBefore(events, headline.sinceMs);
    else if (const qint64 oldestMs = finding.figures[u"oldestUnreadMs"].toInteger(); oldestMs > 0)
        headline.text =
            Text::tr("The oldest unread message is %1 old. %2").arg(diagnosis::roundSpanText(oldestMs), headline.text);
    if (!headline.before)
        return headline;
    const qint64 afterMs = headline.sinceMs - headline.before->untilMs;
    const qint64 apartMs = afterMs < 0 ? headline.sinceMs - headline.before->timeMs : afterMs;
    headline.text = apartMs < kSameMomentMs
                        ? Text::tr("%1, when %2").arg(headline.text, headline.before->clause)
                        : Text::tr("%1, %2 after %3")
                              .arg(headline.text, diagnosis::roundSpanText(apartMs), headline.before->clause);
    return headline;
}

} // namespace models::activity
