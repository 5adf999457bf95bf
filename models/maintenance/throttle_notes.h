#pragma once
// The record in samsa.db of the throttles that Samsa has set and not yet removed. The window and commands share it, so
// each can clean up after the other. The calls run on the database's thread.

#include "models/maintenance/throttle_moves.h"
#include "models/store/database.h"

namespace models::maintenance {

struct ThrottleNotes {
    QList<ThrottleSetting> own;
    /// Whether a throttle is being set for a move that has not started yet. Nothing may be removed meanwhile.
    bool held = false;
};

QFuture<Result<ThrottleNotes>> readThrottleNotes(store::Database& database, const QString& cluster);
/// Call it before the throttle is written. The notes are held until releaseThrottleNotes(), or for ten minutes if the
/// process dies first.
QFuture<Result<void>> holdThrottleNotes(store::Database& database, const QString& cluster,
                                        const QList<ThrottleSetting>& own);
QFuture<Result<void>> releaseThrottleNotes(store::Database& database, const QString& cluster,
                                           const QList<ThrottleSetting>& own);
/// Notes that are held, or that have changed since they were read, stay.
QFuture<Result<void>> forgetThrottleNotes(store::Database& database, const QString& cluster,
                                          const QList<ThrottleSetting>& own);

/// Reads the notes of the context's cluster, and blocks.
Result<ThrottleNotes> throttleNotesOf(operations::Context& context);

} // namespace models::maintenance
