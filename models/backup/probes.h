#pragma once
// Short reads of many topics, with which a backup finds out what has happened to their logs. The calls block.

#include "models/backup/work.h"
#include "models/wire/topic_scan.h"

namespace models::backup {

/// Finds the offsets of a range that hold no message. The batches have to come in order.
class Holes {
public:
    explicit Holes(qint64 from = 0)
        : m_next(from) {}
    void take(const wire::ScanBatch& batch);
    /// The offsets [first, next) are accounted for, and those before them that no batch has covered are a hole.
    void pass(qint64 first, qint64 next);
    /// The offset after the last hole, or 0 if there is none.
    [[nodiscard]] qint64 end() const { return m_end; }

private:
    qint64 m_next;
    qint64 m_end = 0;
};

/// Reads small ranges of one topic. The calls of `take` and `skip` never overlap.
struct Probe {
    QList<wire::ScanRange> ranges = {};
    bool readCommitted = true;
    bool takesMarkers = false; ///< See ScanOptions.
    std::function<Result<void>(const wire::ScanBatch&)> take = {};
    /// It gets the offsets [first, next) of a marker or an aborted batch, unless librdkafka reads.
    std::function<void(int partition, qint64 first, qint64 next)> skip = {};

    /// Messages that have been deleted meanwhile are no failure.
    Result<void> run(wire::TopicScan& scan, const QString& topic) const;
};

/// Probes several topics at once, and keeps its connections for the next time.
class Probes {
public:
    Probes(client::ClientConfig config, Stopper& stopper)
        : m_config(std::move(config))
        , m_stopper(stopper) {}
    [[nodiscard]] Stopper& stopper() const { return m_stopper; }
    /// Calls `step` with each index below `count`, on several threads.
    Result<void> forEach(qsizetype count, const std::function<void(qsizetype, wire::TopicScan&)>& step);

private:
    client::ClientConfig m_config;
    Stopper& m_stopper;
    std::vector<std::unique_ptr<wire::TopicScan>> m_scans;
};

} // namespace models::backup
