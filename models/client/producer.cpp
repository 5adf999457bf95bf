#include "models/client/producer.h"

#include "models/client/native.h"

namespace models::client {

bool allowsIdempotence(const ClientConfig& config) {
    return native::producerSettings(config, true).value(QStringLiteral("enable.idempotence")) == u"true";
}

bool mayNotBeIdempotent(const Error& error) {
    return error.kafkaCode == RD_KAFKA_RESP_ERR_CLUSTER_AUTHORIZATION_FAILED ||
           error.kafkaCode == RD_KAFKA_RESP_ERR_UNSUPPORTED_VERSION ||
           error.kafkaCode == RD_KAFKA_RESP_ERR__UNSUPPORTED_FEATURE;
}

} // namespace models::client
