#include "models/past/period.h"

#include "models/series/series.h"

namespace models::past {

Period Period::rounded(qint64 fromMs, qint64 toMs, int stepsMax) {
    const qint64 stepMs = series::columnStepMs(toMs - fromMs, stepsMax);
    return {series::roundedDown(fromMs, stepMs), toMs, stepMs};
}

QList<qint64> Period::boundaries() const {
    QList<qint64> times;
    for (qsizetype step = 0; step < steps(); ++step)
        times.append(fromMs + step * stepMs);
    times.append(toMs);
    return times;
}

} // namespace models::past
