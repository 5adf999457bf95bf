#pragma once
// Inside models/past: lets the groups in one partition of __consumer_offsets share one walk over it. The first group
// fetches the batches, and the others get them from memory. One thread uses it.

#include "models/past/period.h"
#include "models/wire/group_records.h"
#include "models/wire/offsets_topic.h"

namespace models::past {

class SharedWalk final : public wire::OffsetsTopic {
public:
    /// It adds to `spent` only what it asks the cluster. `present` answers for the coordinators, and must be older than
    /// this object. Both must outlive it.
    SharedWalk(std::shared_ptr<wire::OffsetsTopic> cluster, const QHash<QString, wire::PresentGroup>& present,
               Cost& spent);

    /// Frees what was kept of the last partition. All calls until the next one must be about one partition.
    void beginPartition();
    /// The size of the batches in memory.
    [[nodiscard]] qint64 keptBytes() const;

    [[nodiscard]] qint64 nowMs() const override { return m_cluster->nowMs(); }
    Result<wire::OffsetsTopicLayout> layout() override;
    Result<wire::OffsetsTopicPositions> positions(int partition, const QList<qint64>& timesMs) override;
    Result<void> fetch(int partition, qint64 offset, qint64 bytesMax,
                       const std::function<void(std::string_view)>& take) override;
    Result<wire::PresentGroup> group(const QString& id) override;
    Result<QHash<QString, QString>> topicNames() override;
    void cancel() override { m_cluster->cancel(); }

private:
    /// The answer to one fetch, with at least one whole batch.
    struct Fetched {
        qint64 offset = 0;
        QByteArray bytes = {};
        QList<wire::BatchEnd> batches = {};

        /// What Kafka would return of these batches.
        [[nodiscard]] std::string_view from(qint64 first, qint64 bytesMax) const;
    };

    const std::shared_ptr<wire::OffsetsTopic> m_cluster;
    const QHash<QString, wire::PresentGroup>& m_present;
    Cost& m_spent;
    std::optional<Result<wire::OffsetsTopicLayout>> m_layout;
    std::optional<Result<QHash<QString, QString>>> m_topicNames;
    QHash<QList<qint64>, wire::OffsetsTopicPositions> m_positions;
    QList<Fetched> m_fetched;
    std::optional<Error> m_failure; ///< The partition's other groups get it without waiting for the leader again.
};

} // namespace models::past
