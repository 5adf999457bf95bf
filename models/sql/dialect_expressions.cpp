// The dialect's operators, literals, casts and calls.
#include "models/serdes/json_path.h"
#include "models/sql/dialect_functions.h"
#include "models/sql/dialect_parser.h"
#include "models/sql/text.h"

#include <QScopeGuard>
#include <array>

namespace models::sql {
namespace {

using namespace Qt::StringLiterals;

/// These operators bind less tightly than all that the dialect translates, so their order does not matter here.
constexpr QStringView kLooseOperators = u"= == != <> < <= > >= and or not is in like glob regexp match between escape";
constexpr std::array<QStringView, 4> kOperatorsByLevel{u"& | << >>", u"+ -", u"* / %", u"|| -> ->>"};

/// Whether it is a text such as '2 hours', which PostgreSQL adds to a time without the word INTERVAL.
bool spellsInterval(const Token& token) {
    const auto words = token.kind == Token::Kind::Text ? tokensOf(token.content()) : QList<Token>();
    return words.size() == 2 && words[0].kind == Token::Kind::Number && words[1].kind == Token::Kind::Word;
}

/// `samsa cluster run --expect` has no reader of names, so it writes samsa_field('customer.id') for a field's value,
/// and samsa_may_have('customer.id') to skip tombstones. It also takes ["first name"] and header.id.
QString sqlForField(QString text, bool wantsValue) {
    using Part = serdes::FieldName::Part;
    if (text.startsWith(u'['))
        text.prepend(u"value"_s);
    else if (const QLatin1String singular("header"); text.startsWith(singular + u'.'))
        text.insert(singular.size(), u's');
    auto name = serdes::parseLooseFieldName(text);
    if (!name)
        return {};
    if (!wantsValue)
        return name->part == Part::Value ? u"(value IS NOT NULL)"_s : u"1"_s;
    QString path = u"$"_s;
    for (const auto& step : name->steps)
        path += step.kind == serdes::PathStep::Kind::Field ? serdes::memberStep(QString::fromStdString(step.name))
                                                           : u"[%1]"_s.arg(QString::fromStdString(step.name));
    const QString part = serdes::toText(serdes::FieldName{name->part});
    return name->steps.empty() ? part : u"(%1->>%2)"_s.arg(part, quotedText(path));
}

/// The functions that are another spelling of an expression, by their name and the number of their arguments.
const QMap<QString, QString>& equivalents() {
    static const QMap<QString, QString> patterns{
        {u"today/0"_s, u"current_date"_s},
        {u"current_date/0"_s, u"current_date"_s},
        {u"dayname/1"_s, u"to_char(?1, 'Day')"_s},
        {u"monthname/1"_s, u"to_char(?1, 'Month')"_s},
        {u"datediff/3"_s, u"date_diff(?1, ?2, ?3)"_s},
        {u"datetrunc/2"_s, u"date_trunc(?1, ?2)"_s},
        {u"timezone/2"_s, u"at_time_zone(?2, ?1)"_s},
        {u"age/2"_s, u"((?1) - (?2))"_s},

        {u"string_agg/2"_s, u"group_concat(?1, ?2)"_s},
        {u"array_agg/1"_s, u"json_group_array(?1)"_s},
        {u"json_agg/1"_s, u"json_group_array(?1)"_s},
        {u"list/1"_s, u"json_group_array(?1)"_s},
        {u"bool_or/1"_s, u"max(?1)"_s},
        {u"bool_and/1"_s, u"min(?1)"_s},
        {u"every/1"_s, u"min(?1)"_s},
        {u"any_value/1"_s, u"min(?1)"_s},
        {u"count_if/1"_s, u"count(CASE WHEN ?1 THEN 1 END)"_s},
        {u"approx_count_distinct/1"_s, u"count(DISTINCT ?1)"_s},
        {u"median/1"_s, u"quantile_cont(?1, 0.5)"_s},
        {u"quantile/2"_s, u"quantile_disc(?1, ?2)"_s},
        {u"approx_quantile/2"_s, u"quantile_disc(?1, ?2)"_s},

        {u"if/3"_s, u"iif(?1, ?2, ?3)"_s},
        {u"nvl/2"_s, u"ifnull(?1, ?2)"_s},
        {u"len/1"_s, u"length(?1)"_s},
        {u"char_length/1"_s, u"length(?1)"_s},
        {u"strpos/2"_s, u"instr(?1, ?2)"_s},
        {u"starts_with/2"_s, u"(instr(?1, ?2) = 1)"_s},
        {u"ends_with/2"_s, u"(substr(?1, -length(?2), length(?2)) = (?2))"_s},
        {u"left/2"_s, u"substr(?1, 1, iif((?2) < 0, max(length(?1) + (?2), 0), ?2))"_s},
        {u"right/2"_s, u"substr(?1, 1 + iif((?2) < 0, -(?2), max(length(?1) - (?2), 0)))"_s},
        {u"regexp_matches/2"_s, u"((?1) REGEXP (?2))"_s},
        {u"regexp_like/2"_s, u"((?1) REGEXP (?2))"_s},

        {u"json_extract_string/2"_s, u"((?1) ->> (?2))"_s},
        {u"array_length/1"_s, u"json_array_length(?1)"_s},
        {u"array_length/2"_s, u"iif((?2) = 1, json_array_length(?1), NULL)"_s},
        {u"cardinality/1"_s, u"json_array_length(?1)"_s},
        {u"jsonb_array_length/1"_s, u"json_array_length(?1)"_s},
        {u"list_contains/2"_s, uR"(((?2) IN (SELECT unnest FROM "unnest unnest"(?1))))"_s},
        {u"array_contains/2"_s, uR"(((?2) IN (SELECT unnest FROM "unnest unnest"(?1))))"_s},
    };
    return patterns;
}

} // namespace

DialectParser::Term DialectParser::sequence(QStringView stops) {
    Term all;
    while (!atStop(stops)) {
        if (m_scope.clause == Scope::Clause::From && at(u"lateral") && at(u"(", 2))
            take(); // In SQLite, a table function always sees the tables before it.
        Term next = at(u"select") ? Term{select()} : atOperand() ? expression() : Term{{take()}};
        if (all.parts.isEmpty())
            all = std::move(next);
        else
            all = {std::move(all.parts += next.parts)};
    }
    return all;
}

DialectParser::Term DialectParser::expression() {
    Term term = comparand();
    while (at(kLooseOperators) || at(u"isnull notnull")) {
        term = {std::move(term.parts)};
        if (at(u"isnull notnull")) {
            term.parts += take();
        } else if (const Part equals = peek(); !at(u"select array", 3) && skip(u"= any (")) {
            term.parts += fill(equals, uR"(IN (SELECT unnest FROM "unnest unnest"(?1)))"_s, {sequence().parts});
            skip(u")");
        } else {
            term.parts += take();
            while (at(u"not") || (at(u"not", -1) && at(u"in like glob regexp match between")) ||
                   (at(u"is not", -1) && at(u"distinct")) || (at(u"distinct", -1) && at(u"from")))
                term.parts += take();
            term.parts += comparand().parts;
        }
    }
    return term;
}

DialectParser::Term DialectParser::comparand() {
    Term left = arithmetic();
    const bool hasNot = at(u"not") && at(u"ilike", 1);
    if (left.parts.isEmpty() || !(hasNot || (at(u"ilike ~ ~* !~ !~*") && atOperand(1))))
        return left;
    m_at += hasNot ? 1 : 0;
    const Part sign = take();
    const QString negation = hasNot || sign.text.startsWith(u'!') ? u"NOT"_s : QString();
    const QString pattern = sign.is(u"ilike")          ? u"lower(?1) %1 LIKE lower(?2)"_s
                            : sign.text.endsWith(u'*') ? u"?1 %1 REGEXP ('(?i)' || (?2))"_s
                                                       : u"?1 %1 REGEXP ?2"_s;
    return {fill(sign, pattern.arg(negation), {left.parts, arithmetic().parts})};
}

DialectParser::Term DialectParser::arithmetic(std::size_t level) {
    if (level == kOperatorsByLevel.size()) {
        Parts signs;
        while (at(u"+ - ~"))
            signs += take();
        const Term operand = postfixed();
        return signs.isEmpty() ? operand
                               : Term{signs + operand.parts, operand.isDuration() ? operand.shape : Shape::Other};
    }
    Term left = arithmetic(level + 1);
    while (!left.parts.isEmpty() && at(kOperatorsByLevel.at(level))) {
        const bool isSum = at(u"+ -"), isProduct = at(u"* /");
        const Part sign = take();
        Term right = arithmetic(level + 1);
        if (isSum && right.parts.size() == 1 && spellsInterval(right.parts[0]))
            right = intervalOf(sign, right.parts);
        const bool hasInterval = left.shape == Shape::Interval || right.shape == Shape::Interval;
        if (isSum && (hasInterval || left.shape == Shape::Day) && !right.parts.isEmpty()) {
            left = sum(left, sign, right);
            continue;
        }
        Shape shape = Shape::Other;
        if (isProduct && hasInterval && !(left.isDuration() && right.isDuration()))
            shape = Shape::Interval;
        else if (sign.is(u"-") && right.parts.value(0).kind != Token::Kind::Number)
            shape = Shape::Difference;
        left.parts += sign;
        left = {std::move(left.parts += right.parts), shape};
    }
    return left;
}

/// One side is an interval, or the left one is a day.
DialectParser::Term DialectParser::sum(const Term& left, const Part& sign, const Term& right) {
    const QString shifted = u"time_add(?1, ?2, %1 1)"_s.arg(sign.text);
    if (right.shape == Shape::Interval && !left.isDuration())
        return {fill(sign, shifted, {left.parts, right.length()})};
    if (left.shape == Shape::Interval && !right.isDuration() && sign.is(u"+"))
        return {fill(sign, shifted, {right.parts, left.length()})};
    if (left.shape == Shape::Day && right.parts.size() == 1 && right.parts[0].kind == Token::Kind::Number)
        return {fill(sign, u"as_date(time_add(?1, ?2 || ' days', %1 1))"_s.arg(sign.text), {left.parts, right.parts}),
                Shape::Day};
    return {fill(sign, u"?1 ?2 ?3"_s, {left.parts, {sign}, right.parts}),
            left.shape == Shape::Day ? Shape::Days : Shape::Interval};
}

DialectParser::Term DialectParser::postfixed() {
    Term term = primary();
    while (!term.parts.isEmpty()) {
        const Part first = peek();
        const auto next = peek(1).kind;
        // The arrow is taken here, so that value->>'n'::int casts the field and not its name.
        if ((at(u"-> ->>") && (next == Token::Kind::Text || next == Token::Kind::Number)) || at(u"collate")) {
            term.parts += take();
            term = {std::move(term.parts += take())};
        } else if (skip(u"::")) {
            term = cast(term);
        } else if (skip(u"at time zone")) {
            term = {fill(first, u"at_time_zone(?1, ?2)"_s, {term.parts, primary().parts})};
        } else if (!takeMember(term)) {
            break;
        }
    }
    return term;
}

/// Takes [0], ["name"], or a .name that does not follow a name. SQLite would take the brackets for an alias.
bool DialectParser::takeMember(Term& term) {
    const Part first = peek();
    const QString inside = first.content();
    bool isIndex = false;
    const int index = inside.toInt(&isIndex);
    QString path;
    if (at(u".") && peek(1).isName() && term.parts[0].kind != Token::Kind::Text) {
        take();
        path = u"$"_s + serdes::memberStep(peek().content());
    } else if (first.kind != Token::Kind::QuotedName || first.text[0] != u'[' || first.position != peek(-1).end()) {
        return false;
    } else if (const auto name = tokensOf(inside); name.size() == 1 && name[0].content() != inside) {
        path = u"$"_s + serdes::memberStep(name[0].content());
    } else if (inside == u"*") {
        refuse(first,
               Text::tr("a list becomes rows with unnest, as in SELECT line.sku FROM orders, unnest(lines) AS line"));
    } else if (!isIndex) {
        if (term.shape == Shape::Name)
            refuse(first, Text::tr("brackets take one number. Write tags[0] for the first element, tags[-1] for the "
                                   "last, or tags->>(n) for one that is calculated"));
        return false;
    } else if (index > 0 && std::ranges::none_of(term.parts, [](const Part& part) { return part.is(u"value"); })) {
        refuse(first, Text::tr("Samsa counts the elements of a list from 0. For element number %1, write ->>'$[%2]' "
                               "instead of [%1]")
                          .arg(index)
                          .arg(index - 1));
    } else {
        path = (index < 0 ? u"$[#%1]"_s : u"$[%1]"_s).arg(index);
    }
    take();
    term = {fill(first, u"(?1 ->> %1)"_s.arg(quotedText(path)), {term.parts})};
    return true;
}

DialectParser::Term DialectParser::primary() {
    constexpr int kDepthMax = 100; // SQLite's parser has about the same limit.
    const Part first = peek();
    const auto leave = qScopeGuard([this] { --m_depth; });
    if (++m_depth > kDepthMax)
        refuse(first, Text::tr("the query is nested too deeply"));
    if (!atOperand())
        return {};
    if (at(u"( case")) {
        take();
        const QStringView closing = first.is(u"(") ? QStringView(u")") : QStringView(u"end");
        Term inner = sequence(closing);
        inner.parts.prepend(first);
        if (at(closing))
            inner.parts += take();
        return inner.shape == Shape::Name ? Term{inner.parts} : inner;
    }
    if (const auto length = interval()) {
        if (!at(u"preceding following"))
            return *length;
        // SQLite wants a constant in a frame. The cast tells the typer that it counts milliseconds.
        QString spelled;
        for (const auto& part : length->spelled)
            spelled += part.kind == Token::Kind::Symbol && isOneOf(part.text, u"( ) ||") ? QString() : part.content();
        const auto ms = fixedIntervalMs(spelled);
        if (!ms || *ms < 0)
            refuse(first, Text::tr("a window needs an interval of a fixed length, such as INTERVAL '30 days'"));
        return {fill(first, u"CAST(%1 AS INTERVAL)"_s.arg(ms.value_or(0)))};
    }
    const qsizetype typeWords = at(u"with without", 1) && at(u"zone", 3) ? 4 : 1;
    if (const Part literal = peek(typeWords);
        at(u"date timestamp timestamptz datetime") && literal.kind == Token::Kind::Text && literal.text[1].isDigit()) {
        Term typed = cast({{literal}});
        take();
        return typed;
    }
    if (first.isName() && at(u"(", 1))
        return call();
    Term term{{take()}, first.is(u"current_date") ? Shape::Day : first.isName() ? Shape::Name : Shape::Other};
    while (first.isName() && at(u".") && (peek(1).isName() || at(u"*", 1))) {
        term.parts += take();
        term.parts += take();
    }
    return term;
}

/// INTERVAL '2 hours', INTERVAL '2' HOUR, INTERVAL 2 HOURS or INTERVAL (n) HOUR
std::optional<DialectParser::Term> DialectParser::interval() {
    const Part first = peek();
    const auto kind = peek(1).kind;
    if (!at(u"interval") || !(kind == Token::Kind::Text || kind == Token::Kind::Number || at(u"(", 1)))
        return std::nullopt;
    take();
    const Parts amount = primary().parts;
    if (at(u"millisecond milliseconds second seconds minute minutes hour hours day days week weeks month months "
           u"quarter quarters year years"))
        return intervalOf(first, fill(first, u"(?1 || ' %1')"_s.arg(take().text), {amount}));
    return kind == Token::Kind::Text ? intervalOf(first, amount) : Term{Parts{first} + amount};
}

DialectParser::Term DialectParser::intervalOf(const Token& where, const Parts& text) {
    return {fill(where, u"interval_ms(?1)"_s, {text}), Shape::Interval, text};
}

/// Takes the name of a type. SQLite would make a number of the value for every name that it does not know.
DialectParser::Term DialectParser::cast(const Term& value) {
    Parts type{take()};
    const Part first = type[0];
    const QString name = first.text.toLower();
    if (at(u"precision varying"))
        type += take();
    if (at(u"("))
        type += primary().parts;
    const bool hasZone = skip(u"with time zone") || name == u"timestamptz";
    skip(u"without time zone");
    const auto through = [&](const QString& pattern, Shape shape = Shape::Other) {
        return Term{fill(first, pattern, {value.parts, type}), shape};
    };
    if (name == u"date")
        return through(u"as_date(?1)"_s, Shape::Day);
    if (isOneOf(name, u"timestamp timestamptz datetime"))
        return through(hasZone ? u"as_time(?1)"_s : u"as_local_time(?1)"_s);
    if (name == u"time")
        refuse(first, Text::tr("there is no type for the time of day. Write to_char(created, 'HH24:MI')"));
    if (name == u"interval")
        return intervalOf(first, value.parts);
    if (isOneOf(name, u"bool boolean"))
        return through(u"as_boolean(?1)"_s);
    if (isOneOf(name, u"json jsonb"))
        return through(u"(?1)"_s);
    if (isOneOf(name, u"string uuid"))
        return through(u"CAST(?1 AS TEXT)"_s);
    if (isOneOf(name, u"ubigint hugeint uhugeint"))
        return through(u"CAST(as_rounded(?1) AS NUMERIC)"_s);
    if (isOneOf(name, u"int integer bigint smallint tinyint uinteger int2 int4 int8 long"))
        return through(u"CAST(as_rounded(?1) AS INTEGER)"_s);
    if (!isOneOf(name, u"text varchar char character real float float4 float8 double numeric decimal blob"))
        refuse(first, Text::tr("after ::, write text, integer, decimal, double, boolean, date, timestamp or interval"));
    return through(u"CAST(?1 AS ?2)"_s);
}

/// The calls that have keywords between their arguments.
std::optional<DialectParser::Term> DialectParser::callWithKeywords() {
    const Part name = peek(), opening = peek(1);
    if (!at(u"cast extract position substring"))
        return std::nullopt;
    m_at += 2;
    const Term value = name.is(u"position") ? arithmetic() : sequence(u"as from");
    const qsizetype keyword = m_at;
    Term made;
    if (name.is(u"cast") && skip(u"as")) {
        if (at(u"date timestamp timestamptz datetime time interval bool boolean json jsonb string uuid"))
            made = cast(value);
    } else if (name.is(u"extract") && value.parts.size() == 1 && skip(u"from")) {
        const Parts part = fill(value.parts[0], quotedText(value.parts[0].content()));
        made = *equivalentOf({{Token::Kind::Word, u"date_part"_s, name.position}}, {{part}, sequence()});
    } else if (name.is(u"position") && skip(u"in")) {
        made = {fill(name, u"instr(?2, ?1)"_s, {value.parts, sequence().parts})};
    } else if (name.is(u"substring") && peek(1).kind != Token::Kind::Text && skip(u"from")) {
        const Parts from = sequence(u"for").parts;
        const QString pattern = skip(u"for") ? u"substr(?1, ?2, ?3)"_s : u"substr(?1, ?2)"_s;
        made = {fill(name, pattern, {value.parts, from, sequence().parts})};
    }
    if (!made.parts.isEmpty()) {
        if (!skip(u")"))
            refuse(peek(), Text::tr("a closing bracket is missing"));
        return made;
    }
    m_at = m_refusal ? m_at : keyword;
    made = {Parts{name, opening} + value.parts + sequence().parts};
    if (at(u")"))
        made.parts += take();
    return made;
}

DialectParser::Term DialectParser::call() {
    if (auto made = callWithKeywords())
        return *made;
    const Part name = take();
    const QString function = name.text.toLower();
    Term term{{name, take()}};
    QList<Term> arguments;
    while (!atStop({})) {
        arguments.append(sequence(u","));
        term.parts += arguments.last().parts;
        if (at(u","))
            term.parts += take();
    }
    if (!at(u")"))
        return term;
    term.parts += take();
    if (at(u"as") && at(u"( not materialized", 1)) // It is the name of a table, as in WITH day(d) AS (…).
        return term;

    if (arguments.size() == 1 && isOneOf(function, u"unnest explode json_array_elements jsonb_array_elements "
                                                   u"json_array_elements_text jsonb_array_elements_text")) {
        const Parts made = unnest(name, arguments[0].parts);
        return made.isEmpty() ? term : Term{made};
    }
    if (function == u"generate_series")
        refuse(name, dialectHint(u"no such function: "_s + function, {}));
    if (arguments.size() == 1 && isOneOf(function, u"percentile_cont percentile_disc") &&
        skip(u"within group ( order by")) {
        const Term value = sequence(u"asc desc");
        const bool isDescending = skip(u"desc");
        const bool isContinuous = function.endsWith(u"cont");
        if (!(skip(u")") || skip(u"asc )")) || (isDescending && !isContinuous))
            refuse(name, Text::tr("write it as %1(0.95) WITHIN GROUP (ORDER BY total)").arg(function));
        const QString pattern = isDescending ? u"quantile_%1(?1, 1 - (?2))"_s : u"quantile_%1(?1, ?2)"_s;
        term.parts = fill(name, pattern.arg(function.last(4)), {value.parts, arguments[0].parts});
        arguments = {value};
    } else if (const auto made = equivalentOf(name, arguments)) {
        term = *made;
    }

    const QString called = term.parts[0].text.toLower();
    const bool picks = isOneOf(called, u"sum avg quantile_cont quantile_disc") ||
                       (arguments.size() == 1 && isOneOf(called, u"min max"));
    if (picks && !arguments.isEmpty() && arguments[0].isDuration())
        term.shape = Shape::Difference;
    if (picks ||
        isOneOf(called, u"count total joined_set group_concat json_group_array json_group_object stddev stddev_samp "
                        u"stddev_pop variance var_samp var_pop"))
        ++m_scope.aggregates;
    while ((at(u"filter") && at(u"(", 1)) || (at(u"over") && (at(u"(", 1) || (peek(1).isName() && atOperand(1))))) {
        ++m_scope.aggregates;
        term.parts += take();
        term.parts += at(u"(") ? primary().parts : Parts{take()};
    }
    return term;
}

std::optional<DialectParser::Term> DialectParser::equivalentOf(const Part& name, QList<Term> arguments) {
    QString function = name.text.toLower();
    const auto literal = [&arguments](qsizetype i) {
        const Parts parts = arguments.value(i).parts;
        return parts.size() == 1 && parts[0].kind == Token::Kind::Text ? parts[0].content().toLower() : QString();
    };
    if (arguments.size() == 1 && isOneOf(function, u"year quarter month week day hour minute second dayofweek isodow "
                                                   u"dayofyear epoch")) {
        arguments.prepend({fill(name, quotedText(function))});
        function = u"date_part"_s;
    }
    QList<Parts> values;
    for (const auto& argument : std::as_const(arguments))
        values.append(argument.parts);
    const auto made = [&](const QString& pattern, Shape shape = Shape::Other) {
        return Term{fill(name, pattern, values), shape};
    };
    const qsizetype count = values.size();

    if (count == 1 && isOneOf(function, u"samsa_field samsa_may_have") && !literal(0).isEmpty()) {
        const QString field = values[0][0].content(), sql = sqlForField(field, function == u"samsa_field");
        if (sql.isEmpty())
            refuse(name, Text::tr("%1 does not name one field. Write a name like customer.id, lines[0].sku, key or "
                                  "headers.trace-id")
                             .arg(field));
        return made(sql.isEmpty() ? u"NULL"_s : sql);
    }
    if (count == 0 && isOneOf(function, u"now current_timestamp getdate"))
        return made(u"as_time(%1)"_s.arg(m_nowMs));
    if (count == 2 && isOneOf(function, u"date_part datepart")) {
        if (arguments[1].shape == Shape::Days)
            refuse(name, Text::tr("a date minus a date is a number of days, which has no parts. Use it as it is"));
        if (literal(0) == u"epoch" && !arguments[1].isDuration())
            return made(u"epoch(?2)"_s);
        return made(arguments[1].isDuration() ? u"duration_part(?1, ?2)"_s : u"date_part(?1, ?2)"_s);
    }
    if ((count == 2 || count == 3) && isOneOf(function, u"time_bucket date_bin")) {
        values[0] = arguments[0].length();
        return made(count == 2 ? u"date_trunc(?1, ?2)"_s : u"date_trunc(?1, ?2, ?3)"_s);
    }
    if (count == 2 && function == u"strftime" && literal(1).contains(u'%')) // DuckDB has the pattern last.
        return made(u"to_char(?1, ?2)"_s);
    if (count == 2 && isOneOf(function, u"string_agg group_concat") && values[0].value(0).is(u"distinct")) {
        // With DISTINCT, PostgreSQL allows no other order than that of the value itself.
        values[0].removeFirst();
        const auto order = std::ranges::find_if(values[1], [](const Part& part) { return part.is(u"order"); });
        const qsizetype separatorSize = order - values[1].begin();
        Parts term = values[1].mid(separatorSize + 2);
        const bool hasDirection = !term.isEmpty() && isOneOf(term.last().text, u"asc desc");
        const bool isDescending = hasDirection && term.takeLast().is(u"desc");
        values[1].resize(separatorSize);
        if (!term.isEmpty() && !std::ranges::equal(term, values[0], {}, &Part::text, &Part::text))
            refuse(name, Text::tr("write it as string_agg(DISTINCT status, ', ' ORDER BY status)"));
        return made(isDescending ? u"joined_set(?1, ?2, 1)"_s : u"joined_set(?1, ?2, 0)"_s);
    }
    constexpr qsizetype kJoinedMax = 100;
    if (count > 0 && count <= kJoinedMax && isOneOf(function, u"concat greatest least")) {
        // These functions leave out NULL, while ||, max() and min() would return it.
        QStringList places, terms;
        for (qsizetype i = 1; i <= count; ++i)
            places.append(u"?%1"_s.arg(i));
        for (qsizetype i = 0; i < count; ++i)
            terms.append(function == u"concat" ? u"ifnull(%1, '')"_s.arg(places[i])
                                               : u"coalesce(%1)"_s.arg((places.mid(i) + places.first(i)).join(u',')));
        if (function == u"concat")
            return made(u"('' || %1)"_s.arg(terms.join(u"||")));
        return made(count == 1 ? u"(?1)"_s
                               : (function == u"least" ? u"min(%1)"_s : u"max(%1)"_s).arg(terms.join(u',')));
    }
    const QString pattern = equivalents().value(u"%1/%2"_s.arg(function, QString::number(count)));
    if (pattern.isEmpty())
        return std::nullopt;
    return made(pattern, pattern == u"current_date" ? Shape::Day
                         : function == u"age"       ? Shape::Difference
                                                    : Shape::Other);
}

} // namespace models::sql
