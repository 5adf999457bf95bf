#pragma once
// ACLs as a table for spreadsheets, with one ACL in each row. The functions are pure.

#include "models/base/error.h"
#include "models/client/access_types.h"

namespace models::access {

/// The columns are Principal, ResourceType, PatternType, ResourceName, Operation, PermissionType and Host.
QString aclsAsCsv(const QList<client::AclRule>& rules);

struct AclRow {
    client::AclRule rule; ///< Its principal, name and host are as they were written, with any spaces around them.
    int row = 0;          ///< As a spreadsheet counts them.
};
/// Takes commas, semicolons, tabs and pipes, and the columns in any order and any case. Invalid names the row.
Result<QList<AclRow>> aclsInCsv(const QString& text);

} // namespace models::access
