#pragma once
// Watches one cluster: it runs every judge and then the alerts, whether or not a window shows the cluster. Pages read
// the result from it. Interface thread.

#include "models/base/certainty.h"
#include "models/watch/attention.h"

#include <QObject>

namespace models::activity {
class Reconstructor;
}
namespace models::alerts {
class Monitor;
}
namespace models::localcluster {
struct LocalCluster;
}
namespace models::masking {
struct Masks;
}
namespace models::session {
class ClusterSession;
}
namespace models::store {
class Database;
}

namespace models::watch {

struct CheckResults;

/// What a watcher consults besides its session. Each part may be left out.
struct Sources {
    /// It is evaluated after each round of the judges, and must live as long as the watcher or be deleted before it.
    alerts::Monitor* alerts = nullptr;
    /// samsa.db, which remembers the dead letters that were sent again.
    std::shared_ptr<store::Database> database = {};
    /// The masks with which dead letters are read. It returns nothing until they are loaded.
    std::function<std::optional<masking::Masks>()> masks = {};
    /// What the supervisor of a local cluster sees.
    std::function<std::optional<localcluster::LocalCluster>()> local = {};
    /// Replaces the wall clock. The watcher then has no timer, and judges when its session observes something.
    std::function<qint64()> clock = {};
    /// Replaces the background checks of connectors, dead letters, backups, disks and certificates.
    std::function<CheckResults()> checks = {};
    /// Replaces the connection over which the past is read.
    std::function<std::shared_ptr<activity::Reconstructor>()> past = {};
};

struct FullestDisk {
    QString broker = {}; ///< Its ID.
    Figure percent = {}; ///< It is "at least" if a broker could not be checked. An unknown one has the reason.
    bool operator==(const FullestDisk&) const = default;
};

class Watcher : public QObject {
    Q_OBJECT
public:
    /// It becomes a child of `session`, which must have no other watcher. No problem is recorded without one.
    explicit Watcher(session::ClusterSession* session, Sources sources = {});
    ~Watcher() override;
    /// Returns null if the session has none.
    static Watcher* of(const session::ClusterSession* session);

    [[nodiscard]] session::ClusterSession& clusterSession() const;
    [[nodiscard]] qint64 nowMs() const;
    /// Its cost depends on the number of open problems and unchecked groups, and not on the size of the cluster.
    [[nodiscard]] Attention attention() const;
    [[nodiscard]] FullestDisk fullestDisk() const;
    /// Whether the time before this run or the last break has been read and judged, as far as the cluster tells it. It
    /// becomes true by the end of a round, and never without a connection.
    [[nodiscard]] bool hasReadPast() const;
    /// Since when the log has the problems of all groups, watched or not. It is 0 while the last break is unknown.
    [[nodiscard]] qint64 groupsKnownSinceMs() const;

    /// Runs a round of the judges and the alerts now. That also happens every second, and whenever the session has
    /// news.
    void judge();
    /// Repeats the background checks soon, because something was changed.
    void checkSoon();

signals:
    /// A round has ended, so the log is as new as the session and the alerts have been evaluated.
    void judged(qint64 nowMs);
    /// The log has changed, or a background check has a new answer.
    void changed();

private:
    struct Private;
    const std::unique_ptr<Private> m_private;
};

} // namespace models::watch
