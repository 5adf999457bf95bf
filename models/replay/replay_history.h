#pragma once
// What the replays of the past mean for the next one: which can be gone on with, and which messages were sent before.
// Blocking: workers only.

#include "models/replay/replay_store.h"

namespace models::replay {

/// Those that can be gone on with and that nobody works at, newest first: interrupted by a crash (Running), stopped or
/// failed.
Result<QList<StoredReplay>> interrupted(ReplayStore& store);
/// Whether a process is running the replay now.
bool isWorkedAt(const ReplayStore& store, const QString& id);
/// The replays of several topics that were copied together have the same result. For any other, it is its ID.
QString copyOf(const StoredReplay& replay);
/// It is not offered any more. What has arrived stays, and stays known.
Result<void> forget(ReplayStore& store, const QString& id);
bool isForgotten(const StoredReplay& replay);

/// How the file of an import was read. Nothing: its request does not say (request_text.h).
std::optional<formats::ImportOptions> readingOf(const StoredReplay& replay);

/// Messages of an order that an earlier replay brought to the same topic.
struct SentBefore {
    QString id;
    qint64 whenMs = 0;
    qint64 offsets = 0; ///< messages at most
};
/// It names the newest replay that sent some of these ranges, and counts for all of them; `order` has its ranges and
/// its request.
Result<std::optional<SentBefore>> sentBefore(ReplayStore& store, const Order& order);

} // namespace models::replay
