#include "embedded-broker/handlers/register.h"

#include "embedded-broker/handlers/handler.h"
#include "embedded-broker/handlers/share_fetch.h"
#include "embedded-broker/handlers/share_handlers.h"
#include "embedded-broker/handlers/streams_handlers.h"

namespace broker::handlers {

HandlerTable allHandlers(bool broker) {
    HandlerTable table;
    addApiVersionsHandlers(table);
    addMetadataHandler(table);
    addDescribeClusterHandler(table);
    addDescribeTopicPartitionsHandler(table);
    addTopicHandlers(table);
    addDescribeConfigsHandlers(table);
    addAlterConfigsHandlers(table);
    addAlterConfigsChecks(table);
    addQuorumHandlers(table);
    addRaftVoterHandlers(table);
    addBrokerLifecycleHandlers(table);
    addUpdateFeaturesHandler(table);
    addReassignmentHandlers(table);
    addClientQuotaHandlers(table);
    addDelegationTokenHandlers(table);
    addEnvelopeHandler(table);
    addSaslHandlers(table);
    addAclHandlers(table);
    addScramUserHandlers(table);
    if (broker) {
        addReplicationHandlers(table);
        addGroupHandlers(table);
        addShareGroupHandlers(table);
        addShareOffsetHandlers(table);
        addShareStateHandlers(table);
        addShareFetch(table);
        addShareAcknowledge(table);
        addStreamsHandlers(table);
        addTransactionHandlers(table);
    }
    return table;
}

} // namespace broker::handlers
