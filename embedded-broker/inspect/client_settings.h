#pragma once
// What to change, in the spelling of each client library.

#include "embedded-broker/inspect/observation.h"

namespace broker::inspect {

enum class Remedy {
    Acks,
    Idempotence,
    ReuseProducer,
    CommitLess,
    KeepConsumer,
    PollInTime,
    Close,
    Murmur2,
    CommitProcessed,
    ReadCommitted,
    Resume,
};

/// "Set enable.idempotence=true". For a library that it does not know, it gives Java's spelling and says so.
std::string remedyFor(Remedy remedy, const ClientInfo& client);

} // namespace broker::inspect
