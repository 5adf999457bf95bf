#pragma once
// The settings of share groups, from the newest metadata image and this node's file. Loop thread only.

#include "embedded-broker/node/topic_config.h"
#include "embedded-broker/share/state_settings.h"

namespace broker::node {

class ShareSettings final : public share::SettingsSource {
public:
    /// `image` is the node's own pointer, which it replaces on every change.
    ShareSettings(const metadata::ImagePtr& image, const TopicConfigs& configs)
        : m_image(image)
        , m_configs(configs) {}

    [[nodiscard]] share::GroupSettings of(const std::string& groupId) const override;

private:
    [[nodiscard]] share::GroupSettings read(const std::string& groupId) const;

    const metadata::ImagePtr& m_image;
    const TopicConfigs& m_configs;
    mutable Offset m_cachedAt = kNoOffset;
    /// By a group's configs in the image, so that all groups without any share an entry.
    mutable std::map<const metadata::ConfigMap*, share::GroupSettings> m_cache;
};

} // namespace broker::node
