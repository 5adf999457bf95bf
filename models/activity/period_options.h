#pragma once
// Inside models/activity: what `topic activity`, `group timeline` and the report on an incident share.

#include "models/activity/topic_activity.h"
#include "models/operations/operation.h"

namespace models::activity {

/// --from, --until, --step and --tiered.
QList<operations::Parameter> periodParameters();
/// By default it is the last `defaultSpanMs` in round steps. With --from and --step, it begins exactly at that time. It
/// never reaches beyond `nowMs`, and refuses more steps than the budget allows.
Result<past::Period> periodOf(const operations::Arguments& arguments, qint64 defaultSpanMs, qint64 nowMs);
/// `budget` with what the options allow.
past::Budget budgetOf(const operations::Arguments& arguments, past::Budget budget);
/// Sentences about what the budget or tiered storage has left unread, and how to get it.
QStringList notesOn(const past::Budget& budget);
/// One sentence for each reason why a part of the series is unknown or approximate.
QStringList doubtNotes(const QString& name, const QList<series::Doubt>& doubts);
/// "watched", "reconstructed" or "unknown"
QString nameOf(Knowledge knowledge);

} // namespace models::activity
