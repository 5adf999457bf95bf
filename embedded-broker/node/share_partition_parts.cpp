#include "embedded-broker/node/share_partition_parts.h"

#include "embedded-broker/metadata/features.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/node/share_partition_dead_letters.h"
#include "embedded-broker/share/share_manager.h"

namespace broker::node {

class SharePartitionParts::Impl {
public:
    Impl(const BrokerConfig& config, handlers::BrokerContext& context, Network& network,
         std::shared_ptr<const security::ByteVector> linkSecret)
        : broker(context)
        , deadLetters(config, context, network, std::move(linkSecret))
        , manager({context.scheduler, *context.sharePersister, *context.shareSettings, deadLetters}, *context.replicas,
                  *context.checkPool, static_cast<std::size_t>(context.settings.maxShareSessions)) {}

    handlers::BrokerContext& broker;
    DeadLetterWriter deadLetters;
    share::ShareManager manager;
    const void* configs = nullptr; ///< Images share their configs until one changes.
};

SharePartitionParts::SharePartitionParts(const BrokerConfig& config, handlers::BrokerContext& broker, Network& network,
                                         std::shared_ptr<const security::ByteVector> linkSecret)
    : m_impl(std::make_unique<Impl>(config, broker, network, std::move(linkSecret))) {
    broker.shares = &m_impl->manager;
}

SharePartitionParts::~SharePartitionParts() {
    m_impl->broker.shares = nullptr;
    // Requests that are dropped here close their connections, and connectionClosed() must then find nothing.
    m_impl.reset();
}

void SharePartitionParts::imageChanged() {
    const auto& image = *m_impl->broker.image;
    if (image.feature(metadata::kShareVersionFeature) < 1)
        m_impl->manager.clear();
    else if (std::exchange(m_impl->configs, &image.configs()) != &image.configs())
        m_impl->manager.settingsChanged();
}

void SharePartitionParts::connectionClosed(std::uint64_t connection) {
    if (m_impl)
        m_impl->manager.connectionClosed(connection);
}

void SharePartitionParts::shutdown() {
    m_impl->manager.shutdown();
    m_impl->deadLetters.clear();
}

} // namespace broker::node
