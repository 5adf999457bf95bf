#pragma once

#include "models/operations/context.h"
#include "models/review/facts.h"

namespace models::wire {
class AdminClient;
}

namespace models::review {

/// Reads a cluster with a number of round trips that does not depend on its size, and writes nothing to it. It blocks,
/// and ends when the context's back ends are cancelled. It fails only then, or if the metadata cannot be read.
Result<Facts> readFacts(operations::Context& context);

/// Looks up offsets by timestamp. A failure is noted in `facts.lookupError`, unless the topic is gone.
QList<client::OffsetResult> lookUpTimes(wire::AdminClient& admin, const QList<client::OffsetQuery>& queries,
                                        Facts& facts);

/// Rewords the error's reason as a clause that can follow "because". `part` is a translated noun, such as "the ACLs".
std::unexpected<Error> unreadable(Error error, const QString& part);

} // namespace models::review
