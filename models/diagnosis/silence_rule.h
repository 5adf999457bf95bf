#pragma once
// When a topic counts as silent. The judge of silent topics and a topic's activity both use this rule.

#include <QtGlobal>

namespace models::diagnosis {

/// A topic is silent if it got this many messages steadily, and then lacks as many.
inline constexpr double kSilenceMessages = 60;

/// Whether traffic lasted long enough to be expected to continue. A load of a few minutes does not.
constexpr bool isSteadyTraffic(qint64 busyMs, double messages) {
    constexpr qint64 kSteadyMs = 6 * 60'000LL;
    return busyMs >= kSteadyMs && messages >= kSilenceMessages;
}

} // namespace models::diagnosis
