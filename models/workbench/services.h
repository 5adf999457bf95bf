#pragma once
// Everything that the window is made of apart from its widgets, put together once. `samsa watch` uses it too. Use it on
// the interface thread. It outlives the window.

#include "models/alerts/saved_webhook.h"
#include "models/audit/audit_log.h"
#include "models/base/job.h"
#include "models/changes/change_service.h"
#include "models/connections/connection_store.h"
#include "models/localcluster/demo_load.h"
#include "models/localcluster/local_cluster_service.h"
#include "models/masking/cluster_masks.h"
#include "models/messages/comparison.h"
#include "models/replay/selection.h"
#include "models/secrets/secret_service.h"
#include "models/series/history.h"
#include "models/session/cluster_session.h"
#include "models/workbench/cluster_backends.h"
#include "models/workbench/local_settings.h"

#include <QHash>
#include <QObject>
#include <QSet>
#include <memory>

namespace models::watch {
class Watcher;
}

namespace models::workbench {

/// Who uses the services.
struct Purpose {
    bool isWindow = true; ///< Otherwise it is `samsa watch`, which gives way to the window and changes no cluster.
    QString onlyKey = {}; ///< If it is set, no other cluster gets a session.
};

class Services : public QObject {
    Q_OBJECT
public:
    /// If the database cannot be opened, the window works without connections and changes; databaseProblem says why.
    /// `keychain` is null if the desktop has none.
    explicit Services(std::unique_ptr<models::secrets::Keychain> keychain = nullptr, Purpose purpose = {});
    ~Services() override;

    // A key is "local:NAME" or a connection's ID. These return null if there is no such cluster.
    /// The session is created by the first call.
    models::session::ClusterSession* session(const QString& key);
    /// The one way to change that cluster.
    models::changes::ChangeService* changes(const QString& key);
    models::alerts::Monitor* alerts(const QString& key);
    /// Finds the cluster's problems while it is connected, and words them.
    models::watch::Watcher* watcher(const QString& key);
    models::masking::ClusterMasks* masks(const QString& key);
    /// Where the cluster's alerts are posted.
    models::alerts::SavedWebhook* webhook(const QString& key);
    /// A sentence that says why the cluster's alerts are not checked or not posted. It is empty if nothing is wrong.
    QString alertObstacle(const QString& key);

    /// For changes that need no cluster, such as removing a connection. Their audit entries have an empty cluster key.
    models::changes::ChangeService* profileChanges();
    /// The sessions that have been created, by name.
    [[nodiscard]] QList<models::session::ClusterSession*> sessions() const;
    /// The sessions that are connected now, by name.
    [[nodiscard]] QList<models::session::ClusterSession*> connected() const;
    /// Connects an idle session, after fetching its secrets. If they cannot be fetched, the session's state says so. A
    /// local cluster is connected only while it is running.
    void connectTo(const QString& key);
    /// Connects the sessions again that lacked a secret.
    void retryLocked();
    /// Gives the session the settings of its edited connection, and ends an unlock. It does not connect.
    void update(const QString& key, const models::connections::ConnectionProfile& profile);
    /// The same, and then connects again.
    void reconnect(const QString& key, const models::connections::ConnectionProfile& profile);
    /// Deletes the session, alerts and history of a cluster that was removed. Its pages must be closed first.
    void forget(const QString& key);
    [[nodiscard]] static QString localKey(const QString& name) { return workbench::localKey(name); }
    /// Empty if `key` is not that of a local cluster.
    [[nodiscard]] static QString localName(const QString& key) { return workbench::localName(key); }

    models::JobRunner jobs;
    models::localcluster::LocalClusterService local;
    models::localcluster::DemoLoad demo;
    std::shared_ptr<models::store::Database> database; ///< Null if it could not be opened.
    std::unique_ptr<models::connections::ConnectionStore> connections;
    std::unique_ptr<models::secrets::SecretService> secrets;
    std::unique_ptr<models::audit::AuditLog> audit;
    models::messages::CompareClipboard comparing; ///< A message of any cluster that waits to be compared.
    models::replay::SelectionStore selections;    ///< Passes selected messages to the page that sends them.
    QString databaseProblem;
    std::shared_ptr<models::series::History> history; ///< Null until it has been opened in the background.
    QString historyProblem;

signals:
    void clustersChanged(); ///< Something that the sidebar shows has changed.
    void sessionCreated(models::session::ClusterSession* session);
    /// The connection of a session is no longer saved. The receiver closes its pages and calls forget().
    void connectionRemoved(const QString& key);
    void historyFailed(const QString& why); ///< Measurements are not being saved.
    void alertReported(const QString& key, const models::alerts::Event& event);
    void alertsBlocked(const QString& key, const QString& problem);   ///< Alerts cannot be checked or delivered.
    void alertsUnblocked(const QString& key, const QString& problem); ///< That problem has ended.
    void alertStoreFailed(const QString& problem);
    void throttleStuck(const QString& key, const QString& why); ///< The moves have ended, but their throttle remains.

private:
    // services.cpp
    void openHistory();
    void makeProfile();
    [[nodiscard]] QString commandNameOf(const QString& key) const;
    // services_alerts.cpp
    void startAlerts(models::session::ClusterSession* session);
    // services_watch.cpp
    void startWatcher(models::session::ClusterSession* session);
    // services_commands.cpp
    void followCommands();
    // services_connections.cpp
    void connectSaved(const models::connections::ConnectionProfile& profile);
    void followConnections();
    [[nodiscard]] changes::Protect protect(const QString& key) const;
    // services_masks.cpp
    class MaskLoader;
    std::function<void(operations::Backends&)> maskBackends(const QString& key);
    // services_local.cpp
    void connectLocal(const models::localcluster::LocalCluster& cluster);
    void followLocal();
    void followRegistry(const models::localcluster::LocalCluster& cluster);
    void addLocalEvent(const models::localcluster::LocalClusterEvent& event);

    const Purpose m_purpose;
    Profile m_profile;
    QHash<QString, models::session::ClusterSession*> m_sessions;
    QHash<QString, models::changes::ChangeService*> m_changes;
    models::changes::ChangeService* m_profileChanges = nullptr;
    QHash<QString, models::alerts::Monitor*> m_alerts;
    QHash<QString, std::shared_ptr<MaskLoader>> m_maskLoaders;
    QSet<QString> m_fetching; ///< The keys whose secrets or settings are being read.
};

} // namespace models::workbench
