#pragma once
// A partition of __consumer_offsets in memory, with real batches, and a coordinator that says what a test tells it to.

#include "embedded-broker/protocol/record_batch.h"
#include "models/wire/offsets_topic.h"

#include <QMap>

namespace tests {

class OffsetsTopicModel final : public models::wire::OffsetsTopic {
public:
    struct Entry {
        broker::Slice key;
        std::optional<broker::Slice> value = {};
    };
    using Entries = QList<Entry>;
    using Members = QMap<QString, QList<int>>; ///< The partitions of the topic "orders", by member.

    static Entry commit(int partition, qint64 offset, int version = 4, const std::string& group = "billing");
    static Entry classic(int generation, const Members& members, int version = 3, const std::string& type = "consumer");
    static Entry member(const std::string& id);
    static Entry assignment(const std::string& id, int previousEpoch, const std::vector<int>& partitions);
    static Entries departure(const std::string& id);
    static Entry consumerGroupTombstone();
    static Entry tombstone(const Entry& entry) { return {entry.key}; }
    /// As the records of these functions describe it.
    static models::client::GroupMember described(const QString& id, const QList<int>& partitions);

    void write(qint64 timeMs, const Entries& entries, qint64 producerId = -1);
    void endTransaction(qint64 timeMs, qint64 producerId, bool commits);
    /// Writes about so many bytes of another group's commits.
    void writeNeighbour(qint64 timeMs, int bytes, const std::string& group = "neighbour");
    /// Keeps only the last record of each key among those written so far.
    void compact();
    /// Removes all batches after this time.
    void rewindTo(qint64 timeMs);
    void setPresent(const QMap<int, qint64>& offsets, const Members& members = {});

    [[nodiscard]] qint64 nowMs() const override { return clockMs; }
    models::Result<models::wire::OffsetsTopicLayout> layout() override;
    models::Result<models::wire::OffsetsTopicPositions> positions(int partition, const QList<qint64>& timesMs) override;
    models::Result<void> fetch(int partition, qint64 offset, qint64 bytesMax,
                               const std::function<void(std::string_view)>& take) override;
    models::Result<models::wire::PresentGroup> group(const QString& id) override;
    models::Result<QHash<QString, QString>> topicNames() override;
    void cancel() override {}

    qint64 clockMs = 1'000'000;
    qint64 logStart = 0;
    models::wire::OffsetsTopicLayout shown{QStringLiteral("cluster"), QStringLiteral("first"), {1}};
    models::wire::PresentGroup present;
    std::optional<models::Error> layoutError;
    std::optional<models::Error> fetchError;
    std::optional<models::Error> groupError;
    std::function<bool(qint64 bytesMax)> isThrottled; ///< Such a fetch returns nothing.
    int fetchesBeforeError = 0;
    int fetchCount = 0;
    broker::protocol::Codec codec = broker::protocol::Codec::None;
    std::function<void()> afterDescribing;

private:
    [[nodiscard]] qint64 end() const;
    QList<broker::Slice> m_batches;
};

} // namespace tests
