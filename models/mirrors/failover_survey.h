#pragma once
// Gathers what the target, and the source if it answers, know about one group. It blocks.

#include "models/client/kafka_types.h"
#include "models/mirrors/mirror_flow.h"
#include "models/mirrors/translation.h"
#include "models/operations/change.h"

namespace models::mirrors {

struct FailoverRequest {
    QString group;
    QString alias = {};  ///< Of the flow's source. It may be empty if only one flow leads here.
    QString source = {}; ///< The source as a saved connection or local cluster. It is optional.
    /// More topics that the group reads, by their names on either cluster.
    QStringList topics = {};
    bool rewind = false; ///< Whether to replace later offsets that the group already has on the target.
};

struct SurveyedPartition {
    PartitionEvidence evidence = {};
    StartingPoint start = {};
};

struct FailoverSurvey {
    MirrorFlow flow = {};
    /// Every partition of the copies that the group is known to read. It may be empty.
    QMap<client::TopicPartition, SurveyedPartition> partitions = {};
    bool sourceAnswered = false;
    QStringList warnings = {}; ///< Sentences about what is missing or could not be read.
    QList<operations::Harm> harms = {};
};

Result<FailoverSurvey> surveyFailover(operations::Context& target, const FailoverRequest& request);

} // namespace models::mirrors
