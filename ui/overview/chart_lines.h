#pragma once
// Which topics, brokers or groups get a line in the overview's charts. These are pure functions.

#include "models/problems/problem.h"
#include "models/session/group_snapshot.h"

#include <QHash>
#include <QStringList>
#include <functional>

namespace models::session {
struct TopicsSnapshot;
}
namespace models::timeline {
struct Timeline;
}

namespace ui::overview {

inline constexpr int kChartLinesMax = 5;

struct LineCandidates {
    QStringList troubled = {}; ///< They have an open problem that is not muted. The gravest comes first.
    QStringList ranked = {};   ///< By their size over the whole period.
    QStringList shown = {};    ///< The lines so far.
    /// The peak of an entity in the period.
    std::function<double(const QString&)> weightOf;
};

/// The troubled entities, and then the largest. A line that is shown does not give way to one that is about as large.
/// The order stays while the lines do.
QStringList chooseLines(const LineCandidates& candidates);

/// Merges two orders: `ranked`, which is by what Samsa watched, and that of `peaks`, which include the reconstructed
/// past. They take turns, so that both what is busy now and what had a burst get a line.
QStringList withHighestPeaks(const QStringList& ranked, const QHash<QString, double>& peaks);

/// The subjects of the open problems that `concerns` accepts and nobody has muted: the severe ones first, and then the
/// newest. Those that are recovering come last.
QStringList troubledSubjects(QList<models::problems::Problem> open, qint64 nowMs,
                             const std::function<bool(const models::problems::Problem&)>& concerns);

/// The topics that hold the most messages, which are the likeliest to have had traffic, as far as their past is cheap
/// to read. It is empty until the present rates are known, because those come first.
QStringList likelyTopics(const models::session::TopicsSnapshot& topics);
/// The groups that had one of the `ended` problems, then those with the largest lag, and then those with the most
/// members.
QStringList likelyGroups(const models::session::GroupsSnapshot& groups,
                         const QList<models::problems::Problem>& ended = {});
/// The few groups that had the longest of the `ended` problems. One of them may have been the worst of the period.
QStringList formerlyTroubledGroups(QList<models::problems::Problem> ended);

/// The groups whose old backlogs would flatten every other line: those whose problems are all muted, and the abandoned
/// ones. A group is abandoned if it is idle, has unread messages from before `fromMs`, and has not been seen reading
/// since then. If it has an open problem, it must not have been seen reading for a day.
QStringList groupsLeftOut(const models::session::GroupsSnapshot& groups, const models::timeline::Timeline& timeline,
                          const QList<models::problems::Problem>& open, qint64 fromMs, qint64 nowMs);

} // namespace ui::overview
