#include "models/audit/audit_log.h"

#include "embedded-broker/platform/system.h"
#include "models/audit/row_claims.h"
#include "models/base/future_then.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QPointer>

namespace models::audit {
namespace {

Outcome outcomeOf(const QString& text) {
    for (const auto outcome :
         {Outcome::Intended, Outcome::Done, Outcome::Failed, Outcome::Refused, Outcome::Incomplete})
        if (text == toString(outcome))
            return outcome;
    return Outcome::Unknown;
}

constexpr const char* kColumns = "id, started_ms, ended_ms, cluster_key, cluster_name, kind, target, before, after, "
                                 "command, outcome, detail, actor, undo, left_behind, undo_text, undone_by, "
                                 "principal, via, samsa_command, undoes, continues";

AuditEntry entryOf(const store::Row& row) {
    AuditEntry entry;
    entry.id = row[0].toLongLong();
    entry.startedMs = row[1].toLongLong();
    entry.endedMs = row[2].toLongLong();
    QString* const texts[] = {&entry.clusterKey, &entry.clusterName, &entry.kind,   &entry.target,
                              &entry.before,     &entry.after,       &entry.command};
    for (int i = 0; i < 7; ++i)
        *texts[i] = row[3 + i].toString();
    entry.outcome = outcomeOf(row[10].toString());
    entry.detail = row[11].toString();
    entry.actor = row[12].toString();
    entry.undo = row[13].toString();
    entry.leftBehind = row[14].toString();
    entry.undoText = row[15].toString();
    entry.undoneBy = row[16].toLongLong();
    entry.principal = row[17].toString();
    entry.via = row[18].toString();
    entry.samsaCommand = row[19].toString();
    entry.undoes = row[20].toLongLong();
    entry.continues = row[21].toBool();
    return entry;
}

Result<qint64> insertEntry(store::Connection& connection, const AuditEntry& entry) {
    return connection.insert(
        "INSERT INTO audit(started_ms, ended_ms, cluster_key, cluster_name, kind, target, before, after, command,"
        " outcome, detail, actor, undo, left_behind, undo_text, principal, via, samsa_command, undoes, continues)"
        " VALUES(?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?)",
        {entry.startedMs,  entry.endedMs > 0 ? QVariant(entry.endedMs) : QVariant(),
         entry.clusterKey, entry.clusterName,
         entry.kind,       entry.target,
         entry.before,     entry.after,
         entry.command,    toString(entry.outcome),
         entry.detail,     entry.actor,
         entry.undo,       entry.leftBehind,
         entry.undoText,   entry.principal,
         entry.via,        entry.samsaCommand,
         entry.undoes,     entry.continues});
}

Result<void> checkNotUndone(store::Connection& connection, const RowClaims& claims, qint64 id) {
    const auto undone = TRY(connection.query("SELECT 1 FROM audit WHERE id=? AND undone_by IS NOT NULL", {id}));
    if (!undone.isEmpty())
        return fail(ErrorCode::ChangedMeanwhile, {}, AuditLog::tr("the change has already been undone"));
    const auto open = TRY(connection.query("SELECT id FROM audit WHERE outcome='Intended' AND undoes=?", {id}));
    for (const auto& row : open)
        if (claims.isClaimed(row[0].toLongLong()))
            return fail(ErrorCode::ChangedMeanwhile, {}, AuditLog::tr("the change is being undone already"));
    return {};
}

/// Follows the chain of undos from the row `id`, which has just taken effect. The entries in it are alternately undone
/// and in effect again.
Result<void> markUndone(store::Connection& connection, qint64 id) {
    for (bool inEffect = true;; inEffect = !inEffect) {
        const auto rows = TRY(connection.query("SELECT undoes FROM audit WHERE id=? AND undoes<id", {id}));
        const qint64 earlier = rows.value(0).value(0).toLongLong();
        if (earlier <= 0)
            return {};
        TRY(connection.execute(inEffect ? "UPDATE audit SET undone_by=?1 WHERE id=?2 AND undone_by IS NULL"
                                        : "UPDATE audit SET undone_by=NULL WHERE id=?2 AND undone_by=?1",
                               {id, earlier}));
        if (connection.changedRows() == 0)
            return {};
        id = earlier;
    }
}

Result<qint64> closeUnclaimed(store::Connection& connection, const RowClaims& claims) {
    const auto open = TRY(connection.query("SELECT id FROM audit WHERE outcome='Intended'"));
    qint64 closed = 0;
    for (const auto& row : open) {
        if (claims.isClaimed(row[0].toLongLong()))
            continue;
        // Its writer may have closed it since the query.
        TRY(connection.execute("UPDATE audit SET outcome='Unknown' WHERE id=? AND outcome='Intended'", {row[0]}));
        closed += connection.changedRows();
    }
    return closed;
}

/// Emits changed() on the interface thread. Call it on any thread.
void postChanged(const QPointer<AuditLog>& log) {
    QMetaObject::invokeMethod(
        QCoreApplication::instance(),
        [log] {
            if (log)
                emit log->changed();
        },
        Qt::QueuedConnection);
}

/// void as a value, because a future needs one.
Result<void*> asValue(const Result<void>& done) {
    return done ? Result<void*>(nullptr) : std::unexpected(done.error());
}

} // namespace

QString toString(Outcome outcome) {
    switch (outcome) {
    case Outcome::Intended: return QStringLiteral("Intended");
    case Outcome::Done: return QStringLiteral("Done");
    case Outcome::Failed: return QStringLiteral("Failed");
    case Outcome::Unknown: return QStringLiteral("Unknown");
    case Outcome::Refused:
        return QStringLiteral("Refused");
    case Outcome::Incomplete:
        return QStringLiteral("Incomplete");
    }
    return QStringLiteral("Unknown");
}

bool isApplied(Outcome outcome) {
    return outcome == Outcome::Done || outcome == Outcome::Incomplete;
}

AuditEntry newEntry(const QString& clusterKey, const QString& clusterName, const QString& kind, const QString& target) {
    AuditEntry entry;
    entry.startedMs = QDateTime::currentMSecsSinceEpoch();
    entry.clusterKey = clusterKey;
    entry.clusterName = clusterName;
    entry.kind = kind;
    entry.target = target;
    entry.actor = QString::fromStdString(platform::userName());
    return entry;
}

struct AuditLog::State {
    explicit State(const QString& databasePath)
        : claims(databasePath) {}
    RowClaims claims;
    qint64 dataVersion = -1;
};

AuditLog::AuditLog(std::shared_ptr<store::Database> database, QObject* parent)
    : QObject(parent)
    , m_database(std::move(database))
    , m_state(std::make_shared<State>(m_database->path())) {}

template <class T>
void AuditLog::announce(QFuture<T>& future) {
    // A future carries only one continuation, so the caller gets the future of this one.
    future = task::then(future, [self = QPointer(this)](const T& result) {
        postChanged(self);
        return result;
    });
}

QFuture<Result<qint64>> AuditLog::closeForgotten() {
    return m_database->run<qint64>(
        [state = m_state](store::Connection& connection) { return closeUnclaimed(connection, state->claims); });
}

void AuditLog::checkForChanges() {
    m_database->run<qint64>([state = m_state, self = QPointer(this)](store::Connection& connection) -> Result<qint64> {
        const qint64 closed = TRY(closeUnclaimed(connection, state->claims));
        const qint64 version = TRY(connection.dataVersion());
        if (std::exchange(state->dataVersion, version) != version || closed > 0)
            postChanged(self);
        return closed;
    });
}

QFuture<Result<qint64>> AuditLog::intend(const AuditEntry& entry) {
    AuditEntry open = entry;
    open.outcome = Outcome::Intended;
    open.endedMs = 0;
    open.detail.clear();
    auto future = m_database->run<qint64>([open, state = m_state](store::Connection& connection) -> Result<qint64> {
        qint64 id = 0;
        const auto written = connection.transaction([&](store::Connection& inside) -> Result<void> {
            if (open.undoes != 0)
                TRY(checkNotUndone(inside, state->claims, open.undoes));
            id = TRY(insertEntry(inside, open));
            state->claims.claim(id); // Other processes cannot see the row before the commit.
            return {};
        });
        if (!written) {
            state->claims.release(id);
            return std::unexpected(written.error());
        }
        return id;
    });
    announce(future);
    return future;
}

QFuture<Result<void*>> AuditLog::close(qint64 id, Outcome outcome, const QString& after, const QString& detail) {
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    auto future = m_database->run<void*>([=, state = m_state](store::Connection& connection) {
        const auto closed = connection.transaction([&](store::Connection& inside) -> Result<void> {
            TRY(inside.execute("UPDATE audit SET ended_ms=?, outcome=?, after=CASE WHEN ?='' THEN after ELSE ? END,"
                               " detail=? WHERE id=?",
                               {now, toString(outcome), after, after, detail, id}));
            return outcome == Outcome::Done ? markUndone(inside, id) : Result<void>();
        });
        state->claims.release(id);
        return asValue(closed);
    });
    announce(future);
    return future;
}

QFuture<Result<qint64>> record(store::Database& database, const QList<AuditEntry>& entries) {
    return database.run<qint64>([entries](store::Connection& connection) -> Result<qint64> {
        qint64 id = 0;
        const auto insertAll = [&](store::Connection& inside) -> Result<void> {
            for (const auto& entry : entries)
                id = TRY(insertEntry(inside, entry));
            return {};
        };
        TRY(connection.transaction(insertAll));
        return id;
    });
}

QFuture<Result<qint64>> AuditLog::record(const QList<AuditEntry>& entries) {
    auto future = audit::record(*m_database, entries);
    announce(future);
    return future;
}

QFuture<Result<void*>> AuditLog::noteLeftBehind(qint64 id, const QString& leftBehind) {
    auto future = m_database->run<void*>([=](store::Connection& connection) {
        return asValue(connection.execute("UPDATE audit SET left_behind=? WHERE id=?", {leftBehind, id}));
    });
    announce(future);
    return future;
}

QFuture<Result<AuditEntry>> AuditLog::entry(qint64 id) {
    return m_database->run<AuditEntry>([id](store::Connection& connection) -> Result<AuditEntry> {
        const QByteArray sql = QByteArray("SELECT ") + kColumns + " FROM audit WHERE id=?";
        const auto rows = TRY(connection.query(sql.constData(), {id}));
        if (rows.isEmpty())
            return fail(ErrorCode::NotFound, {}, tr("the audit log has no entry %1").arg(id));
        return entryOf(rows.first());
    });
}

QFuture<Result<QList<AuditEntry>>> AuditLog::newest(const QString& clusterKey, int count) {
    return find({.clusterKey = clusterKey, .count = count});
}

QFuture<Result<QList<AuditEntry>>> AuditLog::find(const AuditQuery& query) {
    QByteArray sql = QByteArray("SELECT ") + kColumns + " FROM audit WHERE started_ms>=?";
    QList<QVariant> values{query.sinceMs};
    const auto where = [&](const char* condition, const QString& value) {
        if (value.isEmpty())
            return;
        sql += condition;
        values.append(value);
    };
    if (!query.clusterKey.isEmpty()) {
        sql += " AND (cluster_key IN (?" + QByteArray(",?").repeated(query.addresses.size()) + ')';
        values.append(query.clusterKey);
        for (const auto& address : query.addresses)
            values.append(address);
        // A change to a saved connection belongs to no cluster, but may have lifted this one's lock.
        where(
            " OR (cluster_key='' AND kind LIKE '%Connection%' AND target IN (SELECT name FROM connection WHERE id=?))",
            query.undoCandidates ? QString() : query.clusterKey);
        sql += ')';
    }
    where(" AND kind=?", query.kind);
    where(" AND cluster_name=?", query.clusterName);
    if (query.undoCandidates) {
        sql += " AND outcome NOT IN ('Failed','Refused') AND undone_by IS NULL AND undoes=0 AND kind NOT IN (?,?,?,?,"
               "'CreateBackup')";
        values.append({QString(kUnlockKind), QString(kExportKind), QString(kCopyKind), QString(kRevealKind)});
    }
    // SQLite folds the case of ASCII only; names of Kafka have nothing else.
    for (QString word : query.words.split(u' ', Qt::SkipEmptyParts)) {
        for (const QChar special : {u'\\', u'%', u'_'})
            word.replace(special, QStringLiteral("\\") + special);
        where(
            " AND cluster_name||' '||kind||' '||target||' '||before||' '||after||' '||command||' '||detail||' '||actor"
            "||' '||principal||' '||via||' '||samsa_command LIKE ? ESCAPE '\\'",
            u'%' + word + u'%');
    }
    sql += " ORDER BY id DESC LIMIT ?";
    values.append(query.count);
    return m_database->run<QList<AuditEntry>>(
        [sql, values](store::Connection& connection) -> Result<QList<AuditEntry>> {
            auto rows = TRY(connection.query(sql, values));
            QList<AuditEntry> entries;
            for (const auto& row : rows)
                entries.append(entryOf(row));
            return entries;
        });
}

QFuture<Result<AuditChoices>> AuditLog::choices() {
    return m_database->run<AuditChoices>([](store::Connection& connection) -> Result<AuditChoices> {
        AuditChoices choices;
        auto clusters = TRY(connection.query("SELECT cluster_key, cluster_name, max(id) FROM audit GROUP BY cluster_key"
                                             " ORDER BY cluster_name, cluster_key"));
        for (const auto& row : clusters)
            choices.clusters.append({row[0].toString(), row[1].toString()});
        auto kinds = TRY(connection.query("SELECT DISTINCT kind FROM audit ORDER BY kind"));
        for (const auto& row : kinds)
            choices.kinds.append(row[0].toString());
        return choices;
    });
}

} // namespace models::audit
