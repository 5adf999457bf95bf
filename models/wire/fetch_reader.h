#pragma once
// Reads messages a few at a time and from anywhere, for lists, samples and single messages. Whole topics: topic_scan.h.

#include "models/client/record_reader.h"
#include "models/wire/packing.h"

namespace models::wire {

/// Over the client runtime. librdkafka reads where only it can log in (security.h), and messages in the formats from
/// before Kafka 0.11. The arguments are those of RecordReader::open. A batch beyond unpack_limit.h fails its partition.
Result<std::unique_ptr<client::RecordReader>>
openReader(const client::ClientConfig& config, const QString& topic, bool committed = false, bool strict = false,
           client::RecordReader::Wait wait = client::RecordReader::Wait::Short);

/// How the batches that the reader has returned so far were compressed. Producers leave a batch uncompressed if it
/// would not shrink, so any codec wins over none. librdkafka does not tell, and the codec is then empty.
Packing packingSeenBy(const client::RecordReader& reader);

struct PartitionEnds {
    Result<QList<client::OffsetResult>> firsts, ends;
};
/// RecordReader::offsets for both ends of the partitions, in one round trip where the reader allows it.
PartitionEnds partitionEnds(client::RecordReader& reader, const QString& topic, const QList<int>& partitions,
                            bool committed);

/// RecordReader::extent for many partitions of a reader of committed messages, in one round trip instead of two each.
Result<QMap<int, std::pair<qint64, qint64>>> committedExtents(client::RecordReader& reader, const QString& topic,
                                                              const QList<int>& partitions,
                                                              std::chrono::milliseconds timeout);

} // namespace models::wire
