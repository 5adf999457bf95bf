#pragma once
// A stretch of time in equal steps, and what reading it from a cluster may cost. These are plain values.

#include <QList>

namespace models::past {

struct Period {
    qint64 fromMs = 0;
    qint64 toMs = 0; ///< The last step ends here, so it may be shorter than the others.
    qint64 stepMs = 0;
    bool operator==(const Period&) const = default;

    /// Covers [fromMs, toMs) with at most about `stepsMax` round steps. It begins on a multiple of the step, so that
    /// a period which moves with the present asks about the same times again.
    static Period rounded(qint64 fromMs, qint64 toMs, int stepsMax = 180);

    [[nodiscard]] qsizetype steps() const { return toMs > fromMs ? (toMs - fromMs + stepMs - 1) / stepMs : 0; }
    /// The start of each step, and then `toMs`.
    [[nodiscard]] QList<qint64> boundaries() const;
    [[nodiscard]] Period shifted(qint64 byMs) const { return {fromMs + byMs, toMs + byMs, stepMs}; }
};

struct Cost {
    qint64 requests = 0;
    qint64 bytes = 0;
    bool operator==(const Cost&) const = default;
};

/// Whoever asks the cluster adds to `spent`, and stops at the limit. What is then left unread is unknown, and says why.
struct Budget {
    Cost limit = {};
    Cost spent = {};
    bool allowsTieredStorage = false;
    bool hasRunOut = false;            ///< Something was left unread because of the limit.
    bool hasLeftTieredStorage = false; ///< Something was left unread because it is only in tiered storage.
    /// Whoever needs only ends turns this off, and is spared the samples that look for gaps and transactions.
    bool checksCounts = true;

    static Budget ofTopic() { return {{.requests = 3000, .bytes = 16'000'000}}; }
    static Budget ofGroup() { return {{.requests = 3000, .bytes = 128'000'000}}; }
    /// For all lines of the overview together.
    static Budget ofOverview() { return {{.requests = 3000, .bytes = 32'000'000}}; }
    /// For a gap in all groups together, whose problems need no exact counts.
    static Budget ofCluster() { return {.limit = {.requests = 6000, .bytes = 64'000'000}, .checksCounts = false}; }

    [[nodiscard]] Cost left() const {
        return {std::max<qint64>(0, limit.requests - spent.requests), std::max<qint64>(0, limit.bytes - spent.bytes)};
    }
    /// Notes that the budget has run out if it does not.
    bool affords(const Cost& cost) {
        const bool isLeft = cost.requests <= left().requests && cost.bytes <= left().bytes;
        hasRunOut = hasRunOut || !isLeft;
        return isLeft;
    }
};

} // namespace models::past
