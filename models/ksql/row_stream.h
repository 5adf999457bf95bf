#pragma once
// Reads the response of /query as it arrives: a JSON array of objects that may never be closed.

#include "models/base/error.h"
#include "models/base/plain_table.h"

#include <functional>

namespace models::ksql {

/// Receives a query's result, on the thread that runs the query.
struct RowSink {
    std::function<void(const QList<Column>&)> columns;
    /// The row has a cell for each column. Its key is its number. Returns false to end the query.
    std::function<bool(PlainRow)> row;
};

/// The last column of every result. It says whether the row was deleted from a table.
inline constexpr QLatin1String kDeletedColumn("@deleted");

class RowStream {
public:
    explicit RowStream(RowSink sink)
        : m_sink(std::move(sink)) {}

    /// Returns false if nothing more is wanted, because the sink has enough or there was an error.
    bool feed(QByteArrayView bytes);
    /// The error that the server sent, or that its response had.
    [[nodiscard]] const std::optional<Error>& error() const { return m_error; }
    /// Whether a response that ends here is whole.
    [[nodiscard]] bool isBetweenRows() const { return m_columns > 0 && m_depth == 0; }

private:
    bool take(const QByteArray& object);
    bool corrupt(const QString& why);

    RowSink m_sink;
    QByteArray m_object;
    int m_depth = 0;
    bool m_inString = false;
    bool m_escaped = false;
    qsizetype m_columns = 0;
    qint64 m_rows = 0;
    std::optional<Error> m_error;
};

} // namespace models::ksql
