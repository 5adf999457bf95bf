// PostgreSQL's and DuckDB's syntax and functions, over a plain table. tests/compatibility/workbench/sql compares them
// with DuckDB.
#include "models/base/time_zone.h"
#include "models/sql/dialect.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTest>

namespace {

using namespace Qt::StringLiterals;

const QString kDialectOrders =
    u"CREATE TABLE orders(id, key, status, total, created, shipped, timestamp, tags, lines); INSERT INTO orders VALUES "
    "(1, 'a', 'new', 10, '2026-01-31T23:30:00Z', '2026-02-02T02:00:00+01:00', 1769902200000, json_array('x', 'y,]'), "
    "json_array(json_object('sku', 's1'), json_object('sku', 's\"2'))), "
    "(2, 'a', 'ÜBRIG', 20, '2026-02-01T10:15:30.250Z', NULL, 1769940930250, '[ ]', '[{\"sku\": \"s1\"}]'), "
    "(3, 'b', 'paid', 40, '2026-07-01 12:00', NULL, 1782907200000, NULL, '[]');"
    "CREATE TABLE kafka_topics(name); INSERT INTO kafka_topics VALUES ('payments'), ('orders')"_s;

/// Rows are separated by semicolons, and cells by bars. The first row has the names if `withNames` is set.
QString dialectAnswer(const QString& typed, bool withNames = false) {
    using namespace models::sql;
    const std::atomic<bool> isStopped = false;
    const auto connection = Connection::open(isStopped).value();
    connection.execute(kDialectOrders).value();
    qsizetype position = -1;
    const auto translation = translate(typed, position);
    if (!translation)
        return u"error: "_s + translation.error().why;
    addDialectFunctions(connection, *translation);
    const auto statement = connection.prepare(translation->sql);
    if (!statement)
        return u"error: %1. %2"_s.arg(statement.error().why, dialectHint(statement.error().why, typed));
    const auto row = [&](auto cell) {
        QStringList cells;
        for (int i = 0; i < sqlite3_column_count(statement->get()); ++i)
            cells.append(QString::fromUtf8(reinterpret_cast<const char*>(cell(statement->get(), i))));
        return cells.join(u'|');
    };
    QStringList rows = withNames ? QStringList{row(sqlite3_column_name)} : QStringList();
    auto hasRow = connection.step(*statement);
    for (; hasRow == true; hasRow = connection.step(*statement))
        rows.append(row(sqlite3_column_text));
    return hasRow ? rows.join(u';') : u"error: "_s + hasRow.error().why;
}

} // namespace

class DialectTest : public QObject {
    Q_OBJECT

    static void addCases(std::initializer_list<std::pair<const char*, const char*>> cases) {
        QTest::addColumn<QString>("sql");
        QTest::addColumn<QString>("expected");
        for (const auto& [sql, expected] : cases)
            QTest::newRow(sql) << QString::fromUtf8(sql) << QString::fromUtf8(expected);
    }

private slots:
    void init() { QVERIFY(models::zone::set(u"UTC"_s)); }
    void cleanup() { models::zone::set({}); }

