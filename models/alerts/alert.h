#pragma once
// When a rule fires and when it resolves. Pure.
//
//     Quiet --(violated)--> Over --(for as long as the rule says)--> Firing --(cleared for half as long)--> Quiet
//       ^---(not violated)---'                 Fired                                   Recovered
//
// An unknown value counts neither way: after a gap of half a minute the wait starts again, and an alert keeps firing
// until it is seen to end. A rule that follows a problem keeps no time itself, because the problem's record does.

#include "models/alerts/rule.h"

namespace models::alerts {

class Alert {
public:
    enum class State { Quiet, Over, Firing };
    enum class Effect { None, Fired, Recovered };
    static constexpr qint64 kGapMsMax = 30'000;

    explicit Alert(Rule rule = {})
        : m_rule(std::move(rule)) {}
    [[nodiscard]] const Rule& rule() const { return m_rule; }
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] bool isFiring() const { return m_state == State::Firing; }
    /// When it entered Over or Firing; 0 while Quiet.
    [[nodiscard]] qint64 sinceMs() const { return m_sinceMs; }
    /// It fired before a restart, or before its rule was edited.
    void resumeFiring(qint64 sinceMs);
    /// The next value, in the rule's unit; none = unknown. If the clock goes back, the wait starts again.
    Effect step(qint64 nowMs, std::optional<qint64> value);
    /// The same for a rule that follows a problem. It fires when `lastedMs` reaches the rule's time, and resolves at
    /// once with a value of 0.
    Effect follow(qint64 nowMs, std::optional<qint64> value, qint64 lastedMs);

private:
    Rule m_rule;
    State m_state = State::Quiet;
    qint64 m_sinceMs = 0;
    qint64 m_belowSinceMs = 0; ///< Firing: since when it has been cleared; 0 = it is not
    qint64 m_knownMs = 0;      ///< of the newest known value
};

} // namespace models::alerts
