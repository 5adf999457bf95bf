#include "app/common/apply_plan.h"

#include "app/common/text.h"

namespace app::common {

QString lockAdvice(const models::workbench::Lock& lock) {
    return (lock.production ? Text::tr("'%1' is marked production; to write to it anyway, add --unlock with its name")
                            : Text::tr("'%1' is marked read-only; to write to it anyway, add --unlock with its name"))
        .arg(lock.connection);
}

models::Result<void> refuseIfLocked(models::workbench::Cluster& cluster, const models::changes::Pipeline& pipeline,
                                    const models::operations::Plan& plan, const QString& unlock) {
    if (!pipeline.setup().locked)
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
