#pragma once
// Tells which dead letters are about the same message. They are if they name the same topic, partition, offset and
// timestamp, and have the same key. If they name no timestamp, they must also have the same value, because a topic that
// was created again repeats its offsets.

#include "models/deadletters/dead_letter.h"

#include <QHash>

namespace models::deadletters {

/// A hash that is the same on every computer. It is empty if the dead letter does not name its original's position.
using OriginalId = std::optional<quint64>;

/// `letter` is the dead letter as it is stored, and `failure` is what its headers say.
OriginalId originalIdOf(const DeadLetter& failure, const client::Record& letter);

/// What the record of resends knows a dead letter by.
struct LetterIdentity {
    int partition = 0;
    qint64 offset = 0;
    qint64 timestampMs = client::kUnknown;
    OriginalId original = {};
    client::TopicPartition from = {}; ///< Where it has failed.
    qint64 fromOffset = client::kUnknown;
};
LetterIdentity identityOf(const DeadLetter& failure, const client::Record& letter);

} // namespace models::deadletters
