#include "embedded-broker/groups/group_kind.h"

#include <fmt/format.h>

namespace broker::groups {

bool GroupKind::isOfAnotherKind(const std::string& groupId) const {
    const GroupKind* kind = m_seams.store.kindOf(groupId);
    return kind ? kind != this : m_seams.findClassic(groupId) != nullptr;
}

std::unexpected<GroupRefusal> GroupKind::notFound(const std::string& groupId) const {
    return refusal(GroupError::GroupIdNotFound, isOfAnotherKind(groupId)
                                                    ? fmt::format("Group {:.1000} is not a {} group.", groupId, type())
                                                    : fmt::format("Group {:.1000} not found.", groupId));
}

std::unexpected<GroupRefusal> GroupKind::notFoundForMember(const std::string& groupId, std::int32_t epoch) const {
    if (m_seams.config.rewound && epoch > kJoinEpoch && !m_seams.store.kindOf(groupId))
        return refusal(GroupError::UnknownMemberId, "The cluster was rewound to a time before this group. Rejoin it.");
    return notFound(groupId);
}

void GroupKind::replaceEmptyClassic(const std::string& groupId) {
    if (!m_seams.findClassic(groupId))
        return;
    m_seams.store.stage(groupTombstone(groupId));
    m_seams.replaceClassic(ClassicGroup(groupId, m_seams.scheduler.wallNow()));
}

std::int64_t GroupKind::hashOfTopics(const std::set<std::string>& names) const {
    constexpr std::uint64_t kBasis = 0xcbf29ce484222325;
    constexpr std::uint64_t kPrime = 0x100000001b3;
    std::uint64_t hash = kBasis;
    for (const auto& name : names) {
        if (const auto topic = m_seams.cluster.topic(name)) {
            for (const std::uint8_t byte : topic->id.bytes)
                hash = (hash ^ byte) * kPrime;
            hash = (hash ^ static_cast<std::uint64_t>(topic->partitions)) * kPrime;
        }
    }
    return static_cast<std::int64_t>(hash ^ kBasis);
}

} // namespace broker::groups
