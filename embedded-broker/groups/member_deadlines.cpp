#include "embedded-broker/groups/member_deadlines.h"

#include <algorithm>
#include <utility>

namespace broker::groups {

MemberDeadlines::~MemberDeadlines() {
    while (!m_timers.empty())
        dropGroup(m_timers.begin()->first);
}

void MemberDeadlines::set(const std::string& groupId, const std::string& memberId, Deadline deadline,
                          std::int32_t inMs) {
    // A removal that the log refuses restarts the timer, which must not make the loop spin.
    constexpr std::int32_t kShortestMs = 100;
    TimerId& timer = m_timers[groupId][memberId][deadline];
    m_scheduler.cancel(timer);
    timer = m_scheduler.after(milliseconds(std::max(inMs, kShortestMs)), [this, groupId, memberId, deadline] {
        m_timers[groupId][memberId][deadline] = 0;
        m_missed(groupId, memberId, deadline);
    });
}

void MemberDeadlines::ensure(const std::string& groupId, const std::string& memberId, Deadline deadline,
                             std::int32_t inMs) {
    if (m_timers[groupId][memberId][deadline] == 0)
        set(groupId, memberId, deadline, inMs);
}

void MemberDeadlines::clear(const std::string& groupId, const std::string& memberId, Deadline deadline) {
    m_scheduler.cancel(std::exchange(m_timers[groupId][memberId][deadline], 0));
}

void MemberDeadlines::dropMember(const std::string& groupId, const std::string& memberId) {
    if (const auto member = m_timers[groupId].extract(memberId))
        cancel(member.mapped());
}

void MemberDeadlines::keepMembers(const std::string& groupId,
                                  const std::function<bool(const std::string& memberId)>& keep) {
    std::erase_if(m_timers[groupId], [&](const auto& member) {
        if (keep(member.first))
            return false;
        cancel(member.second);
        return true;
    });
}

void MemberDeadlines::dropGroup(const std::string& groupId) {
    if (const auto group = m_timers.extract(groupId))
        for (const auto& [memberId, timers] : group.mapped())
            cancel(timers);
}

void MemberDeadlines::cancel(const Timers& timers) {
    for (const auto& [deadline, timer] : timers)
        m_scheduler.cancel(timer);
}

} // namespace broker::groups
