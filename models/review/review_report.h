#pragma once
// How a whole review is put to people, on the page and in the report. These are pure functions.

#include "models/operations/context.h"
#include "models/report/chart.h"
#include "models/review/review.h"

namespace models::review {

/// What a review says first.
struct Verdict {
    QString headline = {};
    QString detail = {}; ///< A sentence below it, which may be empty.
};
Verdict verdictOf(const Review& review);

struct AreaFindings {
    Area area = Area::Availability;
    QList<Finding> findings = {};
};
/// Either the accepted findings or the open ones. The area with the most severe finding comes first.
QList<AreaFindings> findingsByArea(const Review& review, bool accepted);
/// For each area in which a check ran, its title and the list of those checks.
QList<std::pair<QString, QString>> checkedByArea(const Review& review);

/// The table of a finding's evidence. Where it has none, it lists the subjects that the sentence does not name.
PlainTable evidenceTableOf(const Finding& finding);
report::Chart chartOf(const Forecast& forecast);
/// Why a finding is not certain, as a sentence. It is empty if the finding is.
QString doubtOf(const Finding& finding);
/// "Accepted on 2 Jan 2027: Only test data."
QString acceptanceText(const Finding& finding);

/// One self-contained HTML file.
QString reportOf(const Review& review, const operations::ClusterInfo& cluster);

} // namespace models::review
