#pragma once
// Sorts rows for GROUP BY when they have no other columns. SQLite would sort every row; this counts equal rows first,
// so that counting a million messages by a field sorts only its few values.

#include "models/sql/connection.h"

#include <functional>

namespace models::sql {

class GroupedRows {
public:
    struct Term {
        std::size_t column = 0;
        bool isDescending = false;
    };
    using At = std::function<Value(std::size_t column)>;

    /// `next` moves to the first and to each further row, whose columns `at` gives. It returns false at the end.
    static Result<std::unique_ptr<GroupedRows>> fill(const std::vector<Term>& terms,
                                                     const std::function<Result<bool>()>& next, const At& at,
                                                     const std::atomic<bool>& isStopped);
    /// Moves to the next row, which is the first one at the beginning. False at the end.
    Result<bool> next();
    /// Columns that are no terms are null.
    [[nodiscard]] Value at(std::size_t column) const { return column < m_row.size() ? m_row[column] : Value(); }

private:
    std::vector<Term> m_terms;
    Connection m_connection;
    Statement m_sorted;
    std::vector<Value> m_row; ///< It refers to the current row of m_sorted.
    qint64 m_repeats = 0;
};

} // namespace models::sql
