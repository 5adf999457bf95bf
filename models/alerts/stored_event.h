#pragma once
// The parts of an event that have no column of their own. With them, another process can post the event, and the
// history can word it in another language.

#include "models/alerts/event.h"

namespace models::alerts {

QString storedDataOf(const Event& event);
/// An event of an earlier version has no data, and is returned as it is.
Event withStoredData(Event event, const QString& data);

} // namespace models::alerts
