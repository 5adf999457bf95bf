#pragma once
// Removes from the profile what was stored unasked about clusters that are now production or masked, or whose
// connection is gone: sent messages, the edits and the input of replays, the window's queries and drafts, and what
// undoes a deletion or a reset. The audit log and what the user has saved stay. See masking/stored_content.h.

#include "models/connections/connection_profile.h"

namespace models::operations {
class Backends;
}
namespace models::store {
class Database;
}

namespace models::workbench {

/// A replay knows only its servers, so `removed` names the connections that have just been removed. The call blocks
/// and may look up host names, but asks no cluster.
Result<void> sweepContent(store::Database& database, const QList<connections::ConnectionProfile>& removed = {});

/// Provides changes::ContentSweep, which sweeps after each change of the connections or the masking rules.
void provideContentSweep(operations::Backends& backends);

} // namespace models::workbench
