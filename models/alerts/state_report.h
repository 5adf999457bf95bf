#pragma once
// What the overview and the groups page show of a cluster, as JSON for `samsa watch --state`. It reads the same
// snapshots through the same functions as the window, and adds no judgement of its own. No I/O.

#include "models/alerts/monitor.h"
#include "models/session/group_snapshot.h"

#include <QJsonObject>

namespace models::alerts {

/// README.md describes the fields.
QJsonObject stateReport(const Monitor& monitor, qint64 nowMs);

/// Whether answers that the report needs are still on their way.
bool isStateAwaited(const session::ClusterSession& session);

} // namespace models::alerts
