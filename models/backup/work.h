#pragma once
// What the long-running changes of this folder share: being stopped, telling their progress, and threads.

#include "embedded-broker/platform/descriptor.h"
#include "models/base/error.h"
#include "models/store/backup_notes.h"

#include <QElapsedTimer>
#include <atomic>
#include <condition_variable>
#include <functional>

namespace models::backup {

/// Thread-safe.
class Stopper {
public:
    void stop();
    /// Cancelled once it was stopped.
    [[nodiscard]] Result<void> check() const;
    /// Like check(), after this time or as soon as it is stopped.
    Result<void> wait(std::chrono::milliseconds time);
    /// `interrupt` is called by stop(), until it is replaced.
    void onStop(std::function<void()> interrupt);
    /// It is readable once it was stopped.
    [[nodiscard]] int descriptor() const { return m_flag.get(); }

private:
    std::atomic<bool> m_stopped = false;
    platform::Flag m_flag;
    std::mutex m_mutex; ///< Guards m_interrupt.
    std::condition_variable m_changed;
    std::function<void()> m_interrupt;
};

/// Keeps the profile's note about a place up to date, for the page, the alert and `backup status`. Thread-safe.
class Activity {
public:
    /// Without a cluster's key, it notes nothing.
    Activity(const QString& clusterKey, const QString& place, store::BackupNote::Activity activity);
    /// The work is counted in offsets.
    void expect(qint64 work) { m_total += work; }
    void advance(qint64 work);
    /// `edit` adds the outcome to the note.
    void finish(const std::function<void(store::BackupNote&)>& edit);

private:
    std::atomic<qint64> m_total = 0, m_done = 0;
    std::mutex m_mutex; ///< Guards the members below.
    store::BackupNote m_note;
    QElapsedTimer m_sinceWritten;
};

/// Calls `step` with each index below `count`, on at most `threads` threads, until one fails. Returns the first
/// failure.
Result<void> inParallel(qsizetype count, int threads,
                        const std::function<Result<void>(qsizetype index, int thread)>& step);

/// Keeps other processes of this profile from the work that has this key. Busy if one of them has it.
Result<platform::Descriptor> lockFor(const QString& name, const QString& key);

/// "It takes about 12 MB. Free space: 3 GB." Either number may be -1.
QString spaceSentence(qint64 bytes, qint64 freeBytes);
/// "1,204 messages"
QString messageCount(qint64 count);

} // namespace models::backup
