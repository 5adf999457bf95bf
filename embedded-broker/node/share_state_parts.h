#pragma once
// The share coordinator of a broker, the persister that leads to it, and the share groups that use both. Loop thread
// only; owned by the node.

#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/network.h"
#include "embedded-broker/security/link_proof.h"

#include <memory>

namespace broker::handlers {
struct BrokerContext;
}

namespace broker::node {

class BrokerConfig;
class TopicConfigs;

class ShareStateParts {
public:
    /// Puts itself into `broker`, which has its replicas and its group coordinator. `network` reaches the other
    /// brokers.
    ShareStateParts(const BrokerConfig& config, const TopicConfigs& configs, handlers::BrokerContext& broker,
                    Network& network, std::shared_ptr<const security::ByteVector> linkSecret);
    ~ShareStateParts();
    ShareStateParts(const ShareStateParts&) = delete;
    ShareStateParts& operator=(const ShareStateParts&) = delete;

    void imageChanged(bool topicsDeleted);
    void roleChanged(const TopicPartition& tp, bool leads, LeaderEpoch epoch);
    void shutdown();

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace broker::node
