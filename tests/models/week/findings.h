#pragma once
// What Samsa got wrong in a week.

#include "tests/models/week/model_cluster.h"

#include <QStringList>

namespace tests::week {

/// Samsa polls the model at least this often.
constexpr qint64 kPollMaxMs = 5 * kTickMs;

inline QString timeText(qint64 timeMs) {
    return u"minute %1 of hour %2"_s.arg(timeMs % kHourMs / kMinuteMs).arg((timeMs - kStartMs) / kHourMs);
}

struct Findings {
    void expect(bool holds, const QString& fault) {
        if (!holds && faults.size() < 20)
            faults.append(fault);
    }

    QStringList faults;
};

} // namespace tests::week
