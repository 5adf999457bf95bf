#include "models/sql/grouped_rows.h"

#include <unordered_map>

namespace models::sql {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t kCountedBytesMax = 1 << 20;

/// Counts equal rows. What does not fit is written to the database, where a row may then appear several times.
class RowCounter {
public:
    RowCounter(const Connection& connection, Statement insert, std::size_t width)
        : m_connection(connection)
        , m_insert(std::move(insert))
        , m_width(width)
        , m_rows(width) {}

    Result<void> add(const std::vector<Value>& row) {
        m_key.clear();
        for (const Value& value : row) {
            const std::int64_t content = value.kind >= Value::Kind::Text   ? std::ssize(value.bytes)
                                         : value.kind == Value::Kind::Real ? std::bit_cast<std::int64_t>(value.real)
                                                                           : value.integer;
            m_key += static_cast<char>(value.kind);
            m_key.append(reinterpret_cast<const char*>(&content), sizeof content).append(value.bytes);
        }
        if (const auto found = m_places.find(m_key); found != m_places.end()) {
            ++m_counts[found->second];
            return {};
        }
        m_places.emplace(m_key, m_counts.size());
        m_counts.push_back(1);
        m_rows.addRow();
        for (std::size_t i = 0; i < m_width; ++i)
            m_rows.set(i, row[i]);
        m_bytes += m_key.size();
        return m_bytes < kCountedBytesMax ? Result<void>() : flush();
    }

    Result<void> flush() {
        for (std::size_t row = 0; row < m_counts.size(); ++row) {
            bindValue(m_insert, 1, Value::of(m_counts[row]));
            for (std::size_t i = 0; i < m_width; ++i)
                bindValue(m_insert, static_cast<int>(i) + 2, m_rows.at(row, i));
            TRY(m_connection.step(m_insert));
        }
        m_places.clear();
        m_counts.clear();
        m_rows.clear();
        m_bytes = 0;
        return {};
    }

private:
    const Connection& m_connection;
    const Statement m_insert;
    const std::size_t m_width;
    std::unordered_map<std::string, std::size_t> m_places; ///< Of each row in the two members below.
    std::vector<std::int64_t> m_counts;
    Rows m_rows;
    std::size_t m_bytes = 0;
    std::string m_key;
};

} // namespace

Result<std::unique_ptr<GroupedRows>> GroupedRows::fill(const std::vector<Term>& terms,
                                                       const std::function<Result<bool>()>& next, const At& at,
                                                       const std::atomic<bool>& isStopped) {
    auto grouped = std::make_unique<GroupedRows>();
    grouped->m_terms = terms;
    grouped->m_connection = TRY(Connection::open(isStopped));
    const Connection& connection = grouped->m_connection;
    QStringList columns, order;
    for (const auto& term : terms) {
        columns << u"c%1"_s.arg(columns.size());
        order << columns.last() + (term.isDescending ? u" DESC"_s : QString());
        grouped->m_row.resize(std::max(grouped->m_row.size(), term.column + 1));
    }
    TRY(connection.execute(u"CREATE TABLE counted(times, %1)"_s.arg(columns.join(u','))));
    RowCounter counter(connection,
                       TRY(connection.prepare(u"INSERT INTO counted VALUES(:times, :%1)"_s.arg(columns.join(u",:")))),
                       terms.size());
    for (std::vector<Value> row(terms.size()); TRY(next());) {
        for (std::size_t i = 0; i < terms.size(); ++i)
            row[i] = at(terms[i].column);
        TRY(counter.add(row));
    }
    TRY(counter.flush());
    grouped->m_sorted = TRY(connection.prepare(u"SELECT * FROM counted ORDER BY "_s + order.join(u',')));
    return grouped;
}

Result<bool> GroupedRows::next() {
    if (--m_repeats > 0)
        return true;
    if (!TRY(m_connection.step(m_sorted)))
        return false;
    m_repeats = columnOf(m_sorted, 0).integer;
    for (std::size_t i = 0; i < m_terms.size(); ++i)
        m_row[m_terms[i].column] = columnOf(m_sorted, i + 1);
    return true;
}

} // namespace models::sql
