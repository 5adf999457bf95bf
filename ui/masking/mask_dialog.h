#pragma once
// Lists, adds and removes the masking rules of a cluster, and suggests rules from a sample of a topic.

#include "models/masking/cluster_masks.h"
#include "models/serdes/decoder.h"

class QWidget;

namespace ui::changes {
class ChangeFlow;
}
namespace ui::widgets {
class Dialog;
}

namespace ui::masking {

struct MaskDialogOptions {
    QString topic = {}; ///< It is filled in for a new rule, and its newest messages are sampled for suggestions.
    QString field = {}; ///< It is filled in for a new rule. models::masking::fieldOf() makes it from a path.
    /// How the page reads the topic's keys and values. Without them, the cluster's schema registry is used.
    models::serdes::Choice keyChoice = {};
    models::serdes::Choice valueChoice = {};
};

/// Opens the dialog, which deletes itself. `flow` and `masks` belong to the same cluster. The page learns of new rules
/// from ClusterMasks::changed().
widgets::Dialog* openMaskDialog(changes::ChangeFlow* flow, models::masking::ClusterMasks* masks, QWidget* near,
                                const MaskDialogOptions& options = {});

} // namespace ui::masking
