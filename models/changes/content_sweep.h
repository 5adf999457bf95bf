#pragma once

#include "models/base/error.h"

#include <functional>

namespace models::changes {

/// The back end that removes what was stored unasked about a cluster, once a change has made it production or masked,
/// or has removed its connection. models/workbench provides it.
struct ContentSweep {
    using Finish = std::function<Result<void>()>;
    /// The pipeline calls it before a change, and its result afterwards. Both block.
    std::function<Finish()> begin;
};

} // namespace models::changes
