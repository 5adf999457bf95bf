#pragma once
// What the page says about each cluster, in which order, and which one it names first.

#include "models/localcluster/local_cluster.h"
#include "models/watch/watcher.h"
#include "ui/theme/theme.h"

namespace ui::clusters {

/// What the button of a cluster that is not being watched does.
enum class Remedy { None, Connect, TryAgain, EditConnection, UnlockVault, Start };
QString textOf(Remedy remedy);

struct WatchedCluster {
    const models::watch::Watcher* watcher = nullptr;
    std::optional<models::localcluster::LocalCluster> local = {};
    bool needsVault = false; ///< Its password is in the vault, which is locked.
};

/// A figure of a row. Without a text, it is unknown.
struct RowFigure {
    QString text = {};
    QString subject = {}; ///< The group or the broker that it is about.
    QString doubt = {};   ///< Why it is not exact.
    theme::Tone tone = theme::Tone::Neutral;
    bool operator==(const RowFigure&) const = default;
};

struct ClusterFacts {
    /// In the order of the rows.
    enum class Standing {
        Troubled,  ///< It has a problem, or does not answer.
        Unchecked, ///< No problem is known, but one may be hiding.
        Checking,
        Fine,
        NotConnected,
        Stopped,
    };
    QString key = {};
    QString name = {};
    QString kind = {};     ///< "Production, 6 brokers"
    QString lockIcon = {}; ///< "lock" or "unlock" for a protected cluster.
    bool isProduction = false;
    bool isLocal = false;
    bool hasRules = false;
    Standing standing = Standing::NotConnected;
    theme::Tone tone = theme::Tone::Neutral;
    QString icon = {};
    QString state = {}; ///< A sentence, or the labels of its problems.
    QString worst = {}; ///< A short sentence about the worst trouble.
    Remedy remedy = Remedy::None;
    bool answers = false; ///< Only then does it have figures.
    RowFigure traffic = {};
    RowFigure behind = {};
    RowFigure disk = {};
    double diskShare = 0;
    RowFigure review = {}; ///< The last review stays while the cluster does not answer.
    models::watch::Attention attention = {};
    bool operator==(const ClusterFacts&) const = default;
};

ClusterFacts factsOf(const WatchedCluster& cluster);
/// Among clusters of the same standing, production comes first, and then the worse state.
void sortByUrgency(QList<ClusterFacts>& clusters);
/// `clusters` must be sorted.
QString headlineOf(const QList<ClusterFacts>& clusters);

} // namespace ui::clusters
