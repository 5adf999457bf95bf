#include "models/sql/spool.h"

#include "models/sql/comparison.h"

namespace models::sql {

using namespace Qt::StringLiterals;

Result<std::unique_ptr<Spool>> Spool::fill(RowStream& stream, std::size_t width, const std::atomic<bool>& isStopped) {
    auto spool = std::make_unique<Spool>(TRY(Connection::open(isStopped)));
    const Connection& connection = spool->m_connection;
    const auto bucket = [](sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
        setResult(context, bucketOf(valueOf(*arguments)));
    };
    sqlite3_create_function(connection.handle(), "bucket", 1, SQLITE_UTF8, nullptr, bucket, nullptr, nullptr);
    QStringList columns;
    for (std::size_t i = 0; i < width; ++i)
        columns.append(u"c%1"_s.arg(i));
    TRY(connection.execute(u"CREATE TABLE copy(%1)"_s.arg(columns.join(u','))));
    const auto insert = TRY(connection.prepare(u"INSERT INTO copy VALUES(:%1)"_s.arg(columns.join(u",:"))));
    for (; TRY(stream.next()); ++spool->m_rows) {
        for (std::size_t i = 0; i < width; ++i)
            bindValue(insert, static_cast<int>(i) + 1, stream.at(i));
        TRY(connection.step(insert));
    }
    return spool;
}

Result<std::shared_ptr<Statement>> Spool::select(const Narrowing& narrowing, const std::optional<Probe>& probe) {
    const auto isBounded = [&narrowing](std::size_t column) { return narrowing.bounds.at(column) != Bounds(); };
    const int column = probe                   ? static_cast<int>(probe->column)
                       : isBounded(kTimestamp) ? int{kTimestamp}
                       : isBounded(kOffset)    ? int{kOffset}
                                               : -1;
    m_rowsRepeated += column < 0 ? m_rows : 0;
    const bool isTyped = probe && probe->isTyped;
    const int index = column < 0 ? -1 : 2 * column + (isTyped ? 1 : 0);
    auto& statements = m_statements[index];
    // The query may take '5' and 5 for equal, depending on the other side. With NUMERIC, the index finds both.
    if (statements.empty() && column >= 0)
        TRY(m_connection.execute(
            u"CREATE TABLE by%1(found NUMERIC, source); INSERT INTO by%1 SELECT %2(c%3), rowid FROM copy;"
            "CREATE INDEX index%1 ON by%1(found, source)"_s.arg(
                QString::number(index), isTyped ? u"bucket"_s : QString(), QString::number(column))));
    auto idle = std::ranges::find(statements, 1, &std::shared_ptr<Statement>::use_count);
    if (idle == statements.end()) {
        const QString sql = column < 0 ? u"SELECT * FROM copy"_s
                                       : u"SELECT copy.* FROM by%1 CROSS JOIN copy ON copy.rowid = source "
                                         "WHERE found BETWEEN ? AND ?"_s.arg(index);
        idle = statements.insert(idle, std::make_shared<Statement>(TRY(m_connection.prepare(sql))));
    }
    sqlite3_reset((*idle)->get());
    if (column >= 0) {
        const Bounds bounds = probe ? Bounds() : narrowing.bounds.at(static_cast<std::size_t>(column));
        const Value wanted = !probe ? Value() : isTyped ? bucketOf(probe->value) : probe->value;
        bindValue(**idle, 1, probe ? wanted : Value::of(bounds.least));
        bindValue(**idle, 2, probe ? wanted : Value::of(bounds.most));
    }
    return *idle;
}

} // namespace models::sql
