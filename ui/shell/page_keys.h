#pragma once
// Alt+1 to Alt+9 follow the sidebar, whose pages differ from cluster to cluster.

#include <QString>

namespace ui::shell {

class ActionRegistry;
class PageRegistry;

/// Gives the keys to the first nine pages that the sidebar lists for the cluster.
void assignPageKeys(const ActionRegistry& actions, const PageRegistry& pages, const QString& cluster);

} // namespace ui::shell
