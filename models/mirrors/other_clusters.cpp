#include "models/mirrors/other_clusters.h"

#include "models/changes/cluster_reads.h"
#include "models/mirrors/text.h"

namespace models::mirrors {

Result<operations::Context> connectOther(operations::Context& context, const QString& name) {
    if (name.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("open the other cluster"),
                    Text::tr("name a saved connection or a local cluster"));
    auto* clusters = TRY(context.backend<OtherClusters>());
    auto other = TRY(clusters->open(name));
    const auto here = TRY(changes::metadataOf(context));
    const auto there = changes::metadataOf(other);
    if (!there)
        return fail(there.error().code, name, there.error().why, there.error().kafkaCode);
    // A cluster that was restored from another one's files has the same ID, but other brokers.
    if (here.clusterId == there->clusterId && here.brokers == there->brokers)
        return fail(ErrorCode::Invalid, name,
                    Text::tr("this is the same cluster as %1; name the other one").arg(context.cluster().name));
    return other;
}

} // namespace models::mirrors
