#pragma once
// A rule, and the problems that it covers now.

#include "models/alerts/event.h"

namespace models::alerts {

/// One problem under one rule.
struct Alert {
    problems::Problem problem = {};
    /// Firing, Pending or Muted. It is Unknown if the problem has not been checked since a break in the watching.
    Status status = Status::Pending;
    bool operator==(const Alert&) const = default;

    [[nodiscard]] QString text() const;
};

struct WatchedRule {
    Rule rule = {};
    QList<Alert> alerts = {}; ///< Those that fire come first, and muted ones last.
    /// Why a problem may be hiding from the rule, or nothing if everything was checked.
    std::optional<problems::Unchecked> unchecked = problems::Unchecked{.isAwaited = true};

    /// Firing, Unknown, Pending, Muted or Ok, whichever is true first.
    [[nodiscard]] Status status() const;
    /// Sentences that say what is wrong, or why the rule cannot be checked.
    [[nodiscard]] QString text() const;
    /// Whether answers that may change the status are on their way.
    [[nodiscard]] bool isAwaited() const { return unchecked ? unchecked->isAwaited : hasUncheckedAlert(); }
    [[nodiscard]] bool hasUncheckedAlert() const;
    /// Whether it is a recommended rule for something that this cluster does not have or show, such as its disks.
    /// Its status is unknown, but that is neither counted nor announced.
    [[nodiscard]] bool isResting() const;
};

} // namespace models::alerts
