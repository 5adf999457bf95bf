#pragma once
// librdkafka as a second client. It writes what a test starts from, and reads what Samsa has left in a topic.

#include "models/client/kafka_types.h"

#include <QMap>
#include <memory>

struct rd_kafka_s;

namespace tests {

class Judge {
public:
    using Records = QList<models::client::Record>;
    enum class Ending { NoTransaction, Aborted, Open };

    explicit Judge(const QString& servers);

    [[nodiscard]] bool createTopic(const QString& topic, int partitions,
                                   const QMap<QByteArray, QByteArray>& settings = {}) const;
    /// A record with a negative partition is placed by librdkafka's default partitioner, which is CRC32.
    [[nodiscard]] bool write(const QString& topic, const Records& records, Ending ending = Ending::NoTransaction) const;
    /// Ends the transaction that write() has left open.
    [[nodiscard]] bool commit() const;
    /// The committed messages of all partitions. It returns nothing if it could not read them all.
    [[nodiscard]] std::optional<Records> read(const QString& topic) const;

private:
    // Opening and closing a client can take a second, so they are kept.
    std::shared_ptr<rd_kafka_s> m_producer, m_transactionalProducer, m_consumer;
};

} // namespace tests
