#pragma once
// Chooses the dead letters that go back to their topics, so that each original is sent once.
//
// Two dead letters have the same original if they name the same topic, partition, offset and timestamp, and have the
// same key and value. The position alone proves nothing, because a topic that was created again repeats its offsets.

#include "models/replay/facts.h"
#include "models/replay/message_selection.h"

namespace models::wire {
class AdminClient;
}

namespace models::replay {

/// Decides the ranges of a new replay of dead letters, and adds its findings. It applies the times and the filter, then
/// the cause and what is still open, and then `distinct` and the limit. It blocks, and returns nothing if it read no
/// messages.
Result<std::optional<MessageSelection>> chooseLetters(Prepared& prepared, wire::AdminClient& cluster,
                                                      client::RecordReader& reader, const client::TopicState& topic,
                                                      ReplayStore& store, ReplayControl& control);

} // namespace models::replay
