#pragma once
// librdkafka as a second client. It writes what a test starts from, and reads what Samsa has left in a topic.

#include "models/client/kafka_types.h"

#include <QMap>

namespace tests {

class Judge {
public:
    using Records = QList<models::client::Record>;
    enum class Ending { NoTransaction, Aborted };

    explicit Judge(const QString& servers)
        : m_servers(servers.toUtf8()) {}

    [[nodiscard]] bool createTopic(const QString& topic, int partitions,
                                   const QMap<QByteArray, QByteArray>& settings = {}) const;
    /// A record with a negative partition is placed by librdkafka's default partitioner, which is CRC32.
    [[nodiscard]] bool write(const QString& topic, const Records& records, Ending ending = Ending::NoTransaction) const;
    /// The committed messages of all partitions. It returns nothing if it could not read them all.
    [[nodiscard]] std::optional<Records> read(const QString& topic) const;

private:
    QByteArray m_servers;
};

} // namespace tests
