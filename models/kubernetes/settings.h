#pragma once
// The settings with which a connection names its Strimzi cluster. They are independent of the route, because an
// external listener is reached without one.

#include "models/client/client_config.h"

#include <optional>

namespace models::kubernetes {

inline constexpr QLatin1String kContextSetting("kubernetes.context");
inline constexpr QLatin1String kNamespaceSetting("kubernetes.namespace");
inline constexpr QLatin1String kClusterSetting("kubernetes.cluster"); ///< The name of the Kafka resource.

inline constexpr QLatin1String kKafkaResource("kafkas.kafka.strimzi.io");
inline constexpr QLatin1String kKafkaTopicResource("kafkatopics.kafka.strimzi.io");
inline constexpr QLatin1String kKafkaUserResource("kafkausers.kafka.strimzi.io");
inline constexpr QLatin1String kKafkaConnectResource("kafkaconnects.kafka.strimzi.io");
inline constexpr QLatin1String kClusterLabel("strimzi.io/cluster");

struct StrimziCluster {
    QString context = {};
    QString nameSpace = {};
    QString name = {};
    bool operator==(const StrimziCluster&) const = default;
};

/// Returns nothing unless the settings name all three. A Kubernetes route supplies those that are missing. It runs no
/// program.
std::optional<StrimziCluster> strimziClusterOf(const client::ClientConfig& config);

} // namespace models::kubernetes
