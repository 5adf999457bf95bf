#pragma once
// The time zone in which times are shown and typed. Only the window changes it; commands use local time. Any thread.
// format.h and moment.h follow it, so use these functions only where you need a QDateTime or a QDate.

#include <QDateTime>

namespace models::zone {

/// `id` is empty for local time, "UTC", or a name such as "Europe/Berlin". An unknown name returns false and changes
/// nothing.
bool set(const QString& id);
QString id();
/// It grows with each change of the zone, for callers that cache formatted times.
int generation();

/// Use this instead of QDateTime::fromMSecsSinceEpoch for anything that the user reads.
QDateTime at(qint64 wallMs);
/// The moment at which the zone's clocks show this date and time.
QDateTime at(QDate date, QTime time);
QDate today();

} // namespace models::zone
