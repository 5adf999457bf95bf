#pragma once
// The one list of back ends, for the window and for commands. A new back end is added in cluster_backends.cpp.

#include "models/client/client_config.h"
#include "models/operations/backends.h"

namespace models::audit {
class AuditLog;
}
namespace models::client {
class ClusterHandle;
}
namespace models::localcluster {
class LocalControl;
}
namespace models::secrets {
class SecretClient;
}
namespace models::store {
class Database;
}

namespace models::workbench {

/// How to get the parts of the user's profile. The functions are called on workers.
struct Profile {
    template <class T>
    using Get = std::function<Result<std::shared_ptr<T>>()>;
    Get<store::Database> database;
    Get<audit::AuditLog> audit;
    Get<secrets::SecretClient> secrets;
    std::shared_ptr<localcluster::LocalControl> localControl;
};

/// The back ends that talk to Kafka. They use the settings of `handle`, or fail with its error.
void provideKafka(operations::Backends& backends, const Result<std::shared_ptr<client::ClusterHandle>>& handle);
/// The back ends of the services next to Kafka, which can be used while Kafka is down.
void provideServices(operations::Backends& backends, const Result<client::ClientConfig>& config);
void provideProfile(operations::Backends& backends, const Profile& profile);

} // namespace models::workbench
