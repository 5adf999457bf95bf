#pragma once
// Runs an export as a task of the window and records it in the audit log. It outlives the page that started it.

#include "models/masking/masks.h"
#include "models/messages/record_cells.h"
#include "ui/shell/page.h"

#include <variant>

namespace models::audit {
class AuditLog;
}
namespace models::session {
class ClusterSession;
}

namespace ui::messages {

struct ExportOrder {
    models::messages::RowSet rows;
    QList<models::messages::Column> columns; ///< For a TableFormat.
    std::variant<models::messages::TableFormat, models::messages::ExportFormat> format;
    QString path = {};
    qint64 notLoaded = 0;
    std::optional<models::masking::Masks> masks = {}; ///< Still to be applied to the rows of the first topic.
    bool hasOriginals = false;                        ///< The user chose to export masked fields unmasked.
    bool readsTransactions = false; ///< The cluster must first be asked which rows are aborted or not committed.
};

/// `audit` may be null.
shell::RunningTask startExport(const ExportOrder& order, const models::session::ClusterSession& session,
                               models::JobRunner& jobs, models::audit::AuditLog* audit);

} // namespace ui::messages
