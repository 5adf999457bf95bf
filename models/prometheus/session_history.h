#pragma once
// Lets the charts of a session show what its Prometheus server recorded before Samsa was started.

namespace models::session {
class ClusterSession;
}

namespace models::prometheus {

/// Call it once for a session. It follows changes of the settings, and asks nothing until a chart needs it.
void attachHistory(session::ClusterSession* session);

} // namespace models::prometheus
