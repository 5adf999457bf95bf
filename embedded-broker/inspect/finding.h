#pragma once
// The results of the check-up. control/README.md describes their JSON.

#include "embedded-broker/base/ids.h"

#include <optional>
#include <vector>

namespace broker::inspect {

enum class Level { Error, Warning, Info, Unknown, Passed };

struct Evidence {
    std::string text = {};
    WallMs atMs = 0;
    std::optional<TopicPartition> partition = {};
    std::vector<Offset> offsets = {};
};

struct Finding {
    std::string rule = {};
    Level level = Level::Passed;
    std::string title = {};
    std::string detail = {};
    std::string fix = {};
    std::string client = {}; ///< A key.
    std::string clientName = {};
    std::vector<Evidence> evidence = {};
    std::string group = {};
};

/// The request that stored one copy of a batch.
struct BatchCopy {
    std::uint64_t connection = 0;
    std::int32_t correlationId = 0;
    Offset offset = 0;
};

struct Duplicate {
    TopicPartition partition;
    BatchCopy first; ///< From the request that the client sent first.
    BatchCopy second;
    std::string fix;
};

} // namespace broker::inspect
