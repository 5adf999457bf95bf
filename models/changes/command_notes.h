#pragma once
// What `samsa cluster` commands did, for the audit log. They cost milliseconds and a database does not, so each leaves
// two lines of JSON in a file beside it:
//
//     {"id":"811-1800000000000","startedMs":...,"kind":"KillBroker","cluster":"dev","broker":2,"before":"running","after":"","command":"samsa
//     cluster kill dev 2","actor":"ann"}
//     {"id":"811-1800000000000","endedMs":...,"done":true,"detail":""}
//
// Changes of a broker become what the window itself would have written, undo and all.

#include "models/audit/audit_log.h"

#include <QList>
#include <QString>

namespace models::changes {

struct CommandNotes {
    QList<audit::AuditEntry> entries;
    QByteArray open; ///< lines of commands that have not ended
};
/// Pure. A command that began before `forgottenMs` and has not ended never will: its outcome is unknown. What is no
/// such line is left out.
CommandNotes readCommandNotes(const QByteArray& lines, qint64 forgottenMs);

/// Moves them from the file to the log; answers how many there were. Blocking, on a worker. The file is there
/// afterwards, so that it can be watched.
Result<int> takeCommandNotes(store::Database& database, const QString& path);
/// The same for the file beside the log's database, if there is one.
Result<int> takeCommandNotes(audit::AuditLog& log);

} // namespace models::changes
