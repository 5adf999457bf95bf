#pragma once
// Names the change to the cluster that came just before a group's trouble, and that can have caused it. Pure.

#include "models/diagnosis/diagnosis.h"
#include "models/diagnosis/history.h"
#include "models/inventory/group_changes.h"

namespace models::diagnosis {

inventory::GroupScope scopeOf(const History& history);
/// Each alarming finding that such a change fits gets it as its first evidence, and its undo as the next step.
void nameRecentChanges(Diagnosis& diagnosis, const History& history);
/// The sentence for a member that is stuck for no known reason. A change that is named replaces it.
QString guessAtWaiting();
/// Whether the finding's next step is to undo the change that it names.
bool advisesUndo(const Finding& finding);

} // namespace models::diagnosis
