#pragma once
// The hash functions by which the common Kafka clients choose a key's partition.

#include "models/client/client_config.h"

#include <QByteArray>
#include <array>
#include <optional>

namespace models::client {

enum class Partitioner {
    Murmur2, ///< the default of Java's producer, and Samsa's
    Crc32,   ///< the default of librdkafka and the clients built on it
    Fnv1a,   ///< the default of Sarama
    KafkaJs, ///< KafkaJS's LegacyPartitioner, its default before version 2
};
inline constexpr std::array kPartitioners{Partitioner::Murmur2, Partitioner::Crc32, Partitioner::Fnv1a,
                                          Partitioner::KafkaJs};

/// `partitionCount` must be positive.
int partitionOfKey(Partitioner partitioner, const QByteArray& key, int partitionCount);

/// The one that Samsa's producers use with these settings. Returns nothing if the settings ask for random placement.
std::optional<Partitioner> partitionerOf(const ClientConfig& config);

/// The value of the client property `partitioner` that selects it, such as "consistent_random". Only Samsa knows
/// the value for KafkaJS.
QString settingOf(Partitioner partitioner);

/// The name of its hash function, such as "CRC32".
QString nameOf(Partitioner partitioner);

/// "murmur2", "crc32", "fnv1a" or "kafkajs", as in commands and in storage.
QString toId(Partitioner partitioner);
std::optional<Partitioner> partitionerFromId(const QString& id);

/// The same settings, with which a Producer or a BulkProducer places keys by `partitioner`.
ClientConfig withPartitioner(ClientConfig config, Partitioner partitioner);

} // namespace models::client
