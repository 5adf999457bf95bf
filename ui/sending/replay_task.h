#pragma once
// Applies the plan of a replay as one of the window's running tasks, which outlives the page that started it.

#include "models/changes/change_service.h"
#include "models/replay/replay_run.h"
#include "ui/shell/page.h"

namespace ui::sending {

/// Use it on the interface thread.
struct ReplayTask {
    models::operations::Plan plan;
    std::shared_ptr<models::replay::ReplayContext> context;
    std::optional<models::Result<models::changes::Applied>> outcome; ///< Empty while it runs.

    [[nodiscard]] bool isFinished() const { return outcome && *outcome && context->report->finished; }
    [[nodiscard]] bool isIncomplete() const { return outcome && *outcome && !context->report->leftOut.isEmpty(); }
    /// Whether it has ended with a report that cannot rule out duplicates.
    [[nodiscard]] bool mayHaveRepeated() const { return outcome && *outcome && context->report->tally.repeatedMax > 0; }
    /// From 0 to 1, or -1 while it is unknown.
    [[nodiscard]] double share() const;
    /// Sentences about the progress, or about the outcome.
    [[nodiscard]] QString text() const;
};

/// Whether messages of a run are missing or may have arrived twice. It does not say how many have arrived.
QString deliveryText(const models::replay::Report& report);

/// `ended` is called after the outcome is set, unless the service is gone by then.
/// The window announces the outcome, unless `isShown` says that the user already sees it.
std::shared_ptr<ReplayTask> startReplayTask(models::changes::ChangeService* service,
                                            const models::operations::Plan& plan, shell::PageContext& context,
                                            const std::function<void()>& ended = {},
                                            const std::function<bool(const ReplayTask&)>& isShown = {});

} // namespace ui::sending
