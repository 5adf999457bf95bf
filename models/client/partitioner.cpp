#include "models/client/partitioner.h"

#include <librdkafka/rdkafka.h>

namespace models::client {

int partitionOfKey(Partitioner partitioner, const QByteArray& key, int partitionCount) {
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
