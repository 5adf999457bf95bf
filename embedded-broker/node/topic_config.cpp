#include "embedded-broker/node/topic_config.h"

#include "embedded-broker/node/broker_config.h"
#include "embedded-broker/settings/values.h"

#include <algorithm>

namespace broker::node {

using metadata::ResourceType;

settings::BrokerLayers TopicConfigs::layers(const metadata::MetadataImage& image) const {
    return {&image.config(ResourceType::Broker, m_self), &image.config(ResourceType::Broker, ""), &m_static};
}

std::string TopicConfigs::value(const metadata::MetadataImage& image, const std::string& topic, std::string_view name) const {
    if (auto own = image.topicConfig(topic, name))
        return *own;
    const auto* setting = settings::find(settings::Scope::Topic, name);
    auto value = setting == nullptr ? std::nullopt : settings::defaultOf(*setting, layers(image));
    return value ? std::move(value->text) : std::string();
}

std::int64_t TopicConfigs::number(const metadata::MetadataImage& image, const std::string& topic, std::string_view name, std::int64_t otherwise) const {
    return settings::wholeNumber(value(image, topic, name)).value_or(otherwise);
}

storage::StoredCompression TopicConfigs::compression(const metadata::MetadataImage& image,
                                                     const std::string& topic) const {
    using protocol::Codec;
    const std::string type = value(image, topic, "compression.type");
    const auto level = [&](std::string_view name, std::int64_t codecsOwn) {
        const auto wanted = number(image, topic, name, codecsOwn);
        return wanted == codecsOwn ? protocol::kDefaultLevel : static_cast<int>(wanted);
    };
    // Kafka's default levels stand for the codec's own way: 9 of lz4 is its fast one.
    if (type == "gzip")
        return {Codec::Gzip, level("compression.gzip.level", -1)};
    if (type == "lz4")
        return {Codec::Lz4, level("compression.lz4.level", 9)};
    if (type == "zstd")
        return {Codec::Zstd, level("compression.zstd.level", 3)};
    if (type == "snappy")
        return {Codec::Snappy};
    if (type == "uncompressed")
        return {Codec::None};
    return {};
}

storage::LogConfig TopicConfigs::logConfig(const metadata::MetadataImage& image, const std::string& topic) const {
    const auto& own = image.config(ResourceType::Topic, topic);
    const auto now = layers(image);
    if (!m_last || m_last->ofTopic != own || m_last->thisBroker != *now.thisBroker ||
        m_last->allBrokers != *now.allBrokers)
        m_last = CachedConfig{own, *now.thisBroker, *now.allBrokers, make(image, topic)};
    return m_last->config;
}

storage::LogConfig TopicConfigs::make(const metadata::MetadataImage& image, const std::string& topic) const {
    storage::LogConfig config;
    const auto set = [&](std::string_view name, auto& field) {
        field = static_cast<std::remove_reference_t<decltype(field)>>(number(image, topic, name, static_cast<std::int64_t>(field)));
    };
    set("segment.bytes", config.segmentBytes);
    set("segment.ms", config.segmentMs);
    set("segment.jitter.ms", config.segmentJitterMs);
    set("segment.index.bytes", config.segmentIndexBytes);
    set("index.interval.bytes", config.indexIntervalBytes);
    set("retention.bytes", config.retentionBytes);
    set("retention.ms", config.retentionMs);
    set("delete.retention.ms", config.deleteRetentionMs);
    set("min.compaction.lag.ms", config.minCompactionLagMs);
    set("max.compaction.lag.ms", config.maxCompactionLagMs);
    set("max.message.bytes", config.maxMessageBytes);
    set("message.timestamp.before.max.ms", config.timestampBeforeMaxMs);
    set("message.timestamp.after.max.ms", config.timestampAfterMaxMs);
    config.compression = compression(image, topic);
    config.timestampType = value(image, topic, "message.timestamp.type") == "LogAppendTime" ? storage::TimestampType::LogAppendTime
                                                                                           : storage::TimestampType::CreateTime;
    config.minCleanableDirtyRatio = settings::decimalNumber(value(image, topic, "min.cleanable.dirty.ratio"))
                                        .value_or(config.minCleanableDirtyRatio);
    const auto policies = settings::splitList(value(image, topic, "cleanup.policy"));
    config.compact = std::ranges::count(policies, "compact") > 0;
    config.deleteOld = std::ranges::count(policies, "delete") > 0;
    return config;
}

std::string TopicConfigs::ofBroker(const metadata::MetadataImage& image, std::string_view name) const {
    return settings::valueOf(name, layers(image));
}

storage::CleanerOptions TopicConfigs::cleaner(const metadata::MetadataImage& image) const {
    storage::CleanerOptions options;
    options.enabled = ofBroker(image, "log.cleaner.enable") != "false";
    if (const auto backoff = settings::wholeNumber(ofBroker(image, "log.cleaner.backoff.ms")))
        options.backoff = durationOfSetting(*backoff);
    if (const auto bytes = settings::wholeNumber(ofBroker(image, "log.cleaner.dedupe.buffer.size"));
        bytes && *bytes > 0)
        options.mapBytesMax = static_cast<decltype(options.mapBytesMax)>(*bytes);
    if (const auto factor = settings::decimalNumber(ofBroker(image, "log.cleaner.io.buffer.load.factor")))
        options.mapLoadFactor = *factor;
    // Kafka's default is the largest double: no limit.
    if (const auto limit = settings::decimalNumber(ofBroker(image, "log.cleaner.io.max.bytes.per.second"));
        limit && *limit < 1e15)
        options.bytesPerSecond = *limit;
    return options;
}

std::int32_t TopicConfigs::minInsyncReplicas(const metadata::MetadataImage& image, const std::string& topic) const {
    return static_cast<std::int32_t>(number(image, topic, "min.insync.replicas", 1));
}

} // namespace broker::node
