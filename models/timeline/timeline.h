#pragma once
// What Samsa has observed of one cluster: offsets, commits and members, each with the time at which it was true. It is
// a plain value that is cheap to copy. Times are wall clock, and 0 where they do not apply.

#include "models/client/kafka_types.h"
#include "models/series/measurement.h"
#include "models/timeline/trail.h"

#include <QHash>

namespace models::timeline {

/// When an answer was true: somewhere between the request and the response.
struct Moment {
    qint64 timeMs = 0;  ///< The middle of that time.
    qint64 slackMs = 0; ///< Half of its length.
    bool operator==(const Moment&) const = default;

    static Moment between(qint64 askedMs, qint64 answeredMs) {
        return {(askedMs + answeredMs) / 2, (answeredMs - askedMs) / 2};
    }
    /// Whether the time since `earlier` is known well enough to divide by it.
    [[nodiscard]] bool isClearlyAfter(const Moment& earlier) const {
        constexpr qint64 kTimesTheSlack = 4;
        return timeMs - earlier.timeMs >= kTimesTheSlack * (slackMs + earlier.slackMs);
    }
};

/// Whether a broker serves a partition.
struct Availability {
    int broker = -1;        ///< The leader. Without one, the broker that should lead.
    qint64 downSinceMs = 0; ///< Since when there is no leader that answers.
    bool operator==(const Availability&) const = default;
};

/// A partition's size, with the offsets that it had then.
struct Sizing {
    qint64 timeMs = 0;
    qint64 begin = 0;
    qint64 end = 0;
    qint64 bytes = 0;
    bool operator==(const Sizing&) const = default;
};

/// What is true of a partition for every group that reads it.
struct Log {
    Trail ends = {};
    qint64 slackMs = 0; ///< Of the newest end.
    Availability leader = {};
    qint64 underMinIsrSinceMs = 0;
    qint64 bytes = -1;
    double bytesPerOffset = -1;    ///< The mean of the whole log.
    double bytesPerNewOffset = -1; ///< The mean of what was written lately.
    Sizing sizedFrom = {};         ///< Where the next such mean begins.
    bool operator==(const Log&) const = default;
};

struct TopicRecord {
    QString id = {};
    QList<Log> partitions = {}; ///< By number.
    qint64 countedUntilMs = 0;  ///< Its series has what was written before this time.
    bool operator==(const TopicRecord&) const = default;
};

/// One group's way through one partition.
struct Progress {
    client::TopicPartition partition = {};
    /// It starts again after each jump, so its steps are reading. Before the first commit, it stays at the end that
    /// Samsa saw first: wherever a consumer started, it has to read what was written since. For a share group it is
    /// the end less the lag.
    Trail commits = {};
    bool hasCommit = false;
    qint64 position = -1;      ///< The offset that the group reads next.
    qint64 lag = -1;           ///< In messages, where they were counted.
    qint64 clearMs = 0;        ///< The last time at which no message was certain to be waiting.
    qint64 unreadSinceMs = 0;  ///< When the oldest unread message was written, if that is known.
    qint64 deletedUnread = 0;  ///< Offsets after the commit that have been deleted. A Jump keeps them afterwards.
    qint64 transactionAt = -1; ///< The first offset of an open transaction that the group has reached.
    QString memberId = {};
    qint64 ownerSinceMs = 0; ///< Since when it has had this member, or none, and Samsa has seen it without a break.
    qint64 resetMs = 0;      ///< When the committed offset last went back,
    qint64 resetBy = 0;      ///< by how many offsets,
    int resets = 0;          ///< and how often it did so in quick succession.
    /// The offsets that were read and are not yet in the group's series, spread over the time before their commits.
    Trail reading = {};
    /// Where the partition ended before Samsa watched, by message timestamps.
    Trail pastEnds = {};
    /// The timestamp of the oldest unread message, if it was read. Retention goes by it, but it may be far older than
    /// `unreadSinceMs`.
    qint64 unreadTimestampMs = 0;
    bool hasEpoch = false; ///< The last commit named the leader's epoch.
    bool operator==(const Progress&) const = default;
};

/// A move of a committed offset that was not reading.
struct Jump {
    enum class Kind {
        Reset,   ///< It went back.
        Skip,    ///< It went forward although no consumer was seen, or past the messages that retention had left.
        Expired, ///< It passed messages that were deleted before the group read them.
    };
    Kind kind = Kind::Reset;
    qint64 timeMs = 0;
    client::TopicPartition partition = {};
    qint64 from = 0;
    qint64 to = 0;
    bool operator==(const Jump&) const = default;
};

/// A stretch in which a group's offsets kept advancing. The pauses between runs are the rhythm of a job, or of a
/// consumer that commits rarely.
struct Run {
    qint64 fromMs = 0;
    qint64 toMs = 0;
    /// For how long Samsa had watched the offsets stand still before it. It is 0 if the run began unwatched.
    qint64 pauseMs = 0;
    bool caughtUp = false; ///< The group read nearly all that had been waiting when the run began.
    bool operator==(const Run&) const = default;
};

struct Member {
    QString id = {};
    QString clientId = {};
    QString instanceId = {};
    QString host = {};
    qint64 joinedMs = 0; ///< 0 if it was there before Samsa watched.
    qint64 leftMs = 0;
    bool operator==(const Member&) const = default;
};

/// What is true of a group as a whole. Every list is bounded, and has the oldest first.
struct GroupState {
    QString group = {};
    qint64 fromMs = 0;    ///< When Samsa first saw it, perhaps in an earlier run. It is 0 if it has not been seen.
    qint64 resumedMs = 0; ///< Since when Samsa has seen or reconstructed it without a break.
    qint64 nowMs = 0;     ///< When it was last seen. Quiet groups are asked about rarely.
    bool isShare = false;
    bool hasProtocol = true; ///< False if its clients only store offsets, without joining.
    Availability coordinator = {};
    qint64 commitsRefusedSinceMs = 0; ///< Its partition of __consumer_offsets is below min.insync.replicas.
    qint64 rebalancingSinceMs = 0;
    qint64 disturbedMs = 0;          ///< The last time at which it was rebalancing, could not commit, or was not seen.
    QList<qint64> rebalancesMs = {}; ///< Recent rebalances in which no member joined or left.
    QList<Member> members = {};
    QList<Member> departed = {};
    qint64 membersChangedMs = 0;
    QList<qint64> memberlessMs = {}; ///< The last few times at which the offsets advanced without members.
    QList<Jump> jumps = {};
    QList<Run> runs = {};
    bool operator==(const GroupState&) const = default;

