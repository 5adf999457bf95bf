#pragma once
// Sends messages in portions, each of which arrives as a whole or is known not to have. One worker thread at a time.
//
//     producer->begin();  producer->send(...) x N;  producer->commit({group, offsets});

#include "models/client/kafka_types.h"

#include <QMap>
#include <chrono>
#include <functional>

namespace models::client {

/// Where messages were stored in one partition. Those of other producers may lie between them.
struct Arrival {
    qint64 first = kUnknown;
    qint64 last = kUnknown;
    qint64 count = 0;

    void add(const Arrival& later) { *this = {count == 0 ? later.first : first, later.last, count + later.count}; }
    bool operator==(const Arrival&) const = default;
};
using Arrivals = QMap<TopicPartition, Arrival>;

/// Where one message was stored.
struct StoredAt {
    TopicPartition place;
    qint64 offset = kUnknown; ///< A retry of a batch that was stored may be answered without one.
};

class PortionProducer {
public:
    virtual ~PortionProducer() = default;

    /// If not, the client library's retries may repeat or reorder messages, and it does not report when they do.
    [[nodiscard]] virtual bool idempotent() const = 0;
    /// Ends what an earlier producer of the same transactional id left open, and fences it. Once, before begin().
    virtual Result<void> initTransactions(std::chrono::milliseconds timeout) = 0;
    /// Whether the cluster was locked again. The caller then ends its portion, and begin() refuses the next one.
    [[nodiscard]] virtual bool isLocked() const = 0;
    virtual Result<void> begin() = 0;
    /// `partition` -1: by key as Java's producer does. Waits while the queue is full; `keepWaiting` is asked meanwhile.
    /// `topic`: another one than the producer was opened for.
    virtual Result<void> send(const Record& record, int partition, const std::function<bool()>& keepWaiting,
                              const QString& topic) = 0;
    /// Waits until the brokers have stored what was sent since begin(), and says where, in the order of sending. The
    /// portion stays open for more messages. A BulkProducer needs Options::reportsPlaces for it.
    virtual Result<QList<StoredAt>> flush(std::chrono::milliseconds timeout) = 0;
    /// Waits until all of the portion has arrived. With transactions, the offsets are committed for `group` in the same
    /// transaction.
    virtual Result<void> commit(const QString& group, const QList<CommittedOffset>& offsets,
                                std::chrono::milliseconds timeout) = 0;
    /// Drops the portion; without transactions it may have arrived in part.
    virtual Result<void> abort(std::chrono::milliseconds timeout) = 0;
    /// Where the portion that was just committed is, as far as the brokers have said.
    [[nodiscard]] virtual Arrivals arrivals() const = 0;
};

} // namespace models::client
