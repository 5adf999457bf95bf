#pragma once
// Compares one part of two clusters, such as their topics. The calls block. They never fail: what cannot be read makes
// the result less certain.

#include "models/mirrors/mirror_flow.h"

namespace models::mirrors {

struct Difference {
    QString name;  ///< The topic, principal or subject.
    QString what;  ///< "partitions", "retention.ms"
    QString here;  ///< Empty if this cluster does not have it.
    QString there; ///< Empty if the other cluster does not have it.
};

struct PartComparison {
    QList<Difference> differences = {};
    Certainty certainty = {};
};

/// Two clusters, and the flows between them that rename topics.
struct ClusterPair {
    operations::Context& here;
    operations::Context& there;
    std::optional<MirrorFlow> toHere = {};
    std::optional<MirrorFlow> toThere = {};
};

PartComparison compareTopics(ClusterPair& pair);
/// The settings that apply to the topics that both clusters have.
PartComparison compareSettings(ClusterPair& pair);
PartComparison compareAcls(ClusterPair& pair);
/// The newest version, its ID and the compatibility level of each subject.
PartComparison compareSchemas(ClusterPair& pair);

} // namespace models::mirrors
