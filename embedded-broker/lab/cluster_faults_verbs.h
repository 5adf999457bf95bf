#pragma once
// The faults that happen once to leaders, groups and transactions. Every broker is asked, and the one that is
// responsible acts: the active controller, or the coordinator. Loop thread only.

#include "embedded-broker/faults/rule.h"
#include "embedded-broker/lab/link.h"
#include "embedded-broker/lab/parts.h"
#include "embedded-broker/transactions/transaction_error.h"

namespace broker::lab {

/// NotFound, with the choices.
Error unknownPartition(const metadata::MetadataImage& image, const TopicPartition& partition);

class ClusterVerbs {
public:
    explicit ClusterVerbs(const PartContext& context)
        : m_supervisor(context.supervisor)
        , m_broker(context.broker) {}

    void act(const faults::Rule& rule, const Reply& reply);

private:
    [[nodiscard]] bool isController() const;
    void moveLeader(const faults::Rule& rule, const Reply& reply);
    void moveCoordinator(const faults::Rule& rule, const Reply& reply);
    /// `role` is "the leader of orders-0".
    void elect(const TopicPartition& partition, const faults::Rule& rule, const std::string& role, const Reply& reply);
    void disturbGroup(const faults::Rule& rule, const Reply& reply);
    /// Tries again until `deadline` while the transaction is changing its state.
    void disturbProducer(const faults::Rule& rule, Instant deadline, const Reply& reply);
    void retryOrAnswer(const faults::Rule& rule, Instant deadline, transactions::TransactionError error,
                       const Reply& reply);
    /// Answers NotFound with the names that the whole cluster has.
    void refuseUnknown(const std::string& name, bool isGroup, const Reply& reply);

    Link& m_supervisor;
    handlers::BrokerContext& m_broker;
    std::shared_ptr<bool> m_alive = std::make_shared<bool>(true);
};

} // namespace broker::lab
