#pragma once
// What the overview and the groups page show of a cluster, as JSON for `samsa watch --state`. It reads the same
// snapshots through the same functions as the window, and adds no judgement of its own. No I/O.

#include "models/alerts/monitor.h"
#include "models/session/group_snapshot.h"

#include <QJsonObject>

namespace models::alerts {

/// The status of a rule, or of one group or topic under a rule with a wildcard.
struct AlertState {
    QString alert = {}; ///< The name of the kind.
    QString status = {};
    QString group = {};
    QString topic = {};
    QString pattern = {};
    QString detail = {};
};

/// Lists each rule. Under one with a wildcard, it also lists the subjects that have a problem or cannot be checked.
QList<AlertState> alertStatesOf(const Monitor& monitor);

/// docs/syntax.md describes the fields.
QJsonObject stateReport(const Monitor& monitor, qint64 nowMs);

/// Whether answers that the report needs are still on their way.
bool isStateAwaited(const session::ClusterSession& session);

} // namespace models::alerts
