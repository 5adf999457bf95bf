#pragma once
// Tells the lab's observer which offsets a consumer's fetch delivers.

#include "embedded-broker/handlers/client_observer.h"

namespace broker::replication {
struct ServerFetchSession;
}

namespace broker::handlers {

/// The offset after the last whole batch in `records`, and at least `from`.
Offset offsetAfter(const Payload& records, Offset from);

/// Reports every partition of the session that has no error. Call it before the records are moved into the response.
void reportFetchedRanges(ClientObserver& observer, const RequestContext& request,
                         const replication::ServerFetchSession& session, bool readCommitted);

} // namespace broker::handlers
