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
    QString maskedFields = {};    ///< See Query::maskedFields().
    QList<ColumnType> types = {}; ///< One for each column.
    /// One for each row: the message that it was made from (see Options::findsSources), or else the one that its
    /// columns partition and offset name.
    QList<std::optional<MessagePlace>> sources = {};
};

class TableQuery {
public:
    TableQuery(operations::Context context, Options options)
        : m_context(std::move(context))
        , m_query(m_context, std::move(options)) {}

    TableResult run(const QString& sql, const TableLimits& limits);
    /// Call it instead of run().
    Result<QList<Field>> fieldsOf(const QString& table) { return m_query.fieldsOf(table); }
    void stop() { m_query.stop(); }
    [[nodiscard]] Progress progress() const { return m_query.progress(); }

private:
    Result<void> collect(const QString& sql, const TableLimits& limits, TableResult& result, QStringList& gaps);
    void addNamedSources(TableResult& result) const;
    operations::Context m_context;
    Query m_query;
};

/// A number is in PlainCell::json, which keeps all 64 bits.
PlainCell cellOf(const Value& value);

} // namespace models::sql
