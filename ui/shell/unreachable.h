#pragma once
// What stands on a page whose cluster cannot be asked: what is wrong, and the command that mends it.

#include "models/base/error.h"
#include "ui/shell/action_registry.h"

namespace models::session {
class ClusterSession;
}
namespace ui::widgets {
class StateView;
}

namespace ui::shell {

/// "payments refused the login" or "payments is not responding".
QString unreachableTitle(const QString& cluster, models::ErrorCode code);

/// `again`: refreshes; shown where nothing better helps.
void showUnreachable(widgets::StateView* state, const ActionRegistry& actions, const QString& cluster,
                     const models::Error& error, QAction* again);

/// For a page that has nothing to show yet: the cluster is not connected, does not answer, or is being asked
/// (`loading`). `connect`: for a page that can connect it.
void showNoAnswerYet(widgets::StateView* state, const ActionRegistry& actions,
                     const models::session::ClusterSession& session, const QString& loading, QAction* again,
                     QAction* connect = nullptr);

/// For a topic's page that was opened without a topic.
void showNoTopic(widgets::StateView* state, const ActionRegistry& actions);

/// For an empty list of topics or groups. True: the login may not see them, and `state` now says so.
bool showHiddenByAcls(widgets::StateView* state, const models::session::ClusterSession& session);

} // namespace ui::shell
