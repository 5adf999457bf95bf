#pragma once

#include "models/problems/problem.h"
#include "models/session/event_log.h"

namespace models::watch {

/// The event for a problem's beginning, or for its end if it has one. A muted problem has none. Nor have the kinds
/// without titles in the table, such as those of brokers, whose events come from the session.
std::optional<session::Event> eventOf(const problems::Problem& problem);

} // namespace models::watch
