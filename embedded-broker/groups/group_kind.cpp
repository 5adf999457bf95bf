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

void GroupKind::replaceEmptyClassic(const std::string& groupId) {
    if (!m_seams.findClassic(groupId))
        return;
    m_seams.store.stage(groupTombstone(groupId));
    m_seams.replaceClassic(ClassicGroup(groupId, m_seams.scheduler.wallNow()));
}

} // namespace broker::groups
