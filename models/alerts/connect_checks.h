#pragma once
// Polls a connection's Connect clusters for failed tasks, also while Kafka is down. Interface thread.

#include "models/alerts/reading.h"
#include "models/client/client_config.h"

#include <QObject>

namespace models::connect {
class ConnectClusters;
struct ConnectorList;
} // namespace models::connect

namespace models::alerts {

class ConnectChecks : public QObject {
    Q_OBJECT
public:
    ~ConnectChecks() override;

    /// Starts a check if one is needed and due, and forgets the last result if none is needed.
    void poll(const session::ClusterSession& session, bool isNeeded);
    [[nodiscard]] Reading reading(const Rule& rule) const;
    /// For tests.
    void setInterval(std::chrono::milliseconds interval) { m_interval = interval; }

private:
    void stop();

    std::chrono::milliseconds m_interval{10'000};
    client::ClientConfig m_config;
    std::shared_ptr<connect::ConnectClusters> m_clusters;
    std::shared_ptr<const Result<connect::ConnectorList>> m_result;
    qint64 m_finishedMs = 0; ///< The wall clock, which also runs while the computer sleeps.
    bool m_isRunning = false;
};

/// Counts failed tasks, and connectors that have failed without one. Clusters that do not answer count as unknown.
Reading failedTasksReading(const Rule& rule, const Result<connect::ConnectorList>& list);

} // namespace models::alerts
