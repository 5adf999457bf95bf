#pragma once
// Events are stored in the language of the run that saw them, and shown in that of this run.

#include <QString>

namespace models::series {

/// Rewords an event's title or detail. The reasons of errors are returned as they were stored.
QString rewordedEvent(const QString& stored);

} // namespace models::series
