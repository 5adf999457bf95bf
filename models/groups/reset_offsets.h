#pragma once

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::groups {

/// Sets where a group goes on reading. Planned with its targets: what was shown is what is set, also where the end has
/// moved since.
struct ResetOffsets {
    enum class To {
        Earliest,
        Latest,
        Time,   ///< `value`: ms since 1970; the first message at or after it, else the end
        Offset, ///< `value`
        Shift,  ///< `value`: by so many from the committed offset, back where it is negative
        Given,  ///< as `targets` say: undo
    };
    QString group;
    To to = To::Earliest;
    qint64 value = 0;
    QString topic; ///< all partitions of one topic; empty with `partitions` empty: all that the group has offsets of
    QList<client::TopicPartition> partitions; ///< only these
    QList<client::CommittedOffset>
        targets;        ///< by partition, with what was decided; offset client::kUnknown: the group has none afterwards
    bool share = false; ///< the start offsets of a share group; set by the plan
    SAMSA_CHANGE(ResetOffsets);
};

} // namespace models::groups
