#pragma once
// The REST API of a Connect cluster, or Confluent Cloud's variant of it. The calls block, and several threads may make
// them at once. Results and errors have their secrets masked, and the `why` of an error is a translated sentence:
// Unreachable, TimedOut for a slow worker, Busy for a rebalance or a rate limit, and Unsupported for a request that
// this worker does not have.
//
//     auto* client = TRY(connect::clientOf(context, name));

#include "models/client/approved_plan.h"
#include "models/connect/connect_settings.h"
#include "models/connect/connect_types.h"
#include "models/operations/context.h"

#include <chrono>

namespace models::connect {

inline constexpr operations::Needs kNeedsConnect{.service = true};

struct Timeouts {
    std::chrono::milliseconds read{10'000};
    std::chrono::milliseconds change{100'000}; ///< Also for validation. A worker gives up after 90 seconds.
    std::chrono::milliseconds firstRetry{200}; ///< It doubles with each repetition.
    std::chrono::milliseconds settle{30'000};  ///< How long a change waits for a connector to reach a state.
    std::chrono::milliseconds poll{100};       ///< How often it looks meanwhile.
};

/// Whether masking rules apply to any of these topics of the cluster's Kafka. No topics stand for all. It is called on
/// any thread.
using AreMasked = std::function<bool(const ConnectCluster& cluster, const QStringList& topics)>;

class ConnectClient {
public:
    /// Reads certificate files, and does not connect.
    ConnectClient(const client::ClientConfig& connection, const ConnectCluster& cluster, const Timeouts& timeouts = {},
                  AreMasked areMasked = {});
    ~ConnectClient();

    [[nodiscard]] const ConnectCluster& cluster() const;

    /// Always asks, so it can test a connection.
    Result<WorkerInfo> worker();
    /// One request; by name.
    Result<QList<Connector>> connectors();
    /// What connectors() last returned, with `staleSinceMs` set.
    [[nodiscard]] QList<Connector> lastConnectors() const;
    /// Its settings are safe to show. A connector that has no status yet is Starting.
    Result<Connector> describe(const QString& name);
    /// The topics that it has used. They omit the dead-letter topic, and a topic whose first message failed.
    Result<QStringList> activeTopics(const QString& name);
    Result<QList<Offset>> offsets(const QString& name);
    /// Connectors first, then transforms, predicates and converters.
    Result<QList<Plugin>> plugins();
    /// A plugin's own settings. Forms use validate(), which adds those of the chosen transforms.
    Result<QList<Setting>> pluginSettings(const QString& className);
    /// Needs "connector.class". If `existing` names a connector, masks stand for its secrets. Some connectors log in
    /// to their database for this, so do not call it for each keystroke.
    Result<Validation> validate(const Config& config, const QString& existing = {});
    Result<QList<Logger>> loggers();

    /// The names of the settings in `config` whose type is PASSWORD.
    Result<QSet<QString>> passwordsOf(const Config& config);
    /// The settings with their secrets in clear, for changes only. They must never be shown or stored.
    Result<Config> clearConfig(const QString& name);

    Result<void> create(const client::ApprovedPlan& plan, const QString& name, const Config& config, State initial);
    Result<void> replaceConfig(const client::ApprovedPlan& plan, const QString& name, const Config& config);
    /// `target` is Running, Paused or Stopped. The connector gets there a moment later.
    Result<void> setState(const client::ApprovedPlan& plan, const QString& name, State target);
    /// Restarts the connector and its tasks, or those of them that have failed.
    Result<void> restart(const client::ApprovedPlan& plan, const QString& name, bool onlyFailed);
    Result<void> restartTask(const client::ApprovedPlan& plan, const QString& name, int task);
    Result<void> remove(const client::ApprovedPlan& plan, const QString& name);
    /// An empty list resets all offsets. Except on Confluent Cloud, the connector must be stopped.
    Result<void> alterOffsets(const client::ApprovedPlan& plan, const QString& name, const QList<Offset>& offsets);
    /// Returns false if only the worker that answered was changed, as before Kafka 3.7.
    Result<bool> setLogLevel(const client::ApprovedPlan& plan, const QString& logger, const QString& level);
    /// Looks at the connector's status until `isReached`. Returns false if that takes too long.
    Result<bool> waitFor(const QString& name, const std::function<bool(const Connector&)>& isReached);

    /// Ends the calls that wait, and makes later ones fail.
    void cancel();

private:
    struct Private;
    std::unique_ptr<Private> m_private;
};

/// The back end: the clients of all Connect clusters of a connection. Thread-safe.
class ConnectClusters {
public:
    explicit ConnectClusters(const client::ClientConfig& connection, const Timeouts& timeouts = {},
                             AreMasked areMasked = {});
    ~ConnectClusters();

    [[nodiscard]] const QList<ConnectCluster>& clusters() const;
    /// Takes a cluster's name or one of its URLs. An empty name means the only cluster. The pointer stays valid as
    /// long as this object.
    Result<ConnectClient*> client(const QString& name);
    /// The ID of the connection's Kafka cluster. It is empty if Kafka does not answer within two seconds.
    QString kafkaClusterId();
    void cancel();

private:
    struct Private;
    std::unique_ptr<Private> m_private;
};

Result<ConnectClient*> clientOf(operations::Context& context, const QString& cluster);
void provideBackends(operations::Backends& backends, const Result<client::ClientConfig>& config,
                     const AreMasked& areMasked = {});

} // namespace models::connect
