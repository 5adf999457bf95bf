#pragma once

#include "models/client/kafka_types.h"
#include "models/operations/change.h"

namespace models::deadletters {

/// Moves a stopped group past the message that it would read next. It names the offset, so that repeating the change
/// never skips a second message.
struct SkipMessage {
    QString group;
    client::TopicPartition partition;
    qint64 offset = 0; ///< The message's own offset. A marker's offset, or one that was compacted away, is refused.
    /// If this is set, the message is copied there before the offset moves, unless it is there already. A missing topic
    /// is created.
    QString deadLetterTopic = {};
    SAMSA_CHANGE(SkipMessage);
};

} // namespace models::deadletters
