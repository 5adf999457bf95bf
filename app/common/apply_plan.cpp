#include "app/common/apply_plan.h"

namespace app::common {

models::Result<void> refuseIfLocked(models::workbench::Cluster& cluster, const models::changes::Pipeline& pipeline,
                                    const models::operations::Plan& plan, const QString& unlock) {
    if (!pipeline.setup().locked || plan.change->type().needs.onlySavedSettings())
        return {};
    if (const auto lock = cluster.lock(); lock && *lock && (*lock)->connection == unlock)
        return {};
    // A pipeline that is locked applies nothing, and records the attempt.
    return std::unexpected(pipeline.apply(plan).error());
}

models::Result<models::changes::Applied> unlockAndApply(models::workbench::Cluster& cluster,
                                                        const models::operations::Plan& plan, const QString& unlock) {
    if (!unlock.isEmpty())
        TRY(cluster.unlock(unlock));
    return TRY(cluster.pipeline()).apply(plan);
}

} // namespace app::common
