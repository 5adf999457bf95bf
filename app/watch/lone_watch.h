#pragma once
// Watches one cluster with the rules of the command line. It saves nothing and posts nothing to the saved webhook, so
// it needs no agreement with the window or with other commands.

#include "app/watch/options.h"
#include "models/alerts/monitor.h"
#include "models/session/cluster_session.h"

namespace app::watch {

/// Fails with Invalid if an option does not fit the cluster's rules.
models::Result<void> checkRuleOptions(const models::operations::ClusterInfo& cluster, const Arguments& given);

class LoneWatch {
public:
    /// Begins to connect. It fails with Invalid for bad options, and with Unreachable for unusable settings.
    static models::Result<std::unique_ptr<LoneWatch>> start(models::workbench::Cluster& cluster, const QString& name,
                                                            const Arguments& given);
    explicit LoneWatch(const models::session::SessionConfig& config);

    [[nodiscard]] models::alerts::Monitor& monitor() { return m_monitor; }

private:
    models::session::ClusterSession m_session;
    models::alerts::Monitor m_monitor{&m_session, nullptr};
};

} // namespace app::watch
