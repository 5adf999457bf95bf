#pragma once
// Lets the runs that send letters of one dead-letter topic take turns. Fencing alone keeps them from committing a
// letter twice. But it aborts a transaction, which consumers read unless they ask for committed messages, so a run
// first waits for one that is at work. The calls block.

#include "models/replay/facts.h"
#include "models/replay/run/run_progress.h"

#include <QLockFile>

namespace models::replay {

class ResendTurn {
public:
    ResendTurn(const Prepared& prepared, const ReplayStore& store, ReplayControl& control, RunProgress& progress);

    /// Call it before the producer is opened. `mayBeOwn` says that an open transaction is probably this run's own.
    Result<void> await(bool mayBeOwn);
    /// Whether another run has fenced this one. If so, the next await() lets that run finish.
    bool noteFencing(const Error& error);

private:
    Result<void> awaitThisComputer();
    Result<void> awaitOtherComputers();
    /// It fails if the run is stopped.
    Result<void> pause();

    const Prepared& m_prepared;
    ReplayControl& m_control;
    RunProgress& m_progress;
    QLockFile m_lock;
    int m_fencings = 0;
    bool m_isFenced = false;
};

} // namespace models::replay
