#include "models/inventory/compare.h"

#include <algorithm>
#include <ranges>

namespace models::inventory {
namespace {

/// A shorter time range counts as watched, whichever process looked before it.
constexpr qint64 kNarrowRangeMs = 60'000;

/// Copies of a container image share their cluster ID. But Kafka never deletes or recreates this topic.
bool showsAnotherCluster(const Difference& difference) {
    if (difference.place != Place(kTopicsPart, QStringLiteral("__consumer_offsets")) || !difference.before ||
        difference.before == kHiddenValue || difference.after == kHiddenValue)
        return false;
    if (!difference.after)
        return true;
    const QString before = shapeIn(*difference.before).id, after = shapeIn(*difference.after).id;
    return !before.isEmpty() && !after.isEmpty() && before != after;
}

bool canUndo(const ClusterChange& change) {
    return change.kind != ClusterChange::Kind::TopicRecreated && change.kind != ClusterChange::Kind::PartitionsAdded &&
           change.items.first().before != kHiddenValue;
}

/// Completes a change of one item that someone else made between two times.
void date(const Comparison& comparison, ClusterChange& change, qint64 fromMs, qint64 toMs) {
    auto& item = change.items.first();
    item.fromMs = std::min(fromMs, toMs); // The clock may have gone back.
    item.toMs = toMs;
    item.defaultValue = comparison.reading.defaults.value(item.name);
    change.wasWatched = fromMs >= comparison.watchedSinceMs || toMs - fromMs <= kNarrowRangeMs;
    change.canUndo = canUndo(change);
}

/// The plan has found another value than the inventory has, so someone else has changed it in between.
std::optional<ClusterChange> changeBeforeOwn(const Comparison& comparison, const Part& known, const OwnChange& own,
                                             const Difference& difference) {
    auto change = changeOf({difference.place, valueIn(known.values, difference.place.second), difference.before});
    const auto isNewTopic = [&](const OwnChange& each) {
        return each.entry().endedMs >= known.seenMs && each.mayHaveReplaced(change->items.first().subject);
    };
    if (!change || known.seenMs > own.entry().startedMs || std::ranges::any_of(comparison.own, isNewTopic))
        return std::nullopt;
    date(comparison, *change, known.seenMs, own.entry().startedMs);
    for (const auto& earlier : comparison.own)
        if (earlier.entry().id < own.entry().id && earlier.explains(*change))
            earlier.sign(*change);
    return change;
}

Result<void> takeOwnChange(Comparison& comparison, const OwnChange& own) {
    if (own.replacesCluster())
        return comparison.inventory.clear();
    QMap<QString, QList<Difference>> byPart;
    for (const auto& difference : own.certainDifferences())
        byPart[difference.place.first].append(difference);
    QList<ClusterChange> changes;
    for (const auto& [name, differences] : byPart.asKeyValueRange()) {
        auto known = TRY(comparison.inventory.part(name));
        for (const auto& difference : std::as_const(differences)) {
            if (const auto earlier = known ? changeBeforeOwn(comparison, *known, own, difference) : std::nullopt)
                changes.append(*earlier);
            if (auto change = changeOf(difference)) {
                date(comparison, *change, own.entry().startedMs, own.entry().endedMs);
                own.sign(*change);
                changes.append(*change);
            }
            if (known)
                setValue(known->values, difference.place.second, difference.after);
        }
        if (known)
            TRY(comparison.inventory.setPart(name, *known));
    }
    return comparison.changes.add(changes);
}

/// A topic that is hidden stays in the inventory, so that it does not look new when it becomes visible again.
QList<Difference> differencesToReading(const QString& name, const Part& known, const Reading& reading) {
    auto differences = differencesOf(name, known.values, reading.parts.value(name));
    if (name == kTopicsPart)
        differences.removeIf([](const Difference& each) { return each.before == kHiddenValue && !each.after; });
    return differences;
}

/// Records the parts of one reading.
class Recording {
public:
    Recording(Comparison& comparison, const QSet<Place>& confirmed, bool sawAllTopics)
        : m_comparison(comparison)
        , m_confirmed(confirmed)
        , m_sawAllTopics(sawAllTopics) {}

    Result<void> run() {
        const auto& parts = m_comparison.reading.parts;
        // The topics come first, because the settings of a recreated topic are not compared with those of the old one.
        if (parts.contains(kTopicsPart))
            TRY(takePart(kTopicsPart));
        for (auto name = parts.keyBegin(); name != parts.keyEnd(); ++name)
            if (*name != kTopicsPart && !m_skippedParts.contains(*name))
                TRY(takePart(*name));
        return m_comparison.changes.add(m_changes);
    }

private:
    Result<void> takePart(const QString& name) {
        const Reading& reading = m_comparison.reading;
        auto known = TRY(m_comparison.inventory.part(name));
        if (!known)
            return m_comparison.inventory.setPart(name, {reading.startMs, reading.parts.value(name)});
        const auto differences = differencesToReading(name, *known, reading);
        if (differences.isEmpty())
            return m_comparison.inventory.setSeen(name, reading.startMs);
        bool isComplete = true;
        for (const auto& difference : differences) {
            if (const bool isTaken = TRY(takeDifference(difference, known->seenMs)); isTaken) {
                setValue(known->values, difference.place.second, difference.after);
                continue;
            }
            isComplete = false;
            if (name == kTopicsPart)
                m_skippedParts.insert(kTopicPartPrefix + difference.place.second);
        }
        return m_comparison.inventory.setPart(name, {isComplete ? reading.startMs : known->seenMs, known->values});
    }

