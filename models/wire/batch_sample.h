#pragma once
// What a few batches of a partition say about its messages. OffsetClient::fetchSamples() reads them.

#include "models/client/kafka_types.h"

namespace models::wire {

struct SampleOptions {
    int bytesEach = 20'000; ///< A full batch of Java's producer has 16 KiB.
    int recordsKept = 0;    ///< How many of the last messages with a value the sample keeps.
    bool measuresCompression = false;
};

struct BatchSample {
    QList<client::Record> records = {};
    qint64 newestMs = client::kUnknown;
    qint64 storedBytes = 0; ///< The size of its whole batches. It is 0 if the first batch was too large for the fetch.
    /// Their size if a broker compressed each uncompressed batch with zstd. It needs `measuresCompression`.
    qint64 compressedBytes = 0;
};

} // namespace models::wire
