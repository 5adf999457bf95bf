#include "embedded-broker/node/share_settings.h"

#include "embedded-broker/metadata/features.h"
#include "embedded-broker/node/group_cluster_view.h"
#include "embedded-broker/settings/values.h"

namespace broker::node {

share::GroupSettings ShareSettings::of(const std::string& groupId) const {
    if (std::exchange(m_cachedAt, m_image->offset()) != m_image->offset())
        m_cache.clear();
    const auto [entry, added] = m_cache.try_emplace(&m_image->config(metadata::ResourceType::Group, groupId));
    if (added)
        entry->second = read(groupId);
    return entry->second;
}

share::GroupSettings ShareSettings::read(const std::string& groupId) const {
    const GroupClusterView view(m_image, m_configs);
    const auto number = [&](const char* name) {
        return static_cast<std::int32_t>(view.groupNumber(groupId, name).value_or(0));
    };
    // The metadata hold a value as it was typed.
    const auto text = [&own = m_image->config(metadata::ResourceType::Group, groupId)](const char* name) {
        const auto& setting = *settings::find(settings::Scope::Group, name);
        const std::string fallback(setting.defaultValue);
        const auto found = own.find(name);
        return found == own.end() ? fallback : settings::readValue(setting, found->second).value_or(fallback);
    };
    share::GroupSettings result;
    result.recordLockDurationMs = number("share.record.lock.duration.ms");
    result.deliveryCountLimit = number("share.delivery.count.limit");
    result.maxRecordLocks = number("share.partition.max.record.locks");
    const std::string reset = text("share.auto.offset.reset");
    if (const auto colon = reset.find(':'); colon != std::string::npos) {
        result.offsetReset = share::GroupSettings::OffsetReset::ByDuration;
        result.resetDurationMs = settings::isoDurationMs(std::string_view(reset).substr(colon + 1)).value_or(0);
    } else if (reset == "earliest") {
        result.offsetReset = share::GroupSettings::OffsetReset::Earliest;
    }
    result.readCommitted = text("share.isolation.level") == "read_committed";
    result.renewEnabled = text("share.renew.acknowledge.enable") == "true";
    if (m_image->feature(metadata::kShareVersionFeature) >= metadata::kDeadLetterLevel)
        result.deadLetterTopic = text("errors.deadletterqueue.topic.name");
    result.deadLetterCopiesRecord = text("errors.deadletterqueue.copy.record.enable") == "true";
    result.deadLetterAutoCreate =
        m_configs.ofBroker(*m_image, "errors.deadletterqueue.auto.create.topics.enable") == "true";
    result.deadLetterPrefix = m_configs.ofBroker(*m_image, "errors.deadletterqueue.topic.name.prefix");
    return result;
}

} // namespace broker::node
