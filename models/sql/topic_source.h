#pragma once
// One topic as a query sees it: its committed messages up to the offsets at which it ended when it was opened.

#include "models/sql/row_stream.h"

#include <limits>

namespace models::sql {

/// Both ends are included.
struct Bounds {
    qint64 least = std::numeric_limits<qint64>::min();
    qint64 most = std::numeric_limits<qint64>::max();
    [[nodiscard]] bool covers(const Bounds& other) const { return least <= other.least && other.most <= most; }
    bool operator==(const Bounds&) const = default;
};

/// The messages that a read must deliver. It may deliver more.
struct Narrowing {
    std::array<Bounds, 3> bounds = {};        ///< Of kPartition, kOffset and kTimestamp.
    std::optional<QSet<int>> partitions = {}; ///< Those of `partition IN (…)`.
    [[nodiscard]] bool covers(const Narrowing& other) const;
    bool operator==(const Narrowing&) const = default;
};

/// What the newest and the oldest messages of a topic hold, after masking.
struct TopicSample {
    Field key{QStringLiteral("key")}, value{QStringLiteral("value")}, headers{QStringLiteral("headers")};
    qint64 messages = 0;
    qint64 unread = 0;    ///< Those whose value could not be decoded or is withheld.
    QString problem = {}; ///< The reason for the first of them.
};

class TopicSource {
public:
    static Result<std::unique_ptr<TopicSource>> open(Reads& reads, const QString& topic);
    TopicSource(Reads& reads, TopicFormat format)
        : m_reads(reads)
        , m_format(std::move(format)) {}

    [[nodiscard]] const QString& topic() const { return m_format.topic; }
    /// They include the fields that were masked so far in dead letters of other topics.
    [[nodiscard]] QList<masking::Rule> maskRules() const;
    /// The first call reads it.
    Result<const TopicSample*> sample();
    /// With `onlyLatest`, it delivers only the messages that latest() names.
    Result<std::unique_ptr<RowStream>> read(const RowShape& shape, const Narrowing& narrowing, bool onlyLatest);
    /// The newest message of each key, unless that is a tombstone. The first call reads all keys. Within a partition
    /// the offset says which is newer, and between partitions the timestamp.
    Result<const OffsetLists*> latest();

private:
    using Spans = QMap<int, wire::TopicScan::Span>;
    Result<void> addToSample(const QList<wire::ScanRange>& ranges, TopicSample& sample);

    Reads& m_reads;
    const TopicFormat m_format;
    Spans m_committed, m_written;
    std::optional<TopicSample> m_sample;
    std::optional<OffsetLists> m_latest;
};

} // namespace models::sql
