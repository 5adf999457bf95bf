#pragma once
// Which durations a rule can keep.

#include "models/alerts/rule.h"

namespace models::alerts {

/// `rule` with the duration that was typed. It refuses one in which Samsa cannot notice the problem. A duration of 0
/// asks for the alert as soon as Samsa does.
Result<Rule> withDuration(Rule rule, const QString& text);

/// A sentence on what can make the alert come later than the rule says. It is empty if nothing usually does.
QString delayText(const Rule& rule);

} // namespace models::alerts
