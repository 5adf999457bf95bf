#pragma once
// What the first plan of a replay leaves to the plan that checks it before the start, and to the run. Whatever may
// have changed and can refuse a replay is asked again.

#include "models/deadletters/letter_plan.h"
#include "models/replay/edit_preview.h"
#include "models/replay/file_source.h"
#include "models/sending/admission.h"
#include "models/wire/all_groups.h"
#include "models/wire/shared_connections.h"

namespace models::replay {

/// The edits have been tried on the messages at these offsets, which cannot change.
struct TriedEdits {
    QString topic, topicId;
    QList<Range> ranges;
    QByteArray edits;
    masking::Masks sourceMasks;
    bool isInEnglish = true;
    bool operator==(const TriedEdits&) const = default;
};

struct PlanMemory {
    wire::SharedConnections connections;
    std::shared_future<wire::AllGroups> groups;               ///< Of the target's cluster.
    QMap<QString, sending::TargetSample> samples = {};        ///< By the topic that the messages go to.
    QMap<QString, sending::AdmissionPointer> admissions = {}; ///< By the same topic.
    deadletters::LetterPlan letters = {};
    std::optional<FileFacts> file = {};
    TriedEdits triedEdits = {};
    std::shared_ptr<const EditPreview> editPreview = {}; ///< The result of `triedEdits`.
};

} // namespace models::replay
