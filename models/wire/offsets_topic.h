#pragma once
// The requests with which a group's past is read from __consumer_offsets. Each call costs as few round trips as it can,
// and blocks. One thread calls, and cancel() may come from any. Tests answer the calls from a model.

#include "models/client/client_config.h"
#include "models/client/kafka_types.h"

#include <functional>
#include <memory>
#include <string_view>

namespace models::wire {

struct OffsetsTopicLayout {
    QString clusterId = {};
    QString topicId = {};
    QList<int> leaders = {}; ///< By partition.
};

struct OffsetsTopicPositions {
    qint64 begin = 0;
    qint64 end = 0;
    QList<qint64> offsets = {}; ///< The first offset after each time, or `end`.
};

/// What the coordinator says of a group.
struct PresentGroup {
    client::GroupDescription description = {};
    QList<client::CommittedOffset> offsets = {};
    bool hasProtocol = true; ///< False if its clients only store offsets, without joining.
};

class OffsetsTopic {
public:
    /// It does not connect.
    static std::shared_ptr<OffsetsTopic> open(const client::ClientConfig& config);
    virtual ~OffsetsTopic() = default;

    [[nodiscard]] virtual qint64 nowMs() const = 0;
    /// Fails with NotFound if the cluster does not list the topic.
    virtual Result<OffsetsTopicLayout> layout() = 0;
    virtual Result<OffsetsTopicPositions> positions(int partition, const QList<qint64>& timesMs) = 0;
    /// Gives `take` the batches of one fetch, including those of open and aborted transactions.
    virtual Result<void> fetch(int partition, qint64 offset, qint64 bytesMax,
                               const std::function<void(std::string_view)>& take) = 0;
    virtual Result<PresentGroup> group(const QString& id) = 0;
    /// By topic ID.
    virtual Result<QHash<QString, QString>> topicNames() = 0;
    /// Ends what waits now, and lets every later call fail.
    virtual void cancel() = 0;
};

} // namespace models::wire
