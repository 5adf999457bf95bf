#pragma once
// The timers of the members of one kind of group. Loop thread only.

#include "embedded-broker/base/scheduler.h"

#include <functional>
#include <map>
#include <string>
#include <unordered_map>

namespace broker::groups {

/// A member that misses one of these is removed.
enum class Deadline : std::uint8_t { Session, Revocation, Join, Sync };

class MemberDeadlines {
public:
    using Missed = std::function<void(const std::string& groupId, const std::string& memberId, Deadline deadline)>;
    MemberDeadlines(Scheduler& scheduler, Missed missed)
        : m_scheduler(scheduler)
        , m_missed(std::move(missed)) {}
    ~MemberDeadlines();
    MemberDeadlines(const MemberDeadlines&) = delete;
    MemberDeadlines& operator=(const MemberDeadlines&) = delete;

    void set(const std::string& groupId, const std::string& memberId, Deadline deadline, std::int32_t inMs);
    /// Leaves a running timer alone. Use it after a rollback, or repeated rollbacks would keep dead members.
    void ensure(const std::string& groupId, const std::string& memberId, Deadline deadline, std::int32_t inMs);
    void clear(const std::string& groupId, const std::string& memberId, Deadline deadline);
    void dropMember(const std::string& groupId, const std::string& memberId);
    void keepMembers(const std::string& groupId, const std::function<bool(const std::string& memberId)>& keep);
    void dropGroup(const std::string& groupId);

private:
    using Timers = std::map<Deadline, TimerId>;
    void cancel(const Timers& timers);

    Scheduler& m_scheduler;
    Missed m_missed;
    std::unordered_map<std::string, std::map<std::string, Timers>> m_timers; ///< by group and member
};

} // namespace broker::groups
