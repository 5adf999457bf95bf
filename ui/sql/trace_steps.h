#pragma once
// The hits of a trace as the steps of one story. Pure; any thread.

#include "models/base/plain_table.h"
#include "models/search/trace.h"
#include "models/session/group_snapshot.h"

namespace ui::sql {

/// The key of a row is the index of its hit. `groups` is null while they are unknown. It may wait for a schema.
models::PlainTable stepsOf(const QList<models::search::TraceHit>& hits, const models::session::GroupsSnapshot* groups);
/// Other IDs in the hits, such as a traceparent, with their fields' names. The most frequent come first, and masked
/// ones are left out. It may wait for a schema.
QList<std::pair<QString, QString>> furtherIds(const QList<models::search::TraceHit>& hits, const QString& followed);

} // namespace ui::sql
