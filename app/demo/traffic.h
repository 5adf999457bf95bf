#pragma once
// How much the sample's shop writes, and who reads it. The past and the present both follow this, so they meet without
// a step.

#include "app/demo/shop.h"
#include "app/demo/story_messages.h"

#include <array>
#include <chrono>
#include <cmath>
#include <numbers>

namespace app::demo {

/// Messages a second. Six hours at this rate are written within seconds, and fit into the limits of stories.h.
inline constexpr double kSampleRate = 10;
/// A faster shop gets no past.
inline constexpr double kPastRateMax = 1.5 * kSampleRate;

/// By how much the rate is multiplied at this time. The waves depend only on the clock, and average out to 1.
inline double shopLevel(std::int64_t wallMs) {
    using namespace std::chrono_literals;
    const auto wave = [wallMs](double height, std::chrono::milliseconds length) {
        const double turns = static_cast<double>(wallMs % length.count()) / static_cast<double>(length.count());
        return height * std::sin(2 * std::numbers::pi * turns);
    };
    return 1 + wave(0.2, 317min) + wave(0.08, 97min) + wave(0.04, 23min) + wave(0.03, 437s) + wave(0.1, 45s);
}

/// The time from one refund to the next.
inline std::int64_t refundIntervalMs(std::int64_t wallMs) {
    return std::llround(5'000 / shopLevel(wallMs));
}

struct ShopGroup {
    const char* name;
    std::array<const char*, 2> topics;
    int members;
    const char* clientIdPrefix;
    int sampleCommitIntervalMs; ///< Without the stories, all groups commit once a second.
};
inline constexpr ShopGroup kBilling{"billing", {kOrders, kPayments}, 2, "billing-", 5'000};
inline constexpr ShopGroup kWarehouse{"warehouse", {kOrders, kShipments}, 2, "warehouse-", 5'000};
inline constexpr ShopGroup kAccounting{"accounting", {kRefunds, kShipments}, 1, "accounting-v42-", 2'000};
inline constexpr const ShopGroup* kSampleGroups[] = {&kBilling, &kWarehouse, &kAccounting};

} // namespace app::demo