    void answers_data() {
        addCases({
            {"SELECT now() > as_time('2026-01-01'), today() = current_date, current_date - 1 < current_date", "1|1|1"},
            {"SELECT date_trunc('week', created), date_trunc('quarter', timestamp) FROM orders WHERE id = 2",
             "2026-01-26T00:00:00.000Z|2026-01-01T00:00:00.000Z"},
            {"SELECT time_bucket(INTERVAL '10 min', created) FROM orders WHERE id = 2", "2026-02-01T10:10:00.000Z"},
            {"SELECT date_trunc('day', '1969-12-31 23:00')", "1969-12-31T00:00:00.000"},
            {"SELECT extract(hour FROM shipped), date_part('dow', timestamp), year(created) FROM orders LIMIT 1",
             "1|6|2026"},
            {"SELECT extract(epoch FROM 0 + timestamp - id * 0), epoch(created) FROM orders LIMIT 1",
             "1769902200.0|1769902200.0"},
            {"SELECT extract(day FROM max(timestamp) - min(timestamp)) FROM orders", "150"},
            {"SELECT date_diff('day', created, shipped), date_diff('minute', created, shipped) FROM orders LIMIT 1",
             "2|1530"},
            {"SELECT created + INTERVAL 1 MONTH, timestamp - 2 * INTERVAL '1' HOUR FROM orders LIMIT 1",
             "2026-02-28T23:30:00.000Z|2026-01-31T21:30:00.000Z"},
            {"SELECT INTERVAL '1 day 1.5 h' + '1 s'::interval, INTERVAL (1 + 1) MINUTE", "91801000|120000"},
            {"SELECT created + '1 hour' FROM orders LIMIT 1", "2026-02-01T00:30:00.000Z"},
            {"SELECT DATE '2026-03-01' - 1, TIMESTAMP WITH TIME ZONE '2026-03-01 01:00+02'",
             "2026-02-28|2026-02-28T23:00:00.000Z"},
            {"SELECT created AT TIME ZONE 'Europe/Berlin' FROM orders WHERE id <> 2",
             "2026-02-01T00:30:00.000;2026-07-01T10:00:00.000Z"},
            {"SELECT CAST(shipped AS DATE), to_char(created, 'Dy YYYY-MM-DD HH24:00'), "
             "strftime(created, '%B') FROM orders LIMIT 1",
             "2026-02-02|Sat 2026-01-31 23:00|January"},
            {"SELECT to_timestamp(86400), epoch_ms('1970-01-02')", "1970-01-02T00:00:00.000Z|86400000"},
            {"SELECT 2.5::int, '7'::bigint + 1, 1::double precision / 2, 't'::bool, CAST('a' AS uuid)", "3|8|0.5|1|a"},
            {"SELECT '{\"n\": \"7\"}'->>'n'::int + 1", "8"},

            {"SELECT median(total), percentile_cont(0.25) WITHIN GROUP (ORDER BY total DESC), "
             "percentile_disc(0.5) WITHIN GROUP (ORDER BY total) FILTER (WHERE id < 3) FROM orders",
             "20.0|30.0|10"},
            {"SELECT median(total) OVER w, var_pop(total) OVER w FROM orders WINDOW w AS (ORDER BY id ROWS 1 "
             "PRECEDING)",
             "10.0|0.0;15.0|25.0;30.0|100.0"},
            {"SELECT stddev(id), median(NULL), bool_or(id > 2), bool_and(id > 2), count_if(id > 1), "
             "string_agg(key, '-') FROM orders",
             "1.0||1|0|2|a-a-b"},
            {"SELECT greatest(1, NULL, 3), least(NULL, 2), concat('a', NULL, 1), split_part('a.b.c', '.', -1)",
             "3|2|a1|c"},
            {"SELECT string_agg(DISTINCT key, ', ' ORDER BY key DESC), string_agg(DISTINCT id * 5, '+'), len('ab') "
             "FROM orders",
             "b, a|5+10+15|2"},
            {"SELECT lines->>'$[0]'.sku, lines->>'$[1]'->>'sku' FROM orders LIMIT 1", "s1|s\"2"},
            {"SELECT left('abc', -1), right('abc', 5), position('c' IN 'abc'), substring('abc' FROM 2 FOR 1)",
             "ab|abc|3|b"},
            {"SELECT id FROM orders WHERE status ILIKE 'üb%' OR NOT status NOT ILIKE 'PAID'", "2;3"},
            {"SELECT status ~ '^p', status ~* 'NEW', status !~ 'a', status REGEXP 'w$' FROM orders LIMIT 1", "0|1|1|1"},
            {"SELECT regexp_replace('aXa', 'A', '<\\0>', 'gi'), regexp_extract('a@b', '@(.)', 1)", "<a>X<a>|b"},

            {"SELECT id, tag FROM orders, unnest(tags) AS tag", "1|x;1|y,]"},
            {"SELECT id, t.tag FROM orders LEFT JOIN LATERAL unnest(tags) t(tag) ON true WHERE id > 1", "2|;3|"},
            {"SELECT unnest(lines).sku AS sku, count(*) FROM orders GROUP BY ALL ORDER BY ALL", "s\"2|1;s1|2"},
            {"SELECT e.value->>'sku' FROM orders, jsonb_array_elements(lines) e WHERE id = 2", "s1"},
            {"SELECT unnest('[18446744073709551615, null, [1]]')", "18446744073709551615;;[1]"},
            {"SELECT lines[0].sku, tags[-1] FROM orders WHERE 'x' = ANY(tags) AND list_contains(tags, 'x')", "s1|y,]"},

            {"SELECT DISTINCT ON (key) key, o.id, total * 2 AS twice FROM orders o ORDER BY 1 DESC, twice DESC LIMIT 5",
             "b|3|80;a|2|40"},
            {"SELECT id, row_number() OVER (PARTITION BY key ORDER BY id DESC) AS n FROM orders QUALIFY n = 1 "
             "ORDER BY total DESC",
             "3|1;2|1"},
            {"SELECT key AS k, sum(total) AS total FROM orders GROUP BY k QUALIFY rank() OVER (ORDER BY sum(total)) = "
             "1",
             "a|30"},
            {"SELECT 9 UNION ALL SELECT DISTINCT ON (key) length(key) FROM orders ORDER BY 1", "1;1;9"},
            {"show tables;", "orders;payments"},
            {"SELECT\u00a0count(*)\u202fFROM (SELECT '\u00a0' x) WHERE x <> ' '", "1"},
        });
    }
    void answers() {
        QFETCH(QString, sql);
        QFETCH(QString, expected);
        QCOMPARE(dialectAnswer(sql), expected);
    }

