#pragma once
// Tells a ReplayControl how far the run of one topic is. The run's worker uses it.

#include "models/replay/replay_control.h"
#include "models/replay/run/replay_position.h"

namespace models::replay {

class RunProgress {
public:
    using Clock = std::chrono::steady_clock;
    /// `others` has the total of all topics, and the progress of those before this one.
    RunProgress(ReplayControl& control, const Order& order, Progress others);

    void setPhase(Progress::Phase phase);
    /// Says why nothing moves.
    void setWaiting(const QString& reason);
    void endWaiting() { m_progress.waitingFor.clear(); }
    void setNoTransactions(bool value) { m_progress.noTransactions = value; }
    void setArrived(const TargetPosition& arrived);
    /// Updates the speed. The next call of setArrived() reports it.
    void countPortion(qint64 messages);

    [[nodiscard]] qint64 sentToOtherTopics() const { return m_others.tally.sent; }
    [[nodiscard]] qint64 elapsedMs() const;

private:
    void tell();

    ReplayControl& m_control;
    const Order& m_order;
    const Progress m_others;
    Progress m_progress;
    const Clock::time_point m_started = Clock::now();
    Clock::time_point m_lastPortion = m_started;
};

} // namespace models::replay
