#include "models/workbench/watch_lock.h"

#include "embedded-broker/platform/files.h"
#include "models/store/state_paths.h"

#include <QCryptographicHash>
#include <cerrno>

namespace models::workbench {
namespace {

/// A job's name may hold any character, and may be longer than a file's.
std::string lockPathOf(const QString& job) {
    constexpr qsizetype kNameLength = 16;
    const std::string folder = store::stateDirectory().toStdString() + "/watching";
    platform::makeDirectories(folder);
    const QByteArray digest = QCryptographicHash::hash(job.toUtf8(), QCryptographicHash::Sha256);
    return folder + '/' + digest.toHex().left(kNameLength).toStdString() + ".lock";
}

platform::Descriptor openLockFile(const std::string& path) {
    return platform::openFile(path, platform::Open::Create, platform::Links::DoNotFollow);
}

} // namespace

WatchLock::WatchLock(const QString& job)
    : m_path(lockPathOf(job))
    , m_requests(openLockFile(m_path)) {}

void WatchLock::setPriority(Priority priority) {
    const Priority before = std::exchange(m_priority, priority);
    if (!m_requests || before == priority)
        return;
    if (priority != Priority::None)
        platform::claimByte(m_requests.get(), std::to_underlying(priority), true);
    if (before != Priority::None)
        platform::claimByte(m_requests.get(), std::to_underlying(before), false);
}

WatchLock::Priority WatchLock::othersPriority() const {
    for (const Priority priority : {Priority::High, Priority::Normal, Priority::Low})
        if (m_requests && platform::isByteClaimed(m_requests.get(), std::to_underlying(priority)))
            return priority;
    return Priority::None;
}

bool WatchLock::take() {
    if (isHeld())
        return true;
    auto file = openLockFile(m_path);
    if (file && !platform::lock(file.get(), platform::Lock::Exclusive, false) && errno == EAGAIN)
        return false;
    m_held = std::make_shared<platform::Descriptor>(std::move(file));
    return true;
}

} // namespace models::workbench
