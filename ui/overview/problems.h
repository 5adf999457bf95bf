#pragma once
// What a cluster's watcher says needs attention, in the types of the window. The overview and the sidebar both show it.

#include "models/watch/attention.h"
#include "ui/shell/problem.h"

namespace ui::shell {
struct SidebarCluster;
}

namespace ui::overview {

using Record = models::problems::Problem;

/// The fields are those of models::watch::Attention.
struct Attention {
    QList<shell::Problem> problems = {};
    QStringList unchecked = {};
    QStringList reasons = {};
    std::optional<shell::Problem> muted = {};
    bool isHealthMuted = false;
    bool isChecking = false;
    bool operator==(const Attention&) const = default;
};

/// `cluster` is the key that the buttons lead to.
Attention attentionOf(const QString& cluster, const models::watch::Attention& attention);
/// Gives the sidebar the problems to count, and makes the cluster's mark no better than the worst of them. Muted
/// problems of brokers and partitions make it gray.
void showProblems(shell::SidebarCluster& row, const Attention& attention);

} // namespace ui::overview
