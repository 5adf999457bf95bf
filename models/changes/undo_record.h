#pragma once
// The change that takes another one back, as text for the audit log, so that it works after a restart. Pure.

#include "models/operations/operation.h"

namespace models::changes {

/// Adds the version of the format to a change's JSON. Empty if the JSON is.
QString toText(QJsonObject json);
/// Empty if there is no change.
QString toText(const operations::Change& change);
/// Corrupt if toText() did not write it, and Unsupported if a newer Samsa did.
Result<operations::Change> changeFromText(const QString& text, const operations::Registry& registry);

} // namespace models::changes
