#pragma once
// The tools of `samsa mcp`. Common queries have a tool of their own; `query` and `plan_change` reach the rest of the
// registry. Nothing here can unlock a cluster.

#include "app/mcp/server.h"

#include <QDeadlineTimer>
#include <QJsonArray>

namespace app::mcp {

/// Lets the reading thread end the waiting of one call. Thread-safe.
class Cancellation {
public:
    void request();
    [[nodiscard]] bool isRequested() const;
    /// The cluster is cancelled along with the call.
    void watch(const std::shared_ptr<models::workbench::Cluster>& cluster);

private:
    mutable std::mutex m_mutex; ///< Guards the members below.
    bool m_requested = false;
    std::weak_ptr<models::workbench::Cluster> m_cluster;
};

/// Thread-safe.
class Toolbox {
public:
    explicit Toolbox(const Options& options);

    [[nodiscard]] QString instructions() const;
    [[nodiscard]] const QJsonArray& definitions() const { return m_definitions; }
    [[nodiscard]] bool has(const QString& tool) const;
    /// Blocks, and returns the result of `tools/call`. A failure is a result, too.
    QJsonObject call(const QString& tool, QJsonObject arguments, Cancellation& cancellation);

private:
    struct Call;
    struct StoredPlan {
        models::operations::Plan plan;
        models::workbench::ClusterAddress address;
        QString clusterKey;
        QDeadlineTimer expiry;
    };

    void define(const QString& name, const QString& description, QJsonObject schema, bool changes);
    void defineDispatcher(const QString& name, const QString& description, bool changes);
    [[nodiscard]] bool offers(const models::operations::Operation& operation) const;
    models::Result<const models::operations::Operation*> choose(Call& call, bool changes) const;
    models::Result<std::shared_ptr<models::workbench::Cluster>> open(Call& call, bool needed);
    void leaveOutProduction(models::operations::Answer& connections);
    models::Result<QJsonObject> runQuery(Call& call, const models::operations::Operation& operation);
    models::Result<QJsonObject> planChange(Call& call);
    models::Result<QJsonObject> applyPlan(Call& call);

    const Options m_options;
    models::workbench::Workbench m_workbench;
    QJsonArray m_definitions;
    std::mutex m_mutex; ///< Guards m_plans.
    QHash<QString, StoredPlan> m_plans;
};

} // namespace app::mcp
