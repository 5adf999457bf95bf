#include "models/sending/message_summary.h"

#include "models/client/bulk_producer.h"
#include "models/messages/topic_decoding.h"

#include <algorithm>
#include <bit>

namespace models::sending {
namespace {

void noteSchemaUse(SchemaUse& use, const client::Record& record, bool ofKey) {
    const auto& bytes = ofKey ? record.key : record.value;
    if (!bytes)
        return;
    const messages::PartOf part(record, ofKey);
    const auto framing = serdes::framingOf(part.part());
    if (!framing.id) {
        use.withoutId += bytes->isEmpty() ? 0 : 1;
        return;
    }
    ++use.withId;
    const bool mayBeNumber = serdes::mayBeNumber(part.part(), framing);
    if (const auto known = use.examples.find(framing.id); known != use.examples.end())
        known->second.mayBeNumber = known->second.mayBeNumber && mayBeNumber;
    else if (use.examples.size() < SchemaUse::kIdsMax)
        use.examples.emplace(framing.id, SchemaUse::Example{record, mayBeNumber});
    else
        use.hasMoreIds = true;
}

void widenTimes(MessageSummary& summary, qint64 oldestMs, qint64 newestMs) {
    if (oldestMs >= 0 && (summary.oldestMs < 0 || oldestMs < summary.oldestMs))
        summary.oldestMs = oldestMs;
    summary.newestMs = std::max(summary.newestMs, newestMs);
}

/// Kafka writes a length with its sign, and with seven bits in each byte.
qint64 varintBytes(qint64 length) {
    return static_cast<qint64>(std::bit_width(static_cast<quint64>(length))) / 7 + 1;
}

qint64 bytesWithLength(qint64 length) {
    return varintBytes(length) + length;
}

} // namespace

bool SchemaUse::mostlyNamesSchemas() const {
    return withId > withoutId && !hasMoreIds &&
           std::ranges::any_of(examples, [](const auto& each) { return !each.second.mayBeNumber; });
}

void MessageSummary::add(const client::Record& record) {
    ++count;
    ++(record.key ? keyed : keyless);
    tombstones += record.value ? 0 : 1;
    bytes += record.sizeBytes();
    largestBytes = std::max(largestBytes, record.sizeBytes());
    largestBatchBytes = std::max(largestBatchBytes, batchBytesOf(record));
    widenTimes(*this, record.timestampMs, record.timestampMs);
    if (!unsendable)
        unsendable = client::BulkProducer::cannotSend(record);
    noteSchemaUse(keys, record, true);
    noteSchemaUse(values, record, false);
}

void MessageSummary::widen(const MessageSummary& all) {
    keyless = std::max(keyless, all.keyless);
    tombstones = std::max(tombstones, all.tombstones);
    largestBytes = std::max(largestBytes, all.largestBytes);
    largestBatchBytes = std::max(largestBatchBytes, all.largestBatchBytes);
    widenTimes(*this, all.oldestMs, all.newestMs);
    if (!unsendable)
        unsendable = all.unsendable;
}

qint64 batchBytesOf(const client::Record& record) {
    constexpr qint64 kBatchHeaderBytes = 61;
    constexpr qint64 kFixedRecordBytes = 3; // The attributes, and the deltas of the timestamp and the offset.
    qint64 bytes = kFixedRecordBytes + bytesWithLength(record.key ? record.key->size() : 0) +
                   bytesWithLength(record.value ? record.value->size() : 0) + varintBytes(record.headers.size());
    for (const auto& header : record.headers)
        bytes += bytesWithLength(header.name.size()) + bytesWithLength(header.value ? header.value->size() : 0);
    return kBatchHeaderBytes + bytesWithLength(bytes);
}

} // namespace models::sending
