#include "models/timeline/timeline.h"

#include <algorithm>

namespace models::timeline {

using series::Quantity;
using series::Scope;

namespace {

/// Moves the times that apply.
struct Shifter {
    qint64 byMs = 0;

    template <class... Times>
    void times(Times&... all) const {
        ((all += all > 0 ? byMs : 0), ...);
    }

    void group(GroupRecord& group) const {
        times(group.fromMs, group.resumedMs, group.nowMs, group.coordinator.downSinceMs, group.commitsRefusedSinceMs,
              group.rebalancingSinceMs, group.disturbedMs, group.membersChangedMs, group.writtenUntilMs,
              group.readUntilMs);
        for (auto* list : {&group.rebalancesMs, &group.memberlessMs})
            for (auto& timeMs : *list)
                times(timeMs);
        for (auto* list : {&group.members, &group.departed})
            for (auto& member : *list)
                times(member.joinedMs, member.leftMs);
        for (auto& jump : group.jumps)
            times(jump.timeMs);
        for (auto& run : group.runs)
            times(run.fromMs, run.toMs);
        for (auto& progress : group.partitions) {
            times(progress.clearMs, progress.unreadSinceMs, progress.ownerSinceMs, progress.resetMs);
            progress.commits.shift(byMs);
            progress.reading.shift(byMs);
            progress.pastEnds.shift(byMs);
        }
    }
};

} // namespace

bool GroupState::commitsWithoutMembers(qint64 atMs) const {
    // One or two steps may be resets. The group counts as running until it has missed three commits.
    constexpr qsizetype kStepsMin = 3;
    constexpr qint64 kPauseMinMs = 15'000, kPauseMaxMs = 30 * 60'000;
    if (memberlessMs.size() < kStepsMin || !members.isEmpty())
        return false;
    const qint64 intervalMs = (memberlessMs.last() - memberlessMs.first()) / (memberlessMs.size() - 1);
    return atMs - memberlessMs.last() <= std::clamp(3 * intervalMs, kPauseMinMs, kPauseMaxMs);
}

const Progress* GroupRecord::find(const client::TopicPartition& partition) const {
    const auto found = std::ranges::lower_bound(partitions, partition, std::less(), &Progress::partition);
    return found != partitions.end() && found->partition == partition ? &*found : nullptr;
}

const Log* Timeline::logOf(const client::TopicPartition& partition) const {
    const auto topic = topics.constFind(partition.topic);
    if (topic == topics.cend() || partition.partition < 0 || partition.partition >= topic->partitions.size())
        return nullptr;
    return &topic->partitions[partition.partition];
}

const GroupRecord* Timeline::groupOf(const QString& group) const {
    const auto found = groups.constFind(group);
    return found == groups.cend() ? nullptr : &*found;
}

const Log* Timeline::offsetsLogOf(const QString& group) const {
    const auto topic = topics.constFind(QStringLiteral("__consumer_offsets"));
    if (topic == topics.cend() || topic->partitions.isEmpty())
        return nullptr;
    // Kafka keeps a group in the partition that Java's hash of its name selects.
    quint32 hash = 0;
    for (const QChar character : group)
        hash = 31 * hash + character.unicode();
    const qint64 positive = std::abs(qint64{static_cast<qint32>(hash)}) & 0x7fffffff;
    return &topic->partitions[positive % topic->partitions.size()];
}

series::SeriesKey Timeline::readKey(const QString& group, const QString& topic) const {
    const auto* record = groupOf(group);
    const auto isOfTopic = [&topic](const Progress& each) { return each.partition.topic == topic; };
    if (topic.isEmpty() || (record != nullptr && std::ranges::all_of(record->partitions, isOfTopic)))
        return {Quantity::ReadPerSecond, Scope::Group, group};
    return {Quantity::ReadPerSecond, Scope::GroupTopic, topic + u'/' + group};
}

series::SeriesKey Timeline::writtenKey(const QString& group, const QString& topic) {
    if (topic.isEmpty())
        return {Quantity::MessagesPerSecond, Scope::Group, group};
    return {Quantity::MessagesPerSecond, Scope::Topic, topic};
}

void Timeline::shift(qint64 byMs) {
    const Shifter move{byMs};
    move.times(nowMs, resumedMs, breakMs);
    for (auto& untilMs : countedUntilMs)
        move.times(untilMs);
    for (auto& topic : topics) {
        move.times(topic.countedUntilMs);
        for (auto& log : topic.partitions) {
            move.times(log.leader.downSinceMs, log.underMinIsrSinceMs, log.sizedFrom.timeMs);
            log.ends.shift(byMs);
        }
    }
    for (auto& group : groups)
        move.group(group);
}

} // namespace models::timeline
