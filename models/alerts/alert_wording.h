#pragma once
// The history is stored in the language of the run that made it, and shown in that of this run.

#include <QString>

namespace models::alerts {

/// Rewords Event::text. The reason why a check failed is returned as it was stored.
QString rewordedAlert(const QString& stored);

} // namespace models::alerts
