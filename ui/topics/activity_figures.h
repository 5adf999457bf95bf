#pragma once
// What the Activity tab calculates from a TopicActivity, and its words for the results. Pure.

#include "models/activity/topic_activity.h"
#include "models/base/summary.h"
#include "models/session/group_snapshot.h"
#include "ui/charts/chart_points.h"

#include <QCoreApplication>

namespace ui::topics {

using models::activity::TopicActivity;

struct ActivityText {
    Q_DECLARE_TR_FUNCTIONS(Activity)
};

/// The steps [first, last) of an activity.
struct Steps {
    qsizetype first = 0;
    qsizetype last = 0;
    bool operator==(const Steps&) const = default;
    [[nodiscard]] bool isEmpty() const { return last <= first; }
    [[nodiscard]] bool contains(qsizetype step) const { return step >= first && step < last; }
};

inline Steps allSteps(const TopicActivity& activity) {
    return {0, activity.steps.size()};
}
/// The steps that begin in [time.fromMs, time.toMs).
Steps stepsIn(const TopicActivity& activity, const charts::Stretch& time);
/// The time whose messages the steps count, without its end. It stops where the figures were read. `steps` must not be
/// empty.
charts::Stretch countedTime(const TopicActivity& activity, const Steps& steps);
/// "today, 10:40–11:10" or "3 Jan 15:00 – 4 Jan 14:20"
QString timeText(const TopicActivity& activity, const Steps& steps);

/// A number of messages, and how sure it is.
struct Amount {
    qint64 messages = -1; ///< It is -1 if nothing is known.
    bool isApproximate = false;
    bool isPartial = false; ///< A part of the time is unknown.
    bool operator==(const Amount&) const = default;

    /// Adds a step, whose `count` is -1 if it is unknown.
    void add(qint64 count, bool isExact);
    [[nodiscard]] bool isExact() const { return messages >= 0 && !isApproximate && !isPartial; }
    [[nodiscard]] bool isNone() const { return isExact() && messages == 0; }
    /// "737", "about 737", "at least 737" or "unknown"
    [[nodiscard]] QString text() const;
    /// For a column: "737" or an en dash. The page's headline carries the doubt.
    [[nodiscard]] QString shortText() const;
    /// "737 messages" or "About 737 messages"
    [[nodiscard]] QString title() const;
};
/// It includes the known partitions of unknown steps.
Amount amountOf(const TopicActivity& activity, const Steps& steps);
/// The amount of the same time a week earlier in a few words, or nothing unless it is known and had messages.
QString weekBeforeText(const TopicActivity& activity, const Steps& steps);
/// One sentence for each reason why some of the steps are approximate or unknown.
QStringList doubtsOf(const TopicActivity& activity, const Steps& steps);

/// The newest message of the partitions that know theirs, or -1.
qint64 newestKnownMessageMs(const TopicActivity& activity);
/// "12 s ago" while the activity is current. After that it is the message's time, because later ones may have come.
QString lastMessageText(const TopicActivity& activity, qint64 messageMs, qint64 nowMs);
/// The top of the tab: the headline, beside the newest message and the retention where they are known.
models::Summary summaryOfActivity(const TopicActivity& activity, qint64 nowMs);

/// A partition, or all that have no strip of their own.
struct Strip {
    int partition = -1; ///< It is -1 for the others.
    int partitionCount = 1;
    QList<qint64> messages = {}; ///< One for each step of the activity, or -1.
    Amount amount = {};
    double share = -1; ///< Over the steps in which every partition is known. It is -1 without any.
    qint64 lastMessageMs = -1;
    bool isSkewed = false; ///< It is the busiest, and gets far more than an even share.
    bool operator==(const Strip&) const = default;
    /// "3" or "89 others"
    [[nodiscard]] QString name() const;
};
inline constexpr qsizetype kStripsMax = 12;
/// By partition. Amounts and shares are those of `steps`, and so is the choice of the busiest.
QList<Strip> stripsOf(const TopicActivity& activity, const Steps& steps);
/// Of the strips that are one partition. It is null if none has a message.
const Strip* busiestOf(const QList<Strip>& strips);
/// "Partition 3 gets 38 % of the messages, 3 times an even share." It is empty without skew.
QString skewText(const QList<Strip>& strips, qsizetype partitionCount);

bool readsTopic(const models::session::Group& group, const QString& topic);

struct ReadBy {
    QString text; ///< "all 4 groups". It is empty if that is not known, or if there is no group or no message.
    QStringList waiting = {};   ///< The groups that have not committed past these messages.
    bool exceptsNewest = false; ///< A group that counts as done has yet to read some messages of the last minute.
};
ReadBy readBy(const TopicActivity& activity, const Steps& steps, const models::session::GroupsSnapshot& groups);

} // namespace ui::topics
