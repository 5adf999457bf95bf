#pragma once
// The writing side of a run: the producer, its transactions, and the position that is committed with the messages.
// The calls block.

#include "models/replay/facts.h"
#include "models/replay/run/run_progress.h"
#include "models/sending/sender.h"

namespace models::replay {

class RunTarget {
public:
    RunTarget(const client::ApprovedPlan& plan, operations::Context& context, const Prepared& prepared,
              ReplayControl& control, RunProgress& progress);

    /// Opens or replaces the producer. With transactions, that fences the previous one and ends its transaction.
    /// `hasBegun` says that the run is stored as transactional, so it can no longer do without.
    Result<void> open(bool hasBegun);
    /// After open(), no transaction of this run is open, so what the target has committed is final.
    Result<std::optional<TargetPosition>> committedPosition();

    /// ChangedMeanwhile if the position in the target is behind `tally`. Otherwise it returns whether the two are known
    /// to agree. Another thread may call it.
    [[nodiscard]] Result<bool> holdsPosition(const Tally& tally) const;

    /// Begins a portion, unless one is open.
    Result<void> begin();
    /// Returns when the portion has arrived. With transactions, `position` is committed with it.
    Result<client::Arrivals> commit(const TargetPosition& position);
    /// Gives up the open portion. That of a one-time source stays, so that its ledger can tell what has arrived.
    void abort();
    /// Deletes the group that holds the position. Returns a sentence if that has failed.
    QString forgetPosition();

    /// Returns true if the target has refused an idempotent producer. Nothing of the portion has left then, and the
    /// next open() makes a plain one.
    bool giveUpIdempotence(const Error& error);
    /// Returns whether Samsa's own producer was in use. The next open() uses librdkafka.
    bool giveUpOwnProducer() { return std::exchange(m_usesOwnProducer, false); }
    /// Says which batches the sender takes whole. It is null if it takes none.
    Result<std::shared_ptr<const sending::BatchGate>> batchGate();

    /// Whether the run is so small that connecting and starting a transaction take most of its time.
    [[nodiscard]] bool isShort() const { return m_isShort; }
    /// Whether a portion was begun and has not arrived.
    [[nodiscard]] bool hasOpenPortion() const { return m_hasOpenPortion; }
    [[nodiscard]] sending::Sender& sender() { return m_sender; }

private:
    [[nodiscard]] QString transactionalId() const;
    [[nodiscard]] client::BulkProducer::Options producerOptions() const;
    Result<void> initTransactions(bool hasBegun);
    Result<void> awaitAcknowledgements();

    const client::ApprovedPlan& m_plan;
    const Prepared& m_prepared;
    const Order& m_order;
    ReplayControl& m_control;
    RunProgress& m_progress;
    sending::Sender m_sender;
    const bool m_isShort;
    bool m_usesOwnProducer; ///< It saves round trips in a short run, and forwards batches in a long one.
    bool m_isIdempotent = true;
    bool m_hasOpenPortion = false;
};

} // namespace models::replay
