#pragma once

namespace models::timeline {
struct ClusterChange;
}

namespace ui::changes {

class ChangeFlow;

/// Shows the plan that takes back a change of the timeline, whether Samsa or another client made it.
void undoRecorded(ChangeFlow& flow, const models::timeline::ClusterChange& change);

} // namespace ui::changes
