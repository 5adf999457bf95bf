#pragma once
// Tells which dead letters are about the same message. They are if they name the same topic, partition, offset and
// timestamp, and have the same key and value. The position alone proves nothing, because a topic that was created again
// repeats its offsets.

#include "models/deadletters/dead_letter.h"

#include <QHash>

namespace models::deadletters {

/// A hash. It is empty if the dead letter does not name its original's position.
using OriginalId = std::optional<std::size_t>;

/// `letter` is the dead letter as it is stored, and `failure` is what its headers say.
inline OriginalId originalIdOf(const DeadLetter& failure, const client::Record& letter) {
    if (failure.partition < 0 || failure.offset < 0)
        return std::nullopt;
    return qHashMulti(0, failure.topic, failure.partition, failure.offset, failure.timestampMs, letter.key.has_value(),
                      letter.key.value_or(QByteArray()), letter.value.has_value(), letter.value.value_or(QByteArray()));
}

} // namespace models::deadletters
