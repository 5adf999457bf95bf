#pragma once
// The entries that exports, copies and shown originals leave on the cluster from which they read.

#include "models/audit/audit_log.h"

namespace models::audit {

/// `kind` is kExportKind, kCopyKind or kRevealKind, `target` is the topic, and `detail` says how much went where. It
/// must not contain the content of messages. The future has the entry's ID; the caller need not wait for it.
QFuture<Result<qint64>> recordRead(AuditLog& log, const QString& clusterKey, const QString& clusterName,
                                   const QString& kind, const QString& target, const QString& detail,
                                   const QString& via = {}, const QString& principal = {});

} // namespace models::audit
