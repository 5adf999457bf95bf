#pragma once
// The face of local clusters towards the window: snapshots and signals over embedded-broker/cluster.
//
// Lives on the interface thread; one connection per running cluster, watched by a QSocketNotifier, so nothing here
// waits. A cluster started here holds a lease: it stops when the window ends, unless keepRunning() was called.

#include "models/localcluster/local_cluster.h"

#include <QObject>
#include <functional>
#include <memory>

namespace models::localcluster {

/// An outcome: no value = done; else the reason, a sentence.
using Outcome = std::optional<QString>;
using Done = std::function<void(Outcome)>;

class LocalClusterService : public QObject {
    Q_OBJECT
public:
    explicit LocalClusterService(QObject* parent = nullptr);
    ~LocalClusterService() override;

    /// Every cluster of this machine, by name. Changes are told by clustersChanged().
    [[nodiscard]] const QList<LocalCluster>& clusters() const;
    [[nodiscard]] std::optional<LocalCluster> cluster(const QString& name) const;

    /// Looks at the clusters' directory again. Needed only by the impatient: what others start, stop, make and remove is
    /// noticed through the file system. Cheap.
    void refresh();

    // Each answers through `done` on the interface thread, later; never called when the service is destroyed first.
    void start(const StartOptions& options, Done done = {});
    void stop(const QString& cluster, Done done = {});
    void kill(const QString& cluster, int node, Done done = {});
    void pause(const QString& cluster, int node, Done done = {});
    void resume(const QString& cluster, int node, Done done = {});
    void restart(const QString& cluster, int node, Done done = {});
    void addNode(const QString& cluster, Done done = {});
    void keepRunning(const QString& cluster, Done done = {});
    /// Gives it a schema registry, or takes that away; the brokers go on. Of one that is down: from its next start on.
    void setRegistry(const QString& cluster, bool wanted, Done done = {});
    /// Those that run and stop when this program ends.
    [[nodiscard]] QStringList stopWithUs() const;

    /// What an existing cluster was made with.
    void optionsOf(const QString& cluster,
                   std::function<void(const StartOptions& options, const Outcome& problem)> deliver);
    /// Every broker, one after the other, so that the cluster goes on serving.
    void restartAll(const QString& cluster, Done done = {});
    /// Starts a broker whose disk is lost on an empty one, to be filled from the others.
    void replaceDisk(const QString& cluster, int node, Done done = {});
    /// Raises its feature levels to those of this version; `raised` has a line for each that was lower.
    void upgrade(const QString& cluster,
                 std::function<void(const QStringList& raised, const Outcome& problem)> deliver);

    /// The last lines that a node printed. Reads a file: not for the interface thread, see tailOf.
    [[nodiscard]] QString logTail(const QString& cluster, int node, int lines = 200) const;
    /// The last lines of a node's log file (LocalNode::logFile). Any thread.
    [[nodiscard]] static QString tailOf(const QString& logFile, int lines);

signals:
    void clustersChanged();
    void clusterChanged(const QString& name);
    void eventHappened(const models::localcluster::LocalClusterEvent& event);

private:
    friend struct LocalFiller; ///< tests/support: shows clusters that nobody has to start
    void pretend(const LocalCluster& cluster);
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace models::localcluster

Q_DECLARE_METATYPE(models::localcluster::LocalClusterEvent)
