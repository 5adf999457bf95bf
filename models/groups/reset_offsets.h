#pragma once

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::groups {

/// Sets where a group continues reading. The plan decides the targets, so the offsets that were shown are the ones that
/// are set, even if the partitions have grown since.
struct ResetOffsets {
    enum class To {
        Earliest,
        Latest,
        Time,   ///< The first message at or after `value` (milliseconds since 1970), or the end if there is none.
        Offset, ///< The offset `value`.
        Shift,  ///< The committed offset plus `value`, which may be negative.
        Given,  ///< The offsets in `targets`.
    };
    QString group;
    To to = To::Earliest;
    qint64 value = 0;
    /// The reset covers `partitions`, or else all of `topic`, or else the topics in which the group has an offset. In
    /// those, Offset, Shift and a share group's reset leave out the partitions without an offset.
    QString topic = {};
    QList<client::TopicPartition> partitions = {};
    QList<client::CommittedOffset> targets = {}; ///< An offset of client::kUnknown deletes the group's offset.
    bool share = false;    ///< The offsets are a share group's start offsets. The plan finds out if the group exists.
    bool isCopied = false; ///< `targets` come from a file or another group, so the plan brings them into range.
    QString sourceGroup = {}; ///< It is set if `targets` are meant to be all offsets of that group.
    SAMSA_CHANGE(ResetOffsets);
};

} // namespace models::groups
