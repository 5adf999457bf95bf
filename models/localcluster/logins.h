#pragma once
// Logins on a local cluster that is not secure. Its usual address stays open to everyone, as a super user. A second
// listener on localhost takes SCRAM logins, and ACLs are enforced for those.

#include "models/localcluster/local_cluster.h"

namespace models::localcluster {

/// Adds the listener and the authorizer to the options of a cluster. Returns nothing if the cluster is secure, runs
/// Apache Kafka, or has settings of its own for listeners, SASL or the authorizer.
std::optional<StartOptions> withLogins(StartOptions options);

/// Adds what the sample needs: logins, a schema registry, and settings that keep it small. What is set already stays.
StartOptions asSample(StartOptions options);
/// Whether a cluster's stored options come from asSample(). They outlast a restart and the deletion of its data.
bool isMadeAsSample(const StartOptions& stored);

} // namespace models::localcluster
