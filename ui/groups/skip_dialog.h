#pragma once
// Asks whether a skipped message is copied first, and says until the group has stopped that it has to.

#include "models/deadletters/skip_message.h"
#include "ui/changes/change_form.h"

namespace models::session {
class ClusterSession;
}

namespace ui::groups {

class SkipDialog : public changes::ChangeForm {
    Q_OBJECT
public:
    /// It opens itself. `pauseSample` may be null, and is offered only while it would stop this group.
    SkipDialog(models::session::ClusterSession* session, const models::deadletters::SkipMessage& skip,
               changes::ChangeFlow* flow, QAction* pauseSample, QWidget* near);
};

} // namespace ui::groups
