#pragma once
// Inside models/sending: the checks that admit() makes of a summary of the messages. A broker refuses what breaks a
// limit, but accepts another schema or partition silently, so only a plan can report those.

#include "models/sending/finding.h"
#include "models/sending/transfer.h"

namespace models::sending {

/// What the topic will refuse or alter. It is pure.
QList<Finding> checkLimits(const Transfer& transfer, qint64 nowMs);
/// Compares the partitioner with the one that placed the topic's keys. It is pure.
QList<Finding> checkPartitioner(const Transfer& transfer);
/// Compares the messages' schemas with those that the topic's consumers expect. It asks the schema registries. Only
/// Transfer::schemaIds can make it return a blocker.
QList<Finding> checkSchemas(const Transfer& transfer);

/// The topic's retention would soon delete a new message with an earlier timestamp. It is 0 if retention spares them
/// all, or is unknown.
qint64 expiredBeforeMs(const TopicProfile& target, qint64 nowMs);
/// The harm of sending such messages.
Finding expiringMessages(const Transfer& transfer);

/// Whether a message exceeds max.message.bytes unless compression helps, so that only the messages themselves can tell.
bool needsCompressionToFit(const Transfer& transfer);
/// The blocker for a message that takes so many bytes in its batch.
Finding oversizedMessage(const Transfer& transfer, qint64 bytes);

} // namespace models::sending
