#pragma once
// The option --foreground of `samsa cluster up`.

#include "app/cli/options.h"
#include "embedded-broker/platform/signals.h"

namespace app::cli {

/// Create it before the cluster starts, so that a signal during the start also ends in a clean stop.
class Foreground {
public:
    Foreground();

    /// Takes the connection that holds the cluster's lease. Returns an exit code once the cluster has stopped: after
    /// SIGTERM, SIGINT or SIGHUP, or because another command or the window has stopped it. If all its brokers
    /// have died by themselves, it stops the cluster and fails, so that a service manager starts it again.
    int stay(broker::cluster::ClusterClient& client) const;

private:
    platform::SignalWatch m_signals;
};

} // namespace app::cli
