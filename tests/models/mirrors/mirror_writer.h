#pragma once
// Writes to a cluster what MirrorMaker would write. Topics are created if they do not exist.

#include "models/client/client_config.h"

struct rd_kafka_s;

namespace tests {

class MirrorWriter {
public:
    explicit MirrorWriter(const models::client::ClientConfig& config);
    ~MirrorWriter();
    MirrorWriter(const MirrorWriter&) = delete;
    MirrorWriter& operator=(const MirrorWriter&) = delete;

    // Each call waits until its messages are stored. Times are counted from now, so the past is negative.
    void messages(const QString& topic, int partition, int count, qint64 fromNowMs = -3'600'000);
    void heartbeat(const QString& topic, const QString& source, const QString& target, qint64 fromNowMs = 0);
    void checkpoint(const QString& topic, const QString& group, const QString& copy, int partition, qint64 upstream,
                    qint64 downstream);
    void offsetSync(const QString& topic, const QString& original, int partition, qint64 upstream, qint64 downstream);
    void record(const QString& topic, const QByteArray& key, const QByteArray& value, qint64 fromNowMs = 0,
                int partition = 0, int count = 1);
    /// Unlike the others, it takes the timestamp itself.
    void recordAt(const QString& topic, const QByteArray& key, const QByteArray& value, qint64 timestampMs,
                  int partition = 0, int count = 1);

private:
    rd_kafka_s* m_producer;
};

} // namespace tests
