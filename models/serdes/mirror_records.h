#pragma once
// The records of MirrorMaker's topics. Each parser accepts only bytes that fit its format exactly, because anyone may
// call a topic "heartbeats". The views point into the bytes that were parsed.

#include <cstdint>
#include <optional>
#include <string_view>

namespace models::serdes {

enum class MirrorTopicKind { None, Heartbeats, Checkpoints, OffsetSyncs };
/// What a topic's name suggests, with any separator that consists of dots, dashes and underscores.
MirrorTopicKind mirrorTopicKind(std::string_view topic);

struct MirrorHeartbeat {
    std::string_view source = {};
    std::string_view target = {};
    std::int64_t timestampMs = -1;
};

struct MirrorCheckpoint {
    std::string_view group = {};
    std::string_view topic = {}; ///< As it is named on the target.
    std::int32_t partition = 0;
    std::int64_t upstream = -1;   ///< The group's offset on the source.
    std::int64_t downstream = -1; ///< Where the group can continue on the target.
    std::string_view metadata = {};
};

struct MirrorOffsetSync {
    std::string_view topic = {}; ///< As it is named on the source.
    std::int32_t partition = 0;
    std::int64_t upstream = -1;   ///< A message's offset on the source.
    std::int64_t downstream = -1; ///< The offset of its copy.
};

// If `value` is null, only the key is parsed, and the other numbers stay -1.
std::optional<MirrorHeartbeat> parseHeartbeat(std::string_view key, std::string_view value);
std::optional<MirrorCheckpoint> parseCheckpoint(std::string_view key, std::string_view value);
std::optional<MirrorOffsetSync> parseOffsetSync(std::string_view key, std::string_view value);

} // namespace models::serdes
