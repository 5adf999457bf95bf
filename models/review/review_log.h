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

/// Stores a new review, and returns it with each finding's date and acceptance.
Result<Review> record(store::Database& database, const QString& cluster, Review review);
/// By cluster. One that was never reviewed is missing.
Result<QHash<QString, Summary>> summaries(store::Database& database);

/// Accepts a finding of a recorded review until it gains a subject or becomes more severe, and returns the review as it
/// then is. Invalid if the reason is empty.
Result<Review> accept(store::Database& database, const QString& cluster, Review review, const QString& id,
                      const QString& reason);
/// Takes an acceptance back, and returns the review as it then is.
Result<Review> reopen(store::Database& database, const QString& cluster, Review review, const QString& id);

} // namespace models::review
