#pragma once
// Chooses the dead letters that go back to their topics, so that each original is sent once
// (deadletters/resend_record.h).

#include "models/replay/facts.h"
#include "models/replay/message_selection.h"

namespace models::wire {
class AdminClient;
}

namespace models::replay {

/// Decides the ranges of a new replay of dead letters, and adds its findings. It applies the times and the filter, then
/// the cause, what is still open and what can be sent, and then `distinct` and the limit. It blocks.
Result<std::optional<MessageSelection>> chooseLetters(Prepared& prepared, wire::AdminClient& cluster,
                                                      client::RecordReader& reader, const client::TopicState& topic,
                                                      ReplayStore& store, ReplayControl& control);

} // namespace models::replay
