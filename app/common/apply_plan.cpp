#include "app/common/apply_plan.h"

namespace app::common {

models::Result<void> refuseEarly(models::workbench::Cluster& cluster, const models::changes::Pipeline& pipeline,
                                 const models::operations::Plan& plan, const QStringList& unlock) {
    if (pipeline.lockOf(plan)) {
        const auto lock = cluster.lock(plan.servers);
        // A pipeline that is locked applies nothing, and records the attempt.
        if (!lock || !*lock || !unlock.contains((*lock)->connection))
            return std::unexpected(pipeline.apply(plan).error());
    }
    return pipeline.checkHarms(plan);
}

models::Result<models::changes::Applied>
unlockAndApply(models::workbench::Cluster& cluster, const models::operations::Plan& plan, const QStringList& unlock) {
    const auto beforeApplying = [](models::Error error) {
        error.changedNothing = true;
        return error;
    };
    for (const auto& connection : unlock)
        if (const auto unlocked = cluster.unlock(connection, plan.servers); !unlocked)
            return std::unexpected(beforeApplying(unlocked.error()));
    auto pipeline = cluster.pipeline();
    return pipeline ? pipeline->apply(plan) : std::unexpected(beforeApplying(pipeline.error()));
}

} // namespace app::common
