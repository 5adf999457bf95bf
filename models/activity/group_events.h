#pragma once
// What happened to a group: its deployments, resets and problems. These are plain values. Their sentences are
// translated, and contain names from the cluster, so they must be shown as plain text.

#include "models/diagnosis/diagnosis.h"
#include "models/problems/problem.h"
#include "models/timeline/cluster_change.h"
#include "models/timeline/timeline.h"

namespace models::inventory {
struct GroupScope;
}

namespace models::activity {

struct GroupEvent {
    /// The first four are changes, and the others are problems.
    enum class Kind {
        MembersChanged,
        ClusterChanged,
        OffsetsReset,
        Skipped,
        Expired,
        Stalled,
        Stopped,
        Behind,
        Rebalancing
    };
    Kind kind = Kind::MembersChanged;
    qint64 timeMs = 0;
    qint64 untilMs = 0;         ///< When it ended. It is 0 for a problem that is open.
    bool beganEarlier = false;  ///< Its start lies in a time that is not known.
    QString label = {};         ///< For a lane: "Members replaced", "1,200 expired unread".
    QString title = {};         ///< For a list: "All 3 members were replaced".
    QString detail = {};        ///< A sentence below that, which may be empty.
    QString clause = {};        ///< Of a change, it can follow "after": "its members were replaced".
    bool isReplacement = false; ///< Other members took the place of those that left, as in a deployment.
    qint64 changeId = 0;        ///< ClusterChanged: the ID of its record.
    bool operator==(const GroupEvent&) const = default;

    [[nodiscard]] bool isChange() const { return kind <= Kind::Skipped; }
};
/// The word for programs, such as "members-changed".
QString nameOf(GroupEvent::Kind kind);

/// It stands for the members that a group had before the oldest record of them.
inline constexpr QStringView kUnknownMemberId = u"?";

/// The group's changes of members and jumps of offsets, oldest first. Those that lie close together are one event.
QList<GroupEvent> changesOf(const timeline::GroupState& group);
/// Those of the cluster's changes that concern the group, whoever made them.
QList<GroupEvent> changesOf(const inventory::GroupScope& group, const QList<timeline::ClusterChange>& changes);
/// The changes together with the problems of this group, as far as they reach into [fromMs, toMs), oldest first.
QList<GroupEvent> eventsOf(const QString& group, const QList<GroupEvent>& changes,
                           const QList<problems::Problem>& problems, qint64 fromMs, qint64 toMs);

/// The first lines of a group's page.
struct Headline {
    /// The cause, since when, and what came just before: "Stuck in refunds-0 since 01:42, 2 min after its members were
    /// replaced". Without a problem, it is the diagnosis's own sentence.
    QString text = {};
    qint64 sinceMs = 0;        ///< It is 0 without a problem.
    bool beganEarlier = false; ///< The text then says "since at least".
    std::optional<GroupEvent> before = {};
};
/// `events` are oldest first, and include the group's open problem if it has one.
Headline headlineOf(const diagnosis::Diagnosis& diagnosis, const QList<GroupEvent>& events);

} // namespace models::activity
