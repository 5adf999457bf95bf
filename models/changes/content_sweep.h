#pragma once

#include "models/operations/change.h"

#include <functional>

namespace models::changes {

/// The back end that removes what was stored unasked about a cluster, once a change has made it production or masked,
/// or has removed its connection. models/workbench provides it.
struct ContentSweep {
    using Finish = std::function<Result<void>()>;
    /// Makes a plan say so if the sweep after its change will take an undo away. It blocks.
    std::function<void(operations::Plan&, operations::Context&)> addWarnings;
    /// The pipeline calls it before a change, and its result, if there is one, afterwards. Both block.
    std::function<Finish(operations::Context&)> begin;
};

} // namespace models::changes
