#pragma once
// Asks why a finding is acceptable, and saves that.

#include "models/review/finding.h"
#include "ui/widgets/dialog.h"

namespace ui::changes {
class ChangeFlow;
}

namespace ui::review {

class AcceptDialog : public widgets::Dialog {
    Q_OBJECT
public:
    AcceptDialog(changes::ChangeFlow* flow, const models::review::Finding& finding, QWidget* near);
};

} // namespace ui::review
