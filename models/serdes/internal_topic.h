#pragma once
// Inside models/serdes: the records of __consumer_offsets, __transaction_state, __share_group_state and
// __remote_log_metadata, and those of MirrorMaker's topics.

#include "models/serdes/framing.h"
#include "models/serdes/mirror_records.h"

namespace models::serdes {

bool isInternalTopic(std::string_view topic);
/// False for an empty `topic`, and for the keys of __remote_log_metadata, which are not records.
bool hasInternalLayout(std::string_view topic, const Part& part);

/// `name` gets the record's type, "OffsetCommitValue". A value can only be read together with `part.key`.
Fault walkInternalRecord(std::string_view topic, const Part& part, Sink& sink, std::string_view* name);
/// Returns false, and tells the sink nothing, if MirrorMaker did not write the message.
bool walkMirrorRecord(MirrorTopicKind kind, const Part& part, Sink& sink, std::string_view* name);

} // namespace models::serdes
