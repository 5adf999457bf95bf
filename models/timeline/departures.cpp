#include "models/timeline/departures.h"

namespace models::timeline {
namespace {

/// The index of the older restart whose removal leaves the shortest hole, or 0.
qsizetype leastNeededDeparture(const QList<Member>& departed) {
    constexpr qint64 kHoleMaxMs = 4 * 60'000LL; // A longer one would look like the end of the loop.
    constexpr qsizetype kFirstRestarts = 4;     // They show where it began.
    qsizetype found = 0;
    qint64 shortestMs = kHoleMaxMs;
    for (qsizetype i = 1, shortLives = 0; i < departed.size() - kDeparturesMax / 2; ++i) {
        shortLives = departed[i].leftMs - departed[i].joinedMs < kHoleMaxMs ? shortLives + 1 : 0;
        const bool isRestart = shortLives > kFirstRestarts && departed[i].joinedMs >= departed[0].leftMs;
        if (const qint64 holeMs = departed[i + 1].leftMs - departed[i - 1].leftMs; isRestart && holeMs < shortestMs) {
            shortestMs = holeMs;
            found = i;
        }
    }
    return found;
}

} // namespace

void limitDepartures(QList<Member>& departed) {
    while (departed.size() > kDeparturesMax)
        departed.removeAt(leastNeededDeparture(departed));
}

} // namespace models::timeline
