#pragma once
// Where a run takes its messages from: a topic, a file, a draft, or lines as they come. Each message has a partition
// and an offset, which say how far the run is. A file is one partition, and the offset of a message is the number of
// its line. The last two cannot be read again (one_time_source.h). One worker uses it.

#include "models/client/record_reader.h"

namespace models::sending {
class BatchGate;
class PassedBatch;
} // namespace models::sending

namespace models::replay {

class Source {
public:
    using Start = client::RecordReader::Start;
    struct Batch : client::RecordReader::Batch {
        Batch() = default;
        Batch(client::RecordReader::Batch read) // NOLINT(google-explicit-constructor): it adds nothing to it
            : client::RecordReader::Batch(std::move(read)) {}
        [[nodiscard]] bool hasMessages() const { return !records.isEmpty() || whole; }

        std::shared_ptr<const sending::PassedBatch> whole; ///< A stored batch in place of `records`.
    };
    virtual ~Source() = default;
    /// Reads these partitions only, each from its offset.
    virtual Result<void> assign(const QList<Start>& starts) = 0;
    virtual Result<Batch> poll(int recordsMax, qint64 bytesMax, std::chrono::milliseconds timeout) = 0;
    /// The partition that a message of the last poll wishes to keep; -1 = none.
    [[nodiscard]] virtual int placeOf(const client::Record& record) const { return record.partition; }
};

} // namespace models::replay
