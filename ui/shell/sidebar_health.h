#pragma once
// What the sidebar says about a session: its health and its counts of topics and groups.

#include "models/session/cluster_session.h"
#include "ui/shell/sidebar.h"

namespace ui::shell {

/// Lowers the row to the session's verdict. A row that is already red or amber does not get better.
void showHealth(SidebarCluster& row, const models::session::ClusterSession& session);
/// Without internal topics. Both counts are empty before the first answer.
PageCount topicCount(const models::session::ClusterSession& session);
PageCount groupCount(const models::session::ClusterSession& session);

} // namespace ui::shell
