#pragma once
// Inside models/session: holds the wall clock against the steady one, to notice sleeps, steps of the clock and answers
// that are too late to be dated.

#include "models/timeline/timeline.h"

#include <optional>

namespace models::session {

class ClockWatch {
public:
    struct Stamp {
        qint64 wallMs = 0;
        qint64 steadyMs = 0;
    };
    static Stamp now();

    /// When the answer to a request was true. Nobody knows that if the computer slept, the program was suspended or the
    /// clock was set in between, and the answer must then be dropped.
    static std::optional<timeline::Moment> momentOf(const Stamp& asked, const Stamp& answered = now());

    /// By how much the wall clock has run ahead of the steady one since the last call, or 0 if that is too little to
    /// matter.
    qint64 takeStepMs(const Stamp& stamp);

private:
    std::optional<Stamp> m_last;
};

} // namespace models::session
