#pragma once
// A fork gets a copy of the masking rules that its original had when it was made.

#include "models/masking/saved_masks.h"

namespace models::masking {

/// Copies rules, and the key of their pseudonyms, to the forks that were made since the last call. ownersOf() calls
/// it first, so no rule is read or changed before a fork has its own.
Result<void> passRulesToForks(store::Database& database);

} // namespace models::masking
