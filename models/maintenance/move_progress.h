#pragma once
// How far the running moves have come, and how long they will still take.

#include "models/base/plain_table.h"
#include "models/maintenance/broker_report.h"

#include <mutex>

namespace models::maintenance {

struct TimeLeft {
    enum class Basis {
        Unknown,
        Measured, ///< An estimate from the progress of the last minute.
        Throttle, ///< A lower bound, because the throttle allows no more.
    };
    Basis basis = Basis::Unknown;
    qint64 ms = -1;
};
/// "about 5 min", "at least 5 min" or "unknown".
QString timeLeftText(const TimeLeft& time);
/// Shows that text, and is {"value": MS or null, "certainty": "estimate" | "at-least" | "unknown"} in JSON.
PlainCell timeLeftCell(const TimeLeft& time);

/// Measures how fast moves progress, from successive reports. It is thread-safe.
class ProgressMeter {
public:
    /// Takes the bytes left of each move at a time of the steady clock. Returns the bytes per second of each move
    /// that it has watched for at least a second.
    QHash<QString, double> measure(const QHash<QString, qint64>& bytesLeft, qint64 nowMs);

private:
    std::mutex m_mutex;
    QHash<QString, QList<std::pair<qint64, qint64>>> m_samples; ///< The time and the bytes left, oldest first.
};

struct MoveOrigin {
    client::TopicPartition partition;
    int broker = -1; ///< This and the directory are set only for a move between directories.
    QString directory = {};
};
struct MoveProgress {
    PlainTable table;
    QMap<QString, MoveOrigin> origins = {}; ///< By the row's key.
    qint64 bytesLeft = 0;                   ///< -1 if it is not known.
    TimeLeft timeLeft = {};                 ///< Until the last move ends.
};
/// Without a meter, only the throttle says anything about the time.
MoveProgress moveProgress(const BrokerReport& report, ProgressMeter* meter = nullptr, qint64 nowMs = 0);

} // namespace models::maintenance
