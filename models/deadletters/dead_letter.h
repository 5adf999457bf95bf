#pragma once
// Writes the headers of a dead letter. Pure; any thread.

#include "models/client/failure_headers.h"

namespace models::deadletters {

using client::DeadLetter;
using client::deadLetterOf;
using client::isFailureHeader;
using client::nameOf;
using client::shortName;

/// The headers of a dead letter for `record`, which `group` has skipped in `topic`: its own, and those of the failure.
QList<client::Header> headersOfSkipped(const client::Record& record, const QString& topic, const QString& group);

} // namespace models::deadletters
