#pragma once
// Reads a few committed messages of one partition, as they are stored. The calls block for some seconds at most.

#include "models/client/record_reader.h"

namespace models::messages {

class PartitionSample {
public:
    /// One call never returns much more than this.
    static constexpr qint64 kBytesMax = 16 << 20;

    /// Unless it reads only `committed` messages, it also returns those of aborted and open transactions.
    static Result<PartitionSample> open(const client::ClientConfig& config, const QString& topic, int partition,
                                        bool committed = true);

    [[nodiscard]] qint64 begin() const { return m_begin; }
    /// The end of the committed messages, which is before the first open transaction.
    [[nodiscard]] qint64 end() const { return m_end; }
    /// The first `count` messages at or after `offset`.
    Result<QList<client::Record>> from(qint64 offset, qsizetype count);
    /// The messages among the `count` offsets before `offset`. If they are large, it returns only the last of them.
    Result<QList<client::Record>> before(qint64 offset, qint64 count);

private:
    struct Portion {
        QList<client::Record> records;
        bool isTooLarge = false;
    };
    PartitionSample() = default;
    Result<Portion> read(qint64 first, qint64 until, qsizetype count);

    std::unique_ptr<client::RecordReader> m_reader;
    QString m_topic;
    int m_partition = 0;
    qint64 m_begin = 0;
    qint64 m_end = 0;
};

} // namespace models::messages
