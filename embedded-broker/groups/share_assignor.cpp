#include "embedded-broker/groups/share_assignor.h"

#include <algorithm>

namespace broker::groups {
namespace {

struct ShareCandidate {
    const PartitionSet* previous;
    PartitionSet* next;
};

void spreadPartitions(const PartitionSet& partitions, const std::vector<ShareCandidate>& members) {
    if (partitions.empty() || members.empty())
        return;
    const std::size_t sharers = (members.size() + partitions.size() - 1) / partitions.size();
    const std::size_t quota = sharers * partitions.size() / members.size();
    std::size_t aboveQuota = sharers * partitions.size() % members.size();

    std::map<TopicIdPartition, std::size_t> taken;
    std::vector<std::size_t> loads(members.size());
    const auto keepUpTo = [&](std::size_t i, std::size_t limit) {
        const PartitionSet& previous = *members[i].previous;
        for (auto each = previous.lower_bound(*partitions.begin());
             each != previous.end() && *each <= *partitions.rbegin() && loads[i] < limit; ++each) {
            if (partitions.contains(*each) && taken[*each] < sharers && members[i].next->insert(*each).second) {
                ++taken[*each];
                ++loads[i];
            }
        }
    };
    for (std::size_t i = 0; i < members.size(); ++i)
        keepUpTo(i, quota);
    for (std::size_t i = 0; i < members.size() && aboveQuota > 0; ++i) {
        keepUpTo(i, quota + 1);
        aboveQuota -= loads[i] > quota ? 1U : 0U;
    }

    // Ties go to the member that has the fewest partitions of all topics.
    using Rank = std::tuple<std::size_t, std::size_t, std::size_t>;
    const auto rankOf = [&](std::size_t i) { return Rank(loads[i], members[i].next->size(), i); };
    std::set<Rank> byLoad;
    for (std::size_t i = 0; i < members.size(); ++i)
        byLoad.insert(rankOf(i));
    for (const auto& partition : partitions) {
        for (std::size_t count = taken[partition]; count < sharers; ++count) {
            const auto lightest = std::ranges::find_if(
                byLoad, [&](const Rank& rank) { return !members[std::get<2>(rank)].next->contains(partition); });
            const std::size_t i = std::get<2>(*lightest); // There are at least as many members as sharers.
            byLoad.erase(lightest);
            members[i].next->insert(partition);
            ++loads[i];
            byLoad.insert(rankOf(i));
        }
    }
}

} // namespace

std::map<std::string, PartitionSet> assignShares(const std::map<std::string, ShareMember>& members,
                                                 const std::map<std::string, PartitionSet>& topics) {
    std::map<std::string, PartitionSet> targets;
    std::vector<ShareCandidate> all;
    all.reserve(members.size());
    std::map<std::string, std::vector<ShareCandidate>> subscribers;
    for (const auto& [id, member] : members) {
        all.push_back({&member.target, &targets[id]});
        for (const auto& topic : member.subscription.topics)
            if (topics.contains(topic))
                subscribers[topic].push_back(all.back());
    }
    if (std::ranges::all_of(subscribers, [&](const auto& each) { return each.second.size() == all.size(); })) {
        PartitionSet partitions;
        for (const auto& [topic, candidates] : subscribers)
            partitions.insert(topics.at(topic).begin(), topics.at(topic).end());
        spreadPartitions(partitions, all);
    } else {
        for (const auto& [topic, candidates] : subscribers)
            spreadPartitions(topics.at(topic), candidates);
    }
    return targets;
}

} // namespace broker::groups
