#pragma once
// Turns what a session has observed into records of problems. Each judge says only what it sees now, and ProblemLog
// decides when a recovery has lasted. They have no clock. models/problems/README.md has the rules, and
// models/watch runs the judges. Interface thread.

#include "models/diagnosis/diagnosis.h"
#include "models/problems/problem_log.h"
#include "models/session/snapshots.h"
#include "models/timeline/past_join.h"

#include <functional>

namespace models::diagnosis {

/// What the judges read and write in one round.
struct Hearing {
    const timeline::Timeline& timeline;
    problems::ProblemLog& problems;
    qint64 nowMs = 0;
};

/// Finds the groups that are stalled, stopped, behind or rebalancing.
class ProgressJudge {
public:
    using Diagnose = std::function<std::shared_ptr<const Diagnosis>(const QString& group)>;

    /// It asks for the diagnoses of few groups, and rarely for those that stay the same.
    void judge(const Hearing& hearing, const session::GroupsSnapshot& groups, const Diagnose& diagnose);
    /// Whether the group looks suspicious, and its diagnosis cannot tell yet.
    [[nodiscard]] bool isUndecided(const QString& group) const { return m_looks.value(group).isUndecided; }

private:
    /// The last conclusion about a group that needs watching.
    struct Look {
        qint64 atMs = 0;
        std::optional<problems::Problem> problem = {};
        bool isFine = false;       ///< With neither, nothing is known.
        qint64 differsSinceMs = 0; ///< Since when the diagnosis has named another cause than the record.
        bool isOfLeftOver = false; ///< The record is of a topic that the members were seen not to read.
        bool isUndecided = false;
        qint64 knownFromMs = 0; ///< Where the record began then. A reconstructed past moves that back.
    };
    static void conclude(Look& look, const Hearing& hearing, const timeline::GroupRecord& record,
                         const Diagnosis& diagnosis);

    QHash<QString, Look> m_looks;
};

/// Counts the messages that were deleted before a group read them, each of them once.
class LossJudge {
public:
    void judge(const Hearing& hearing, const session::GroupsSnapshot& groups, const session::TopicsSnapshot& topics);

private:
    /// The offsets between a partition's last loss before a break and its first one after it. The past is read later,
    /// and may show losses among them.
    struct Unwatched {
        qint64 resumedMs = 0;
        qint64 from = 0;
        qint64 to = 0;
        qint64 lost = 0; ///< What has been counted of them.
    };
    /// What has been counted of one group's losses.
    struct Counted {
        QMap<client::TopicPartition, qint64> upTo = {}; ///< As in its last record.
        qint64 undoneMs = 0;                            ///< When deleted messages last came back.
        QMap<client::TopicPartition, Unwatched> unwatched = {};
    };
    /// A commit that disappeared while messages were waiting. The start of the log may be read a little later.
    struct VanishedCommit {
        client::TopicPartition partition = {};
        qint64 offset = 0;
        qint64 vanishedMs = 0;
        qint64 untilMs = 0; ///< Later deletions have nothing to do with it.
    };
    Counted& countedOf(const QString& group, const problems::ProblemLog& problems);
    void noteVanishedCommits(const Hearing& hearing);
    void undoRestoredLosses(const Hearing& hearing, const session::TopicsSnapshot& topics);
    /// Adds the losses that have turned up among the unwatched offsets to an open problem.
    static void countUnwatched(Counted& counted, problems::Problem& seen, const QList<timeline::Jump>& losses);
    /// Returns whether the group has lost more.
    bool count(const Hearing& hearing, const QString& group, const session::TopicsSnapshot& topics);

    QHash<QString, Counted> m_counted; ///< By group, like the next two.
    QHash<QString, QList<VanishedCommit>> m_vanished;
    QHash<QString, timeline::GroupRecord> m_previous;
};

/// Finds the topics that were steadily busy, and have had no message for much longer than they ever paused.
class SilenceJudge {
public:
    /// A rule may ask to hear of a silence sooner than Samsa would record it by itself.
    struct Wish {
        problems::Subscription rule = {};
        qint64 afterMs = 0;
    };

    void judge(const Hearing& hearing, const session::TopicsSnapshot& topics, const QList<Wish>& wishes = {});
    /// From now on, these topics are also judged by their traffic in the times that Samsa did not watch.
    void takePast(const timeline::PastEnds& ends);

private:
    /// What a topic's past says about the silence after one message.
    struct Expectation {
        qint64 lastMessageMs = 0;
        qint64 patienceMs = -1; ///< It is -1 if the topic was not steadily busy.
        double perSecond = 0;
    };
    static Expectation expectationOf(const Hearing& hearing, const QString& topic, const timeline::TopicRecord& record,
                                     qint64 lastMessageMs);
    void judgeTopic(const Hearing& hearing, const QString& topic, const timeline::TopicRecord& record, qint64 leastMs);

    timeline::PastEnds m_pastEnds;
    QHash<QString, Expectation> m_expectations;
    QHash<QString, qint64> m_unwritableMs; ///< When each topic last had a partition that refused writes.
    qint64 m_judgedMs = 0;
};

} // namespace models::diagnosis