    /// Whether it has no members but keeps committing, as consumers do that pick their own partitions.
    [[nodiscard]] bool commitsWithoutMembers(qint64 atMs) const;
};

struct GroupRecord : GroupState {
    QList<Progress> partitions = {}; ///< By topic and partition.
    qint64 slackMs = 0;              ///< Of `nowMs`.
    qint64 waitingAtRunStart = 0;    ///< The lag when the last run began.
    qint64 writtenUntilMs = 0;       ///< Its series have what was written and read before these times.
    qint64 readUntilMs = 0;
    bool operator==(const GroupRecord&) const = default;

    /// Returns null if the group does not read the partition.
    [[nodiscard]] const Progress* find(const client::TopicPartition& partition) const;
};

struct Timeline {
    QString clusterId = {};
    QHash<QString, TopicRecord> topics = {};
    QHash<QString, GroupRecord> groups = {};
    qint64 nowMs = 0;                           ///< When the cluster last answered.
    qint64 resumedMs = 0;                       ///< Since when Samsa has watched it without a break.
    qint64 breakMs = 0;                         ///< The middle of the break before that.
    QHash<QString, qint64> countedUntilMs = {}; ///< As in TopicRecord, for each broker's ID, and "" for the cluster.
    bool operator==(const Timeline&) const = default;

    /// These return null for what has not been seen.
    [[nodiscard]] const Log* logOf(const client::TopicPartition& partition) const;
    [[nodiscard]] const GroupRecord* groupOf(const QString& group) const;
    /// The partition of __consumer_offsets that holds the group.
    [[nodiscard]] const Log* offsetsLogOf(const QString& group) const;
    /// The series of what a group reads, and of what is written for it. An empty topic stands for all of its topics.
    [[nodiscard]] series::SeriesKey readKey(const QString& group, const QString& topic = {}) const;
    [[nodiscard]] static series::SeriesKey writtenKey(const QString& group, const QString& topic = {});

    /// Moves every time, after the wall clock went back. Ages and durations stay true.
    void shift(qint64 byMs);
};

} // namespace models::timeline