    /// Returns whether the inventory gets the new value.
    Result<bool> takeDifference(const Difference& difference, qint64 seenMs) {
        const Reading& reading = m_comparison.reading;
        if (reading.unsure.contains(difference.place) || showsAnotherCluster(difference))
            return false;
        auto change = changeOf(difference);
        if (!change)
            return true;
        const auto isUnderWay = [&](const OwnChange& own) { return own.isUnderWay(*change, reading.startMs); };
        if (!m_confirmed.contains(difference.place) || std::ranges::any_of(m_comparison.own, isUnderWay))
            return false;
        date(m_comparison, *change, seenMs, reading.endMs);
        for (const auto& own : m_comparison.own | std::views::reverse)
            if (!change->isOwn() && own.explains(*change))
                own.sign(*change);
        auto& item = change->items.first();
        if (change->kind == ClusterChange::Kind::TopicDeleted || change->kind == ClusterChange::Kind::TopicRecreated) {
            const QString settings = kTopicPartPrefix + item.subject;
            item.settings = TRY(m_comparison.inventory.part(settings)).value_or(Part()).values;
            TRY(m_comparison.inventory.removePart(settings));
        }
        // A topic that appears to a login which saw only some may have been there all along.
        if (change->kind != ClusterChange::Kind::TopicCreated || m_sawAllTopics || change->isOwn())
            m_changes.append(*change);
        return true;
    }

    Comparison& m_comparison;
    const QSet<Place>& m_confirmed;
    bool m_sawAllTopics;
    QSet<QString> m_skippedParts;
    QList<ClusterChange> m_changes;
};

Result<bool> isAnotherCluster(Comparison& comparison, const Origin& origin, const QSet<Place>& confirmed) {
    const Reading& reading = comparison.reading;
    if (!reading.parts.contains(kTopicsPart))
        return false;
    const QString& clusterId = reading.metadata.clusterId;
    if (!clusterId.isEmpty() && !origin.clusterId.isEmpty() && clusterId != origin.clusterId)
        return true;
    if (confirmed.isEmpty())
        return false;
    const Part known = TRY(comparison.inventory.part(kTopicsPart)).value_or(Part());
    return std::ranges::any_of(differencesToReading(kTopicsPart, known, reading), [&](const Difference& each) {
        return confirmed.contains(each.place) && showsAnotherCluster(each);
    });
}

} // namespace

Result<void> takeOwnChanges(Comparison& comparison) {
    Origin origin = TRY(comparison.inventory.origin());
    const qint64 takenId = origin.auditId;
    for (const auto& own : comparison.own) {
        if (own.entry().id <= takenId)
            continue;
        if (own.isAwaited(comparison.reading.endMs))
            break;
        TRY(takeOwnChange(comparison, own));
        origin.auditId = own.entry().id;
    }
    return origin.auditId == takenId ? Result<void>() : comparison.inventory.setOrigin(origin);
}

Result<QList<Difference>> suspectedDifferences(Comparison& comparison) {
    QList<Difference> all;
    const auto& parts = comparison.reading.parts;
    for (auto name = parts.keyBegin(); name != parts.keyEnd(); ++name)
        if (const auto known = TRY(comparison.inventory.part(*name)))
            all += differencesToReading(*name, *known, comparison.reading);
    all.removeIf([](const Difference& each) { return !changeOf(each) && !showsAnotherCluster(each); });
    return all;
}

Result<void> record(Comparison& comparison, const QSet<Place>& confirmed) {
    const Reading& reading = comparison.reading;
    Origin origin = TRY(comparison.inventory.origin());
    const bool isAnother = TRY(isAnotherCluster(comparison, origin, confirmed));
    if (isAnother) {
        TRY(comparison.changes.clear());
        TRY(comparison.inventory.clear());
    }
    TRY(Recording(comparison, confirmed, origin.sawAllTopics).run());
    if (reading.parts.contains(kTopicsPart)) {
        // Until every topic that has become visible is in the inventory, the next ones may still be old.
        const bool isComplete = TRY(comparison.inventory.part(kTopicsPart)).value_or(Part()).seenMs == reading.startMs;
        origin.sawAllTopics = reading.seesAllTopics && (origin.sawAllTopics || isComplete);
        origin.clusterId = reading.metadata.clusterId;
    }
    origin.lookedMs = reading.startMs;
    return comparison.inventory.setOrigin(origin);
}

} // namespace models::inventory
