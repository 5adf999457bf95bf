#pragma once
// What the changes and the commands of Kafka Connect share. The calls that take a context block.

#include "models/connect/connect_changes.h"
#include "models/connect/connect_client.h"
#include "models/operations/operation.h"

namespace models::connect {

/// A connector as a plan finds it.
struct FoundConnector {
    ConnectClient* client = nullptr;
    Connector connector;
};
Result<FoundConnector> findConnector(operations::Context& context, const QString& cluster, const QString& name);
/// The plan's target, subject and warning about the cluster, and the assumption that the worker stays the same.
Result<operations::Plan> startPlan(operations::Context& context, ConnectClient& client, const QString& subject);
/// A sentence if the worker belongs to another Kafka cluster than the connection; otherwise an empty text.
QString foreignClusterWarning(operations::Context& context, const ConnectCluster& cluster, const WorkerInfo& worker);
/// What the worker says about itself, asked once for each context. It is empty if a proxy hides that page.
Result<WorkerInfo> workerOf(operations::Context& context, ConnectClient& client);
/// Unsupported if the worker is older than this release of Kafka. `what` is a translated infinitive clause.
Result<void> requireVersion(operations::Context& context, ConnectClient& client, int major, int minor,
                            const QString& what);
/// Validates the settings. Invalid lists the worker's errors, and the plan gets warnings about unknown settings among
/// `changed`. Returns the names of the settings whose type is PASSWORD.
Result<QSet<QString>> validateForPlan(operations::Plan& plan, ConnectClient& client, const Config& config,
                                      const QStringList& changed, const QString& existing = {});

/// {"kind": …, "connect": …, "name": …}
QJsonObject changeJson(const QString& kind, const QString& cluster, const QString& name);
/// {"connector", VERB, NAME, OPTIONS…, "--connect", CLUSTER}
QStringList commandWords(const QString& verb, const QString& cluster, const QString& name,
                         const QStringList& options = {});
/// `path` follows /connectors/NAME, or the cluster's URL if `name` is empty. `data` is the argument of --data.
QString curlLine(const ConnectClient& client, const char* method, const QString& name, const QString& path,
                 const QString& data = {});
QString jsonLine(const QJsonObject& json);
/// "--set NAME=VALUE" for each setting, and a file in place of those that contain secrets.
QStringList settingOptions(const Config& config, const QSet<QString>& passwords);
/// "NAME=VALUE" for each setting, for a fingerprint. `masked` must contain no secret, because fingerprints are stored.
QStringList settingFacts(const Config& masked);
/// "Running, 2 of 3 tasks running"
QString stateSummary(const Connector& connector);

operations::Parameter connectParameter();
operations::Parameter connectorParameter(bool repeated = false);
/// Makes one change for each connector that the arguments name.
operations::MakeChange forEachConnector(operations::Change (*make)(const QString& cluster, const QString& name,
                                                                   const operations::Arguments& arguments));
/// --file and --set
QList<operations::Parameter> settingParameters();
/// The settings of --file, with those of --set over them.
Result<Config> settingsOf(const operations::Arguments& arguments);

} // namespace models::connect
