#pragma once
// The run's part of sending: the only way to a producer. Each message passes the checks that a plan can make only of a
// sample, and each tombstone is routed to its key. A message that would do a harm is refused, unless the user has
// allowed that harm. The calls block, and one worker makes them.
//
//     Sender sender(approved, context, {admission});
//     TRY(sender.open({.topic = topic, .transactionalId = {}}));
//     sender.begin();  sender.send(...) x N;  sender.commit(...);

#include "models/client/bulk_producer.h"
#include "models/client/producer.h"
#include "models/sending/admission.h"

#include <map>

namespace models::sending {

class BatchGate;
class PassedBatch;

/// Hears of a warning as soon as a message reveals it, and of each warning once. It may be null.
using Listener = std::function<void(const QString&)>;

class Sender final : public client::PortionProducer {
public:
    /// There is an admission for each topic, and at least one. `approved` and `context` must outlive it.
    Sender(const client::ApprovedPlan& approved, operations::Context& context,
           const QList<AdmissionPointer>& admissions, Listener listener = {});
    ~Sender() override;

    /// Replaces the producer. The sizes in `options` are taken from the topics.
    Result<void> open(client::BulkProducer::Options options);
    /// Replaces the producer by Samsa's own (wire/batch_producer.h). Returns false if only librdkafka will do.
    /// `group` is the one that commit() will name.
    bool openForBatches(const client::BulkProducer::Options& options, const QString& group);
    /// Says which batches of the first admission's source forward() takes. Unless `keepsPartitions`, both topics must
    /// have the same number of partitions. It is null if all messages have to go through send().
    Result<std::shared_ptr<const BatchGate>> batchGate(bool keepsPartitions);
    /// Sends the batch as it is, in order with the messages of send(). The producer must still be that of the gate.
    Result<void> forward(const PassedBatch& batch);

    /// Applies the rule for masked messages, because the next one is marked as masked.
    Result<void> admitMasked(const QStringList& fields = {});
    /// Whether the last error was Samsa's own refusal of a message, so that another attempt is of no use. Its reason is
    /// a clause about that message, such as "it has no key, …".
    [[nodiscard]] bool hasRefused() const { return m_hasRefused; }
    /// As BulkProducer::settle(), after open().
    std::optional<QList<client::BulkProducer::Loss>> settle(std::chrono::milliseconds timeout);

    /// What neither the plan nor the listener has heard. These sentences quote no message.
    [[nodiscard]] QStringList notes() const;
    /// The keys that these notes are about, one in each line.
    [[nodiscard]] QStringList keyNotes() const;

    [[nodiscard]] bool idempotent() const override { return m_producer->idempotent(); }
    Result<void> initTransactions(std::chrono::milliseconds timeout) override;
    [[nodiscard]] bool isLocked() const override { return m_producer->isLocked(); }
    Result<void> begin() override;
    Result<void> send(const client::Record& record, int partition, const std::function<bool()>& keepWaiting,
                      const QString& topic) override;
    /// It has one place for each call of send(). That of a tombstone in several partitions is the first.
    Result<QList<client::StoredAt>> flush(std::chrono::milliseconds timeout) override;
    /// Sends an entry of Samsa's own records as part of the portion, after flush(). It is no message to be checked.
    Result<void> sendEntry(const client::Record& entry, const QString& topic);
    Result<void> commit(const QString& group, const QList<client::CommittedOffset>& offsets,
                        std::chrono::milliseconds timeout) override;
    Result<void> abort(std::chrono::milliseconds timeout) override { return m_producer->abort(timeout); }
    [[nodiscard]] client::Arrivals arrivals() const override { return m_producer->arrivals(); }

private:
    struct Route;
    Route& routeTo(const QString& topic);
    [[nodiscard]] client::ClientConfig producerConfig() const;
    [[nodiscard]] client::BulkProducer::Options withSizes(client::BulkProducer::Options options) const;
    Result<void> checkAdmitted() const;
    Result<void> check(Route& route, const client::Record& record);
    Result<void> openFinder(Route& route);
    Result<void> checkFirstValue(Route& route, const client::Record& record);
    Result<void> checkKey(Route& route, const client::Record& record);
    Result<void> checkSubstitutes(Route& route, const client::Record& record);
    Result<void> admitMasked(Route& route, const QStringList& fields);
    /// The step that every message takes. `deliver` gets the message and its partition, once for each place.
    template <class Deliver>
    Result<void> pass(Route& route, const client::Record& record, int partition, const Deliver& deliver);
    /// It does nothing if the user has heard the text before.
    void warn(const QString& text);
    /// Refuses the next message for a harm that is not allowed. Any other finding becomes a warning.
    Result<void> report(const Finding& finding);
    std::unexpected<Error> refuse(ErrorCode code, const QString& why);

    const client::ApprovedPlan& m_approved;
    operations::Context& m_context;
    const Listener m_listener;
    std::map<QString, std::unique_ptr<Route>> m_routes; ///< By topic.
    Route* m_main = nullptr;                            ///< That of the first admission.
    std::unique_ptr<client::PortionProducer> m_producer;
    QStringList m_heard, m_notes;
    bool m_hasRefused = false;
    qsizetype m_delivered = 0; ///< The messages that the producer has got in this portion.
    QList<qsizetype> m_copies; ///< The indexes of those that repeat a tombstone for a further place.
};

} // namespace models::sending
