#pragma once
// The part of a connection's test that tries its Connect clusters, its ksqlDB server and its Prometheus.

#include "models/wire/connection_test.h"

namespace models::connections {

struct TestedService {
    QString id;    ///< "connect.NAME", "ksql" or "prometheus"
    QString title; ///< "Kafka Connect NAME", translated.
};

struct ServiceReport {
    TestedService service;
    wire::StepState state = wire::StepState::Waiting;
    QString seen = {};
    QString next = {};           ///< What to do about a failure.
    QString kafkaClusterId = {}; ///< Empty if the service does not say which Kafka cluster it uses.
};

QList<TestedService> testedServicesOf(const client::ClientConfig& config);
/// Blocks, for about ten seconds at most.
ServiceReport testService(const client::ClientConfig& config, const TestedService& service);
/// Turns a success into a warning if the service uses another Kafka cluster. `clusterId` may be empty.
ServiceReport comparedWithKafka(ServiceReport report, const QString& clusterId);

} // namespace models::connections
