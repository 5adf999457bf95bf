#pragma once
// Reads the messages at scattered offsets of one topic. One worker uses it, and its calls block.

#include "models/client/record_reader.h"
#include "models/sending/offset_range.h"

namespace models::deadletters {

/// Any thread may call it.
using IsCancelled = std::function<bool()>;

class RangeReader {
public:
    using Visitor = std::function<Result<void>(const client::Record&)>;
    enum class Isolation { Committed, Uncommitted };

    /// NotFound if there is no such topic.
    static Result<RangeReader> open(const client::ClientConfig& config, const QString& topic, Isolation isolation,
                                    IsCancelled isCancelled);

    /// Visits every message of the ranges, which may overlap and need no order. All partitions are read at once, and
    /// near ranges share a fetch. It succeeds only if it is certain that the other offsets hold no message.
    Result<void> read(QList<sending::Range> ranges, const Visitor& visit);
    /// Whether the offset lay between the partition's first offset and its end during the last read() of it.
    [[nodiscard]] bool isWithinLog(int partition, qint64 offset) const;
    [[nodiscard]] const client::RecordReader& reader() const { return *m_reader; }

private:
    class Pass;
    RangeReader() = default;
    Result<void> learnExtents(const QList<int>& partitions);

    QString m_topic;
    Isolation m_isolation = Isolation::Committed;
    IsCancelled m_isCancelled;
    std::unique_ptr<client::RecordReader> m_reader;
    int m_partitionCount = 0;
    QMap<int, std::pair<qint64, qint64>> m_extents;
};

} // namespace models::deadletters
