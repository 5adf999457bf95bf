#pragma once
// Inside models/session: what a committed offset that went forward means. Kafka does not say whether a consumer has
// read the messages in between, a tool has skipped them, or retention has deleted them. Pure.

#include "models/session/group_snapshot.h"
#include "models/timeline/timeline.h"

namespace models::session {

/// Offsets that were not counted may be transaction markers, which many consumers never commit past.
inline constexpr qint64 kMarkersMax = 2;

/// The last steps of a trail of commits, as far as they were observed.
struct RecentSteps {
    qint64 largest = 0; ///< In offsets. It is 0 without a step.
    qint64 apartMs = 0; ///< The shorter of the last two times between steps. It is 0 if none is known.
    double fastest = 0; ///< In offsets for each millisecond between the two readings around a step.
};
/// A step that was seen at `resumedMs` was taken at some time during a break, so it says nothing about their size
/// or rhythm.
RecentSteps recentStepsOf(const timeline::Trail& commits, qint64 resumedMs = 0);

/// Who may have committed.
enum class Committer {
    Consumer,
    Tool,
    Unknown,
};
/// What the previous reading of a group and the present one say about its members.
struct Presence {
    qint64 beforeMs = 0;            ///< The time of the previous reading.
    bool hasHadMembers = false;     ///< At either reading.
    bool hasJustStarted = false;    ///< It has members, and had none at the previous reading.
    bool seesEveryMember = false;   ///< No member can have come and gone between the two.
    bool leavesSomeWaiting = false; ///< In some partition, messages had been waiting and the commit has not moved.
};
/// `before` is the group's progress up to the previous reading.
Committer committerOf(const timeline::GroupRecord& record, const timeline::Progress& before, const GroupPartition& seen,
                      const Presence& presence);

/// The parts of a step, in the order of their offsets. What they leave over cannot be attributed.
struct Step {
    qint64 markers = 0; ///< Deleted offsets that held no messages. They are set only before expired ones.
    qint64 expired = 0;
    qint64 skipped = 0;
    qint64 read = 0;
    bool mayHoldExpired = false; ///< What is left over may have been deleted unread, so it tells no speed.
    bool awaitsNext = false;     ///< It passed the start of the log, and the next step may tell how.
};
/// `before` is the group's progress up to the previous reading. Samsa has watched it without a break since
/// `resumedMs`, which may be now.
Step explainStep(const timeline::Progress& before, const GroupPartition& seen, Committer committer, qint64 resumedMs,
                 qint64 nowMs);

/// A step that awaits the next one. Its two points are the readings around it.
struct OpenStep {
    timeline::Trail::Point from, to;
    qint64 logStart = 0;
    bool mayHoldExpired = false;
};
/// Explains `open` by the size and speed of the step that has followed it. `before` is the progress up to the previous
/// reading.
Step explainByNextStep(const OpenStep& open, const timeline::Progress& before, const GroupPartition& seen,
                       qint64 nowMs);

/// How far a share group has got: the end less its lag and what it has lost.
qint64 finishedUpTo(const GroupPartition& seen);
/// The end and a share group's lag are read at different times, so that figure may be off by this many offsets.
qint64 shareDoubt(const timeline::Log* log, qint64 nowMs);

} // namespace models::session
