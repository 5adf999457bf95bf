#include "embedded-broker/node/group_cluster_view.h"

#include "embedded-broker/settings/values.h"

#include <algorithm>

namespace broker::node {
namespace {

std::optional<groups::TopicFacts> topicFacts(const metadata::TopicImage* topic) {
    if (!topic)
        return std::nullopt;
    return groups::TopicFacts{topic->name, topic->id, static_cast<std::int32_t>(topic->partitions.size())};
}

} // namespace

std::optional<groups::TopicFacts> GroupClusterView::topic(std::string_view name) const {
    return topicFacts(m_image->topic(name));
}

std::optional<groups::TopicFacts> GroupClusterView::topic(const Uuid& id) const {
    return topicFacts(m_image->topic(id));
}

void GroupClusterView::forEachTopic(const std::function<void(const std::string& name)>& visit) const {
    for (const auto& [name, each] : m_image->topics())
        visit(name);
}

Offset GroupClusterView::version() const {
    // Images share the parts that did not change.
    if (!m_lastChange || &m_lastChange->topics() != &m_image->topics() || &m_lastChange->acls() != &m_image->acls())
        m_lastChange = m_image;
    return m_lastChange->offset();
}

groups::ConsumerTimings GroupClusterView::timings(const std::string& groupId) const {
    const auto number = [&](const char* name) {
        return static_cast<std::int32_t>(groupNumber(groupId, name).value_or(0));
    };
    return {number("consumer.session.timeout.ms"), number("consumer.heartbeat.interval.ms"),
            number("consumer.assignment.interval.ms")};
}

std::optional<std::int64_t> GroupClusterView::groupNumber(const std::string& groupId, const std::string& name) const {
    const auto ofBroker = [&](const char* limit) {
        std::string key = "group." + name;
        key.insert(key.find('.', key.size() - name.size()) + 1, limit);
        return settings::wholeNumber(m_configs.ofBroker(*m_image, key));
    };
    const auto& own = m_image->config(metadata::ResourceType::Group, groupId);
    const auto found = own.find(name);
    if (found == own.end())
        return ofBroker("");
    // The broker's limits may have changed since the group's config was set.
    const std::int64_t value = settings::wholeNumber(found->second).value_or(0);
    return std::max(ofBroker("min.").value_or(INT64_MIN), std::min(value, ofBroker("max.").value_or(INT64_MAX)));
}

} // namespace broker::node
