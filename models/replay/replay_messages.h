#pragma once

#include "models/operations/change.h"
#include "models/replay/replay_run.h"

namespace models::replay {

/// Copies messages to this cluster. Planned with its ranges; done when the last message has arrived, or when the desk's
/// control stops it.
struct ReplayMessages {
    Order order;
    std::shared_ptr<ReplayContext> progress;
    void stop() const;
    SAMSA_CHANGE(ReplayMessages);
};

} // namespace models::replay
