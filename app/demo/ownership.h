#pragma once
// Whether the topics and groups of the load are its own. A shop's real `orders` and `billing` have the same names.
// Private to this library.

#include "app/common/rdkafka.h"
#include "app/demo/shop.h"

#include <span>

namespace app::demo {

/// A topic as the demo makes it.
struct WantedTopic {
    const char* name;
    int partitions;
    std::pair<const char*, const char*> setting = {}; ///< One more setting of its own, if it has a name.
};

inline constexpr WantedTopic kShopTopics[] = {{kOrders, 6}, {kPayments, 6}, {kShipments, 3}};

/// Ok: what is there by these names was made by a demo. Else AlreadyExists, with the names. Reads one message of each
/// topic at most; changes nothing. `client`: any handle of the cluster; `common`: the properties that reach it.
broker::Result<void> onlyOwnOnes(rd_kafka_t* client, std::initializer_list<const common::Properties*> common,
                                 std::span<const WantedTopic> topics, std::span<const char* const> groups);

} // namespace app::demo
