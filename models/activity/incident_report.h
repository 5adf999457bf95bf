#pragma once
// The report on a group's incident. It has names and figures, and nothing from inside a message.

#include "models/activity/group_events.h"
#include "models/report/chart.h"

namespace models::activity {

class Reconstructor;

struct Incident {
    diagnosis::Diagnosis diagnosis = {};
    QString headline = {};
    qint64 fromMs = 0;
    qint64 toMs = 0;
    QList<report::Chart> charts = {}; ///< The report marks the changes in them.
    QList<GroupEvent> events = {};    ///< Oldest first.
    bool knowsAllEvents = false;
};

/// Reads the group's past around its incident, or the usual period if it had none. `changes` are those of the cluster
/// that concern the group. What cannot be read stays unknown, with the reason. It blocks.
Incident readIncident(Reconstructor& reconstructor, const diagnosis::Diagnosis& diagnosis, const QString& headline,
                      const QList<GroupEvent>& changes);

/// One self-contained HTML file.
QString reportOf(const Incident& incident, const QString& cluster);

} // namespace models::activity
