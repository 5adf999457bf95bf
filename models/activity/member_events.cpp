#include "models/activity/member_events.h"

#include "models/activity/text.h"
#include "models/timeline/departures.h"

#include <algorithm>

namespace models::activity {

using timeline::Member;

namespace {

constexpr qint64 kSameBurstMs = 30'000;
/// Kubernetes waits for up to five minutes before it starts a failed container again.
constexpr qint64 kRestartApartMaxMs = 6 * 60'000;

bool isShortLived(const Member* member) {
    return member->joinedMs > 0 && member->leftMs > 0 && member->leftMs - member->joinedMs < kRestartApartMaxMs;
}

/// Members that joined and left at about the same time.
struct Burst {
    qint64 fromMs = 0;
    qint64 toMs = 0;
    QList<const Member*> joined = {};
    QList<const Member*> left = {};
    qsizetype membersBefore = 0;
    bool hadUnknownMembers = false;

    void add(const Burst& later) {
        toMs = later.toMs;
        joined += later.joined;
        left += later.left;
        hadUnknownMembers = hadUnknownMembers || later.hadUnknownMembers;
    }
    [[nodiscard]] bool isReplacement() const { return !joined.isEmpty() && !left.isEmpty(); }
    /// Those that joined and left again within it.
    [[nodiscard]] qsizetype restarts() const {
        return std::ranges::count_if(left, [this](const Member* each) { return each->joinedMs >= fromMs; });
    }
    [[nodiscard]] bool isOfShortLives() const {
        return std::ranges::all_of(left.isEmpty() ? joined : left, isShortLived);
    }
    /// A rolling deployment replaces the old members one by one, and a crash loop the same one again and again.
    [[nodiscard]] bool isContinuedBy(const Burst& later) const {
        if (later.fromMs - toMs <= kSameBurstMs)
            return true;
        const auto isOld = [this](const Member* each) { return each->joinedMs < fromMs; };
        const bool isRolling = isReplacement() && later.isReplacement() && std::ranges::all_of(later.left, isOld);
        return later.fromMs - toMs <= kRestartApartMaxMs && isRolling;
    }
};

QList<Burst> burstsOf(const timeline::GroupState& group) {
    QList<Burst> moves;
    qsizetype members = 0;
    for (const auto* list : {&group.departed, &group.members})
        for (const Member& member : *list) {
            if (member.id == kUnknownMemberId) {
                if (member.leftMs > 0)
                    moves.append({.fromMs = member.leftMs, .toMs = member.leftMs, .hadUnknownMembers = true});
                continue;
            }
            if (member.joinedMs > 0)
                moves.append({.fromMs = member.joinedMs, .toMs = member.joinedMs, .joined = {&member}});
            else
                ++members;
            if (member.leftMs > 0)
                moves.append({.fromMs = member.leftMs, .toMs = member.leftMs, .left = {&member}});
        }
    std::ranges::stable_sort(moves, {}, &Burst::fromMs);
    QList<Burst> bursts;
    for (Burst& move : moves) {
        move.membersBefore = members;
        members += move.joined.size() - move.left.size();
        if (!bursts.isEmpty() && move.fromMs - bursts.last().toMs <= kSameBurstMs)
            bursts.last().add(move);
        else
            bursts.append(move);
    }
    bursts.removeIf([](const Burst& burst) { return burst.joined.isEmpty() && burst.left.isEmpty(); });
    return bursts;
}

/// Two short lives may be two deployments, so a loop takes more. Members that restart together count once.
QList<Burst> mergedBursts(const QList<Burst>& bursts) {
    constexpr qsizetype kLoopRestartsMin = 3;
    QList<Burst> merged;
    for (qsizetype first = 0; first < bursts.size();) {
        Burst loop = bursts[first];
        qsizetype next = first + 1;
        for (; bursts[first].isOfShortLives() && next < bursts.size() && bursts[next].isOfShortLives() &&
               bursts[next].fromMs - loop.toMs <= kRestartApartMaxMs;
             ++next)
            loop.add(bursts[next]);
        const auto endsLifeInLoop = [&loop](const Burst& burst) {
            return std::ranges::any_of(burst.left, [&](const Member* each) { return each->joinedMs >= loop.fromMs; });
        };
        if (std::count_if(bursts.begin() + first, bursts.begin() + next, endsLifeInLoop) >= kLoopRestartsMin) {
            // The loop may have begun in the burst in which the last long-lived member left.
            if (!merged.isEmpty() && merged.last().restarts() >= kLoopRestartsMin &&
                loop.fromMs - merged.last().toMs <= kRestartApartMaxMs)
                merged.last().add(loop);
            else
                merged.append(loop);
            first = next;
        } else if (!merged.isEmpty() && merged.last().isContinuedBy(bursts[first])) {
            merged.last().add(bursts[first++]);
        } else {
            merged.append(bursts[first++]);
        }
    }
    return merged;
}

QString memberNameOf(const Member* member) {
    return member->instanceId.isEmpty() ? member->clientId : member->instanceId;
}

QString clientIdOfMember(const Member* member) {
    return member->clientId;
}

QStringList distinctIds(const QList<const Member*>& members, QString (*idOf)(const Member*)) {
    QStringList ids;
    for (const Member* member : members)
        ids.append(idOf(member));
    ids.sort();
    ids.removeDuplicates();
    return ids;
}

QString namesText(const QList<const Member*>& members) {
    const QStringList ids = distinctIds(members, memberNameOf);
    return ids.size() == 1 ? ids.first() : Text::tr("%1 and %2 more").arg(ids.value(0)).arg(ids.size() - 1);
}

QString replacementText(const Burst& burst) {
    const auto stays = [&burst](QString (*idOf)(const Member*)) {
        return distinctIds(burst.left, idOf) == distinctIds(burst.joined, idOf);
    };
    if (!stays(memberNameOf))
        return Text::tr("%1 left, and %2 joined.").arg(namesText(burst.left), namesText(burst.joined));
    return stays(clientIdOfMember) ? Text::tr("The client IDs stayed the same.")
                                   : Text::tr("The instance IDs stayed the same, and the client IDs changed.");
}

/// Whether most of these members each came to read a backlog and caught up, as a job does. Only recent runs are known.
bool areRunsOfJob(const Burst& burst, const QList<timeline::Run>& runs) {
    constexpr qsizetype kRunsMin = 2;
    const auto isDuring = [](const timeline::Run& run, qint64 fromMs, qint64 toMs) {
        return run.caughtUp && run.fromMs <= toMs + kSameBurstMs && run.toMs >= fromMs - kSameBurstMs;
    };
    const auto isInBurst = [&](const timeline::Run& run) { return isDuring(run, burst.fromMs, burst.toMs); };
    if (std::ranges::count_if(runs, isInBurst) < kRunsMin)
        return false;
    qsizetype known = 0, caughtUp = 0;
    for (const Member* member : burst.left) {
        const auto isOwn = [&](const timeline::Run& run) { return isDuring(run, member->joinedMs, member->leftMs); };
        known += member->leftMs >= runs.first().fromMs ? 1 : 0;
        caughtUp += std::ranges::any_of(runs, isOwn) ? 1 : 0;
    }
    return 3 * caughtUp > 2 * known;
}

void describeRestarts(const Burst& burst, const timeline::GroupState& group, GroupEvent& event) {
    const int restarts = static_cast<int>(burst.restarts());
    event.detail = group.departed.size() >= timeline::kDeparturesMax
                       ? Text::tr("At least %Ln member(s) joined and left again.", nullptr, restarts)
                       : Text::tr("%Ln member(s) joined and left again.", nullptr, restarts);
    if (areRunsOfJob(burst, group.runs)) {
        event.label = Text::tr("Periodic runs");
        event.title = Text::tr("The group ran from time to time");
        event.clause = Text::tr("it began to run from time to time");
    } else {
        event.label = Text::tr("Members restarting");
        event.title = Text::tr("Members kept restarting");
        event.clause = Text::tr("its members began to restart");
    }
}

void describeReplacement(const Burst& burst, const timeline::GroupState& group, GroupEvent& event) {
    const qsizetype restarts = burst.restarts();
    const int left = static_cast<int>(burst.left.size() - restarts);
    const int joined = static_cast<int>(burst.joined.size() - restarts);
    if (restarts > std::max(1, left)) {
        describeRestarts(burst, group, event);
        return;
    }
    if (left == 0 && joined == 0) {
        event.label = Text::tr("Joined and left");
        event.title = Text::tr("A member joined and left again");
        event.detail = Text::tr("It was %1.").arg(namesText(burst.left));
        event.clause = Text::tr("a member joined and left again");
        return;
    }
    event.detail = replacementText(burst);
    const bool isWhole = left > 0 && left == burst.membersBefore && joined > 0;
    event.isReplacement = isWhole || left == joined;
    if (!event.isReplacement) {
        event.label = Text::tr("Members changed");
        event.title = Text::tr("The members changed");
        event.clause = Text::tr("its members changed");
    } else if (left == 1) {
        event.label = Text::tr("Member replaced");
        event.title = isWhole ? Text::tr("Its only member was replaced") : Text::tr("One member was replaced");
        event.clause = isWhole ? Text::tr("its member was replaced") : Text::tr("a member was replaced");
    } else {
        event.label = Text::tr("Members replaced");
        event.title =
            (isWhole ? Text::tr("All %1 members were replaced") : Text::tr("%1 members were replaced")).arg(left);
        if (isWhole && left == 2)
            event.title = Text::tr("Both members were replaced");
        event.clause = isWhole ? Text::tr("its members were replaced") : Text::tr("some members were replaced");
    }
}

GroupEvent eventOfBurst(const Burst& burst, const timeline::GroupState& group) {
    GroupEvent event{.kind = GroupEvent::Kind::MembersChanged, .timeMs = burst.fromMs, .untilMs = burst.toMs};
    const int joined = static_cast<int>(burst.joined.size()), left = static_cast<int>(burst.left.size());
    if (burst.hadUnknownMembers) {
        event.label = Text::tr("Members changed");
        event.title = Text::tr("The members changed");
        event.detail = Text::tr("The earlier members are not known.");
        event.clause = Text::tr("its members changed");
    } else if (burst.isReplacement()) {
        describeReplacement(burst, group, event);
    } else if (joined > 0) {
        event.label = event.title = Text::tr("%Ln member(s) joined", nullptr, joined);
        event.detail = Text::tr("%1 joined.").arg(namesText(burst.joined));
        event.clause = joined == 1 ? Text::tr("a member joined") : Text::tr("new members joined");
    } else {
        const bool isLast = left == burst.membersBefore;
        event.label = Text::tr("%Ln member(s) left", nullptr, left);
        event.title = isLast ? Text::tr("The last member left") : event.label;
        event.detail = Text::tr("%1 left.").arg(namesText(burst.left));
        event.clause = isLast ? Text::tr("its last member left")
                              : (left == 1 ? Text::tr("a member left") : Text::tr("some members left"));
    }
    return event;
}

} // namespace

QList<GroupEvent> memberEventsOf(const timeline::GroupState& group) {
    QList<GroupEvent> events;
    for (const Burst& burst : mergedBursts(burstsOf(group)))
        events.append(eventOfBurst(burst, group));
    return events;
}

} // namespace models::activity
