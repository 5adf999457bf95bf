#pragma once
// Makes requests from the schema's tables, each with one long list. The other fields get values that lead far into a
// handler: they name the topic, group or transaction "t", and no epoch is stale.

#include "embedded-broker/base/buffer.h"
#include "embedded-broker/base/uuid.h"
#include "embedded-broker/protocol/message_layout.h"

#include <string>
#include <vector>

namespace tests {

/// One list of one version of a request.
struct ListShape {
    std::string name; ///< "Produce v3 topic_data.partition_data"
    std::int16_t apiKey = 0;
    std::int16_t version = 0;
    const broker::protocol::MessageField* list = nullptr; ///< null for the request with one entry in each list
};

struct Filling {
    std::size_t entries = 1;
    bool distinct = false;          ///< Otherwise all entries are equal.
    std::size_t outerNameBytes = 1; ///< of the names outside the list
    std::size_t innerNameBytes = 1; ///< of the names in its entries
    std::size_t blobBytes = 0;      ///< of byte arrays, and of the value of a record
    broker::Uuid topicId = {};
    [[nodiscard]] std::string text() const;
};

/// Every list in the oldest and in the newest version of every request. `alsoPlain` adds each request as such.
[[nodiscard]] std::vector<ListShape> allListShapes(bool alsoPlain = false);
/// The frame, with its header.
[[nodiscard]] broker::Slice requestWith(const ListShape& shape, const Filling& filling);

} // namespace tests
