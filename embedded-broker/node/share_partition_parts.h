#pragma once
// The data path of share groups on one broker: share sessions, share partitions and dead-letter queues. It does nothing
// until the first ShareFetch arrives. Loop thread only; owned by the node.

#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/network.h"
#include "embedded-broker/security/link_proof.h"

#include <cstdint>
#include <memory>

namespace broker::handlers {
struct BrokerContext;
}

namespace broker::node {

class BrokerConfig;

class SharePartitionParts {
public:
    /// Sets `broker.shares`. `broker` must have its replicas, its share persister and its share settings, and they
    /// must outlive this object. `network` reaches the other brokers.
    SharePartitionParts(const BrokerConfig& config, handlers::BrokerContext& broker, Network& network,
                        std::shared_ptr<const security::ByteVector> linkSecret);
    ~SharePartitionParts();
    SharePartitionParts(const SharePartitionParts&) = delete;
    SharePartitionParts& operator=(const SharePartitionParts&) = delete;

    /// `broker.image` was replaced.
    void imageChanged();
    /// A client's connection ended.
    void connectionClosed(std::uint64_t connection);
    /// Answers waiting fetches and accepts nothing more. Call it before the replicas stop.
    void shutdown();

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace broker::node
