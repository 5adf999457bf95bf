#include "models/wire/batch_format.h"

#include "embedded-broker/protocol/crc32c.h"
#include "models/wire/packing.h"
#include "models/wire/question.h"
#include "models/wire/whole_batch.h"

#include <QtEndian>

namespace models::wire {

protocol::Codec codecNamed(const QString& name) {
    using enum protocol::Codec;
    for (const auto codec : {Gzip, Snappy, Lz4, Zstd})
        if (name.trimmed().toLower() == QString::fromUtf8(protocol::toString(codec)))
            return codec;
    return None;
}

bool compresses(const QString& codec) {
    return codecNamed(codec) != protocol::Codec::None;
}

qint64 packedBytesOf(const client::Record& record, const QString& codec) {
    protocol::RecordBatchBuilder builder({.codec = codecNamed(codec)});
    appendMessage(builder, record);
    return static_cast<qint64>(builder.build().size());
}

bool isWhole(const ScanBatch& batch) {
    const auto view = protocol::RecordBatchView::parse(broker::asBytes(batch.wire));
    constexpr int kAllowedAttributes = protocol::kCodecMask | protocol::kTransactionalBit;
    return view && batch.whole() && (view->attributes() & ~kAllowedAttributes) == 0 &&
           view->recordCount() - 1 == view->lastOffsetDelta();
}

QString codecNameOf(const ScanBatch& batch) {
    const auto view = protocol::RecordBatchView::parse(broker::asBytes(batch.wire));
    return QString::fromUtf8(protocol::toString(view.value().codec()));
}

WholeBatch wholeCopyOf(const ScanBatch& batch) {
    return {batch.partition, batch.baseOffset, batch.recordCount, broker::Slice::copy(batch.wire)};
}

broker::Payload signedBatch(const broker::Slice& batch, const BatchWriter::TransactionalProducer& producer,
                            std::int32_t sequence) {
    namespace layout = protocol::batch_layout;
    const auto view = protocol::RecordBatchView::parse(batch.bytes()).value();
    auto header = protocol::patchedHeader(view, 0, broker::kNoEpoch);
    qToBigEndian(static_cast<qint16>(view.attributes() | protocol::kTransactionalBit), &header[layout::kAttributes]);
    qToBigEndian(producer.id, &header[layout::kProducerId]);
    qToBigEndian(producer.epoch, &header[layout::kProducerEpoch]);
    qToBigEndian(sequence, &header[layout::kBaseSequence]);
    const auto ofHeader = protocol::crc32c(broker::Bytes(header).subspan(layout::kAttributes));
    qToBigEndian(protocol::crc32c(view.compressedRecords(), ofHeader), &header[layout::kCrc]);
    broker::Payload payload;
    payload.append(broker::Slice::copy(broker::Bytes(header)));
    payload.append(batch.sub(layout::kHeaderBytes, batch.size() - layout::kHeaderBytes));
    return payload;
}

} // namespace models::wire
