#pragma once
// The queries about Kafka Connect. The read functions block and return values. The queries are for a changes::Poller
// with kNeedsConnect: they take no arguments, and put the type that their comment names into Answer::detail.
// `cluster` names a Connect cluster. It may be empty if there is only one; for lists, empty means all.

#include "models/connect/connect_client.h"
#include "models/connect/diagnosis.h"
#include "models/operations/operation.h"

namespace models::connect {

struct ClusterReport {
    ConnectCluster cluster;
    std::optional<Error> error = {}; ///< Why it did not answer.
    qint64 answeredMs = 0;           ///< When its connectors in the list were read; 0 if it has none there.
};

struct ConnectorList {
    /// Trouble first, then by name. A cluster that does not answer contributes its last known connectors.
    QList<Connector> connectors;
    QList<ClusterReport> clusters;
    Certainty certainty; ///< Exact only if every cluster answered.
};
/// One request to each cluster, side by side. It fails if no cluster answers and none has answered before.
Result<ConnectorList> readConnectors(operations::Context& context, const QString& cluster = {});

/// A sentence for a list that was read while Kafka has the trouble that `doubt` names.
QString outageNote(const Certainty& doubt);

struct ConnectorTopics {
    QStringList topics;      ///< Sorted: the active topics and the configured ones, without the dead-letter topic.
    QStringList active;      ///< Those that the worker has seen it use.
    QString regex;           ///< A sink's topics.regex.
    QString deadLetterTopic; ///< Empty if it has none.
    Certainty certainty;     ///< AtLeast if the worker does not track active topics or did not answer.
};
/// One request. It never fails, because the settings already name some topics.
ConnectorTopics readTopics(operations::Context& context, const Connector& connector);

struct ConnectorDetails {
    Connector connector;
    ConnectorTopics topics = {};
    QStringList secretNames = {}; ///< The settings whose values contain a mask.
    QStringList warnings = {};    ///< Such as that the worker belongs to another Kafka cluster.
};

struct WorkerReport {
    ConnectCluster cluster;
    WorkerInfo info = {};
    std::optional<Error> error = {};
    QString warning = {}; ///< A sentence, if the worker's Kafka cluster is not the connection's.
};

operations::Query listQuery(const QString& cluster = {});                     ///< ConnectorList
operations::Query workersQuery(const QString& cluster = {});                  ///< QList<WorkerReport>
operations::Query describeQuery(const QString& cluster, const QString& name); ///< ConnectorDetails
operations::Query offsetsQuery(const QString& cluster, const QString& name);  ///< QList<Offset>
operations::Query diagnoseQuery(const QString& cluster, const QString& name); ///< Diagnosis
operations::Query pluginsQuery(const QString& cluster);                       ///< QList<Plugin>
operations::Query loggersQuery(const QString& cluster);                       ///< QList<Logger>
/// Validation. `existing` names the connector whose secrets the masks in `config` stand for.
operations::Query validateQuery(const QString& cluster, const Config& config, const QString& existing = {});

} // namespace models::connect
