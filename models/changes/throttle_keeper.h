#pragma once
// Removes the replication throttles that Samsa set once no partition is moving any more, as
// `kafka-reassign-partitions.sh --verify` does. Interface thread.
//
// What was set is kept in samsa.db, so it is also removed after a restart. The removal is a change like any other: it
// waits while the cluster is locked, and goes into the audit log. Throttles that others set are left as they are.

#include "models/changes/change_service.h"

#include <QTimer>

namespace models::changes {

class ThrottleKeeper : public QObject {
    Q_OBJECT
public:
    /// A child of `changes`; `session` must outlive that.
    ThrottleKeeper(session::ClusterSession* session, ChangeService* changes, std::shared_ptr<store::Database> database);

signals:
    void removed();
    /// The cluster refused. The next attempt follows a reconnect, an unlock or another throttle.
    void failed(const models::Error& error);

private:
    void wake();
    void check();
    void remove(QList<ThrottleSetting> own);
    void forget(const QList<ThrottleSetting>& own);

    session::ClusterSession* m_session;
    ChangeService* m_changes;
    std::shared_ptr<store::Database> m_database;
    QTimer m_next{this};
    bool m_busy = false;
};

} // namespace models::changes
