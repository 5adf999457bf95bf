#pragma once
// Inside models/client: hands small messages to librdkafka in groups by partition, which halves its processor time.
// Such messages cannot have headers, and their timestamp is the time of the handover. One thread uses it.

#include "models/client/kafka_types.h"
#include "models/client/partitioner.h"

#include <QDeadlineTimer>
#include <QRandomGenerator>
#include <bit>
#include <functional>
#include <librdkafka/rdkafka.h>
#include <map>

namespace models::client {

/// A message carries its number to its delivery report in place of a pointer.
inline void* tagOfNumber(qint64 number) {
    return std::bit_cast<void*>(static_cast<std::intptr_t>(number));
}
inline qint64 numberOfTag(void* tag) {
    return std::bit_cast<std::intptr_t>(tag);
}

class MessageGroups {
public:
    static constexpr qint64 kBytesMax = 1 << 20;

    explicit MessageGroups(Partitioner partitioner)
        : m_partitioner(partitioner) {
        m_bytes.reserve(kBytesMax);
    }

    /// Reads the topic's partitions again every few seconds, because it may get more.
    void refresh(rd_kafka_t* handle, rd_kafka_topic_t* topic) {
        const rd_kafka_metadata_t* metadata = nullptr;
        if (!m_fresh.hasExpired())
            return;
        m_fresh.setRemainingTime(std::chrono::seconds(10));
        if (rd_kafka_metadata(handle, 0, topic, &metadata, 1000) != RD_KAFKA_RESP_ERR_NO_ERROR)
            return;
        const auto partitions = metadata->topic_cnt == 1
                                    ? std::span(metadata->topics->partitions, metadata->topics->partition_cnt)
                                    : std::span<rd_kafka_metadata_partition_t>();
        const bool areLed = std::ranges::none_of(partitions, [](const auto& each) { return each.leader < 0; });
        m_partitions = areLed ? static_cast<int>(partitions.size()) : 0;
        rd_kafka_metadata_destroy(metadata);
    }

    /// Returns -1 if librdkafka must choose. It keeps messages without a key away from partitions without a leader.
    int partitionOf(const Record& record) {
        if (m_partitions == 0 || (record.key && record.key->isEmpty()))
            return -1;
        if (record.key)
            return partitionOfKey(m_partitioner, *record.key, m_partitions);
        // The partitions take turns by bytes, as with Java's producer.
        constexpr qint64 kTurnBytes = 16 << 10, kOverheadBytes = 8;
        if (m_turnBytes >= kTurnBytes) {
            m_turnBytes = 0;
            ++m_turn;
        }
        m_turnBytes += record.sizeBytes() + kOverheadBytes;
        return static_cast<int>(m_turn % m_partitions);
    }

    /// Returns false if the message does not fit before the next handover.
    bool add(const Record& record, int partition) {
        if (std::ssize(m_bytes) + record.sizeBytes() > kBytesMax)
            return false;
        const auto keep = [this](const std::optional<QByteArray>& bytes, void*& data, std::size_t& size) {
            if (!bytes)
                return;
            data = m_bytes.data() + m_bytes.size();
            size = static_cast<std::size_t>(bytes->size());
            m_bytes.append(bytes->constData(), size);
        };
        auto& message = m_groups[partition].emplace_back();
        message._private = tagOfNumber(record.offset);
        keep(record.key, message.key, message.key_len);
        keep(record.value, message.payload, message.len);
        return true;
    }

    /// Returns the first refusal. Nothing is handed over after that group, and `left` gets the numbers of the rest.
    /// While the queue is full, it calls `waitForRoom`, which returns false to give up.
    rd_kafka_resp_err_t handOver(rd_kafka_topic_t* topic, std::vector<qint64>& left,
                                 const std::function<bool()>& waitForRoom) {
        auto refusal = RD_KAFKA_RESP_ERR_NO_ERROR;
        for (auto& [partition, messages] : std::exchange(m_groups, {})) {
            if (refusal == RD_KAFKA_RESP_ERR_NO_ERROR) {
                refusal = produce(topic, partition, messages);
                while (refusal == RD_KAFKA_RESP_ERR__QUEUE_FULL && waitForRoom())
                    refusal = produce(topic, partition, messages);
            }
            for (const auto& message : messages)
                left.push_back(numberOfTag(message._private));
        }
        m_bytes.clear();
        return refusal;
    }

private:
    /// Removes the messages that librdkafka has taken. Once its queue is full it takes no later one, so the rest can
    /// follow in order.
    static rd_kafka_resp_err_t produce(rd_kafka_topic_t* topic, int partition,
                                       std::vector<rd_kafka_message_t>& messages) {
        rd_kafka_produce_batch(topic, partition, RD_KAFKA_MSG_F_COPY, messages.data(),
                               static_cast<int>(messages.size()));
        std::erase_if(messages, [](const auto& each) { return each.err == RD_KAFKA_RESP_ERR_NO_ERROR; });
        return messages.empty() ? RD_KAFKA_RESP_ERR_NO_ERROR : messages.front().err;
    }

    const Partitioner m_partitioner;
    int m_partitions = 0;
    QDeadlineTimer m_fresh;
    qint64 m_turn = QRandomGenerator::global()->generate(), m_turnBytes = 0;
    std::string m_bytes; ///< The messages point into it, so it never grows beyond what is reserved.
    std::map<int, std::vector<rd_kafka_message_t>> m_groups;
};

} // namespace models::client
