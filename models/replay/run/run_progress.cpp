#include "models/replay/run/run_progress.h"

#include "models/replay/topic_source.h"

namespace models::replay {

RunProgress::RunProgress(ReplayControl& control, const Order& order, Progress others)
    : m_control(control)
    , m_order(order)
    , m_others(std::move(others)) {
    m_progress.replayId = order.id;
    m_progress.offsetsTotal = m_others.offsetsTotal;
}

void RunProgress::setPhase(Progress::Phase phase) {
    if (std::exchange(m_progress.phase, phase) != phase)
        tell();
}

void RunProgress::setWaiting(const QString& reason) {
    m_progress.phase = Progress::Phase::Waiting;
    m_progress.waitingFor = reason;
    tell();
}

void RunProgress::setArrived(const TargetPosition& arrived) {
    m_progress.tally = arrived.tally;
    m_progress.tally.sent += m_others.tally.sent;
    m_progress.tally.bytes += m_others.tally.bytes;
    m_progress.offsetsDone =
        m_others.offsetsDone + m_order.offsetCount() - offsetCountOf(leftOf(m_order.ranges, arrived.positions));
    // The ranges grow when a transaction that held them back has ended.
    m_progress.offsetsTotal = std::max(m_progress.offsetsTotal, m_others.offsetsDone + m_order.offsetCount());
    tell();
}

void RunProgress::countPortion(qint64 messages) {
    const auto now = Clock::now();
    const double seconds = std::chrono::duration<double>(now - std::exchange(m_lastPortion, now)).count();
    if (seconds > 0)
        m_progress.perSecond = m_progress.perSecond * 0.5 + 0.5 * static_cast<double>(messages) / seconds;
}

qint64 RunProgress::elapsedMs() const {
    return std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - m_started).count();
}

void RunProgress::tell() {
    m_progress.elapsedMs = elapsedMs();
    m_control.tell(m_progress);
}

} // namespace models::replay
