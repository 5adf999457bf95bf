#pragma once

#include "models/operations/operation.h"

namespace models::providers {

/// `provider limits`. Its sections are "limits" and, where groups have to be created, "groups".
Result<operations::Answer> listLimits(const operations::Arguments& arguments, operations::Context& context);
/// The same from answers that may be some seconds old, so that a page does not use up the API's rate limit.
Result<operations::Answer> listRecentLimits(const operations::Arguments& arguments, operations::Context& context);
/// Their tables without rows.
PlainTable emptyLimitTable();
PlainTable emptyRegisteredGroupTable();

} // namespace models::providers
