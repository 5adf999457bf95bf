#pragma once
// A review is a pure function of the facts.

#include "models/review/checks.h"

namespace models::review {

/// Something that a review could not look at, or not at all of it.
struct Gap {
    QString kind;           ///< That of the check. It is empty if the gap concerns many checks, as hidden topics do.
    QString title;          ///< "single replicas", "some topics"
    QString reason;         ///< A clause that can follow "because".
    bool isPartial = false; ///< The check ran, but left something out.
    bool isOutage = false;  ///< A broker did not answer. Other gaps last, because the login or the cluster is limited.
};

struct Review {
    qint64 takenMs = 0;
    QString clusterId = {};
    QList<Finding> findings = {}; ///< The most severe come first. Accepted ones are included.
    QStringList checked = {};     ///< The titles of the checks that ran.
    QList<Gap> gaps = {};
    /// The login's rights or an outage hid something. Otherwise the cluster tells nobody what the gaps lack.
    bool wasHindered = false;

    /// How many findings of this severity are not accepted.
    [[nodiscard]] int openCount(Severity severity) const;
    /// Whether a gap may close by itself, because a broker did not answer.
    [[nodiscard]] bool hadOutage() const;
    /// Returns null if no finding has this ID.
    [[nodiscard]] const Finding* find(const QString& id) const;
    /// Like find(), but a kind also names its only finding. The error says which IDs there are.
    [[nodiscard]] Result<Finding> named(const QString& name) const;
};

Review review(const Facts& facts, const QList<Check>& checks = allChecks());

/// One line that names what was not checked, and why. It is empty if everything was.
QString notCheckedLine(const Review& review);

} // namespace models::review
