#pragma once
// How a flow is described to people.

#include "models/mirrors/mirror_flow.h"

namespace models::mirrors {

/// "copying", "behind", "silent" or "unknown", translated.
QString stateText(const MirrorFlow& flow);
/// A sentence about a flow that is not known to be copying. Empty if it is.
QString stateExplanation(const MirrorFlow& flow);
/// "east → west"
QString flowTitle(const MirrorFlow& flow);

} // namespace models::mirrors
