#include "ui/topics/activity_figures.h"

#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "ui/widgets/many.h"

#include <cmath>

namespace ui::topics {

using namespace Qt::StringLiterals;
namespace format = models::format;
using models::activity::ActivityStep;
using models::activity::PartitionActivity;
using models::series::kMinuteMs;

namespace {

constexpr qint64 kCurrentForMs = kMinuteMs;
constexpr qint64 kClocksDifferByMs = 5'000;
/// Skew needs a share of this many even ones, or of kSkewedShare in a topic with only two partitions.
constexpr double kSkewedFactor = 2;
constexpr double kSkewedShare = 0.8;
constexpr qint64 kSkewedMessagesMin = 50; ///< Fewer messages can be uneven by chance.

/// The messages of each partition, in the steps that all of them know.
QList<qint64> comparableCounts(const TopicActivity& activity, const Steps& steps) {
    QList<qint64> counts(activity.partitions.size(), 0);
    for (qsizetype step = steps.first; step < steps.last; ++step) {
        const auto isKnown = [step](const PartitionActivity& one) { return one.messages.value(step, -1) >= 0; };
        if (!std::ranges::all_of(activity.partitions, isKnown))
            continue;
        for (qsizetype i = 0; i < counts.size(); ++i)
            counts[i] += activity.partitions[i].messages[step];
    }
    return counts;
}

Strip joined(const QList<Strip>& strips) {
    Strip others{.partitionCount = static_cast<int>(strips.size()),
                 .messages = QList<qint64>(strips.first().messages.size(), 0)};
    for (const Strip& strip : strips) {
        for (qsizetype step = 0; step < others.messages.size(); ++step) {
            const qint64 count = strip.messages.value(step, -1);
            qint64& sum = others.messages[step];
            sum = count < 0 || sum < 0 ? -1 : sum + count;
        }
        others.amount.add(strip.amount.messages, !strip.amount.isApproximate);
        others.amount.isPartial |= strip.amount.isPartial;
        if (strip.share >= 0)
            others.share = std::max(others.share, 0.0) + strip.share;
        others.lastMessageMs = std::max(others.lastMessageMs, strip.lastMessageMs);
    }
    return others;
}

enum class Progress { Unknown, Waiting, AllButNewest, All };

/// How far the group has committed the messages of the steps.
Progress progressOf(const models::session::Group& group, const TopicActivity& activity, const Steps& steps,
                    bool areEndsExact) {
    if (group.error || group.pending)
        return Progress::Unknown;
    // Even a group that keeps up has not read the newest messages. They are at most the last tenth of the time.
    const auto time = countedTime(activity, steps);
    const qint64 newestFromMs = std::max(activity.readMs - kMinuteMs, time.toMs - (time.toMs - time.fromMs) / 10);
    const bool hasNewest = newestFromMs < time.toMs;
    Progress progress = Progress::All;
    QHash<int, const models::session::GroupPartition*> commits;
    for (const auto& one : group.partitions) {
        if (one.partition.topic == activity.topic)
            commits.insert(one.partition.partition, &one);
    }
    for (const auto& partition : activity.partitions) {
        const qint64 begin = partition.ends.value(steps.first, -1);
        const qint64 end = partition.ends.value(steps.last, -1);
        if (end < 0)
            return Progress::Unknown;
        if (areEndsExact && begin == end)
            continue;
        const auto* commit = commits.value(partition.partition);
        const bool hasReadEverything = commit != nullptr && commit->committed >= 0 && commit->lag == 0 &&
                                       commit->lagCertainty.isUpperBound() && commit->end >= end;
        if (hasReadEverything || end == 0 || (areEndsExact && commit != nullptr && commit->committed >= end))
            continue;
        const bool mayKeepUp = hasNewest && commit != nullptr && commit->committed >= 0 &&
                               (commit->unreadSinceMs <= 0 || commit->unreadSinceMs >= newestFromMs);
        if (!mayKeepUp)
            return areEndsExact ? Progress::Waiting : Progress::Unknown;
        if (commit->unreadSinceMs < 0 || commit->unreadAtLeast || !commit->lagCertainty.isUpperBound())
            return Progress::Unknown;
        progress = Progress::AllButNewest;
    }
    return progress;
}

} // namespace

Steps stepsIn(const TopicActivity& activity, const charts::Stretch& time) {
    const auto firstFrom = [&steps = activity.steps](qint64 timeMs) {
        return std::ranges::lower_bound(steps, timeMs, {}, &ActivityStep::fromMs) - steps.begin();
    };
    return {firstFrom(time.fromMs), firstFrom(time.toMs)};
}

charts::Stretch countedTime(const TopicActivity& activity, const Steps& steps) {
    const qint64 fromMs = activity.steps[steps.first].fromMs;
    const qint64 toMs = activity.steps[steps.last - 1].toMs;
    return {fromMs, activity.readMs > fromMs ? std::min(toMs, activity.readMs) : toMs};
}

QString timeText(const TopicActivity& activity, const Steps& steps) {
    const auto time = countedTime(activity, steps);
    const bool hasSeconds = activity.period.stepMs < kMinuteMs;
    const QDateTime from = models::zone::at(time.fromMs);
    if (from.date() != models::zone::at(time.toMs - 1).date())
        return u"%1 – %2"_s.arg(format::dayAndClock(time.fromMs, hasSeconds),
                                format::dayAndClock(time.toMs, hasSeconds));
    const QString pattern = hasSeconds ? u"HH:mm:ss"_s : u"HH:mm"_s;
    const QString clocks = from.toString(pattern) + u'–' + models::zone::at(time.toMs).toString(pattern);
    if (from.date() == models::zone::today())
        return ActivityText::tr("today, %1").arg(clocks);
    return ActivityText::tr("%1, %2", "a day and its hours").arg(format::day(from.date()), clocks);
}

void Amount::add(qint64 count, bool isExact) {
    if (count < 0) {
        isPartial = true;
        return;
    }
    messages = std::max<qint64>(messages, 0) + count;
    isApproximate |= !isExact;
}

QString Amount::text() const {
    if (messages < 0 || (isPartial && messages == 0))
        return ActivityText::tr("unknown");
    const QString count = format::count(messages);
    if (isApproximate)
        return (isPartial ? ActivityText::tr("about %1 known") : ActivityText::tr("about %1")).arg(count);
    return isPartial ? ActivityText::tr("at least %1").arg(count) : count;
}

QString Amount::shortText() const {
    constexpr qint64 kInFullMax = 999'999;
    if (messages < 0 || (isPartial && messages == 0))
        return format::count(-1);
    return messages > kInFullMax ? format::countShort(static_cast<double>(messages)) : format::count(messages);
}

QString Amount::title() const {
    if (messages < 0 || (isPartial && messages == 0))
        return ActivityText::tr("Unknown");
    if (isNone())
        return ActivityText::tr("No messages");
    if (messages == 0)
        return ActivityText::tr("No message is dated then");
    const int n = widgets::many(messages);
    const QString count = format::count(messages);
    if (isApproximate && isPartial)
        return ActivityText::tr("About %1 known message(s)", nullptr, n).arg(count);
    if (isApproximate)
        return ActivityText::tr("About %1 message(s)", nullptr, n).arg(count);
    if (isPartial)
        return ActivityText::tr("At least %1 message(s)", nullptr, n).arg(count);
    return ActivityText::tr("%1 message(s)", nullptr, n).arg(count);
}

Amount amountOf(const TopicActivity& activity, const Steps& steps) {
    Amount amount;
    // Only the known steps tell how exact the known partitions of the other steps are.
    const bool arePartsExact =
        std::ranges::any_of(activity.steps, [](const ActivityStep& step) { return step.messages > 0 && step.isExact; });
    for (qsizetype step = steps.first; step < steps.last; ++step) {
        // As in TopicActivity::sum(), an empty step casts no doubt on the messages before it.
        const bool isCountedEarlier = activity.steps[step].messages == 0 && amount.messages > 0;
        amount.add(activity.steps[step].messages, activity.steps[step].isExact || isCountedEarlier);
        if (activity.steps[step].messages < 0)
            amount.add(activity.sum(step, step + 1).messages, arePartsExact);
    }
    return amount;
}

QString weekBeforeText(const TopicActivity& activity, const Steps& steps) {
    const Amount amount{activity.sum(steps.first, steps.last).weekBefore, amountOf(activity, steps).isApproximate};
    return amount.messages > 0 ? ActivityText::tr("%1 a week earlier").arg(amount.text()) : QString();
}

QStringList doubtsOf(const TopicActivity& activity, const Steps& steps) {
    QStringList approximate;
    QStringList unknown;
    for (qsizetype i = steps.first; i < steps.last; ++i) {
        const ActivityStep& step = activity.steps[i];
        QStringList& reasons = step.messages < 0 ? unknown : approximate;
        if (step.messages != 0 && !step.isExact && !step.reason.isEmpty() && !reasons.contains(step.reason))
            reasons.append(step.reason);
    }
    QStringList doubts;
    for (const QString& reason : std::as_const(unknown)) {
        if (approximate.removeOne(reason))
            doubts
                << ActivityText::tr("Counts are approximate and the hatched time is unknown, because %1.").arg(reason);
        else
            doubts << ActivityText::tr("The hatched time is unknown, because %1.").arg(reason);
    }
    for (const QString& reason : std::as_const(approximate))
        doubts << ActivityText::tr("Counts are approximate, because %1.").arg(reason);
    return doubts;
}

qint64 newestKnownMessageMs(const TopicActivity& activity) {
    qint64 newestMs = -1;
    for (const auto& partition : activity.partitions)
        newestMs = std::max(newestMs, partition.lastMessageMs);
    return newestMs;
}

QString lastMessageText(const TopicActivity& activity, qint64 messageMs, qint64 nowMs) {
    if (messageMs < 0)
        return format::count(-1);
    if (messageMs > activity.readMs + kClocksDifferByMs)
        return ActivityText::tr("in the future");
    if (nowMs - activity.readMs > kCurrentForMs)
        return charts::momentLabel(messageMs, nowMs);
    return format::age(activity.readMs - messageMs);
}

models::Summary summaryOfActivity(const TopicActivity& activity, qint64 nowMs) {
    models::Summary summary{.headline = activity.headline, .doubt = activity.doubt};
    if (!activity.detail.isEmpty())
        summary.sentences.append(activity.detail);
    const bool isLastKnown = activity.lastMessageMs >= 0;
    if (const qint64 newestMs = isLastKnown ? activity.lastMessageMs : newestKnownMessageMs(activity); newestMs >= 0)
        summary.figures.append(models::SummaryFigure{
            .title = ActivityText::tr("Newest timestamp"),
            .value = lastMessageText(activity, newestMs, nowMs),
            .doubt = isLastKnown ? QString() : ActivityText::tr("Not every partition's newest message is known.")});
    if (activity.retentionMs != 0)
        summary.figures.append(models::SummaryFigure{.title = ActivityText::tr("Retention by age"),
                                                     .value = activity.retentionMs < 0
                                                                  ? ActivityText::tr("no time limit")
                                                                  : format::duration(activity.retentionMs)});
    return summary;
}

QString Strip::name() const {
    return partition >= 0 ? QString::number(partition)
                          : ActivityText::tr("%1 others").arg(format::count(partitionCount));
}

QList<Strip> stripsOf(const TopicActivity& activity, const Steps& steps) {
    const QList<qint64> counts = comparableCounts(activity, steps);
    const qint64 total = std::accumulate(counts.begin(), counts.end(), qint64{0});
    // A step that is unknown because of one partition does not say how exact the others are, so the known steps do.
    const bool isAnyApproximate = amountOf(activity, allSteps(activity)).isApproximate;
    const auto isExact = [=](const ActivityStep& step) {
        return step.messages <= 0 ? !isAnyApproximate : step.isExact;
    };
    QList<Strip> strips;
    for (qsizetype i = 0; i < counts.size(); ++i) {
        const PartitionActivity& partition = activity.partitions[i];
        Strip strip{.partition = partition.partition,
                    .messages = partition.messages,
                    .share = total > 0 ? static_cast<double>(counts[i]) / static_cast<double>(total) : -1,
                    .lastMessageMs = partition.lastMessageMs};
        for (qsizetype step = steps.first; step < steps.last; ++step)
            strip.amount.add(partition.messages.value(step, -1), isExact(activity.steps[step]));
        strips.append(strip);
    }
    std::ranges::stable_sort(strips, std::greater(), [](const Strip& strip) { return strip.amount.messages; });
    if (strips.size() > 1) {
        Strip& busiest = strips.first();
        const double leastShare = std::min(kSkewedFactor / static_cast<double>(strips.size()), kSkewedShare);
        busiest.isSkewed = busiest.share >= leastShare && busiest.amount.messages >= kSkewedMessagesMin;
    }
    const qsizetype ownCount = strips.size() > kStripsMax ? kStripsMax - 1 : strips.size();
    QList<Strip> shown = strips.first(ownCount);
    std::ranges::sort(shown, {}, &Strip::partition);
    if (ownCount < strips.size())
        shown.append(joined(strips.sliced(ownCount)));
    return shown;
}

const Strip* busiestOf(const QList<Strip>& strips) {
    const Strip* busiest = nullptr;
    for (const Strip& strip : strips) {
        if (strip.partition >= 0 && strip.amount.messages > (busiest != nullptr ? busiest->amount.messages : 0))
            busiest = &strip;
    }
    return busiest;
}

QString skewText(const QList<Strip>& strips, qsizetype partitionCount) {
    const auto skewed = std::ranges::find_if(strips, &Strip::isSkewed);
    if (skewed == strips.end())
        return {};
    const double factor = std::round(skewed->share * static_cast<double>(partitionCount) * 10) / 10;
    return ActivityText::tr("Partition %1 gets %2 of the messages, %3 times an even share.")
        .arg(skewed->name(), format::percent(skewed->share), QLocale().toString(factor));
}

bool readsTopic(const models::session::Group& group, const QString& topic) {
    return std::ranges::any_of(group.partitions, [&topic](const auto& one) { return one.partition.topic == topic; });
}

ReadBy readBy(const TopicActivity& activity, const Steps& steps, const models::session::GroupsSnapshot& groups) {
    const Amount amount = amountOf(activity, steps);
    if (amount.messages <= 0 || groups.completeness.kind == models::Certainty::Kind::Stale)
        return {};
    QStringList waiting;
    int count = 0;
    bool exceptsNewest = false;
    for (const auto& group : groups.groups) {
        if (!readsTopic(group, activity.topic))
            continue;
        const Progress progress = progressOf(group, activity, steps, !amount.isApproximate);
        if (progress == Progress::Unknown)
            return {};
        ++count;
        exceptsNewest |= progress == Progress::AllButNewest;
        if (progress == Progress::Waiting)
            waiting.append(group.id);
    }
    if (count == 0)
        return {};
    const QString done = format::count(count - waiting.size());
    if (!groups.completeness.isExact())
        return {ActivityText::tr("%1 of %Ln known group(s)", nullptr, count).arg(done), waiting, exceptsNewest};
    if (waiting.isEmpty() && count > 1)
        return {count == 2 ? ActivityText::tr("both groups") : ActivityText::tr("all %1 groups").arg(done),
                {},
                exceptsNewest};
    return {ActivityText::tr("%1 of %Ln group(s)", nullptr, count).arg(done), waiting, exceptsNewest};
}

} // namespace ui::topics
