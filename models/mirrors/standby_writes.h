#pragma once
// With the identity policy, a standby's topic holds both copies and what producers wrote there. Only a comparison with
// the original tells them apart, because producers may move at any time. It blocks, and reads both topics.

#include "models/operations/context.h"

namespace models::mirrors {

struct StandbyWrites {
    qint64 count = 0;       ///< The messages that the home cluster lacks.
    qint64 oldestMs = -1;   ///< The least of their timestamps.
    qint64 copiesSince = 0; ///< The other messages from that time on, which a replay would send too.
    /// It is set if older messages were left out, because they are too many or the home cluster has deleted its own.
    std::optional<qint64> comparedFromMs = {};
};

/// Everything from `failoverMs` on is compared, and up to about a million messages before it.
Result<StandbyWrites> findStandbyWrites(operations::Context& home, operations::Context& standby, const QString& topic,
                                        qint64 failoverMs);

} // namespace models::mirrors
