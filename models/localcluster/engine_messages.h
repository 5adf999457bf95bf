#pragma once
// Translates the errors of the engine's front door, which words them in English.

#include <QString>

namespace models::localcluster {

/// Returns the message in the language of tr(). Names, the system's reasons, a quoted log and unknown messages stay as
/// they are. Reason::inEnglish() reverses it, for storing.
QString translatedMessage(const QString& english);

} // namespace models::localcluster
