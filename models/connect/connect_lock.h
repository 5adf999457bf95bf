#pragma once
// Lets the lock of another saved connection protect a Connect cluster that the open connection names, too.

#include "models/connect/connect_client.h"

namespace models::connect {

/// An optional back end. Each plan asks it first, and fails with its error.
struct ConnectGuard {
    struct Target {
        ConnectCluster cluster;
        QString route;
        QString workersKafkaId;     ///< Empty if the worker does not say.
        QString connectionsKafkaId; ///< Empty if Kafka does not answer.
    };
    std::function<Result<void>(const Target& target)> check;
};

} // namespace models::connect
