#pragma once
// Finds the Kafka clusters of a kubectl context. Every call blocks, and its errors are those of network/kubectl.h.
// Nothing here reads a Kubernetes secret; make_connection.h does.

#include "models/network/kubectl.h"

#include <optional>

namespace models::kubernetes {

using network::KubectlLimits;

struct KubeContext {
    QString name = {};
    QString server = {};    ///< The URL of its API server.
    QString nameSpace = {}; ///< Empty if the context names none.
    bool isCurrent = false;
};

/// Reads the kubeconfig, and contacts no server. The contexts are sorted by name.
Result<QList<KubeContext>> listContexts(const KubectlLimits& limits = {});

enum class Platform { Strimzi, Bitnami, Confluent, Other };
/// Unknown: the resources do not say how the listener is secured, so `tls` is a guess as well.
enum class Authentication { None, Tls, Scram512, Scram256, Plain, OAuth, Custom, Unknown };

struct Listener {
    QString name = {};
    QString type = {};             ///< Strimzi's: "internal", "cluster-ip", "loadbalancer" and so on.
    QString bootstrapServers = {}; ///< Empty if an external listener has no address yet.
    bool tls = false;
    Authentication authentication = Authentication::None;
    bool isExternal = false;   ///< It is meant for clients outside Kubernetes, and is reached without port-forwards.
    QString certificates = {}; ///< The PEM to trust, if the cluster's status has it.
    QString caSecret = {};     ///< Otherwise, the secret that has it.
};

/// A KafkaUser, or a client user of a chart.
struct ClusterUser {
    QString name = {};
    QString nameSpace = {};
    Authentication authentication = Authentication::None;
    QString secret = {};    ///< The name of the secret with its login. Empty if there is none, or none yet.
    int passwordIndex = -1; ///< Its place in Bitnami's list of passwords.
};

struct ClusterService {
    enum class Kind { Registry, Connect, Ksql, Prometheus };
    Kind kind = Kind::Registry;
    QString name = {};
    QString url = {}; ///< As pods reach it, such as http://registry.kafka.svc:8081.
    /// Whether to use it unless the user says otherwise: it names this cluster, or it is the only one of its kind in a
    /// namespace with only this cluster.
    bool isSuggested = false;
    bool operator==(const ClusterService&) const = default;
};

struct FoundCluster {
    QString context = {};
    QString nameSpace = {};
    QString name = {};
    Platform platform = Platform::Other;
    QString kafkaVersion = {}; ///< Empty if it is unknown, and so is the ID.
    QString clusterId = {};
    std::optional<bool> isReady = {};
    QString problem = {};           ///< Why it is not ready, in its operator's words.
    QList<Listener> listeners = {}; ///< Only those for clients.
    QList<ClusterUser> users = {};
    bool usersKnown = true; ///< False if they could not be listed. A user can then still be given by name.
    QList<ClusterService> services = {};
};

struct Discovery {
    QList<FoundCluster> clusters = {}; ///< Sorted by namespace and name.
    bool isPartial = false;            ///< Something could not be listed, so there may be more than was found.
    QStringList notes = {};            ///< Translated sentences that say what is missing, and why.
};

/// Searches `nameSpace`, or all namespaces if it is empty. If that is forbidden, it searches the context's own
/// namespace and says so. An empty `context` is the current one.
Result<Discovery> findClusters(const QString& context, const QString& nameSpace, const KubectlLimits& limits = {});

/// The users that can log in at this listener.
QList<ClusterUser> usersFor(const FoundCluster& cluster, const Listener& listener);
/// Whether a connection to this listener needs one of the cluster's users, or a login from elsewhere.
bool needsLogin(const Listener& listener);
/// The index of the listener to offer first: one inside Kubernetes that Samsa can log in to, with TLS if possible.
/// It is -1 if the cluster has no listener.
qsizetype preferredListener(const FoundCluster& cluster);

/// "Strimzi", "Confluent for Kubernetes".
QString platformText(Platform platform);
/// "TLS, SCRAM-SHA-512", translated.
QString securityText(const Listener& listener);
/// "Schema registry", translated.
QString serviceKindText(ClusterService::Kind kind);

} // namespace models::kubernetes
