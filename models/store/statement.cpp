#include "models/store/statement.h"

#include "models/base/reason.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <cstring>
#include <sqlite3.h>

namespace models::store::sqlite {

namespace {

std::unexpected<Error> failureOf(sqlite3* db) {
    const int code = sqlite3_extended_errcode(db);
    QString why = QString::fromUtf8(sqlite3_errmsg(db));
    // SQLite calls it an I/O error if a full disk has no room for the index of its log.
    if (const int reason = sqlite3_system_errno(db); (code & 0xff) == SQLITE_IOERR && reason != 0)
        why += QStringLiteral(" (%1)").arg(QString::fromLocal8Bit(std::strerror(reason)));
    return fail(ErrorCode::Storage, Attempt::tr("database"), why, code);
}

int bindValue(sqlite3_stmt* statement, int index, const QVariant& value) {
    if (!value.isValid() || value.isNull())
        return sqlite3_bind_null(statement, index);
    switch (value.typeId()) {
    case QMetaType::Double:
        return sqlite3_bind_double(statement, index, value.toDouble());
    case QMetaType::QByteArray: {
        const auto bytes = value.toByteArray();
        return sqlite3_bind_blob64(statement, index, bytes.constData(), static_cast<sqlite3_uint64>(bytes.size()),
                                   SQLITE_TRANSIENT);
    }
    case QMetaType::Bool:
    case QMetaType::Int:
    case QMetaType::UInt:
    case QMetaType::LongLong:
    case QMetaType::ULongLong:
        return sqlite3_bind_int64(statement, index, value.toLongLong());
    default: {
        const auto text = value.toString().toUtf8();
        return sqlite3_bind_text64(statement, index, text.constData(), static_cast<sqlite3_uint64>(text.size()),
                                   SQLITE_TRANSIENT, SQLITE_UTF8);
    }
    }
}

QVariant columnValue(sqlite3_stmt* statement, int index) {
    switch (sqlite3_column_type(statement, index)) {
    case SQLITE_INTEGER:
        return QVariant::fromValue<qint64>(sqlite3_column_int64(statement, index));
    case SQLITE_FLOAT:
        return sqlite3_column_double(statement, index);
    case SQLITE_TEXT:
        return QString::fromUtf8(reinterpret_cast<const char*>(sqlite3_column_text(statement, index)),
                                 sqlite3_column_bytes(statement, index));
    case SQLITE_BLOB:
        return QByteArray(static_cast<const char*>(sqlite3_column_blob(statement, index)),
                          sqlite3_column_bytes(statement, index));
    default:
        return {};
    }
}

} // namespace

void Close::operator()(sqlite3* db) const {
    sqlite3_close_v2(db);
}

void Close::operator()(sqlite3_stmt* statement) const {
    sqlite3_finalize(statement);
}

Result<Handle> open(const QString& path, IfMissing ifMissing) {
    // SQLite refuses a link anywhere in the path. Directories may be links, as a home on another disk is; the file
    // itself may not: somebody else could have put it there.
    const QFileInfo file(path);
    const QString directory = file.dir().canonicalPath();
    const QString real = directory.isEmpty() ? path : directory + u'/' + file.fileName();
    const int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_NOFOLLOW |
                      (ifMissing == IfMissing::Create ? SQLITE_OPEN_CREATE : 0);
    sqlite3* db = nullptr;
    const int status = sqlite3_open_v2(QFile::encodeName(real).constData(), &db, flags, nullptr);
    Handle handle(db);
    if (status != SQLITE_OK)
        return failureOf(db);
    QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner);
    sqlite3_db_config(db, SQLITE_DBCONFIG_DEFENSIVE, 1, nullptr);
    sqlite3_db_config(db, SQLITE_DBCONFIG_TRUSTED_SCHEMA, 0, nullptr);
    sqlite3_db_config(db, SQLITE_DBCONFIG_ENABLE_LOAD_EXTENSION, 0, nullptr);
    sqlite3_busy_timeout(db, 3000);
    return handle;
}

