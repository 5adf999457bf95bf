#pragma once

#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

#include <QSet>

namespace models::topics {

/// The brokers that the metadata relies on but that do not answer. Without a quorum, Kafka keeps listing dead brokers,
/// and our engine leaves them out of its list but cannot take them out of the in-sync sets.
inline QList<int> silentBrokers(wire::AdminClient& admin, const client::ClusterMetadata& metadata) {
    QList<int> silent;
    const auto answers = admin.maintenance().features(metadata.brokers);
    for (const auto& [id, answer] : answers.asKeyValueRange())
        if (!answer && answer.error().code != ErrorCode::Unsupported)
            silent.append(id);
    QSet<int> known;
    for (const auto& broker : metadata.brokers)
        known.insert(broker.id);
    for (const auto& topic : metadata.topics)
        for (const auto& partition : topic.partitions)
            for (const int id : partition.inSync)
                if (!known.contains(id)) {
                    known.insert(id);
                    silent.append(id);
                }
    return silent;
}

} // namespace models::topics
