#pragma once
// Keeps a session as protected as the strongest saved connection to its cluster, whichever connection or address the
// session uses. Use it on the interface thread.

#include "models/connections/cluster_lock.h"

#include <QObject>

namespace models::connections {
class ConnectionStore;
}
namespace models::localcluster {
class LocalClusterService;
}
namespace models::session {
class ClusterSession;
}

namespace models::workbench {

class SessionLock : public QObject {
    Q_OBJECT
public:
    /// It becomes a child of `session`. `store` and `local` must outlive that.
    SessionLock(session::ClusterSession* session, connections::ConnectionStore* store,
                const localcluster::LocalClusterService* local);

    /// Why it is not known whether the cluster is locked. Changes are refused meanwhile.
    [[nodiscard]] std::optional<Error> doubt() const;
    /// Ends an unlock, and looks again.
    void relock();
    [[nodiscard]] connections::ClusterIdentity identity() const;

signals:
    void changed();

private:
    void check();
    void apply(connections::Access access);

    session::ClusterSession* m_session;
    connections::ConnectionStore* m_store;
    const localcluster::LocalClusterService* m_local;
    connections::Access m_access;
    connections::ClusterIdentity m_checkedIdentity;
    QList<connections::ConnectionProfile> m_checkedProfiles;
    quint64 m_check = 0; ///< Counts the checks, so that the answer of an older one is dropped.
    bool m_lookingUp = false;
};

} // namespace models::workbench
