#pragma once
// How messages are compressed in their batches. A codec is named as in compression.type, such as "zstd". Any other
// name means no compression.

#include "models/client/kafka_types.h"

namespace models::wire {

struct Packing {
    QString codec = {};
    double ratio = 1; ///< The compressed size, divided by the uncompressed size.
};

bool compresses(const QString& codec);

/// The size of a batch that holds only this message. Brokers compare it with max.message.bytes.
qint64 packedBytesOf(const client::Record& record, const QString& codec);

} // namespace models::wire
