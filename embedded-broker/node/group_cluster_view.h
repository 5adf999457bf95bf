#pragma once
// The newest metadata image, as the group coordinator sees it. Loop thread only.

#include "embedded-broker/groups/cluster_view.h"
#include "embedded-broker/node/topic_config.h"

namespace broker::node {

class GroupClusterView final : public groups::ClusterView {
public:
    /// `image` is the node's own pointer, which it replaces on every change.
    GroupClusterView(const metadata::ImagePtr& image, const TopicConfigs& configs)
        : m_image(image)
        , m_configs(configs) {}

    [[nodiscard]] std::optional<groups::TopicFacts> topic(std::string_view name) const override;
    [[nodiscard]] std::optional<groups::TopicFacts> topic(const Uuid& id) const override;
    void forEachTopic(const std::function<void(const std::string& name)>& visit) const override;
    [[nodiscard]] Offset version() const override;
    [[nodiscard]] groups::ConsumerTimings timings(const std::string& groupId) const override;
    [[nodiscard]] std::optional<std::int64_t> groupNumber(const std::string& groupId,
                                                          const std::string& name) const override;

private:
    const metadata::ImagePtr& m_image;
    const TopicConfigs& m_configs;
    mutable metadata::ImagePtr m_lastChange; ///< the first image seen with the present topics and ACLs
};

} // namespace broker::node
