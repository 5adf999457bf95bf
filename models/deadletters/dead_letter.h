#pragma once
// Writes the headers of a dead letter, and says whether one can be sent back. Pure; any thread.

#include "models/client/failure_headers.h"

namespace models::deadletters {

using client::DeadLetter;
using client::deadLetterOf;
using client::isFailureHeader;
using client::nameOf;
using client::shortName;

/// The headers of a dead letter for `record`, which `group` has skipped in `topic`: its own, and those of the failure.
QList<client::Header> headersOfSkipped(const client::Record& record, const QString& topic, const QString& group);

/// Explains, in translated sentences, why `record` cannot stand in for the message that failed. Empty if it can.
/// By default a share group's dead letter has headers only, so sending it back would write a tombstone.
QString whyNotSendable(const client::Record& record);

} // namespace models::deadletters
