#pragma once
// The one way to open a cluster: by the name of a saved connection or a local cluster, or by its address. The calls
// block and need a QCoreApplication, but no running event loop. The window opens clusters through Services, which
// resolves them by the same functions.

#include "models/changes/pipeline.h"
#include "models/secrets/keychain.h"

namespace models::workbench {

class UserProfile;

/// The key of a Connect cluster that was opened by its URL alone is this, followed by the URL.
inline constexpr QLatin1String kConnectKeyPrefix("connect:");

/// How the user named a cluster.
struct ClusterAddress {
    QString name = {};         ///< -c: a saved connection (its name or ID) or a local cluster (NAME or local:NAME).
    QString servers = {};      ///< -b
    QString settingsFile = {}; ///< -F. With the name of a local cluster, it replaces that cluster's login.
    QString registryUrl = {};  ///< --registry; it replaces the one in the settings.
    QList<std::pair<QString, QString>> properties = {}; ///< Client settings that replace all others.
    bool onlyIdentity = false; ///< Nothing connects, so a local cluster may be stopped and no secret is fetched.
    /// --connect: a Connect cluster of the connection, by its name or URL, or any worker's URL. It may stand alone.
    QString connect = {};
    bool onlyServices = false; ///< Only Kafka Connect or ksqlDB is used, so a local cluster may be stopped.
    [[nodiscard]] bool namesKafka() const { return !name.isEmpty() || !servers.isEmpty() || !settingsFile.isEmpty(); }
    [[nodiscard]] bool isEmpty() const { return !namesKafka() && connect.isEmpty(); }
};

/// The saved connection that protects a cluster, however the cluster was reached.
struct Lock {
    QString connection; ///< The name that --unlock needs.
    bool production = false;
};

/// An open cluster with its secrets, route and back ends. Opening it does not connect. Thread-safe.
class Cluster {
public:
    virtual ~Cluster() = default;

    /// What other saved connections say about the cluster, such as that it is production, is known after lock().
    [[nodiscard]] virtual operations::ClusterInfo info() const = 0;
    /// Sentences that the user must see, such as that the settings turn off certificate checks.
    [[nodiscard]] virtual QStringList warnings() const = 0;
    /// For one query, or for making one change from its arguments.
    [[nodiscard]] virtual operations::Context context() = 0;
    template <class T>
    Result<T*> backend() {
        return context().backend<T>();
    }

    /// Looks at the saved connections as they are now, and may ask the cluster for its ID. Empty if nothing protects
    /// it or `servers`, which are those of a plan.
    virtual Result<std::optional<Lock>> lock(const QList<client::Server>& servers = {}) = 0;
    /// Allows changes through this object, and records that in the audit log. ReadOnly if the cluster is locked by a
    /// connection with another name. It does nothing if neither the cluster nor `servers` are locked.
    virtual Result<void> unlock(const QString& connection, const QList<client::Server>& servers = {}) = 0;
    /// Opens the audit log and checks the lock. Get a new pipeline for each plan and for each application. If the
    /// lock cannot be checked, the pipeline plans but does not apply.
    virtual Result<changes::Pipeline> pipeline() = 0;

    /// Ends what the back ends are waiting for. The cluster cannot be used afterwards.
    virtual void cancel() = 0;
};

/// One for each process. It opens samsa.db only when something needs it, and must outlive its clusters. Thread-safe.
class Workbench {
public:
    struct Options {
        QString via; ///< "command line" or "MCP", for the audit log.
        /// Called when secrets are in the vault. If it is null, such connections fail with Locked.
        std::function<Result<QByteArray>()> vaultPassword = {};
        /// If this is false, the keychain is not used, because it may ask the user to unlock it.
        bool interactive = true;
        /// Replaces the user's keychain, for tests.
        std::function<std::unique_ptr<secrets::Keychain>()> keychain = {};
        bool forAssistant = false; ///< Originals of masked fields can then be neither shown nor searched.
    };
    explicit Workbench(Options options);
    /// Shares a profile that is open already.
    explicit Workbench(std::shared_ptr<UserProfile> user);
    ~Workbench();

    /// NotFound if no cluster has the name, Invalid if several have it, and Unreachable if a local cluster is stopped.
    /// An empty address gives a Cluster that has only the profile's back ends, for operations that need no cluster.
    Result<std::shared_ptr<Cluster>> open(const ClusterAddress& address);
    /// The names that -c takes.
    Result<QStringList> clusterNames();

private:
    struct Private;
    std::unique_ptr<Private> m_private;
};

} // namespace models::workbench
