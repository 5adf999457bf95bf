#pragma once
// What alerts take from the records of problems. No I/O.

#include "models/alerts/alert.h"
#include "models/alerts/event.h"
#include "models/alerts/reading.h"
#include "models/problems/problem.h"

namespace models::alerts {

/// The reading of an alert whose subject has an open problem that the rule follows. Without one, it returns `plain`.
/// An alert that fires stays with its problem until the record ends, or the group has been reading for minutes.
Reading problemReading(const Alert& alert, const Reading& plain, const session::ClusterSession& session, qint64 nowMs);

/// README.md describes the fields.
QJsonObject problemJson(const problems::Problem& problem, const session::ClusterSession& session);

/// Adds the problem's record to an event, and the diagnosis if it is of a group's alert that fires or is about to.
Event withFindings(Event event, session::ClusterSession& session);

} // namespace models::alerts