    void refusalsSayWhatToWrite_data() {
        addCases({
            {"SELECT tags[1] FROM orders", "->>'$[0]'"},
            {"SELECT tags[len(tags)] FROM orders", "tags[-1]"},
            {"SELECT lines[*].sku FROM orders", "unnest(lines)"},
            {"SELECT DISTINCT ON (key) * FROM orders", "name the columns"},
            {"SELECT arg_max(status, timestamp) FROM orders", "DISTINCT ON (key)"},
            {"SELECT TOP 5 id FROM orders", "LIMIT 5"},
            {"SELECT * FROM generate_series(1, 3)", "WITH RECURSIVE"},
            {"SELECT 1::money", "after ::"},
            {"SELECT created::time FROM orders", "to_char"},
            {"SELECT count(*) OVER (ORDER BY created RANGE INTERVAL 1 MONTH PRECEDING) FROM orders", "fixed length"},
            {"SELECT INTERVAL '1 month'", "'30 days'"},
            {"SELECT now() - INTERVAL '1 fortnight'", "'1 day 6 hours'"},
            {"SELECT now() + INTERVAL '9000 years'", "9999"},
            {"SELECT now() AT TIME ZONE 'Atlantis'", "Europe/Berlin"},
            {"SELECT date_trunc('hour', status) FROM orders", "'new' is not a time"},
            {"SELECT extract(day FROM 1769902200)", "to_timestamp"},
            {"SELECT extract(day FROM shipped::date - created::date) FROM orders", "number of days"},
            {"SELECT median(status) FROM orders", "'new' is not a number"},
            {"SELECT quantile_cont(total, 95) FROM orders", "0.95"},
            {"SELECT 'a' ~ '('", "not a regular expression"},
            {"SELECT unnest(status) FROM orders", "not a list"},
        });
    }
    void refusalsSayWhatToWrite() {
        QFETCH(QString, sql);
        QFETCH(QString, expected);
        const QString answer = dialectAnswer(sql);
        QVERIFY2(answer.startsWith(u"error: ") && answer.contains(expected), qPrintable(answer));
    }

