#include "ui/changes/undo_recorded.h"

#include "models/changes/change_service.h"
#include "models/inventory/undo_change.h"
#include "models/timeline/cluster_change.h"
#include "ui/changes/change_flow.h"

namespace ui::changes {

void undoRecorded(ChangeFlow& flow, const models::timeline::ClusterChange& change) {
    if (!change.isOwn())
        return flow.start(models::inventory::UndoChange{change.id});
    models::audit::AuditEntry entry; // The flow reads the entry again.
    entry.id = change.auditId;
    flow.undo(entry);
}

} // namespace ui::changes
