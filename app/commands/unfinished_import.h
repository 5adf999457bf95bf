#pragma once
// What `samsa import` does and says so that an interrupted or failed import can be continued.

#include "models/operations/change.h"
#include "models/replay/replay_run.h"

#include <QJsonObject>

namespace app::commands {

/// Keeps the input if it came from a pipe, and says where, because a process that is killed can give no advice.
void keepPipedInput(models::replay::ReplayContext& context, bool isQuiet);

struct UnfinishedImport {
    QString arrived = {}; ///< Says which lines have arrived. It is empty if the import never began.
    QString advice = {};  ///< Says how to continue. It is empty if the same command does that.
    QJsonObject json = {};
};

/// Finds out how far the import has come, and drops its kept input if nothing has arrived. `failure` is null if the
/// user has stopped it.
UnfinishedImport settleImport(models::replay::ReplayContext& context, const models::operations::ClusterInfo& target,
                              const QStringList& unlock, const QList<models::operations::HarmKind>& allowed,
                              const models::Error* failure);

} // namespace app::commands
