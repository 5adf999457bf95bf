#pragma once
// Carries out a plan on the calling worker, in portions: it reads, sends, waits until all has arrived, and notes how
// far it is (run_ledger.h). With transactions, the position is committed in the target together with the messages, so
// each arrives once whatever dies. Without them, it is noted after the messages have arrived, so none is missing, and
// those of one portion may come twice.

#include "models/client/approved_plan.h"
#include "models/client/portion_producer.h"
#include "models/operations/context.h"
#include "models/replay/facts.h"
#include "models/replay/replay_control.h"

namespace models::replay {

struct Report {
    QString replayId;
    bool finished = false; ///< If it is false, the replay was stopped or held back, and can be continued.
    Tally tally;           ///< of all runs
    qint64 sentNow = 0;    ///< of this run
    qint64 elapsedMs = 0;
    bool transactional = false;
    /// Whether the target was compared with what it had acknowledged. If not, nobody may say that nothing is missing.
    bool isConfirmed = false;
    bool mayRepeatOthers = false; ///< Somebody else may have sent the same dead letters, unknown to this run.
    QStringList notes;     ///< translated: what was out of the ordinary
    QStringList leftOut;   ///< Sentences about messages that it was asked for and has not sent, except by a stop.
    QMap<QString, QList<Range>> ranges; ///< By source topic: all that it was to send.
    /// Where the messages are. It is empty unless that is known of all: a long or resumed replay does not know it.
    client::Arrivals arrivals;
    QString result; ///< Only of a one-time source: the outcome for people and for the audit log.
};

/// Whether a run may get past this failure without anybody changing anything.
bool mayPassByItself(const Error& error);

/// Creates the topics and schemas that the target lacks, and sends one topic after the other. It blocks until it is
/// done, stopped or has failed. Busy: another process runs the same replay. The same order continues after a failure.
Result<Report> run(const client::ApprovedPlan& approved, operations::Context& context, QList<Prepared> parts,
                   ReplayStore& store, ReplayControl& control);
/// Sends one topic. `others` has the total of all topics and the progress of those before this one.
Result<Report> runTopic(const client::ApprovedPlan& plan, operations::Context& context, Prepared prepared,
                        ReplayStore& store, ReplayControl& control, const Progress& others);

/// What a replay needs for as long as it lives, shared by its plan, its worker and whoever watches it. `parts` and
/// `report` are written by the worker before its answer is delivered, and read after it.
struct ReplayContext {
    /// With a one-time source, the database may be null.
    explicit ReplayContext(std::shared_ptr<store::Database> database);
    ReplayStore store;
    ReplayControl control;
    std::shared_ptr<PlanMemory> memory;
    QList<Prepared> parts; ///< One for each topic. A plan that is refused because of its findings sets them too.
    std::optional<Report> report;
};

} // namespace models::replay
