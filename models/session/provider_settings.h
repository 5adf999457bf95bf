#pragma once
// Completes Kafka's answer about topic settings with what the connection's provider knows.

#include "models/wire/wire_client.h"

namespace models::session {

class ClusterSession;

/// Passes the answer to `done` on the session's thread, unless the session has been destroyed. If Kafka refuses topics
/// and the connection has a provider, that is asked for them on a thread of its own.
void withSettings(ClusterSession* session, client::ResourceKind kind, const QStringList& resources,
                  const client::Answer<wire::ConfigsByName>& fromKafka,
                  const std::function<void(const Result<wire::ConfigsByName>&)>& done);

} // namespace models::session
