#pragma once
// A WatchLock whose holder must show signs of life. A process that is suspended or hangs keeps its locks, so after half
// a minute without a sign, another one does the job without the lock. The signs are written to a file beside the
// lock's, and the job belongs to whoever wrote the last one.

#include "models/workbench/watch_lock.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>

namespace models::workbench {

class Lease {
public:
    explicit Lease(const QString& job);

    void setPriority(WatchLock::Priority priority);
    /// Takes or keeps the lease, and must be called about every second. If it returns false, stop doing the job and
    /// call release().
    bool renew();
    [[nodiscard]] bool isHeld() const { return m_isHeld; }
    /// Whether another process took the job while this one held the lease and showed no sign of life.
    [[nodiscard]] bool isLost() const;
    /// The others get the lock only when the last copy of the result has been destroyed, on any thread.
    std::shared_ptr<void> release();

    /// The priority of the other process that does the job. It is None if that process shows no sign of life.
    [[nodiscard]] WatchLock::Priority holdersPriority() const;

private:
    [[nodiscard]] QByteArray readSign() const;
    bool writeSign();
    bool isHolderSilent();

    WatchLock m_lock;
    platform::Descriptor m_signs;
    WatchLock::Priority m_priority = WatchLock::Priority::None;
    bool m_isHeld = false;
    QByteArray m_ownSign; ///< It is empty if no sign could be written.
    QDeadlineTimer m_nextSign{0};
    QDeadlineTimer m_pause{0}; ///< After a loss, it lets the process that has the job take the lock.
    QByteArray m_seenSign;
    QElapsedTimer m_sinceLook;
    qint64 m_silentMs = 0;
};

} // namespace models::workbench
