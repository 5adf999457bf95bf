#pragma once
// Mutes the problems of some rules for a time, or unmutes them.

#include "models/alerts/monitor.h"
#include "ui/changes/change_flow.h"
#include "ui/widgets/dialog.h"

namespace ui::alerts {

class MuteDialog : public widgets::Dialog {
    Q_OBJECT
public:
    /// Offers the rules in `selectedIds`, or all of them.
    MuteDialog(const models::alerts::Monitor& monitor, changes::ChangeFlow& flow, const QStringList& selectedIds,
               QWidget* near);
};

} // namespace ui::alerts
