#pragma once

#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

namespace models::topics {

/// The brokers that the metadata lists but that do not answer. Without a quorum, Kafka keeps listing dead brokers.
inline QList<int> listedButSilent(wire::AdminClient& admin, const client::ClusterMetadata& metadata) {
    QList<int> silent;
    const auto answers = admin.maintenance().features(metadata.brokers);
    for (const auto& [id, answer] : answers.asKeyValueRange())
        if (!answer && answer.error().code != ErrorCode::Unsupported)
            silent.append(id);
    return silent;
}

} // namespace models::topics
