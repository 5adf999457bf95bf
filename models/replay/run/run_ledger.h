#pragma once
// Keeps the account of a run: how far it is, and what is missing if it fails. The source decides which ledger it gets.
//
// - Of a topic or a file, the position is stored in samsa.db, and a later run continues there.
// - Of a one-time source (one_time_source.h), nothing is stored. The result names the messages that are missing.
//
// The calls block, and the run's worker makes them.

#include "models/replay/replay_run.h"
#include "models/replay/run/run_target.h"

namespace models::replay {

class RunLedger {
public:
    /// The parts of the run. They outlive the ledger.
    struct Parts {
        Prepared& prepared;
        RunTarget& target;
        RunProgress& progress;
        ReplayControl& control;
        const TargetPosition& arrived; ///< What the target has acknowledged.
        const QMap<int, qint64>& next; ///< By partition, the first offset that was not handed to the producer.
    };
    virtual ~RunLedger() = default;

    /// Takes charge of the run, and returns what earlier runs have sent.
    virtual Result<Tally> open() { return Tally(); }
    /// The target is open, and messages are about to be sent.
    virtual Result<void> begin() { return {}; }
    /// Whether a failure from now on leaves an unfinished run.
    [[nodiscard]] virtual bool hasBegun() const = 0;
    /// The producer has got the message with this offset.
    virtual void noteSent(qint64 /*offset*/) {}
    /// Messages have arrived, but the target has no position for them. It fails if they are known to be gone.
    virtual Result<void> noteLostPosition() { return {}; }
    /// A portion is about to be committed. It fails if the target has lost what had arrived.
    virtual Result<void> checkTarget() { return {}; }
    /// A portion has arrived. Its first message was sent at `firstSentMs`.
    virtual Result<void> noteArrived(const client::Arrivals& arrivals, qint64 firstSentMs) = 0;
    /// A portion has failed without a trace in the topic, and the run sends it again.
    virtual void notePortionRepeated() {}
    /// A portion will not be retried. `mayHaveArrived` is false if it is certain that none of it has.
    [[nodiscard]] virtual Error explain(Error error, bool /*mayHaveArrived*/) const { return error; }
    /// The last call. It returns the outcome with what the ledger knows.
    virtual Result<Report> close(Result<Report> outcome) = 0;
};

std::unique_ptr<RunLedger> storedLedger(const RunLedger::Parts& parts, ReplayStore& store);
std::unique_ptr<RunLedger> oneTimeLedger(const RunLedger::Parts& parts, operations::Context& context);

} // namespace models::replay
