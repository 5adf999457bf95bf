#pragma once
// Times in UTC. Newer Qt deprecates Qt::UTC as an argument, and Qt 6.4 lacks its replacement. Without toUTC(), Qt 6.4
// would write "+00:00" instead of "Z".

#include <QDateTime>
#include <QTimeZone>

namespace models {

inline QDateTime utcTime(qint64 ms) {
    return QDateTime::fromMSecsSinceEpoch(ms, QTimeZone::utc()).toUTC();
}

inline QDateTime utcTime(QDate day, QTime time) {
    return QDateTime(day, time, QTimeZone::utc()).toUTC();
}

} // namespace models
