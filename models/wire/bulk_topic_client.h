#pragma once
// Changes many topics with one request. A broker handles the requests of a connection one after the other, and each
// waits for the quorum, so a request for each topic would take minutes. Blocking; any thread.
// It works only with logins for which WireClient::supportsConfig() is true.

#include "models/client/approved_plan.h"
#include "models/client/client_config.h"
#include "models/client/kafka_types.h"

#include <QMap>
#include <memory>

namespace models::wire {

class RequestRouter;

/// An error names the first topic that failed. The others of the request may have been changed.
class BulkTopicClient {
public:
    explicit BulkTopicClient(const client::ClientConfig& config);
    ~BulkTopicClient();

    Result<void> create(const client::ApprovedPlan& plan, const QList<client::NewTopic>& topics);
    Result<void> remove(const client::ApprovedPlan& plan, const QStringList& topics);
    /// The values are the partition counts afterwards.
    Result<void> addPartitions(const client::ApprovedPlan& plan, const QMap<QString, int>& totals);
    void cancel();

private:
    std::unique_ptr<RequestRouter> m_router;
};

} // namespace models::wire
