#pragma once
// Asks which rows and columns to export, in which format and with which masking, and then for a file.

#include "ui/messages/export_task.h"

namespace ui::widgets {
class Dialog;
}

namespace ui::messages {

/// What the list shows when the dialog opens.
struct ExportOffer {
    QString description = {}; ///< The query as a sentence.
    models::messages::RowSet listed = {};
    QString listedText = {}; ///< "All 18,383 results"
    models::messages::RowSet selected = {};
    qint64 notLoaded = 0;                                          ///< Selected messages that are no longer loaded.
    QList<std::pair<models::messages::Column, bool>> columns = {}; ///< With whether the list shows it.
    QStringList maskedFields = {};
    /// Set while the list shows the originals of its first topic. The export then applies these masks by default.
    std::optional<models::masking::Masks> liftedMasks = {};
    std::function<void()> editRules = {};
};

widgets::Dialog* openExportDialog(const ExportOffer& offer, QWidget* near,
                                  const std::function<void(const ExportOrder&)>& start);

} // namespace ui::messages
