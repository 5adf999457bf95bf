#pragma once
// Starts or ends the silence of some alerts.

#include "models/alerts/monitor.h"
#include "ui/changes/change_flow.h"
#include "ui/widgets/dialog.h"

namespace ui::alerts {

class SilenceDialog : public widgets::Dialog {
    Q_OBJECT
public:
    /// Offers the rules in `selectedIds`, or all of them.
    SilenceDialog(const models::alerts::Monitor& monitor, changes::ChangeFlow& flow, const QStringList& selectedIds,
                  QWidget* near);
};

} // namespace ui::alerts
