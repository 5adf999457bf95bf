#pragma once

#include "models/operations/change.h"

namespace models::localcluster {

/// Kills, pauses, resumes or starts one broker of a local cluster.
struct BrokerAction {
    /// The audit log stores these as numbers, so their order never changes.
    enum class Kind { Kill, Pause, Resume, Restart, Start } kind = Kind::Kill;
    QString cluster; ///< The name of the local cluster.
    int broker = -1;
    bool isPreviewed = false; ///< See previewStop().
    SAMSA_CHANGE(BrokerAction);
    [[nodiscard]] QString auditKind() const;
};

/// The plan for a broker whose state is known. `state` is untranslated, as `samsa cluster status` prints it: "running".
operations::Plan planBrokerAction(const BrokerAction& action, const QString& state);

/// Adds to a plan which partitions would fail if these brokers of a local cluster stopped. Only the first plan of a
/// change does this: replicas come and go while faults are in force, and that must not delay or refuse a kill.
void previewStop(const QString& cluster, const QList<int>& brokers, const operations::Context& context,
                 operations::Plan& plan);

} // namespace models::localcluster
