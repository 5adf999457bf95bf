// What to write instead of the functions and clauses that the dialect does not translate.
#include "models/sql/dialect.h"
#include "models/sql/sql_tokens.h"
#include "models/sql/text.h"

#include <array>

namespace models::sql {
namespace {

struct Substitute {
    QStringView words; ///< Spaces separate them.
    QStringView example;
};

constexpr auto kFunctionSubstitutes = std::to_array<Substitute>({
    {u"arg_max argmax max_by last", u"SELECT DISTINCT ON (key) key, status FROM orders ORDER BY key, timestamp DESC"},
    {u"arg_min argmin min_by first", u"SELECT DISTINCT ON (key) key, status FROM orders ORDER BY key, timestamp"},
    {u"mode", u"SELECT status FROM orders GROUP BY 1 ORDER BY count(*) DESC LIMIT 1"},
    {u"histogram width_bucket", u"SELECT floor(total / 10) * 10, count(*) FROM orders GROUP BY 1"},
    {u"rollup cube", u"SELECT status, count(*) FROM orders GROUP BY 1 UNION ALL SELECT NULL, count(*) FROM orders"},
    {u"percentile percentile_cont percentile_disc percentile_approx approx_percentile", u"quantile_cont(total, 0.95)"},
    {u"generate_series range",
     u"WITH RECURSIVE series(n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM series WHERE n < 23) SELECT n FROM series"},
    {u"unnest flatten", u"SELECT line.sku FROM orders, unnest(lines) AS line"},
    {u"size array_size", u"length(name), json_array_length(tags)"},
    {u"contains list_has array_has any", u"instr(name, 'part') > 0, list_contains(tags, 'gift')"},
    {u"string_split str_split string_to_array split", u"split_part(email, '@', 2)"},
    {u"concat_ws array_to_string", u"city || ', ' || country"},
    {u"string_agg listagg", u"string_agg(status, ', ')"},
    {u"lpad rpad", u"printf('%05d', id), printf('%-10s', name)"},
    {u"regexp_match regexp_substr", u"regexp_extract(email, '@(.*)', 1)"},
    {u"regexp_full_match regexp_matches regexp_like", u"name ~ '^(?i)pattern$'"},
    {u"dateadd date_add date_sub timestampadd", u"created + INTERVAL '2 hours'"},
    {u"datediff timestampdiff age", u"date_diff('minute', created, shipped)"},
    {u"to_date strptime try_strptime make_date make_timestamp from_unixtime",
     u"'2026-11-26 14:00'::timestamp, to_timestamp(seconds)"},
    {u"date_format format_date", u"to_char(created, 'YYYY-MM-DD HH24:MI')"},
    {u"json_value json_extract_path json_extract_path_text jsonb_extract_path jsonb_extract_path_text get_json_object",
     u"value->>'$.customer.id'"},
    {u"json_build_object jsonb_build_object struct_pack", u"json_object('id', id, 'total', total)"},
    {u"json_keys json_object_keys jsonb_object_keys jsonb_each",
     u"SELECT member.key FROM orders, json_each(orders.value) AS member"},
    {u"json_typeof jsonb_typeof pg_typeof", u"typeof(total), json_type(value, '$.total')"},
});

/// A syntax error seldom points at the word that has caused it, so these are looked for in the whole query.
constexpr auto kSyntaxSubstitutes = std::to_array<Substitute>({
    {u"try_cast", u"try_number(total)"},
    {u"similar rlike", u"name ~ '^pattern$'"},
    {u"exclude", u"SELECT id, status FROM orders"},
    {u"pivot", u"SELECT country, count(*) FILTER (WHERE status = 'paid') FROM orders GROUP BY 1"},
    {u"grouping", u"SELECT status, count(*) FROM orders GROUP BY 1 UNION ALL SELECT NULL, count(*) FROM orders"},
    {u"ordinality", u"SELECT line.key + 1, line.value FROM orders, json_each(lines) AS line"},
    {u"lateral asof", u"SELECT o.id, (SELECT max(p.timestamp) FROM payments p WHERE p.id = o.id) FROM orders o"},
    {u"semi anti", u"WHERE NOT EXISTS (SELECT 1 FROM payments p WHERE p.id = o.id)"},
    {u"tablesample sample", u"ORDER BY random() LIMIT 100"},
    {u"summarize", u"DESCRIBE orders"},
    {u"within", u"quantile_cont(total, 0.95), string_agg(status, ', ')"},
    {u"leading trailing both", u"ltrim(name, '0'), rtrim(name, '0'), trim(name, '0')"},
    {u"array any", u"status IN ('paid', 'failed')"},
    {u"@>", u"list_contains(tags, 'gift'), value->>'status' = 'paid'"},
    {u"#> #>>", u"value->>'$.customer.id'"},
    {u"^", u"power(total, 2)"},
    {u"//", u"floor(total / 10)"},
    {u"fetch top", u"ORDER BY total DESC LIMIT 5"},
    {u"substring", u"substring(name, 1, 3), regexp_extract(email, '@(.*)', 1)"},
    {u"show", u"SHOW TABLES, DESCRIBE orders"},
});

QString insteadOf(const QString& word, QStringView example) {
    return Text::tr("Instead of %1, write something like this: %2").arg(word, example);
}

} // namespace

QString dialectHint(const QString& error, const QString& sql) {
    if (const QLatin1String lacks("no such function: "); error.startsWith(lacks))
        for (const auto& each : kFunctionSubstitutes)
            if (const QString name = error.sliced(lacks.size()); isOneOf(name, each.words))
                return insteadOf(name, each.example);
    if (!error.endsWith(u"syntax error") && !error.startsWith(u"unrecognized token"))
        return {};
    const auto tokens = tokensOf(sql);
    const auto mentions = [&tokens](QStringView words) {
        return std::ranges::find_if(tokens, [words](const Token& token) { return isOneOf(token.text, words); });
    };
    const QStringView aggregates = u"string_agg array_agg json_agg list group_concat json_group_array first last";
    if (error.startsWith(u"near \"ORDER\"", Qt::CaseInsensitive) && mentions(aggregates) != tokens.end())
        return Text::tr(
            "An aggregate takes no ORDER BY. Sort its rows first, as in SELECT key, string_agg(status, ', ') "
            "FROM (SELECT * FROM orders ORDER BY timestamp) GROUP BY key");
    for (const auto& each : kSyntaxSubstitutes)
        if (const auto found = mentions(each.words); found != tokens.end())
            return insteadOf(found->text, each.example);
    return {};
}

} // namespace models::sql
