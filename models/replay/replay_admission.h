#pragma once
// Describes a prepared replay to models/sending, which decides how its messages are sent. Only workers call it.

#include "models/replay/facts.h"
#include "models/replay/plan_memory.h"

namespace models::replay {

/// Sets the part's admissions, one for each topic that it writes to, and adds their findings to its own.
Result<void> admitPart(Prepared& part, operations::Context& context, const ReplayControl& control, PlanMemory& memory,
                       operations::Plan& plan);

} // namespace models::replay
