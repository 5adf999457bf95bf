#include "models/activity/group_events.h"

#include "models/activity/member_events.h"
#include "models/activity/text.h"
#include "models/base/format.h"
#include "models/client/admin_types.h"
#include "models/client/partition_names.h"
#include "models/diagnosis/text.h"
#include "models/inventory/change_words.h"
#include "models/inventory/group_changes.h"
#include "models/problems/kind_details.h"

#include <algorithm>

namespace models::activity {

using namespace Qt::StringLiterals;
using diagnosis::plural;
using diagnosis::someNames;
using problems::Problem;
using timeline::Jump;

namespace {

/// The jumps are of one kind.
GroupEvent eventOfJumps(const QList<Jump>& jumps) {
    qint64 distance = 0;
    QStringList topics;
    for (const Jump& jump : jumps) {
        distance += std::abs(jump.to - jump.from);
        topics.append(jump.partition.topic);
    }
    topics.removeDuplicates();
    GroupEvent event{.timeMs = jumps.first().timeMs, .untilMs = jumps.last().timeMs};
    if (jumps.first().kind == Jump::Kind::Reset) {
        event.kind = GroupEvent::Kind::OffsetsReset;
        event.label = Text::tr("Offsets reset");
        event.title = Text::tr("Offsets were reset");
        event.detail = Text::tr("The group went back by %Ln message(s) in %1.", nullptr, plural(distance));
        event.clause = Text::tr("its offsets were reset");
    } else {
        event.kind = GroupEvent::Kind::Skipped;
        event.label = Text::tr("%1 skipped").arg(format::count(distance));
        event.title = Text::tr("Messages were skipped");
        event.detail = Text::tr("The group was moved past %Ln message(s) in %1.", nullptr, plural(distance));
        event.clause = Text::tr("messages were skipped");
    }
    event.detail = event.detail.arg(someNames(topics));
    return event;
}

QList<GroupEvent> jumpEventsOf(const QList<Jump>& jumps, Jump::Kind kind) {
    constexpr qint64 kSameEventMs = 30'000;
    QList<QList<Jump>> clusters;
    for (const Jump& jump : jumps) {
        if (jump.kind != kind)
            continue;
        if (clusters.isEmpty() || jump.timeMs - clusters.last().last().timeMs > kSameEventMs)
            clusters.emplaceBack();
        clusters.last().append(jump);
    }
    QList<GroupEvent> events;
    for (const auto& cluster : std::as_const(clusters))
        events.append(eventOfJumps(cluster));
    return events;
}

GroupEvent::Kind eventKindOf(Problem::Kind kind) {
    switch (kind) {
    case Problem::Kind::Stopped:
        return GroupEvent::Kind::Stopped;
    case Problem::Kind::Behind:
        return GroupEvent::Kind::Behind;
    case Problem::Kind::Rebalancing:
        return GroupEvent::Kind::Rebalancing;
    case Problem::Kind::Expired:
        return GroupEvent::Kind::Expired;
    default:
        return GroupEvent::Kind::Stalled;
    }
}

QString detailOf(const Problem& problem) {
    auto sorted = problem.partitions;
    std::sort(sorted.begin(), sorted.end());
    const QString names = client::partitionsText(sorted);
    if (sorted.isEmpty())
        return {};
    switch (problem.kind) {
    case Problem::Kind::Stalled:
        return (problem.isOpen() ? Text::tr("Nothing is being committed in %1, while messages wait.")
                                 : Text::tr("Nothing was committed in %1 while messages waited."))
            .arg(names);
    case Problem::Kind::Stopped:
        if (problem.cause == problems::details::kBeyondRetention)
            return Text::tr("No member read %1 for longer than its retention, so messages may have expired unread.")
                .arg(names);
        return (problem.isOpen() ? Text::tr("No member reads %1.") : Text::tr("No member read %1.")).arg(names);
    case Problem::Kind::Behind:
        return Text::tr("The lag grew in %1.").arg(names);
    case Problem::Kind::Expired:
        return Text::tr("They were deleted from %1 before the group read them.").arg(names);
    default:
        return {};
    }
}

GroupEvent eventOfProblem(const Problem& problem) {
    GroupEvent event{.kind = eventKindOf(problem.kind),
                     .timeMs = problem.kindSinceMs(),
                     .untilMs = problem.endMs,
                     .beganEarlier = problem.kindBeganEarlier(),
                     .label = labelOf(problem),
                     .title = labelOf(problem),
                     .detail = detailOf(problem)};
    if (problem.kind == Problem::Kind::Expired) {
        const qint64 lost = std::llround(problem.amount);
        event.label = Text::tr("%1 expired unread").arg(format::count(lost));
        event.title = problem.details.contains(QStringLiteral("spansBreak"))
                          ? Text::tr("About %Ln message(s) expired unread, and perhaps more", nullptr, plural(lost))
                          : Text::tr("About %Ln message(s) expired unread", nullptr, plural(lost));
    } else if (problem.recoveringSinceMs > 0) {
        event.detail = Text::tr("It is recovering.");
    } else if (!problem.isOpen()) {
        const bool isCut = problem.kindBeganEarlier() || problem.endedEarlier;
        const QString lasted =
            diagnosis::spanText((problem.endedEarlier ? problem.seenMs : problem.endMs) - problem.kindSinceMs());
        event.title = (isCut ? Text::tr("%1 for at least %2") : Text::tr("%1 for %2")).arg(event.label, lasted);
    }
    if (problem.hasChangedKind()) {
        const QString before = Text::tr("It followed another problem, which began at %1.")
                                   .arg(diagnosis::momentText(problem.startMs, problem.seenMs));
        event.detail = (event.detail + u' ' + before).trimmed();
    }
    return event;
}

} // namespace

QString nameOf(GroupEvent::Kind kind) {
    switch (kind) {
    case GroupEvent::Kind::MembersChanged:
        return u"members-changed"_s;
    case GroupEvent::Kind::ClusterChanged:
        return u"cluster-changed"_s;
    case GroupEvent::Kind::OffsetsReset:
        return u"offsets-reset"_s;
    case GroupEvent::Kind::Skipped:
        return u"skipped"_s;
    case GroupEvent::Kind::Expired:
        return nameOf(Problem::Kind::Expired);
    case GroupEvent::Kind::Stalled:
        return nameOf(Problem::Kind::Stalled);
    case GroupEvent::Kind::Stopped:
        return nameOf(Problem::Kind::Stopped);
    case GroupEvent::Kind::Behind:
        return nameOf(Problem::Kind::Behind);
    case GroupEvent::Kind::Rebalancing:
        break;
    }
    return nameOf(Problem::Kind::Rebalancing);
}

QList<GroupEvent> changesOf(const timeline::GroupState& group) {
    QList<GroupEvent> events = memberEventsOf(group) + jumpEventsOf(group.jumps, Jump::Kind::Reset) +
                               jumpEventsOf(group.jumps, Jump::Kind::Skip);
    for (GroupEvent& event : events) {
        event.beganEarlier = event.timeMs == group.resumedMs;
        if (event.beganEarlier)
            event.detail = Text::tr("That happened at an earlier time, when Samsa was not watching.");
    }
    std::ranges::stable_sort(events, {}, &GroupEvent::timeMs);
    return events;
}

QList<GroupEvent> changesOf(const inventory::GroupScope& group, const QList<timeline::ClusterChange>& changes) {
    QList<GroupEvent> events;
    for (const auto& whole : changes) {
        const auto change = concerning(group, whole);
        if (!change)
            continue;
        events.append({.kind = GroupEvent::Kind::ClusterChanged,
                       .timeMs = change->toMs,
                       .untilMs = change->toMs,
                       .beganEarlier = !change->wasWatched,
                       .label = inventory::captionOf(*change),
                       .title = inventory::sentenceOf(*change),
                       .detail = inventory::originOf(*change, change->toMs),
                       .clause = inventory::clauseOf(*change),
                       .changeId = change->id});
    }
    return events;
}

QList<GroupEvent> eventsOf(const QString& group, const QList<GroupEvent>& changes, const QList<Problem>& problems,
                           qint64 fromMs, qint64 toMs) {
    QList<GroupEvent> events = changes;
    for (const Problem& problem : problems)
        if (problem.isOfGroup() && problem.kind != Problem::Kind::Lag && problem.subject == group)
            events.append(eventOfProblem(problem));
    events.removeIf([&](const GroupEvent& event) {
        return event.timeMs >= toMs || (event.untilMs != 0 && event.untilMs < fromMs);
    });
    std::ranges::stable_sort(events, {}, &GroupEvent::timeMs);
    return events;
}

} // namespace models::activity
