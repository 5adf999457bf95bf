#pragma once
// What a topic got over a period, for its Activity tab and for `topic activity`. Pure. A number is -1 when it is not
// known.

#include "models/past/topic_log.h"

namespace models::activity {

/// How a stretch of time is known.
enum class Knowledge { Watched, Reconstructed, Unknown };

struct ActivityStep {
    qint64 fromMs = 0;
    qint64 toMs = 0;
    qint64 messages = -1;
    bool isExact = false;
    Knowledge knowledge = Knowledge::Unknown;
    QString reason = {}; ///< Why it is not exact, as a clause that can follow "because".
    qint64 weekBefore = -1;
    bool operator==(const ActivityStep&) const = default;
};

struct PartitionActivity {
    int partition = 0;
    QList<qint64> messages = {}; ///< One for each step, by message timestamp.
    QList<qint64> ends = {};     ///< Where it ended at each boundary of the period.
    qint64 lastMessageMs = -1;
    bool operator==(const PartitionActivity&) const = default;
};

/// The sum of some steps.
struct ActivitySum {
    qint64 messages = -1;
    bool isExact = false;
    bool hasUnknownSteps = false; ///< `messages` is then a lower bound.
    qint64 weekBefore = -1;       ///< It is known only if all the steps know it.
};

struct TopicActivity {
    QString topic = {};
    past::Period period = {};
    QList<ActivityStep> steps = {};
    QList<PartitionActivity> partitions = {};
    qint64 readMs = 0; ///< When the newest figures were true.
    qint64 firstMessageMs = -1;
    qint64 lastMessageMs = -1;
    bool isEmpty = false;   ///< The topic certainly has no message now.
    qint64 retentionMs = 0; ///< As in TopicFacts.
    /// The longest run of empty steps, if the topic is usually too busy for it. Both are 0 without one.
    qint64 silentFromMs = 0;
    qint64 silentToMs = 0;
    QString headline = {}; ///< One or two short sentences about the period, such as "Silent from 09:10 to 10:40."
    QString detail = {};   ///< The line below it, which may be empty.
    QString doubt = {};    ///< A sentence that says why their figures are not exact.
    bool headlineHasTotal = false;
    bool operator==(const TopicActivity&) const = default;

    /// Of the steps [first, last).
    [[nodiscard]] ActivitySum sum(qsizetype first, qsizetype last) const;
};

inline constexpr qint64 kWeekMs = 7 * series::kDayMs;

/// The boundaries of the period, and those of a week before. activityOf() needs the ends at these times.
QList<qint64> activityTimes(const past::Period& period);

/// The log should have its arrivals. `watched` is the topic's series.
/// A step is counted by timestamps where those are exact, so that it has the messages
/// which a search for its time finds. It is counted as it was watched where they are not, or where the two disagree.
TopicActivity activityOf(const past::TopicLog& log, const past::Period& period, const series::Pieces& watched);

} // namespace models::activity
