#pragma once
// Reads the past of topics and groups from one cluster, and keeps what it has read in history.db. It serves the window
// and the commands. The calls block, and take turns. Any thread.

#include "models/activity/group_past.h"
#include "models/activity/topic_activity.h"
#include "models/past/group_reader.h"
#include "models/timeline/past_join.h"

#include <functional>

namespace models::series {
class History;
}

namespace models::activity {

/// So much of a group's past tells a job between its runs from a group that has stopped.
inline constexpr qint64 kRhythmShowsMs = 6 * series::kHourMs;

class Reconstructor {
public:
    /// `history` may be null. Nothing is then kept beyond this object.
    Reconstructor(const client::ClientConfig& config, std::shared_ptr<series::History> history);
    Reconstructor(std::shared_ptr<past::OffsetReader> offsets, std::shared_ptr<past::GroupReader> groups,
                  std::shared_ptr<series::History> history);
    ~Reconstructor();

    /// The logs of these topics, with their ends at these times. A topic that cannot be read has its error.
    Result<past::TopicLogs> readTopics(const QStringList& topics, const QList<qint64>& timesMs, past::Budget& budget);

    struct TopicQuestion {
        QString topic = {};
        past::Period period = {};
        series::Pieces written = {};                            ///< The topic's watched series.
        std::shared_ptr<const timeline::Timeline> watched = {}; ///< It may be null.
        /// The groups that read the topic. It is called only if their commits may tell more than the timestamps.
        std::function<QStringList()> readers = {};
        qint64 watchedSinceMs = 0; ///< No commit is needed from then on. It is 0 unless a session watches.
    };
    /// It fails with the log's error if the topic cannot be read.
    Result<TopicActivity> readActivity(const TopicQuestion& question, past::Budget& budget);

    struct GroupQuestion {
        QString group = {};
        past::Period period = {};
        /// If a problem lasts from before the period to its end, it reads back up to this far to find the start.
        qint64 onsetWithinMs = 0;
        /// It gets the newest part first, and then longer ones, but not the result.
        std::function<void(const GroupPast&)> takePart = {};
        std::shared_ptr<const timeline::Timeline> watched = {}; ///< It may be null.
        QList<qint64> watchedEdgesMs = {};                      ///< As in GroupEvidence.
    };
    Result<GroupPast> readGroup(const GroupQuestion& question, past::Budget& budget);

    /// A group as a session sees it now.
    struct SeenGroup {
        wire::PresentGroup present = {};
        bool hasBacklog = false; ///< It is replayed even if it did nothing in the period, to date that backlog.
        bool isInTrouble = false;
    };
    struct GroupsQuestion {
        QList<SeenGroup> groups = {};
        qint64 fromMs = 0;
        qint64 toMs = 0;
        std::shared_ptr<const timeline::Timeline> watched = {}; ///< It may be null.
        /// It gets the past of each group in which something may have happened, beginning with those in trouble.
        std::function<void(const GroupPast&)> take = {};
    };
    struct Coverage {
        qint64 sinceMs = 0; ///< From then on, the commits of every group are known. It is 0 if there is no such time.
        bool mayKnowMoreLater = false;
    };
    /// The groups share the walk over __consumer_offsets and the lookups, which are only as fine as problems need.
    Result<Coverage> readGroups(const GroupsQuestion& question, past::Budget& budget);
    /// For a group that is being watched: its members and jumps since `fromMs`, including those between two polls.
    /// Repeated calls read only what is new.
    Result<timeline::GroupRecord> readMembers(const wire::PresentGroup& group, qint64 fromMs, qint64 toMs,
                                              past::Budget& budget);
    /// As readTraffic() in earlier_traffic.h.
    Result<timeline::PastEnds> readTraffic(const QStringList& topics, qint64 fromMs, qint64 toMs, past::Budget& budget);

    /// What the window has watched of this cluster under the key `cluster`, as far as history.db has it.
    series::PiecesByKey readWatched(const QString& cluster, const QList<series::SeriesKey>& keys, qint64 fromMs,
                                    qint64 toMs);
    /// It is null if there is none.
    std::shared_ptr<const timeline::Timeline> readWatchedTimeline(const QString& cluster);
    QList<problems::Problem> readWatchedProblems(const QString& cluster);
    /// The time for which readGroups() has given the problems that history.db keeps under this key. Both are 0 at
    /// first.
    std::pair<qint64, qint64> readCoverage(const QString& cluster);
    void saveCoverage(const QString& cluster, qint64 fromMs, qint64 toMs);
    [[nodiscard]] const std::shared_ptr<series::History>& history() const;
    /// Ends what waits now, and lets every later call fail.
    void cancel();

private:
    struct Private;
    const std::unique_ptr<Private> m_private;
};

} // namespace models::activity
