#include "ui/overview/chart_lines.h"

#include "models/base/names.h"
#include "models/series/pieces.h"
#include "models/session/snapshots.h"
#include "models/timeline/timeline.h"

#include <QSet>

namespace ui::overview {

QStringList chooseLines(const LineCandidates& candidates) {
    constexpr double kAboutAsLarge = 0.8;
    QStringList chosen = candidates.troubled + candidates.ranked.mid(0, kChartLinesMax);
    chosen.removeDuplicates();
    chosen = chosen.mid(0, kChartLinesMax);

    QStringList leaving = candidates.shown;
    leaving.removeIf([&](const QString& name) { return chosen.contains(name) || !candidates.ranked.contains(name); });
    for (auto& name : chosen) {
        if (candidates.shown.contains(name) || candidates.troubled.contains(name))
            continue;
        const double weight = candidates.weightOf(name);
        const auto staying = std::ranges::find_if(leaving, [&](const QString& other) {
            const double otherWeight = candidates.weightOf(other);
            return std::min(weight, otherWeight) > kAboutAsLarge * std::max(weight, otherWeight);
        });
        if (staying != leaving.end())
            name = leaving.takeAt(staying - leaving.begin());
    }
    if (std::ranges::is_permutation(chosen, candidates.shown))
        chosen = candidates.shown;
    std::ranges::stable_partition(chosen, [&](const QString& name) { return candidates.troubled.contains(name); });
    return chosen;
}

QStringList withHighestPeaks(const QStringList& ranked, const QHash<QString, double>& peaks) {
    QStringList byPeak = ranked;
    byPeak.removeIf([&peaks](const QString& name) { return peaks.value(name) <= 0; });
    std::ranges::stable_sort(byPeak, std::greater(), [&peaks](const QString& name) { return peaks.value(name); });
    QStringList merged;
    for (qsizetype i = 0; i < std::min<qsizetype>(byPeak.size(), kChartLinesMax); ++i) {
        merged.append(byPeak[i]);
        // A quiet moment ranks by chance, so the watched order must not bring in a line that is too low to be seen.
        if (const double peak = peaks.value(ranked[i], -1);
            peak < 0 || peak >= peaks.value(byPeak.value(kChartLinesMax - 1)) / 2)
            merged.append(ranked[i]);
    }
    merged += ranked;
    merged.removeDuplicates();
    return merged;
}

QStringList troubledSubjects(QList<models::problems::Problem> open, qint64 nowMs,
                             const std::function<bool(const models::problems::Problem&)>& concerns) {
    std::ranges::stable_sort(open, std::greater(), [](const auto& problem) {
        return std::tuple(!problem.isRecovering(), problem.isSevere, problem.startMs);
    });
    QStringList subjects;
    for (const auto& problem : std::as_const(open))
        if (concerns(problem) && !problem.isMuted(nowMs))
            subjects.append(problem.subject);
    subjects.removeDuplicates();
    return subjects;
}

QStringList likelyTopics(const models::session::TopicsSnapshot& topics) {
    constexpr qsizetype kTopicsMax = 30, kPartitionsMax = 200;
    QList<const models::session::Topic*> all;
    for (const auto& topic : topics.topics)
        if (topics.messagesPerSecond >= 0 && topic.messages > 0 && !models::isInternalTopic(topic.name))
            all.append(&topic);
    std::ranges::stable_sort(all, std::greater(), &models::session::Topic::messages);
    QStringList names;
    qsizetype partitions = 0;
    for (const auto* topic : all.mid(0, kTopicsMax)) {
        partitions += topic->partitions.size();
        if (names.size() < kChartLinesMax || partitions <= kPartitionsMax)
            names.append(topic->name);
    }
    return names;
}

QStringList likelyGroups(const models::session::GroupsSnapshot& groups, const QList<models::problems::Problem>& ended) {
    QSet<QString> troubled;
    for (const auto& problem : ended)
        if (problem.isOfGroup())
            troubled.insert(problem.subject);
    QList<const models::session::Group*> all;
    for (const auto& group : groups.groups)
        if (!groups.pending && group.lag >= 0)
            all.append(&group);
    std::ranges::stable_sort(all, std::greater(), [&troubled](const auto* group) {
        return std::tuple(troubled.contains(group->id), group->lag, group->members.size());
    });
    QStringList names;
    for (const auto* group : std::as_const(all))
        names.append(group->id);
    return names;
}

QStringList formerlyTroubledGroups(QList<models::problems::Problem> ended) {
    std::ranges::stable_sort(ended, std::greater(),
                             [](const auto& problem) { return problem.endMs - problem.startMs; });
    QStringList names;
    for (const auto& problem : std::as_const(ended))
        if (problem.isOfGroup())
            names.append(problem.subject);
    names.removeDuplicates();
    return names.mid(0, kChartLinesMax);
}

QStringList groupsLeftOut(const models::session::GroupsSnapshot& groups, const models::timeline::Timeline& timeline,
                          const QList<models::problems::Problem>& open, qint64 fromMs, qint64 nowMs) {
    QSet<QString> muted;
    QSet<QString> troubled;
    for (const auto& problem : open)
        if (problem.isOfGroup())
            (problem.isMuted(nowMs) ? muted : troubled).insert(problem.subject);
    const auto isAbandoned = [&](const models::session::Group& group) {
        if (!group.isIdle() || group.lag <= 0 || group.unreadSinceMs <= 0)
            return false;
        const auto* record = timeline.groupOf(group.id);
        const qint64 idleSinceMs =
            troubled.contains(group.id) ? std::min(fromMs, nowMs - models::series::kDayMs) : fromMs;
        const bool hasRead = record != nullptr && !record->runs.isEmpty() && record->runs.last().toMs >= idleSinceMs;
        return !hasRead && group.unreadSinceMs < fromMs;
    };
    QStringList leftOut;
    for (const auto& group : groups.groups)
        if ((muted.contains(group.id) && !troubled.contains(group.id)) || isAbandoned(group))
            leftOut.append(group.id);
    return leftOut;
}

} // namespace ui::overview
