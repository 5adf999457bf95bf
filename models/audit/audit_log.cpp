#include "models/audit/audit_log.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QPointer>

namespace models::audit {
namespace {

Outcome outcomeOf(const QString& text) {
    for (const auto outcome : {Outcome::Intended, Outcome::Done, Outcome::Failed})
        if (text == toString(outcome))
            return outcome;
    return Outcome::Unknown;
}

constexpr const char* kColumns = "id, started_ms, ended_ms, cluster_key, cluster_name, kind, target, before, after, "
                                 "command, outcome, detail, actor, undo, left_behind, undo_text, undone_by";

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
    return entry;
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
    }
    return QStringLiteral("Unknown");
}

AuditLog::AuditLog(std::shared_ptr<store::Database> database, QObject* parent) : QObject(parent), m_database(std::move(database)) {}

template <class T>
void AuditLog::announce(QFuture<T>& future) {
    // The continuation runs on the database's thread, the signal leaves on ours. A future carries one continuation, so the caller gets the second.
    const QPointer<AuditLog> self(this);
    future = future.then(QtFuture::Launch::Sync, [self](const T& result) {
        QMetaObject::invokeMethod(QCoreApplication::instance(), [self] {
            if (self)
                emit self->changed();
        }, Qt::QueuedConnection);
        return result;
    });
}

QFuture<Result<qint64>> AuditLog::closeForgotten() {
    return m_database->run<qint64>([](store::Connection& connection) -> Result<qint64> {
        TRY(connection.execute("UPDATE audit SET outcome=? WHERE outcome=?",
                               {toString(Outcome::Unknown), toString(Outcome::Intended)}));
        return connection.changedRows();
    });
}

QFuture<Result<qint64>> AuditLog::intend(const AuditEntry& entry) {
    auto future = m_database->run<qint64>([entry](store::Connection& connection) {
        return connection.insert("INSERT INTO audit(started_ms, cluster_key, cluster_name, kind, target, before, "
                                 "after, command, outcome, detail, actor, undo, undo_text)"
                                 " VALUES(?,?,?,?,?,?,?,?,?,?,?,?,?)",
                                 {entry.startedMs, entry.clusterKey, entry.clusterName, entry.kind, entry.target,
                                  entry.before, entry.after, entry.command, toString(Outcome::Intended),
                                  QStringLiteral(""), entry.actor, entry.undo, entry.undoText});
    });
    announce(future);
    return future;
}

QFuture<Result<void*>> AuditLog::close(qint64 id, Outcome outcome, const QString& after, const QString& detail) {
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    auto future = m_database->run<void*>([=](store::Connection& connection) -> Result<void*> {
        TRY(connection.execute(
            "UPDATE audit SET ended_ms=?, outcome=?, after=CASE WHEN ?='' THEN after ELSE ? END, detail=? WHERE id=?",
            {now, toString(outcome), after, after, detail, id}));
        return nullptr;
    });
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

QFuture<Result<void*>> AuditLog::noteUndone(const QString& clusterKey, const QString& undo, const QString& leftBehind,
                                            qint64 by) {
    auto future = m_database->run<void*>([=](store::Connection& connection) {
        return asValue(connection.transaction([&](store::Connection& inside) -> Result<void> {
            const auto rows = inside.query(
                "SELECT id FROM audit WHERE cluster_key=? AND id<? AND undone_by IS NULL AND outcome='Done' AND undo=?"
                " AND instr(left_behind, ?)>0 ORDER BY id DESC LIMIT 1",
                {clusterKey, by, undo, leftBehind});
            if (!rows || rows->isEmpty())
                return rows ? Result<void>() : std::unexpected(rows.error());
            const QVariant id = rows->first().first();
            if (auto done = inside.execute("UPDATE audit SET undone_by=NULL WHERE undone_by=?", {id}); !done)
                return done;
            return inside.execute("UPDATE audit SET undone_by=? WHERE id=?", {by, id});
        }));
    });
    announce(future);
    return future;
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
        sql += " AND cluster_key IN (?" + QByteArray(",?").repeated(query.addresses.size()) + ')';
        values.append(query.clusterKey);
        for (const auto& address : query.addresses)
            values.append(address);
    }
    where(" AND kind=?", query.kind);
    // SQLite folds the case of ASCII only; names of Kafka have nothing else.
    for (QString word : query.words.split(u' ', Qt::SkipEmptyParts)) {
        for (const QChar special : {u'\\', u'%', u'_'})
            word.replace(special, QStringLiteral("\\") + special);
        where(
            " AND cluster_name||' '||kind||' '||target||' '||before||' '||after||' '||command||' '||detail||' '||actor"
            " LIKE ? ESCAPE '\\'",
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
