#include "models/client/partitioner.h"

#include <algorithm>
#include <librdkafka/rdkafka.h>

namespace models::client {
namespace {

/// This murmur2 has two mistakes: it multiplies JavaScript's numbers, which round the low bits away, and it mixes an
/// incomplete last word in twice.
quint32 legacyKafkaJsHash(const QByteArray& key) {
    const auto scrambled = [](quint32 number) {
        constexpr double kFactor = 0x5bd1e995;
        return static_cast<quint32>(static_cast<qint64>(static_cast<qint32>(number) * kFactor));
    };
    quint32 hash = 0x9747b28cU ^ static_cast<quint32>(key.size());
    quint32 word = 0;
    for (qsizetype at = 0; at < key.size(); at += 4) {
        word = 0;
        for (qsizetype i = at; i < std::min(at + 4, key.size()); ++i)
            word |= quint32{static_cast<quint8>(key.at(i))} << (8 * (i - at));
        const quint32 mixed = scrambled(word);
        hash = scrambled(hash) ^ scrambled(mixed ^ (mixed >> 24));
    }
    if (key.size() % 4 != 0)
        hash = scrambled(hash ^ word);
    hash = scrambled(hash ^ (hash >> 13));
    return hash ^ (hash >> 15);
}

} // namespace

int partitionOfKey(Partitioner partitioner, const QByteArray& key, int partitionCount) {
    if (partitioner == Partitioner::KafkaJs)
        return static_cast<int>(legacyKafkaJsHash(key) & 0x7fffffffU) % partitionCount;
    // Unlike their "_random" variants, these functions never look at the topic.
    const auto choose = partitioner == Partitioner::Murmur2 ? rd_kafka_msg_partitioner_murmur2
                        : partitioner == Partitioner::Crc32 ? rd_kafka_msg_partitioner_consistent
                                                            : rd_kafka_msg_partitioner_fnv1a;
    return choose(nullptr, key.constData(), static_cast<std::size_t>(key.size()), partitionCount, nullptr, nullptr);
}

std::optional<Partitioner> partitionerOf(const ClientConfig& config) {
    const QString chosen = config.properties.value(QStringLiteral("partitioner"), settingOf(Partitioner::Murmur2));
    for (const auto partitioner : kPartitioners)
        if (settingOf(partitioner).section(u'_', 0, 0) == chosen.trimmed().section(u'_', 0, 0))
            return partitioner;
    return std::nullopt;
}

QString settingOf(Partitioner partitioner) {
    switch (partitioner) {
    case Partitioner::Murmur2:
        return QStringLiteral("murmur2_random");
    case Partitioner::Crc32:
        return QStringLiteral("consistent_random");
    case Partitioner::Fnv1a:
        return QStringLiteral("fnv1a_random");
    case Partitioner::KafkaJs:
        return QStringLiteral("kafkajs");
    }
    return {};
}

QString nameOf(Partitioner partitioner) {
    switch (partitioner) {
    case Partitioner::Murmur2:
        return QStringLiteral("murmur2");
    case Partitioner::Crc32:
        return QStringLiteral("CRC32");
    case Partitioner::Fnv1a:
        return QStringLiteral("FNV-1a");
    case Partitioner::KafkaJs:
        return QStringLiteral("KafkaJS");
    }
    return {};
}

QString toId(Partitioner partitioner) {
    return nameOf(partitioner).toLower().remove(u'-');
}

std::optional<Partitioner> partitionerFromId(const QString& id) {
    for (const auto partitioner : kPartitioners)
        if (toId(partitioner) == id.trimmed().toLower().remove(u'-'))
            return partitioner;
    return std::nullopt;
}

ClientConfig withPartitioner(ClientConfig config, Partitioner partitioner) {
    config.properties.insert(QStringLiteral("partitioner"), settingOf(partitioner));
    return config;
}

} // namespace models::client
