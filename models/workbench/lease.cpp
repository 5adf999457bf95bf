#include "models/workbench/lease.h"

#include "embedded-broker/platform/files.h"

#include <QDateTime>
#include <QRandomGenerator>
#include <array>

namespace models::workbench {
namespace {

constexpr qint64 kSignEveryMs = 5000;
constexpr qint64 kHolderSilentMaxMs = 30'000;
/// All signs are equally long, so that each replaces the last one in a single write.
constexpr qsizetype kSignBytes = 48;

} // namespace

Lease::Lease(const QString& job)
    : m_lock(job)
    , m_signs(platform::openFile(m_lock.path() + ".alive", platform::Open::Create, platform::Links::DoNotFollow)) {
    m_sinceLook.start();
}

void Lease::setPriority(WatchLock::Priority priority) {
    if (std::exchange(m_priority, priority) != priority)
        m_nextSign.setRemainingTime(0);
    m_lock.setPriority(priority);
}

bool Lease::renew() {
    if (isLost() || !m_pause.hasExpired())
        return false;
    const bool isWanted = m_priority != WatchLock::Priority::None;
    if (m_isHeld && !m_lock.isHeld()) { // The silent process has the lock, and its priority does not count.
        if (!m_lock.take() && !isWanted)
            return false;
    } else if (m_lock.isOutranked() || !m_lock.take()) {
        if (m_isHeld || !isHolderSilent() || !isWanted)
            return false;
        m_isHeld = writeSign();
        return m_isHeld;
    }
    if (!std::exchange(m_isHeld, true) || m_nextSign.hasExpired())
        writeSign();
    return true;
}

bool Lease::isLost() const {
    return m_isHeld && !m_ownSign.isEmpty() && readSign() != m_ownSign;
}

std::shared_ptr<void> Lease::release() {
    if (isLost())
        m_pause.setRemainingTime(kSignEveryMs);
    m_isHeld = false;
    return m_lock.release();
}

WatchLock::Priority Lease::holdersPriority() const {
    const WatchLock::Priority highest = m_lock.othersPriority();
    const QByteArrayList fields = readSign().split(' ');
    if (fields.size() < 2)
        return highest;
    if (std::abs(QDateTime::currentMSecsSinceEpoch() - fields[0].toLongLong()) > kHolderSilentMaxMs)
        return WatchLock::Priority::None;
    return static_cast<WatchLock::Priority>(std::clamp(fields[1].toInt(), 0, std::to_underlying(highest)));
}

QByteArray Lease::readSign() const {
    QByteArray sign(kSignBytes, ' ');
    return m_signs && platform::readAt(m_signs.get(), 0, sign.data(), kSignBytes) == kSignBytes ? sign : QByteArray();
}

bool Lease::writeSign() {
    const QByteArray sign = QByteArrayList{QByteArray::number(QDateTime::currentMSecsSinceEpoch()),
                                           QByteArray::number(std::to_underlying(m_priority)),
                                           QByteArray::number(QRandomGenerator::global()->generate64())}
                                .join(' ')
                                .leftJustified(kSignBytes);
    const std::array pieces{std::as_bytes(std::span<const char>(sign.constData(), kSignBytes))};
    const bool isWritten = m_signs && platform::writeAt(m_signs.get(), 0, pieces) == kSignBytes;
    m_ownSign = isWritten ? sign : QByteArray();
    m_nextSign.setRemainingTime(kSignEveryMs);
    return isWritten;
}

/// A time in which this process did not look does not count, because the whole computer may have been asleep.
bool Lease::isHolderSilent() {
    constexpr qint64 kLookEveryMaxMs = 2000;
    const QByteArray sign = readSign();
    const qint64 stepMs = std::min(m_sinceLook.restart(), kLookEveryMaxMs);
    m_silentMs = std::exchange(m_seenSign, sign) == sign ? m_silentMs + stepMs : 0;
    return m_silentMs >= kHolderSilentMaxMs;
}

} // namespace models::workbench
