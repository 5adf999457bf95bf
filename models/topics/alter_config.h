#pragma once

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::topics {

/// Sets or resets settings of a topic, a group, one broker or all brokers.
struct AlterConfig {
    client::ConfigResource resource;
    QList<client::ConfigChange> changes;
    QStringList secrets = {};  ///< The settings whose values are never shown or stored. The plan adds the broker's.
    bool lacksSecrets = false; ///< It was read from JSON, which omits secret values, so it cannot be planned.
    QStringList shortenedTopics = {}; ///< The plan names the topics that inherit a shorter retention from brokers.
    SAMSA_CHANGE(AlterConfig);
};

/// The same change as a call of kafka-configs.sh.
QString kafkaConfigsCommand(const AlterConfig& change, const operations::Context& context);

} // namespace models::topics
