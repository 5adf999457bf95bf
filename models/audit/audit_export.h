#pragma once
// Entries of the audit log as a file. Pure; any thread.

#include "models/audit/audit_log.h"

namespace models::audit {

/// With a header; times in UTC. Text that a spreadsheet would run or convert gets an apostrophe.
QByteArray toCsv(const QList<AuditEntry>& entries);
/// An array of objects, byte for byte what is in the log.
QByteArray toJson(const QList<AuditEntry>& entries);

} // namespace models::audit
