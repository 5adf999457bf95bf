#pragma once
// Whether the topics and groups of the load are its own. A shop's real `orders` and `billing` have the same names.
// Private to this library.

#include "app/common/rdkafka.h"

#include <span>

namespace app::demo {

/// A topic as the demo makes it.
struct WantedTopic {
    const char* name;
    int partitions;
};

/// Ok: what is there by these names was made by a demo. Else AlreadyExists, with the names. Reads one message of each
/// topic at most; changes nothing. `client`: any handle of the cluster; `common`: the properties that reach it.
broker::Result<void> onlyOwnOnes(rd_kafka_t* client, std::initializer_list<const common::Properties*> common,
                                 std::span<const WantedTopic> topics, std::span<const char* const> groups);

} // namespace app::demo
