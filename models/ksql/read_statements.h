#pragma once
// `ksql query`: statements that change nothing.

#include "models/ksql/statement.h"
#include "models/masking/masks.h"
#include "models/operations/operation.h"

namespace models::ksql {

class KsqlClient;

/// Without this, a push query shows only messages that arrive later, and looks empty. SET overrides it.
Session sessionReading(bool fromBeginning);

/// A query can rename and combine fields, so no rule can be applied to its rows. If the cluster has any rule, or its
/// rules are unknown, the rows count as originals.
bool needsReveal(const masking::Masks& masks);
/// The names after FROM and JOIN, for the audit log, which must not get the values in a WHERE.
QString sourcesOf(const Statement& select);

/// Runs the statements of the kind Read, and passes over the others.
Result<operations::Answer> readStatements(KsqlClient& client, const Script& script);

/// The parameters SQL and --file, and the text that they give.
QList<operations::Parameter> scriptParameters();
Result<QString> scriptOf(const operations::Arguments& arguments);

} // namespace models::ksql
