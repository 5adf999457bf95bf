#pragma once
// The one way to change anything: plan, check the lock, check the plan's assumptions again, write the intent to the
// audit log, apply, verify, and record the outcome. The pipeline knows no kind of change. Its calls block; the window
// uses it through ChangeService.

#include "models/audit/audit_log.h"
#include "models/operations/operation.h"

#include <mutex>

namespace models::changes {

struct Applied {
    qint64 auditRow = 0;
    QString verified;         ///< What was seen afterwards: "6 partitions, 3 replicas".
    bool seen = false;        ///< Whether the cluster shows the change yet.
    QStringList leftOut = {}; ///< If the change is incomplete, these sentences say what is missing.
};

/// How the locks of other connections bear on a plan, and whether the plan may still run.
struct Protection {
    QStringList warnings = {};             ///< Sentences that name the locked connections which share its servers.
    bool production = false;               ///< Whether one of them is production.
    std::optional<Error> refusal = {};     ///< Why one of the servers may not be changed now.
    std::function<bool()> isUnlocked = {}; ///< Whether the cluster and the servers still are. Thread-safe.
    QMap<QString, QString> owners = {};    ///< The names of those connections, by their keys.
};
using Protect = std::function<Protection(const QList<client::Server>& servers)>;

class Pipeline {
public:
    struct Setup {
        operations::ClusterInfo cluster;
        std::shared_ptr<operations::Backends> backends;
        const operations::Registry* registry = nullptr; ///< Reads undo records.
        audit::AuditLog* audit = nullptr;               ///< Nothing is changed without it.
        std::optional<Error> locked = {};               ///< Why the cluster may not be changed now.
        QString via = {};                               ///< "window", "command line" or "MCP", for the audit log.
        std::shared_ptr<std::mutex> exclusive = std::make_shared<std::mutex>(); ///< See ChangeType::exclusive.
        Protect protect = {}; ///< It may block. Null if there are no other connections.
    };
    explicit Pipeline(Setup setup)
        : m_setup(std::move(setup)) {}

    /// Works on a locked cluster, too.
    [[nodiscard]] Result<operations::Plan> plan(const operations::Change& change) const;
    /// ChangedMeanwhile if the cluster is no longer as the entry's change left it; the error says what differs.
    [[nodiscard]] Result<operations::Plan> planUndo(const audit::AuditEntry& entry) const;
    /// Why the plan cannot be applied without an unlock.
    [[nodiscard]] std::optional<Error> lockOf(const operations::Plan& plan) const;
    /// Refused if the plan does a harm that it does not allow. The audit log records that. apply() checks it, too.
    [[nodiscard]] Result<void> checkHarms(const operations::Plan& plan) const;
    /// ReadOnly if the cluster is locked, Refused if a harm is not allowed, and ChangedMeanwhile if an assumption no
    /// longer holds or a new harm has appeared. The audit log records each refusal. When the call returns, the audit
    /// entry is complete.
    [[nodiscard]] Result<Applied> apply(const operations::Plan& plan) const;

    /// Records that the user unlocked the cluster. `duration` is a phrase such as "for 15 minutes".
    [[nodiscard]] Result<void> recordUnlock(const QString& duration) const;

    [[nodiscard]] const Setup& setup() const { return m_setup; }

private:
    Setup m_setup;
};

/// Declares the batch, the `audit` queries, and the kinds of audit entries that no change writes.
void registerOperations(operations::Registry& registry);

} // namespace models::changes
