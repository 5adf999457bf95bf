#include "models/sending/batch_gate.h"

#include "models/serdes/decode.h"

namespace models::sending {
namespace {

/// A request holds only one batch of a partition, so smaller batches arrive sooner if they are packed together.
constexpr qint64 kForwardedBytesMin = 128 << 10;

/// The size of the record's key, value and headers. It is empty if the headers are damaged.
std::optional<qint64> contentBytesOf(const wire::RawRecord& record) {
    qint64 bytes = std::ssize(record.key) + std::ssize(record.value);
    wire::HeaderCursor headers(record);
    int count = 0;
    for (std::string_view name, value; headers.next(name, value); ++count)
        bytes += std::ssize(name) + std::ssize(value);
    return count == record.headerCount ? std::optional(bytes) : std::nullopt;
}

} // namespace

bool BatchGate::fits(const wire::ScanBatch& batch) const {
    // A batch that fits only because it is compressed may hold a message that cannot be sent in any other way.
    if (std::ssize(batch.records) < std::min(kForwardedBytesMin, m_rules.bytesMax) || !wire::isWhole(batch) ||
        batch.partition >= m_rules.partitionCount || std::ssize(batch.wire) > m_rules.bytesMax)
        return false;
    const QString codec = wire::codecNameOf(batch);
    if (!m_rules.codec.isEmpty() && codec != m_rules.codec)
        return false;
    // A broker that changes the codec applies its limit again, and compression can make a batch a little larger.
    const bool isRepacked = !m_rules.topicCodec.isEmpty() && codec != m_rules.topicCodec;
    return !isRepacked || std::ssize(batch.records) <= m_rules.bytesMax / 10 * 9;
}

bool BatchGate::admits(const wire::RawRecord& record, int partition) const {
    if (record.timestampMs >= 0 && record.timestampMs < m_rules.expiredBeforeMs)
        return false;
    if (!record.hasKey())
        return !m_rules.needsKeys;
    if (!record.hasValue() && m_rules.routesTombstones)
        return false;
    return !m_rules.partitioner || client::partitionOfKey(*m_rules.partitioner, serdes::asByteArray(record.key),
                                                          m_rules.partitionCount) == partition;
}

std::shared_ptr<const PassedBatch> BatchGate::pass(const wire::ScanBatch& batch) const {
    if (!fits(batch))
        return nullptr;
    PassedBatch passed;
    wire::RecordCursor cursor(batch);
    qint64 next = batch.baseOffset;
    for (wire::RawRecord record; cursor.next(record); ++next) {
        const auto bytes = contentBytesOf(record);
        if (!bytes || record.offset != next || !admits(record, batch.partition))
            return nullptr;
        passed.m_contentBytes += *bytes;
        if (m_rules.routesTombstones && record.hasKey())
            passed.m_keys.emplace_back(record.key.data(), std::ssize(record.key));
    }
    if (next != batch.lastOffset + 1)
        return nullptr;
    passed.m_batch = wire::wholeCopyOf(batch);
    return std::make_shared<const PassedBatch>(std::move(passed));
}

} // namespace models::sending
