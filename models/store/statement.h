#pragma once
// SQLite's own calls, for the other files of this folder.

#include "models/store/database.h"

struct sqlite3;
struct sqlite3_stmt;

namespace models::store::sqlite {

struct Close {
    void operator()(sqlite3* db) const;
    void operator()(sqlite3_stmt* statement) const;
};
using Handle = std::unique_ptr<sqlite3, Close>;

enum class IfMissing { Create, Fail };
/// The file is made private. Its folder may be a link, but the file itself may not.
Result<Handle> open(const QString& path, IfMissing ifMissing);

class Statement {
public:
    static Result<Statement> prepare(sqlite3* db, const char* sql);
    /// Starts the statement again with these values.
    Result<void> bind(const QList<QVariant>& values);
    /// Returns false when there is no further row.
    Result<bool> step();
    [[nodiscard]] Row row() const;
    [[nodiscard]] QStringList columns() const;
    /// Binds the values and runs the statement to its end.
    Result<QList<Row>> run(const QList<QVariant>& values = {});

private:
    explicit Statement(sqlite3_stmt* statement)
        : m_statement(statement) {}
    [[nodiscard]] std::unexpected<Error> failure() const;

    std::unique_ptr<sqlite3_stmt, Close> m_statement;
};

Result<QList<Row>> query(sqlite3* db, const char* sql, const QList<QVariant>& values = {});
/// Runs one or more statements without values.
Result<void> script(sqlite3* db, const char* sql);
/// A statement that inserts one row, or replaces the row with the same key.
Result<Statement> prepareInsert(sqlite3* db, const QString& table, const QStringList& columns);
/// Quotes the name of a table or column.
QByteArray quoted(QString name);

/// In the order in which they were created, without SQLite's own.
Result<QStringList> tablesOf(sqlite3* db);
Result<int> versionOf(sqlite3* db);
/// Runs the steps that the file lacks, up to and including `last`.
Result<void> migrate(sqlite3* db, const QList<Migration>& schema, int last);

/// Whether the error says that the file's bytes are not a valid database.
bool isDamage(const Error& error);

} // namespace models::store::sqlite
