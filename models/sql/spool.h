#pragma once
// A copy of a topic's rows in a temporary file, for a query that goes through them more than once. SQLite builds no
// indexes for virtual tables, so the spool builds its own.

#include "models/sql/connection.h"
#include "models/sql/topic_source.h"

namespace models::sql {

struct Probe {
    std::size_t column = 0;
    Value value;
    bool isTyped = false; ///< It finds what compareValues() calls equal.
};

class Spool {
public:
    static Result<std::unique_ptr<Spool>> fill(RowStream& stream, std::size_t width,
                                               const std::atomic<bool>& isStopped);
    explicit Spool(Connection connection)
        : m_connection(std::move(connection)) {}

    /// A statement for at least the rows that are within the bounds and equal to the probe. The spool reuses it once
    /// the pointer is gone.
    Result<std::shared_ptr<Statement>> select(const Narrowing& narrowing, const std::optional<Probe>& probe);
    [[nodiscard]] const Connection& connection() const { return m_connection; }
    /// The number of rows that selections without an index have gone through.
    [[nodiscard]] qint64 rowsRepeated() const { return m_rowsRepeated; }

private:
    Connection m_connection;
    qint64 m_rows = 0;
    qint64 m_rowsRepeated = 0;
    /// By the number of their index, or -1.
    std::map<int, std::vector<std::shared_ptr<Statement>>> m_statements;
};

} // namespace models::sql
