#pragma once
// The parameters that the commands of `samsa state` share.

#include "models/operations/operation.h"
#include "models/state/drift.h"

namespace models::state {

operations::Parameter stateFileParameter();
/// --kind and --prefix
QList<operations::Parameter> scopeParameters();
/// The file, the scope, --prune and --fit.
QList<operations::Parameter> applyParameters();

Result<Scope> scopeIn(const operations::Arguments& arguments);
Result<ApplyOptions> applyOptionsIn(const operations::Arguments& arguments);
/// The words that applyOptionsIn() reads back.
QStringList optionWords(const ApplyOptions& options);

} // namespace models::state
