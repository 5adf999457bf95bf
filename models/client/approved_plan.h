#pragma once
// The permit that every call needs in order to change something. Only the pipeline of models/changes can make one,
// after the lock, the plan and the audit log.

#include "models/base/error.h"

#include <QStringList>
#include <functional>

namespace models::changes {
class Pipeline;
}

namespace models::client {

struct ClientConfig;

/// A schema registry, a Connect cluster or a ksqlDB server. Several connections may share it, and each one locks it.
struct Server {
    QStringList urls;
    QString kafkaClusterId = {}; ///< The Kafka cluster that it works for, if it says so.

    /// Takes the addresses from a setting such as "schema.registry.url".
    static Server named(const ClientConfig& config, QLatin1String prefix);
    bool operator==(const Server&) const = default;
};

class ApprovedPlan {
public:
    [[nodiscard]] const QString& clusterKey() const { return m_clusterKey; }
    [[nodiscard]] qint64 auditRow() const { return m_auditRow; }

    /// Fails once the cluster is locked again. Batches ask before each step, and producers before each portion. A step
    /// that has begun is finished, so that no connector stays stopped halfway. Thread-safe.
    [[nodiscard]] Result<void> checkUnlocked() const;
    /// Fails unless the plan has named this server, because only then were its locks checked.
    [[nodiscard]] Result<void> checkCovers(const Server& server) const;

private:
    friend class models::changes::Pipeline;
    ApprovedPlan(QString clusterKey, qint64 auditRow, QList<Server> servers, std::function<bool()> isUnlocked)
        : m_clusterKey(std::move(clusterKey))
        , m_auditRow(auditRow)
        , m_servers(std::move(servers))
        , m_isUnlocked(std::move(isUnlocked)) {}
    QString m_clusterKey;
    qint64 m_auditRow;
    QList<Server> m_servers;
    std::function<bool()> m_isUnlocked; ///< Null if nothing can lock the change.
};

} // namespace models::client
