#pragma once
// From a group's history to its diagnosis. Pure, but for the language of the sentences. README.md has the rules.

#include "models/diagnosis/diagnosis.h"
#include "models/diagnosis/history.h"

namespace models::problems {
struct Problem;
}

namespace models::diagnosis {

/// With a topic, only what concerns that topic is reported.
Diagnosis diagnose(const History& history, const QString& topic = {});

/// Gives the diagnosis the count of an open problem of expired messages, so that there is one figure. The history may
/// not show that loss at all, because the offsets that were passed may be gone, like the group itself.
void addRecordedLoss(Diagnosis& diagnosis, const problems::Problem& loss);

/// The words of the command that moves the group past its next message in this partition.
QStringList skipCommand(const QString& group, const PartitionHistory& partition);

/// The cause and its sentences for a notification: {"cause", "causes", "summary", "evidence", "nextStep", "command",
/// "catchUp"}.
QJsonObject summaryJson(const Diagnosis& diagnosis);
QJsonObject toJson(const Finding& finding);
QJsonObject toJson(const Estimate& estimate);

} // namespace models::diagnosis
