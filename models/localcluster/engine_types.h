#pragma once
// Converts between the types of embedded-broker/cluster and those of this folder. Only this folder includes it.

#include "embedded-broker/cluster/cluster.h"
#include "models/localcluster/local_cluster.h"

namespace models::localcluster {

namespace door = broker::cluster;

// The supervisor has its own deadlines; these are for one that does not answer at all.
inline constexpr auto kStartTimeout = broker::seconds(400);
inline constexpr auto kStopTimeout = broker::seconds(60);

inline QString text(const std::string& value) {
    return QString::fromStdString(value);
}
inline QDateTime moment(broker::WallMs ms) {
    return ms > 0 ? QDateTime::fromMSecsSinceEpoch(ms) : QDateTime();
}

LocalCluster clusterOf(const door::ClusterStatus& status);
door::ClusterSpec specOf(const StartOptions& options);
/// Returns an error or an exit reason of the engine in the user's language.
QString messageText(const std::string& message);
/// The engine's messages name command-line options. This rewords them for the window, which has fields instead.
QString forWindow(const std::string& message);
Error errorOf(const QString& cluster, const broker::Error& error);

} // namespace models::localcluster
