#pragma once
// A query whose rows are collected in a table, up to a limit. One worker calls run(), which blocks. Any thread may
// call stop() and progress().

#include "models/base/plain_table.h"
#include "models/sql/query.h"

namespace models::sql {

struct TableLimits {
    qsizetype rows = 0;
    qsizetype cellCharacters = 0;
    qsizetype characters = 32 << 20;
};

struct TableResult {
    PlainTable table = {};
    Report report = {}; ///< Its gaps include the limits and a stop.
    std::optional<Error> error = {};
    qsizetype errorPosition = -1;
    bool namesMessages = false; ///< Its columns partition, offset and topic, if it has that, come from one table.
    QString maskedFields = {};  ///< See Query::maskedFields().
};

class TableQuery {
public:
    TableQuery(operations::Context context, Options options)
        : m_context(std::move(context))
        , m_query(m_context, std::move(options)) {}

    TableResult run(const QString& sql, const TableLimits& limits);
    void stop() { m_query.stop(); }
    [[nodiscard]] Progress progress() const { return m_query.progress(); }

private:
    Result<void> collect(const QString& sql, const TableLimits& limits, TableResult& result, QStringList& gaps);
    operations::Context m_context;
    Query m_query;
};

/// A number is in PlainCell::json, which keeps all 64 bits.
PlainCell cellOf(const Value& value);

} // namespace models::sql
