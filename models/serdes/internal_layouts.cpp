#include "models/serdes/internal_layouts.h"

#include <array>

namespace models::serdes {
namespace layouts {
namespace {

using broker::protocol::FieldLayout;
using broker::protocol::RecordLayout;
using Type = FieldLayout::Type;

constexpr broker::protocol::VersionRange kFirstVersion{0, 0}, kNoVersion{1, 0};

constexpr FieldLayout plain(std::string_view name, Type type, int tag = -1) {
    return {name, type, false, kFirstVersion, kNoVersion, tag, nullptr, 0};
}
constexpr FieldLayout nested(std::string_view name, std::span<const FieldLayout> fields, bool isArray = false) {
    return {name, Type::Struct, isArray, kFirstVersion, kNoVersion, -1, fields.data(), fields.size()};
}

constexpr std::array kPartition{plain("name", Type::String), plain("id", Type::Uuid), plain("partition", Type::Int32)};
constexpr std::array kSegmentId{nested("topicIdPartition", kPartition), plain("id", Type::Uuid)};
constexpr std::array kEpoch{plain("leaderEpoch", Type::Int32), plain("offset", Type::Int64)};
constexpr std::array kSegment{nested("remoteLogSegmentId", kSegmentId),
                              plain("startOffset", Type::Int64),
                              plain("endOffset", Type::Int64),
                              plain("brokerId", Type::Int32),
                              plain("maxTimestampMs", Type::Int64),
                              plain("eventTimestampMs", Type::Int64),
                              nested("segmentLeaderEpochs", kEpoch, true),
                              plain("segmentSizeInBytes", Type::Int32),
                              plain("customMetadata", Type::Bytes),
                              plain("remoteLogSegmentState", Type::Int8),
                              plain("txnIndexEmpty", Type::Bool, 0)};
constexpr std::array kSegmentUpdate{nested("remoteLogSegmentId", kSegmentId), plain("brokerId", Type::Int32),
                                    plain("eventTimestampMs", Type::Int64), plain("customMetadata", Type::Bytes),
                                    plain("remoteLogSegmentState", Type::Int8)};
constexpr std::array kPartitionDelete{nested("topicIdPartition", kPartition), plain("brokerId", Type::Int32),
                                      plain("eventTimestampMs", Type::Int64),
                                      plain("remotePartitionDeleteState", Type::Int8)};
/// By the record's type.
constexpr std::array kRemoteLog{
    RecordLayout{"RemoteLogSegmentMetadata", kFirstVersion, kFirstVersion, kSegment},
    RecordLayout{"RemoteLogSegmentMetadataUpdate", kFirstVersion, kFirstVersion, kSegmentUpdate},
    RecordLayout{"RemotePartitionDeleteMetadata", kFirstVersion, kFirstVersion, kPartitionDelete}};

constexpr std::array kHeartbeatKey{plain("sourceClusterAlias", Type::String),
                                   plain("targetClusterAlias", Type::String)};
constexpr std::array kHeartbeatValue{plain("timestamp", Type::Int64)};
constexpr std::array kCheckpointKey{plain("group", Type::String), plain("topic", Type::String),
                                    plain("partition", Type::Int32)};
constexpr std::array kCheckpointValue{plain("upstreamOffset", Type::Int64), plain("downstreamOffset", Type::Int64),
                                      plain("metadata", Type::String)};
constexpr std::array kSyncKey{plain("topic", Type::String), plain("partition", Type::Int32)};
constexpr std::array kSyncValue{plain("upstreamOffset", Type::Int64), plain("downstreamOffset", Type::Int64)};
/// A key and a value for each MirrorTopicKind after None.
constexpr std::array kMirror{RecordLayout{"MirrorMaker heartbeat", kFirstVersion, kNoVersion, kHeartbeatKey},
                             RecordLayout{"MirrorMaker heartbeat", kFirstVersion, kNoVersion, kHeartbeatValue},
                             RecordLayout{"MirrorMaker checkpoint", kFirstVersion, kNoVersion, kCheckpointKey},
                             RecordLayout{"MirrorMaker checkpoint", kFirstVersion, kNoVersion, kCheckpointValue},
                             RecordLayout{"MirrorMaker offset sync", kFirstVersion, kNoVersion, kSyncKey},
                             RecordLayout{"MirrorMaker offset sync", kFirstVersion, kNoVersion, kSyncValue}};

} // namespace
} // namespace layouts

const broker::protocol::RecordLayout* remoteLogLayout(std::uint64_t type) {
    return type < layouts::kRemoteLog.size() ? &layouts::kRemoteLog[type] : nullptr;
}

const broker::protocol::RecordLayout& mirrorLayout(MirrorTopicKind kind, bool ofKey) {
    return layouts::kMirror.at(2 * (static_cast<std::size_t>(kind) - 1) + (ofKey ? 0 : 1));
}

} // namespace models::serdes
