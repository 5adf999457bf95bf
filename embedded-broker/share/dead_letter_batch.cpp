#include "embedded-broker/share/dead_letter_batch.h"

#include <array>

namespace broker::share {

DeadLetterBatch::DeadLetterBatch(std::string groupId, TopicPartition source, WallMs now, std::size_t maxBytes)
    : m_groupId(std::move(groupId))
    , m_source(std::move(source))
    , m_now(now)
    , m_maxBytes(maxBytes) {}

Offset DeadLetterBatch::add(const DeadLetterRange& range, Bytes originals) {
    constexpr std::size_t kUnpackedBytesMax = 16U << 20; // This runs on the loop.
    Offset next = range.first;
    bool full = false;
    const auto addWithoutOriginals = [&](Offset before) {
        while (!full && next < before) {
            full = !addOne(range, next, nullptr);
            next += full ? 0 : 1;
        }
    };
    protocol::BatchWalker walker(originals);
    for (auto batch = walker.next(); batch && !full && batch->baseOffset() <= range.last; batch = walker.next()) {
        if (batch->isControl() || batch->lastOffset() < next)
            continue;
        const auto copy = [&](const protocol::RecordView& record) {
            if (record.offset > range.last)
                return false;
            addWithoutOriginals(record.offset);
            if (!full && record.offset == next) {
                full = !addOne(range, next, &record);
                next += full ? 0 : 1;
            }
            return !full;
        };
        static_cast<void>(protocol::forEachRecord(*batch, copy, kUnpackedBytesMax));
    }
    addWithoutOriginals(range.last + 1);
    return next;
}

bool DeadLetterBatch::addOne(const DeadLetterRange& range, Offset offset, const protocol::RecordView* original) {
    const std::string partition = std::to_string(m_source.partition);
    const std::string position = std::to_string(offset);
    const std::string count = std::to_string(range.deliveryCount);
    // Applications match these two texts, so they are Kafka's.
    const std::string_view reason =
        range.rejected ? "Offset rejected by client." : "Offset delivery count exceeded the threshold.";
    const std::array<protocol::HeaderView, 6> headers{{{"__dlq.errors.topic", asBytes(m_source.topic)},
                                                       {"__dlq.errors.partition", asBytes(partition)},
                                                       {"__dlq.errors.offset", asBytes(position)},
                                                       {"__dlq.errors.group", asBytes(m_groupId)},
                                                       {"__dlq.errors.delivery.count", asBytes(count)},
                                                       {"__dlq.errors.message", asBytes(reason)}}};
    constexpr std::size_t kLengthFieldsMax = 48;
    std::size_t size = kLengthFieldsMax;
    for (const auto& header : headers)
        size += header.key.size() + header.value.value_or(Bytes{}).size();
    std::optional<Bytes> key;
    std::optional<Bytes> value;
    if (original != nullptr) {
        const std::size_t content = original->key.value_or(Bytes{}).size() + original->value.value_or(Bytes{}).size();
        if (protocol::batch_layout::kHeaderBytes + size + content <= m_maxBytes) {
            key = original->key;
            value = original->value;
            size += content;
        }
    }
    if (!m_builder.empty() && m_builder.sizeInBytes() + size > m_maxBytes)
        return false;
    m_builder.append(m_now, key, value, headers);
    return true;
}

} // namespace broker::share
