#pragma once
// Notices a dead letter that returns to its topic as an ordinary message. Pure.

#include "models/client/kafka_types.h"

namespace models::sending {

/// Returns a warning if the headers say that the message has failed in `topic`, and otherwise nothing.
QString deadLetterWarning(const QList<client::Header>& headers, const QString& topic);

} // namespace models::sending
