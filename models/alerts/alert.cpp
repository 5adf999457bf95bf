#include "models/alerts/alert.h"

#include <utility>

namespace models::alerts {

void Alert::resumeFiring(qint64 sinceMs) {
    m_state = State::Firing;
    m_sinceMs = sinceMs;
    m_belowSinceMs = 0;
}

Alert::Effect Alert::step(qint64 nowMs, std::optional<qint64> value) {
    const bool clockWentBack = nowMs < m_knownMs;
    if (clockWentBack) {
        m_belowSinceMs = 0;
        if (m_state == State::Over)
            m_sinceMs = nowMs;
    }
    if (!value) {
        m_belowSinceMs = 0;
        if (m_state == State::Over && nowMs - m_knownMs > kGapMsMax) {
            m_state = State::Quiet;
            m_sinceMs = 0;
        }
        return Effect::None;
    }
    const bool afterGap = m_knownMs > 0 && nowMs - m_knownMs > kGapMsMax;
    m_knownMs = nowMs;
    const bool over = m_rule.isViolatedBy(*value);
    if (m_state == State::Firing) {
        if (!m_rule.isClearedBy(*value)) {
            m_belowSinceMs = 0;
            return Effect::None;
        }
        if (m_belowSinceMs == 0)
            m_belowSinceMs = nowMs;
        if (nowMs - m_belowSinceMs < m_rule.forMs / 2)
            return Effect::None;
        m_state = State::Quiet;
        m_sinceMs = m_belowSinceMs = 0;
        return Effect::Recovered;
    }
    if (!over) {
        m_state = State::Quiet;
        m_sinceMs = 0;
        return Effect::None;
    }
    if (m_state == State::Quiet || afterGap) {
        m_state = State::Over;
        m_sinceMs = nowMs;
    }
    if (nowMs - m_sinceMs < m_rule.forMs)
        return Effect::None;
    m_state = State::Firing;
    m_sinceMs = nowMs;
    m_belowSinceMs = 0;
    return Effect::Fired;
}

Alert::Effect Alert::follow(qint64 nowMs, std::optional<qint64> value, qint64 lastedMs) {
    if (!value)
        return Effect::None;
    if (!m_rule.isViolatedBy(*value)) {
        m_sinceMs = 0;
        return std::exchange(m_state, State::Quiet) == State::Firing ? Effect::Recovered : Effect::None;
    }
    const State next = isFiring() || lastedMs >= m_rule.forMs ? State::Firing : State::Over;
    if (std::exchange(m_state, next) == next)
        return Effect::None;
    m_sinceMs = nowMs;
    return isFiring() ? Effect::Fired : Effect::None;
}

} // namespace models::alerts
