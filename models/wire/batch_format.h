#pragma once
// Inside models/wire: builds record batches, and gives them to a producer. It implements packing.h and whole_batch.h.

#include "embedded-broker/protocol/record_batch.h"
#include "models/wire/batch_writer.h"

namespace models::wire {

broker::protocol::Codec codecNamed(const QString& name);

inline void appendMessage(broker::protocol::RecordBatchBuilder& builder, const client::Record& record) {
    const auto bytesOf = [](const std::optional<QByteArray>& bytes) {
        return bytes ? std::optional(std::as_bytes(std::span(bytes->constData(), bytes->size()))) : std::nullopt;
    };
    std::vector<broker::protocol::HeaderView> headers;
    headers.reserve(static_cast<std::size_t>(record.headers.size()));
    for (const auto& header : record.headers)
        headers.push_back({std::string_view(header.name.constData(), header.name.size()), bytesOf(header.value)});
    builder.append(record.timestampMs, bytesOf(record.key), bytesOf(record.value), headers);
}

/// The batch as part of the producer's transaction. It gets a new header, and shares the records of `batch`.
broker::Payload signedBatch(const broker::Slice& batch, const BatchWriter::TransactionalProducer& producer,
                            std::int32_t sequence);

} // namespace models::wire
