#pragma once
// Sends many messages in portions: in transactions where the cluster has them, else idempotently and flushed. Bounded
// memory.

#include "models/client/approved_plan.h"
#include "models/client/client_config.h"
#include "models/client/portion_producer.h"

#include <memory>

namespace models::client {

class BulkProducer final : public PortionProducer {
public:
    struct Options {
        QString topic;
        QString transactionalId;         ///< empty = without transactions
        qint64 messageBytesMax = 1 << 20; ///< of one message, as the topic's max.message.bytes
        bool idempotent = true;           ///< false where mayNotBeIdempotent() said so; a transaction always is
        qint64 batchBytesMax = 1'000'000; ///< A batch of several messages is no larger than this either.
        /// Batches wait until they are full or the commit sends them. It needs limits that are known to hold.
        bool fillsBatches = false;
        bool reportsArrivals = false; ///< It costs a report for each message.
        bool reportsPlaces = false;   ///< flush() will be called. It excludes settle() and `groupsMessages`.
        /// The caller does not mind if small messages get the current time.
        bool groupsMessages = false;
    };
    struct Loss {
        qint64 number = 0;      ///< The Record::offset that it was sent with.
        bool isCertain = false; ///< It was refused or never left. Otherwise it may have been stored.
    };
    static Result<std::unique_ptr<BulkProducer>> open(const ApprovedPlan& plan, const ClientConfig& config, const Options& options);
    ~BulkProducer() override; ///< what was not committed does not arrive (with transactions), or may have (without)
    BulkProducer(const BulkProducer&) = delete;
    BulkProducer& operator=(const BulkProducer&) = delete;

    [[nodiscard]] bool transactional() const;
    /// Ends a portion without transactions that has failed: it waits for the rest, gives that up after `timeout`, and
    /// returns the messages that were not acknowledged. It returns nothing if it cannot tell which those are.
    std::optional<QList<Loss>> settle(std::chrono::milliseconds timeout);
    /// Why this message cannot be sent as it is; none = it can.
    static std::optional<Error> cannotSend(const Record& record);

    [[nodiscard]] bool idempotent() const override;
    Result<void> initTransactions(std::chrono::milliseconds timeout) override;
    [[nodiscard]] bool isLocked() const override;
    Result<void> begin() override;
    Result<void> send(const Record& record, int partition, const std::function<bool()>& keepWaiting,
                      const QString& topic = {}) override;
    Result<QList<StoredAt>> flush(std::chrono::milliseconds timeout) override;
    Result<void> commit(const QString& group, const QList<CommittedOffset>& offsets,
                        std::chrono::milliseconds timeout) override;
    Result<void> abort(std::chrono::milliseconds timeout) override;
    [[nodiscard]] Arrivals arrivals() const override;

private:
    struct Private;
    explicit BulkProducer(std::unique_ptr<Private> d);
    std::unique_ptr<Private> d;
};

} // namespace models::client
