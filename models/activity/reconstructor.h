#pragma once
// Reads the past of topics and groups from one cluster, and keeps what it has read in history.db. It serves the window
// and the commands. The calls block, and take turns. Any thread.

#include "models/activity/group_past.h"
#include "models/activity/topic_activity.h"
#include "models/past/group_reader.h"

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

    struct GroupQuestion {
        QString group = {};
        past::Period period = {};
        /// If a problem lasts from before the period to its end, it reads back up to this far to find the start.
        qint64 onsetWithinMs = 0;
        /// It gets the newest part first, and then longer ones, but not the result.
        std::function<void(const GroupPast&)> takePart = {};
    };
    Result<GroupPast> readGroup(const GroupQuestion& question, past::Budget& budget);

    /// What the window has watched of this cluster under the key `cluster`, as far as history.db has it.
    series::PiecesByKey readWatched(const QString& cluster, const QList<series::SeriesKey>& keys, qint64 fromMs,
                                    qint64 toMs);
    QList<problems::Problem> readWatchedProblems(const QString& cluster);
    [[nodiscard]] const std::shared_ptr<series::History>& history() const;
    /// Ends what waits now, and lets every later call fail.
    void cancel();

private:
    struct Private;
    const std::unique_ptr<Private> m_private;
};

} // namespace models::activity