    void columnsAreNamedAsTyped() {
        QCOMPARE(dialectAnswer(u"SELECT id  +1, CAST( created AS DATE ), id::text AS n FROM orders LIMIT 0"_s, true),
                 u"id  +1|CAST( created AS DATE )|n"_s);
        QCOMPARE(dialectAnswer(u"SELECT DISTINCT ON (key) o.id, id, id+1 FROM orders o LIMIT 0"_s, true),
                 u"id|id|id+1"_s);
    }

    void sqlitesOwnQueriesStayAsTheyAre() {
        for (const auto& sql : {
                 u" SELECT 'a::b ILIKE ''c''', \"now()\", [x y], x'00', 1.e+5, ~1 /* :: */ FROM t -- interval '1 h'"_s,
                 u"SELECT interval, qualify, end, timestamp 'name', a ilike, b [1] FROM t qualify WHERE window > 1"_s,
                 u"WITH RECURSIVE day(d) AS (VALUES (1) UNION ALL SELECT d - 1 FROM day) SELECT t.*, :p FROM day t;"_s,
                 u"SELECT CAST(a AS INTEGER), substring(a, 1), strftime('%H', a), a IS NOT DISTINCT FROM b FROM t"_s,
                 u"SELECT CASE WHEN end THEN 1 END, sum(a) FILTER (WHERE b) OVER w FROM t WINDOW w AS (ORDER BY a)"_s,
                 u"SELECT a FROM t LEFT JOIN (SELECT 1) USING (a) WHERE a NOT IN (1, 2) ORDER BY a COLLATE NOCASE"_s,
                 u"SELECT (1)) + 'never closed"_s,
             }) {
            qsizetype position = -1;
            QCOMPARE(models::sql::translate(sql, position).value().sql, sql);
        }
    }

    void anErrorPointsAtWhatWasTyped() {
        const QString sql = u"SELECT a::date, missing::int FROM t"_s;
        qsizetype position = -1;
        const auto translation = models::sql::translate(sql, position).value();
        QCOMPARE(translation.originalPosition(translation.sql.indexOf(u"missing")), sql.indexOf(u"missing"));
        QVERIFY(!models::sql::translate(u"SELECT 1::money"_s, position));
        QCOMPARE(position, 10);
    }

    void describeListsNestedFields() {
        using models::sql::ColumnType;
        qsizetype position = -1;
        QCOMPARE(models::sql::translate(u"DESCRIBE orders.DLT-2;"_s, position).value().described, u"orders.DLT-2"_s);
        const models::sql::Field line{{}, ColumnType::Object, {}, {{u"it's"_s, ColumnType::Decimal}}};
        QCOMPARE(dialectAnswer(models::sql::describingQuery({{u"lines"_s, ColumnType::List, {}, {line}}})),
                 u"lines|list;lines[*]|object;lines[*].it's|decimal"_s);
    }

    void nestingIsLimited() {
        for (const auto& opening : {u"("_s, u"greatest(1, 2, "_s})
            QVERIFY(dialectAnswer(u"SELECT "_s + opening.repeated(opening.size() > 1 ? 40 : 100'000) + u'1' +
                                  u")"_s.repeated(40))
                        .contains(u"nested too deeply"));
    }

    /// Whatever the tokens, translating ends, and a refusal points into the query.
    void anyTokensAreSurvived() {
        const QStringList words = u"select distinct on ( ( ) ) , from qualify group order by all a . * :: date "
                                  u"interval '1' 1 + - at time zone "
                                  "case end cast extract as unnest lateral [1] not ilike ~ = any within median over "
                                  "union ; substring position "
                                  "in percentile_cont timestamp with describe collate"_s.split(u' ');
        QRandomGenerator random(81);
        for (int round = 0; round < 1000; ++round) {
            QString sql = u"select"_s;
            for (int count = random.bounded(12); count > 0; --count)
                sql += u' ' + words[random.bounded(words.size())];
            qsizetype position = -1;
            const auto translation = models::sql::translate(sql, position);
            QVERIFY2(translation ? translation->sql.startsWith(u"select") : position >= 0 && position <= sql.size(),
                     qPrintable(sql));
        }
    }
};

SAMSA_TEST(DialectTest)
#include "dialect_test.moc"
