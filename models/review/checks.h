#pragma once
// The table of checks. Each area lists its own in its file, and each check finds one kind of finding.

#include "models/review/facts.h"
#include "models/review/finding.h"

namespace models::review {

struct Checked {
    QList<Finding> findings = {};
    /// AtLeast if the check had to leave something out, such as a broker that did not report its disks. The review
    /// itself mentions hidden topics and groups, and topics whose settings are missing.
    Certainty completeness = {};
};

struct Check {
    QString kind; ///< It never changes, because programs and accepted findings name it: "single-replica".
    Area area = Area::Availability;
    QString title; ///< What it looks for, translated, as it stands inside a sentence: "single replicas".
    /// A pure function whose time is about linear in the facts. It fails if a fact that it needs is missing; the
    /// error's `why` is a clause that can follow "because".
    Result<Checked> (*run)(const Facts&) = nullptr;
};

QList<Check> availabilityChecks();
QList<Check> throttleChecks();
QList<Check> diskChecks();
QList<Check> accessChecks();
QList<Check> consumerChecks();
QList<Check> wasteChecks();
QList<Check> cleaningChecks();

/// All of the above.
QList<Check> allChecks();

} // namespace models::review
