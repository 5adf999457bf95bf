#include "embedded-broker/node/metadata_follower.h"

#include "embedded-broker/replication/metadata_changes.h"

namespace broker::node {

void MetadataFollower::registered(BrokerEpoch epoch) {
    m_selfEpoch = epoch;
    startWhenCurrent();
}

void MetadataFollower::startWhenCurrent() {
    const auto* self = m_broker.image->broker(m_self);
    if (m_started || m_selfEpoch < 0 || self == nullptr || self->epoch < m_selfEpoch)
        return;
    m_started = true;
    if (m_callbacks.firstReplicas)
        m_callbacks.firstReplicas(replication::allFor(m_self, *m_broker.image));
}

void MetadataFollower::onMetadata(const metadata::MetadataDelta& delta, const metadata::ImagePtr& image) {
    m_broker.image = image;
    if (m_callbacks.beforeReplicas && !delta.changedBrokers().empty())
        m_callbacks.beforeReplicas(*image);
    if (!m_started) {
        startWhenCurrent();
    } else if (m_callbacks.replicas) {
        auto changes = replication::changesFor(m_self, delta, *image);
        if (!changes.changed.empty() || !changes.removed.empty() || changes.brokersChanged)
            m_callbacks.replicas(std::move(changes));
    }
    if (m_callbacks.brokerBack && m_started)
        for (const NodeId id : delta.changedBrokers())
            if (const auto* broker = image->broker(id); broker != nullptr && id != m_self && !broker->fenced)
                m_callbacks.brokerBack(id);
    if (m_callbacks.brokerSettings)
        for (const auto& resource : delta.changedConfigs())
            if (resource.type == metadata::ResourceType::Broker && (resource.name.empty() || resource.name == std::to_string(m_self)))
                m_callbacks.brokerSettings();
    if (m_callbacks.reconfigure && m_started) {
        for (const auto& resource : delta.changedConfigs()) {
            if (resource.type == metadata::ResourceType::Topic) {
                // The logs of a topic that is new in this image were just made with its settings.
                const auto* now = image->topic(resource.name);
                const auto* before = delta.base()->topic(resource.name);
                if (now != nullptr && before != nullptr && before->id == now->id)
                    m_callbacks.reconfigure(resource.name);
            } else if (resource.type == metadata::ResourceType::Broker &&
                       (resource.name.empty() || resource.name == std::to_string(m_self)))
                for (const auto& [name, topic] : image->topics())
                    m_callbacks.reconfigure(name);
        }
    }
    if (m_callbacks.groups) {
        std::vector<std::string> deleted;
        for (const auto& [id, name] : delta.deletedTopics())
            deleted.push_back(name);
        m_callbacks.groups(deleted);
    }
    if (m_callbacks.loaded)
        m_callbacks.loaded(image->offset());
    m_broker.waiters.changed();
}

void MetadataFollower::onController(NodeId controller, QuorumEpoch) {
    if (m_callbacks.controller)
        m_callbacks.controller(controller);
    m_broker.waiters.changed();
}

} // namespace broker::node
