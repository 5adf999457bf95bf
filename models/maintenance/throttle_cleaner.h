#pragma once
// Removes the replication throttles that Samsa set once no partition is moving any more, as
// `kafka-reassign-partitions.sh --verify` does. Use it on the interface thread.
//
// It finds them in samsa.db, so it also removes those of an earlier run or of a command. The removal is a change like
// any other: it waits while the cluster is locked, and goes into the audit log. Other people's throttles stay.

#include "models/changes/change_service.h"
#include "models/maintenance/throttle_moves.h"

#include <QTimer>

namespace models::session {
class ClusterSession;
}
namespace models::store {
class Database;
}

namespace models::maintenance {

class ThrottleCleaner : public QObject {
    Q_OBJECT
public:
    /// The cleaner is a child of `changes`, and `session` must outlive that. The back ends of `changes` must provide
    /// the same database.
    ThrottleCleaner(session::ClusterSession* session, changes::ChangeService* changes,
                    std::shared_ptr<store::Database> database);

    /// Says that a throttle of Samsa's is still set, and what its removal waits for. Empty if there is none.
    [[nodiscard]] QString pendingText() const { return m_pendingText; }

signals:
    void removed();
    /// The cluster refused. The next attempt follows a reconnect, an unlock or another throttle.
    void failed(const models::Error& error);
    void pendingChanged();

private:
    void retry();
    void check();
    void remove();
    void updatePendingText();

    session::ClusterSession* m_session;
    changes::ChangeService* m_changes;
    std::shared_ptr<store::Database> m_database;
    QTimer m_next{this};
    QList<ThrottleSetting> m_own;
    QString m_pendingText;
    bool m_busy = false;
    bool m_refused = false; ///< Another attempt would only fill the audit log.
};

} // namespace models::maintenance
