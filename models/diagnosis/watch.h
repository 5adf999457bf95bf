#pragma once
// Records the history of one group for a command, which has no session. It blocks, and needs no event loop.

#include "models/client/client_config.h"
#include "models/diagnosis/history.h"

#include <functional>

namespace models::session {
class Observer;
}

namespace models::diagnosis {

/// Watches until `isEnough` says so, which is asked about once a second with the time since the first answer. Fails
/// with NotFound if the cluster certainly has no such group. `extend` may add the past to each copy of the record.
Result<History> watchGroup(session::Observer& observer, const client::ClientConfig& config, const QString& group,
                           const std::function<void(timeline::GroupRecord&)>& extend,
                           const std::function<bool(const History&, qint64 watchedMs)>& isEnough);

} // namespace models::diagnosis
