#pragma once
// Inside models/activity: the figures of one step of `samsa group timeline`. What was watched wins. Pure.

#include "models/activity/topic_activity.h"
#include "models/series/pieces.h"

namespace models::activity {

/// One figure of a point.
struct PointValue {
    qint64 value = -1;
    Knowledge knowledge = Knowledge::Unknown;
    QString reason = {}; ///< Why it is not exact.
    bool isLowerBound = false;
};

/// What the cluster remembers of one series, and what Samsa has watched of it.
struct PointSource {
    series::Reconstruction past;
    series::Pieces watched;
    QList<qint64> burstsMs = {}; ///< The boundaries at which `past` has divided a burst by guessing.
    qint64 partialFromMs = std::numeric_limits<qint64>::max(); ///< From then on, `past` has only a part of the amount.

    [[nodiscard]] PointValue amountIn(qint64 fromMs, qint64 toMs) const;
    /// `reconstructed` is negative if the cluster cannot tell the level.
    [[nodiscard]] PointValue levelAt(qint64 timeMs, qint64 reconstructed) const;
    /// The doubts about the times that were not watched.
    [[nodiscard]] QList<series::Doubt> openDoubts() const;
};

} // namespace models::activity
