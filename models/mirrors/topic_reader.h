#pragma once
// The back end that reads MirrorMaker's topics and mirrored ones. Its calls block, and take turns.

#include "models/operations/context.h"

#include <string_view>

namespace models::wire {
class TopicScan;
struct RawRecord;
struct ScanRange;
} // namespace models::wire

namespace models::mirrors {

class TopicReader {
public:
    /// `value` is null for a tombstone. Calls never overlap, and those of a partition come in order.
    using Visit = std::function<void(std::string_view key, std::string_view value, qint64 timestampMs)>;
    using VisitRecord = std::function<void(int partition, const wire::RawRecord& record)>;
    static constexpr qint64 kAll = std::numeric_limits<qint64>::max();

    explicit TopicReader(std::unique_ptr<wire::TopicScan> scan);
    ~TopicReader();

    /// Visits the committed messages among the last `offsetsMax` offsets of each partition. Returns whether that was
    /// the whole topic. It fails if any of them cannot be read.
    Result<bool> readTail(const QString& topic, qint64 offsetsMax, const Visit& visit);
    /// For each partition in order, the offsets from its first message at or after the time, or else from its start.
    Result<QList<wire::ScanRange>> ranges(const QString& topic, std::optional<qint64> fromMs, bool readCommitted);
    Result<void> read(const QString& topic, QList<wire::ScanRange> ranges, bool readCommitted,
                      const VisitRecord& visit);
    void cancel();

private:
    std::mutex m_mutex; ///< Held for a whole read.
    const std::unique_ptr<wire::TopicScan> m_scan;
};

/// TopicReader::readTail() on the cluster of a context.
Result<bool> readTail(operations::Context& context, const QString& topic, qint64 offsetsMax,
                      const TopicReader::Visit& visit);

void provideBackends(operations::Backends& backends, const Result<client::ClientConfig>& config);

} // namespace models::mirrors
