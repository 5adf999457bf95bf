#pragma once
// What people type from PostgreSQL and DuckDB. Their syntax is translated into SQLite's, their everyday functions are
// added, and the rest gets a hint. A query that SQLite understands rightly comes back as it is.
//
//     SELECT at::date FROM orders   becomes   SELECT as_date(at) AS "at::date" FROM orders

#include "models/sql/column_type.h"
#include "models/sql/connection.h"

#include <QMap>
#include <QStringList>

namespace models::sql {

struct Translation {
    QString sql = {};
    QString described = {}; ///< The table of DESCRIBE. Then `sql` is empty, and describingQuery() gives the answer.
    /// For each of these names, the table function "unnest NAME"(list) has the one column NAME.
    QStringList elementNames = {};
    QMap<qsizetype, qsizetype> origins = {}; ///< From where a token is in `sql` to where it was typed.

    [[nodiscard]] qsizetype originalPosition(qsizetype position) const;
};

/// On failure, `errorPosition` is the index of the character in question.
Result<Translation> translate(const QString& sql, qsizetype& errorPosition);
/// A query whose rows are the fields, each with its type.
QString describingQuery(const QList<Field>& fields);

void addDialectFunctions(const Connection& connection, const Translation& translation);
/// The type that one of those functions returns, by its name in lowercase. It is Unknown for any other name.
ColumnType dialectResultType(QStringView function);

/// A sentence that says what to write instead, or nothing. `error` is what SQLite has said about the query `sql`.
QString dialectHint(const QString& error, const QString& sql);

} // namespace models::sql
