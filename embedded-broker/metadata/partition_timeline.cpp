#include "embedded-broker/metadata/partition_timeline.h"

#include "embedded-broker/base/timeline.h"
#include "embedded-broker/metadata/record.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace broker::metadata {
namespace {

using ChangeKind = PartitionTimeline::Change::Kind;

constexpr Duration kSummingTime = milliseconds(200);

bool concernsIsr(ChangeKind kind) {
    return kind == ChangeKind::LeftIsr || kind == ChangeKind::JoinedIsr;
}

std::string describeChanges(const PartitionTimeline::Change& first, std::int64_t count) {
    const bool one = count == 1;
    const std::string what = one ? fmt::format("{}-{}", first.partition.topic, first.partition.partition)
                                 : fmt::format("{} partitions", count);
    if (concernsIsr(first.kind))
        return fmt::format("Broker {} {} the ISR of {}", first.broker,
                           first.kind == ChangeKind::LeftIsr ? "left" : "joined", what);
    if (first.kind == ChangeKind::NoLeader)
        return fmt::format("{} lost {}", what, one ? "its leader" : "their leaders");
    const std::string_view how = first.kind == ChangeKind::UncleanLeader ? " from outside the ISR" : "";
    if (!one)
        return fmt::format("{} got new leaders{}", what, how);
    if (first.formerLeader == kNoLeader || !how.empty())
        return fmt::format("Broker {} was elected leader of {}{}", first.broker, what, how);
    return fmt::format("The leader of {} moved from broker {} to {}", what, first.formerLeader, first.broker);
}

} // namespace

std::vector<PartitionTimeline::Change> PartitionTimeline::changesIn(const std::vector<Record>& records,
                                                                    const MetadataImage& before,
                                                                    const std::string& cause) {
    std::vector<Change> changes;
    for (const auto& each : records) {
        const auto* record = each.get<protocol::PartitionChangeRecord>();
        const PartitionState* old = record ? before.partition(record->topicId, record->partitionId) : nullptr;
        if (old == nullptr)
            continue;
        const auto note = [&](ChangeKind kind, NodeId broker, const char* usualCause) {
            const char* ownCause = record->replicas ? "of a reassignment" : usualCause;
            changes.push_back({kind,
                               cause.empty() ? ownCause : cause,
                               {before.topic(record->topicId)->name, record->partitionId},
                               broker,
                               old->leader});
        };
        const char* const yielded = "a restarted leader may have lacked records";
        const bool newLeader = record->leader != kNoLeaderChange && record->leader != old->leader;
        if (newLeader)
            note(record->leader == kNoLeader                  ? ChangeKind::NoLeader
                 : record->leaderRecoveryState == kRecovering ? ChangeKind::UncleanLeader
                                                              : ChangeKind::NewLeader,
                 record->leader, yielded);
        if (!record->isr)
            continue;
        for (const NodeId broker : old->isr)
            if (std::ranges::count(*record->isr, broker) == 0)
                note(ChangeKind::LeftIsr, broker, newLeader ? yielded : "it fell behind");
        for (const NodeId broker : *record->isr)
            if (!old->inIsr(broker))
                note(ChangeKind::JoinedIsr, broker, newLeader ? yielded : "it caught up");
    }
    return changes;
}

void PartitionTimeline::add(const std::vector<Change>& committed) {
    for (const auto& change : committed) {
        const auto sum = std::ranges::find_if(m_sums, [&change](const Sum& each) {
            return each.first.kind == change.kind && each.first.cause == change.cause &&
                   (!concernsIsr(change.kind) || each.first.broker == change.broker) &&
                   !each.partitions.contains(change.partition);
        });
        if (sum == m_sums.end())
            m_sums.push_back({change, {change.partition}, m_scheduler.wallNow()});
        else
            sum->partitions.insert(change.partition);
    }
    if (m_timer == 0 && !m_sums.empty())
        m_timer = m_scheduler.after(kSummingTime, [this] { flush(); });
}

void PartitionTimeline::flush() {
    m_timer = 0;
    for (const auto& [first, changed, atMs] : std::exchange(m_sums, {})) {
        const std::int64_t partitions = std::ssize(changed);
        timeline::Entry entry{concernsIsr(first.kind) ? "isr" : "election",
                              fmt::format("{} because {}", describeChanges(first, partitions), first.cause),
                              {{"atMs", atMs}, {"partitions", partitions}}};
        if (concernsIsr(first.kind))
            entry.details.emplace_back("broker", first.broker);
        timeline::add(entry);
    }
}

} // namespace broker::metadata
