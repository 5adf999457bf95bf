#pragma once
// Inside models/serdes: the fields of records that the engine never writes, and so has no schemas for.

#include "embedded-broker/protocol/record_layout.h"
#include "models/serdes/mirror_records.h"

namespace models::serdes {

/// A record of __remote_log_metadata. Returns null for an unknown type.
const broker::protocol::RecordLayout* remoteLogLayout(std::uint64_t type);
/// `kind` must not be None. A value's layout starts after its version.
const broker::protocol::RecordLayout& mirrorLayout(MirrorTopicKind kind, bool ofKey);

} // namespace models::serdes
