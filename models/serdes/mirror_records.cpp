#include "models/serdes/mirror_records.h"

#include "models/serdes/byte_reader.h"

namespace models::serdes {
namespace {

std::string_view shortString(ByteReader& in) {
    return in.take(in.big<std::uint16_t>());
}

bool wasReadWhole(const ByteReader& in) {
    return !in.failed() && in.left() == 0;
}

bool endsWithSeparator(std::string_view name) {
    return name.ends_with('.') || name.ends_with('-') || name.ends_with('_');
}

bool chopSuffix(std::string_view& name, std::string_view suffix) {
    if (!name.ends_with(suffix))
        return false;
    name.remove_suffix(suffix.size());
    return true;
}

} // namespace

MirrorTopicKind mirrorTopicKind(std::string_view topic) {
    if (chopSuffix(topic, "heartbeats"))
        return topic.empty() || endsWithSeparator(topic) ? MirrorTopicKind::Heartbeats : MirrorTopicKind::None;
    if (!chopSuffix(topic, "internal") || !endsWithSeparator(topic))
        return MirrorTopicKind::None;
    if (topic.starts_with("mm2-offset-syncs"))
        return MirrorTopicKind::OffsetSyncs;
    while (endsWithSeparator(topic))
        topic.remove_suffix(1);
    return chopSuffix(topic, "checkpoints") && endsWithSeparator(topic) ? MirrorTopicKind::Checkpoints
                                                                        : MirrorTopicKind::None;
}

std::optional<MirrorHeartbeat> parseHeartbeat(std::string_view key, std::string_view value) {
    ByteReader ofKey(key, 0, std::ssize(key)), in(value, 0, std::ssize(value));
    MirrorHeartbeat beat{.source = shortString(ofKey), .target = shortString(ofKey)};
    if (!wasReadWhole(ofKey) || beat.source.empty() || beat.target.empty())
        return std::nullopt;
    if (value.data() == nullptr)
        return beat;
    const auto version = in.big<std::int16_t>();
    beat.timestampMs = in.big<std::int64_t>();
    return wasReadWhole(in) && version == 0 && beat.timestampMs >= 0 ? std::optional(beat) : std::nullopt;
}

std::optional<MirrorCheckpoint> parseCheckpoint(std::string_view key, std::string_view value) {
    ByteReader ofKey(key, 0, std::ssize(key)), in(value, 0, std::ssize(value));
    MirrorCheckpoint point{
        .group = shortString(ofKey), .topic = shortString(ofKey), .partition = ofKey.big<std::int32_t>()};
    if (!wasReadWhole(ofKey) || point.topic.empty() || point.partition < 0)
        return std::nullopt;
    if (value.data() == nullptr)
        return point;
    const auto version = in.big<std::int16_t>();
    point.upstream = in.big<std::int64_t>();
    point.downstream = in.big<std::int64_t>();
    point.metadata = shortString(in);
    return wasReadWhole(in) && version == 0 ? std::optional(point) : std::nullopt;
}

std::optional<MirrorOffsetSync> parseOffsetSync(std::string_view key, std::string_view value) {
    ByteReader ofKey(key, 0, std::ssize(key)), in(value, 0, std::ssize(value));
    MirrorOffsetSync sync{.topic = shortString(ofKey), .partition = ofKey.big<std::int32_t>()};
    if (!wasReadWhole(ofKey) || sync.topic.empty() || sync.partition < 0)
        return std::nullopt;
    if (value.data() == nullptr)
        return sync;
    sync.upstream = in.big<std::int64_t>();
    sync.downstream = in.big<std::int64_t>();
    return wasReadWhole(in) ? std::optional(sync) : std::nullopt;
}

} // namespace models::serdes
