#pragma once
// Compares the state that a plan relied on with what a later plan of the same change finds. Pure.

#include "models/operations/change.h"

namespace models::changes {

/// Returns a clause that says what has changed since `shown` was planned, or an empty text if nothing has.
QString changedSincePlan(const operations::Plan& shown, const operations::Plan& now);

/// Makes the plan depend on the addresses of its servers, which an edit of the connection can change.
void assumeServers(operations::Plan& plan, const client::ClientConfig& config);

/// The expectation of an undo that finds its values already put back, and so cannot overwrite a later change.
inline const QString kOverwritesNothing = QStringLiteral("nothing");

/// The state that the plan of an undo finds right after the change, as text for the audit log.
QString foundBy(const operations::Plan& undo);
/// A plan with the expectation and the assumptions that foundBy() has stored.
operations::Plan stateIn(const QJsonObject& found);
/// Returns a clause that says what differs from `found`, or an empty text if the undo finds the same state now.
QString changedSince(const QString& found, const operations::Plan& undo);

} // namespace models::changes
