#pragma once
// What samsa.db keeps of a cluster's reviews: when each finding was first found, which ones were accepted, and a
// summary of the last review. `cluster` is ClusterInfo::key. The calls block.

#include "models/review/review.h"

namespace models::store {
class Database;
}

namespace models::review {

/// The last review of a cluster. The counts leave out accepted findings.
struct Summary {
    qint64 takenMs = 0;
    int severe = 0;
    int moderate = 0;
    int minor = 0;
    int accepted = 0;
    bool isComplete = true; ///< Whether everything was checked.
    [[nodiscard]] int open() const { return severe + moderate + minor; }
    bool operator==(const Summary&) const = default;
};
Summary summaryOf(const Review& review);

/// Stores a new review, and returns it with each finding's date and acceptance.
Result<Review> record(store::Database& database, const QString& cluster, Review review);
/// By cluster. One that was never reviewed is missing.
Result<QHash<QString, Summary>> summaries(store::Database& database);

/// What a user has accepted. It covers a finding that is no more severe, and has no other subjects.
struct Acceptance {
    Severity severity = Severity::Minor;
    QStringList subjects = {};
    QString reason = {};
    qint64 timeMs = 0;
    [[nodiscard]] bool covers(Severity found, const QStringList& foundSubjects) const;
};
/// By the IDs of their findings.
Result<QHash<QString, Acceptance>> acceptances(store::Database& database, const QString& cluster);
/// Without an acceptance, it deletes the stored one.
Result<void> storeAcceptance(store::Database& database, const QString& cluster, const QString& id,
                             const std::optional<Acceptance>& acceptance);
/// The findings of the last review, with only their IDs, severities, subjects and dates.
Result<Review> lastReview(store::Database& database, const QString& cluster);
/// What accepting a finding of this review would store. Invalid if the reason is empty.
Result<Acceptance> acceptanceOf(const Review& review, const QString& id, const QString& reason);
/// The review with the acceptances that are stored now.
Result<Review> withAcceptances(store::Database& database, const QString& cluster, Review review);

} // namespace models::review
