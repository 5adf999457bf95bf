#pragma once
// A lock by which the processes of one profile agree which of them does a job. It is a file in the profile's folder
// `watching`, and everything that a process holds or asks for ends when the process does. No call waits.

#include "embedded-broker/platform/descriptor.h"

#include <QString>
#include <memory>

namespace models::workbench {

class WatchLock {
public:
    /// How much a process wants the job. The holder gives the lock up to a process with a higher priority.
    enum class Priority { None, Low, Normal, High };

    explicit WatchLock(const QString& job);

    [[nodiscard]] const std::string& path() const { return m_path; }
    void setPriority(Priority priority);
    /// The highest priority of the other processes.
    [[nodiscard]] Priority othersPriority() const;
    [[nodiscard]] bool isOutranked() const { return othersPriority() > m_priority; }

    /// Returns whether this object holds the lock now. Where the file cannot be locked at all, it counts as held,
    /// because a job that is done twice is better than one that is not done.
    bool take();
    [[nodiscard]] bool isHeld() const { return m_held != nullptr; }
    /// The others get the lock only when the last copy of the result has been destroyed, on any thread.
    std::shared_ptr<void> release() { return std::exchange(m_held, nullptr); }

private:
    std::string m_path;
    platform::Descriptor m_requests; ///< It claims the byte whose offset is the priority.
    Priority m_priority = Priority::None;
    std::shared_ptr<platform::Descriptor> m_held;
};

/// The job of a Samsa whose window is closed and which keeps watching.
inline const QString kBackgroundJob = QStringLiteral("background");

} // namespace models::workbench