Result<Statement> Statement::prepare(sqlite3* db, const char* sql) {
    sqlite3_stmt* statement = nullptr;
    if (sqlite3_prepare_v2(db, sql, -1, &statement, nullptr) != SQLITE_OK)
        return failureOf(db);
    return Statement(statement);
}

std::unexpected<Error> Statement::failure() const {
    return failureOf(sqlite3_db_handle(m_statement.get()));
}

Result<void> Statement::bind(const QList<QVariant>& values) {
    sqlite3_reset(m_statement.get());
    for (int i = 0; i < values.size(); ++i)
        if (bindValue(m_statement.get(), i + 1, values[i]) != SQLITE_OK)
            return failure();
    return {};
}

Result<bool> Statement::step() {
    const int status = sqlite3_step(m_statement.get());
    if (status != SQLITE_ROW && status != SQLITE_DONE)
        return failure();
    return status == SQLITE_ROW;
}

Row Statement::row() const {
    Row row;
    for (int i = 0; i < sqlite3_column_count(m_statement.get()); ++i)
        row.append(columnValue(m_statement.get(), i));
    return row;
}

QStringList Statement::columns() const {
    QStringList names;
    for (int i = 0; i < sqlite3_column_count(m_statement.get()); ++i)
        names.append(QString::fromUtf8(sqlite3_column_name(m_statement.get(), i)));
    return names;
}

Result<QList<Row>> Statement::run(const QList<QVariant>& values) {
    TRY(bind(values));
    QList<Row> rows;
    for (;;) {
        const bool hasRow = TRY(step());
        if (!hasRow)
            return rows;
        rows.append(row());
    }
}

Result<QList<Row>> query(sqlite3* db, const char* sql, const QList<QVariant>& values) {
    auto statement = TRY(Statement::prepare(db, sql));
    return statement.run(values);
}

Result<void> script(sqlite3* db, const char* sql) {
    if (sqlite3_exec(db, sql, nullptr, nullptr, nullptr) != SQLITE_OK)
        return failureOf(db);
    return {};
}

QByteArray quoted(QString name) {
    return '"' + name.replace(u'"', QStringLiteral("\"\"")).toUtf8() + '"';
}

Result<Statement> prepareInsert(sqlite3* db, const QString& table, const QStringList& columns) {
    QByteArrayList names;
    for (const auto& column : columns)
        names.append(quoted(column));
    const QByteArray sql = "INSERT OR REPLACE INTO " + quoted(table) + '(' + names.join(',') + ") VALUES(" +
                           QByteArrayList(names.size(), "?").join(',') + ')';
    return Statement::prepare(db, sql.constData());
}

Result<QStringList> tablesOf(sqlite3* db) {
    const auto rows =
        TRY(query(db, "SELECT name FROM sqlite_schema WHERE type='table' AND name NOT LIKE 'sqlite%' ORDER BY rowid"));
    QStringList names;
    for (const auto& row : rows)
        names.append(row.first().toString());
    return names;
}

Result<int> versionOf(sqlite3* db) {
    return TRY(query(db, "PRAGMA user_version")).value(0).value(0).toInt();
}

Result<void> migrate(sqlite3* db, const QList<Migration>& schema, int last) {
    const int version = TRY(versionOf(db));
    for (const auto& migration : schema) {
        if (migration.version <= version || migration.version > last)
            continue;
        const QByteArray sql = QByteArray("BEGIN IMMEDIATE;") + migration.sql +
                               "; PRAGMA user_version=" + QByteArray::number(migration.version) + "; COMMIT;";
        if (auto done = script(db, sql.constData()); !done) {
            (void)script(db, "ROLLBACK");
            return done;
        }
    }
    return {};
}

bool isDamage(const Error& error) {
    const int code = error.kafkaCode & 0xff;
    return error.code == ErrorCode::Corrupt || code == SQLITE_CORRUPT || code == SQLITE_NOTADB;
}

} // namespace models::store::sqlite
