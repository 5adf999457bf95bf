#include "models/client/producer.h"

#include "models/client/bulk_producer.h"
#include "models/client/native.h"

#include <QDateTime>

namespace models::client {

bool allowsIdempotence(const ClientConfig& config) {
    return native::producerSettings(config, true).value(QStringLiteral("enable.idempotence")) == u"true";
}

bool mayNotBeIdempotent(const Error& error) {
    return error.kafkaCode == RD_KAFKA_RESP_ERR_CLUSTER_AUTHORIZATION_FAILED ||
           error.kafkaCode == RD_KAFKA_RESP_ERR_UNSUPPORTED_VERSION ||
           error.kafkaCode == RD_KAFKA_RESP_ERR__UNSUPPORTED_FEATURE;
}

Result<Delivery> sendOne(const ApprovedPlan& plan, const ClientConfig& config, const QString& topic, Record record) {
    constexpr std::chrono::seconds kTimeout{30};
    if (record.timestampMs <= 0)
        record.timestampMs = QDateTime::currentMSecsSinceEpoch();
    const auto send = [&](bool idempotent) -> Result<Delivery> {
        // Whether the message is too large is for the broker to say.
        const auto producer = TRY(BulkProducer::open(plan, config,
                                                     {.topic = topic,
                                                      .transactionalId = {},
                                                      .messageBytesMax = INT32_MAX,
                                                      .idempotent = idempotent,
                                                      .reportsArrivals = true}));
        TRY(producer->send(record, record.partition, {}));
        TRY(producer->commit({}, {}, kTimeout));
        const Arrivals arrivals = producer->arrivals();
        return arrivals.isEmpty()
                   ? Delivery{record.partition, kUnknown, producer->idempotent()}
                   : Delivery{arrivals.firstKey().partition, arrivals.first().first, producer->idempotent()};
    };
    auto arrived = send(true);
    return !arrived && allowsIdempotence(config) && mayNotBeIdempotent(arrived.error()) ? send(false) : arrived;
}

} // namespace models::client
