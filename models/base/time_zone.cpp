#include "models/base/time_zone.h"

#include <QTimeZone>
#include <atomic>
#include <mutex>
#include <utility>

namespace models::zone {
namespace {

struct Preferred {
    std::mutex mutex;
    QString id;
    std::atomic<int> generation{0};
};

Preferred& preferred() {
    static Preferred shared;
    return shared;
}

/// It is invalid for local time.
const QTimeZone& zoneOfThread() {
    thread_local QTimeZone zone;
    thread_local int known = 0;
    if (const int now = generation(); now != known) {
        known = now;
        const QString name = id();
        zone = name.isEmpty() ? QTimeZone() : QTimeZone(name.toUtf8());
    }
    return zone;
}

} // namespace

bool set(const QString& id) {
    if (!id.isEmpty() && id != u"UTC" && !QTimeZone::isTimeZoneIdAvailable(id.toUtf8()))
        return false;
    const std::lock_guard lock(preferred().mutex);
    if (preferred().id != id) {
        preferred().id = id;
        ++preferred().generation;
    }
    return true;
}

QString id() {
    const std::lock_guard lock(preferred().mutex);
    return preferred().id;
}

int generation() {
    return preferred().generation;
}

QDateTime at(qint64 wallMs) {
    const QTimeZone& zone = zoneOfThread();
    return zone.isValid() ? QDateTime::fromMSecsSinceEpoch(wallMs, zone) : QDateTime::fromMSecsSinceEpoch(wallMs);
}

QDateTime at(QDate date, QTime time) {
    const QTimeZone& zone = zoneOfThread();
    return zone.isValid() ? QDateTime(date, time, zone) : QDateTime(date, time);
}

QDate today() {
    // Lists ask for every cell, and each conversion to local time checks the system's time zone file.
    thread_local std::pair<qint64, int> asked{-1, -1};
    thread_local QDate date;
    const std::pair now(QDateTime::currentSecsSinceEpoch(), generation());
    if (std::exchange(asked, now) != now)
        date = at(now.first * 1000).date();
    return date;
}

} // namespace models::zone
