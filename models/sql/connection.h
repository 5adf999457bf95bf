#pragma once
// A private SQLite database that spills into a nameless temporary file. One thread uses it.

#include "models/base/error.h"
#include "models/sql/value.h"

#include <atomic>
#include <memory>
#include <sqlite3.h>

namespace models::sql {

struct SqliteDeleter {
    void operator()(sqlite3* database) const { sqlite3_close_v2(database); }
    void operator()(sqlite3_stmt* statement) const { sqlite3_finalize(statement); }
};
using Statement = std::unique_ptr<sqlite3_stmt, SqliteDeleter>;

class Connection {
public:
    /// Its statements end as Cancelled once `isStopped` is set.
    static Result<Connection> open(const std::atomic<bool>& isStopped);
    [[nodiscard]] sqlite3* handle() const { return m_handle.get(); }

    /// While it is on, a statement cannot attach a file, load an extension or change a setting.
    void allowOnlyQueries(bool isOn) const;
    Result<void> execute(const QString& sql) const;
    [[nodiscard]] Result<Statement> prepare(const QString& sql) const;
    /// False after the last row, when the statement is ready to run again.
    Result<bool> step(const Statement& statement) const;
    [[nodiscard]] Error lastError() const;

private:
    std::unique_ptr<sqlite3, SqliteDeleter> m_handle;
};

QString quotedName(QString name);
/// The first parameter is 1. SQLite copies the value.
void bindValue(const Statement& statement, int parameter, const Value& value);
Value valueOf(sqlite3_value* value);
inline Value columnOf(const Statement& statement, std::size_t column) {
    return valueOf(sqlite3_column_value(statement.get(), static_cast<int>(column)));
}
void setResult(sqlite3_context* context, const Value& value);

} // namespace models::sql
