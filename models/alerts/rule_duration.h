#pragma once
// When an alert comes later than its rule asks for.

#include "models/alerts/rule.h"

namespace models::alerts {

/// A sentence on what can make the alert come later than the rule says. It is empty if nothing usually does.
QString delayText(const Rule& rule);

} // namespace models::alerts
