// What functions and casts take and give.
#include "models/sql/comparison.h"
#include "models/sql/dialect.h"
#include "models/sql/dialect_functions.h"
#include "models/sql/exact_number.h"
#include "models/sql/text.h"
#include "models/sql/typer.h"

#include <QRegularExpression>
#include <QScopedValueRollback>

namespace models::sql {

using namespace Qt::StringLiterals;

namespace {

QString roundedSql(const QString& number, const QString& places, ExactNumber::Rounding rounding) {
    return u"samsa_round(%1, %2, %3)"_s.arg(number, places, QString::number(static_cast<int>(rounding)));
}

bool isAggregate(const QString& name, std::size_t arguments) {
    return isOneOf(name, u"count sum avg total joined_set group_concat string_agg json_group_array json_group_object "
                         "quantile_cont quantile_disc stddev stddev_samp stddev_pop variance var_samp var_pop") ||
           (arguments == 1 && isOneOf(name, u"min max"));
}

bool isTypedClock(const Term& term) {
    const std::string text = term.text.value_or(QString()).toStdString();
    return term.isTypedClock || (serdes::timeOf(text) && !serdes::isZonedTime(text));
}

bool spansDays(const Term& unit) {
    constexpr qint64 kDayMs = 86'400'000;
    return unit.text && fixedIntervalMs(*unit.text).value_or(kDayMs) >= kDayMs;
}

/// Of the functions that need nothing of their arguments.
Meaning meaningOfFunction(const QString& name) {
    using enum ColumnType;
    if (isOneOf(name, u"count length instr unicode random row_number rank dense_rank ntile json_array_length"))
        return Meaning::plain(Integer);
    if (isOneOf(name, u"percent_rank cume_dist pi"))
        return Meaning::plain(Real);
    if (isOneOf(name, u"json_valid like glob"))
        return Meaning::plain(Boolean);
    if (isOneOf(name,
                u"lower upper trim ltrim rtrim substr substring replace printf format hex quote typeof char "
                "group_concat json_type json_quote json json_array json_object json_group_array json_group_object"))
        return Meaning::plain(Text);
    if (name == u"moment")
        return Meaning::plain(Timestamp);
    if (name == u"try_number")
        return {Decimal};
    const ColumnType type = dialectResultType(name);
    return {.type = type, .isPlain = type == Text || type == Date || type == Boolean || type == Integer};
}

} // namespace

Term Typer::call(const Scope& scope) {
    const qsizetype first = m_at;
    const QString name = take().content().toLower();
    expect(u"(");
    if (name == u"cast") {
        Term value = expression(scope);
        expect(u"AS");
        QString type;
        while (peek().isName())
            type += take().content().toUpper();
        QList<int> sizes;
        for (bool hasMore = accept(u"("); hasMore; hasMore = take().is(u","))
            sizes.append(take().text.toInt());
        expect(u")");
        return cast(termFrom(first), std::move(value), type, sizes);
    }
    const QScopedValueRollback insideFloor(m_isInsideFloor,
                                           m_isInsideFloor || isOneOf(name, u"floor ceil ceiling trunc"));
    const QScopedValueRollback insideExtract(m_isInsideExtract,
                                             m_isInsideExtract || isOneOf(name, u"duration_part epoch"));
    const qsizetype bareColumnsBefore = m_grouping.bareColumns.size();
    const bool isDistinct = accept(u"DISTINCT");
    accept(u"ALL");
    auto arguments = accept(u"*") || peek().is(u")") ? std::vector<Term>() : expressions(scope);
    if (isDistinct && !arguments.empty() && !isOneOf(name, u"min max"))
        makeDistinct(arguments[0]);
    if (accept(u"ORDER"))
        orderBy(scope, nullptr, false);
    expect(u")");
    if (peek(1).is(u"(") && accept(u"FILTER")) {
        expect(u"(");
        expect(u"WHERE");
        condition(scope);
        expect(u")");
    }
    if (!peek().is(u"OVER") && isAggregate(name, arguments.size())) {
        m_grouping.bareColumns.resize(bareColumnsBefore);
        ++m_grouping.aggregates;
        m_grouping.extremes += isOneOf(name, u"min max") ? 1 : 0;
    }
    if (!accept(u"OVER"))
        m_hasAggregate = m_hasAggregate ||
                         (m_catalog.aggregates.contains(name) && (arguments.size() < 2 || !isOneOf(name, u"min max")));
    else if (peek().is(u"("))
        window(scope);
    else
        take();
    return arguments.empty() && !isOneOf(name, u"date datetime unixepoch")
               ? termFrom(first, meaningOfFunction(name))
               : typedCall(termFrom(first), name, arguments);
}

Meaning Typer::either(std::vector<Term>& terms) {
    const auto any = [&terms](const auto& holds) { return std::ranges::any_of(terms, holds); };
    const bool hasDecimals = any([](const Term& term) { return term.isDecimal(); });
    const bool hasTimes = any([](const Term& term) { return term.isTime(); });
    Meaning all{.isNull = true};
    for (auto& term : terms) {
        if (hasDecimals)
            makeExact(term);
        const bool isTime = hasTimes && term.text && serdes::timeOf(term.text->toStdString());
        all = all.orElse(isTime ? Meaning{ColumnType::Time} : Meaning(term));
    }
    return all;
}

Term Typer::typedCall(Term whole, const QString& name, std::vector<Term>& arguments) {
    if (isOneOf(name, u"date time datetime julianday unixepoch strftime"))
        return calendarCall(std::move(whole), name, arguments);
    if (isOneOf(name, u"min max"))
        return extreme(std::move(whole), arguments);
    if (isOneOf(name, u"sum avg total abs round ceil ceiling floor trunc sign mod sqrt pow power exp ln log log2 log10 "
                      "sin cos tan asin acos atan atan2 sinh cosh tanh asinh acosh atanh degrees radians"))
        return numericCall(std::move(whole), name, arguments);
    Meaning meaning = meaningOfFunction(name);
    if (name == u"iif") {
        makeTruth(arguments[0]);
        arguments.erase(arguments.begin());
    } else if (isOneOf(name, u"lag lead nth_value") && arguments.size() > 1) {
        arguments.erase(arguments.begin() + 1);
    }
    if (isOneOf(name, u"coalesce ifnull iif lag lead nth_value first_value last_value likely unlikely")) {
        meaning = either(arguments);
    } else if (name == u"length" && arguments[0].type == ColumnType::List && arguments[0].name != u"value") {
        rewrite(whole, u"json_array_length(%1)"_s.arg(sqlOf(arguments[0]))); // The length of a value is its size.
    } else if (isOneOf(name, u"as_local_time as_date time_add")) {
        meaning.isTypedClock = isTypedClock(arguments[0]);
        meaning.isCalendar = arguments[0].isCalendar;
    } else if (name == u"as_time" && isTypedClock(arguments[0])) {
        wrap(arguments[0], u"samsa_typed_time(%1)"_s, {ColumnType::Time});
    } else if (name == u"date_trunc" && arguments.size() > 1) {
        meaning.isTypedClock = isTypedClock(arguments[1]);
        meaning.isCalendar = !meaning.isTypedClock && spansDays(arguments[0]);
    } else if (name == u"quantile_disc") {
        meaning = {arguments[0].type};
    } else if (name == u"epoch_ms") {
        meaning = {arguments[0].isNumber() ? ColumnType::Time
                   : arguments[0].isOpen() ? ColumnType::Unknown
                                           : ColumnType::Integer};
    } else if (name == u"as_rounded" && arguments[0].isDecimal()) {
        return numericCall(std::move(whole), u"round"_s, arguments);
    } else if (name == u"nullif" && arguments.size() == 2) {
        meaning = arguments[0];
        const QString kept = sqlOf(arguments[0]), equal = comparison(arguments[0], u"="_s, arguments[1]);
        if (!equal.isEmpty() || kept != sqlOf(arguments[0]))
            rewrite(whole, u"iif(%1, NULL, %2)"_s.arg(
                               equal.isEmpty() ? u"(%1) = (%2)"_s.arg(sqlOf(arguments[0]), sqlOf(arguments[1])) : equal,
                               kept));
    } else if (name == u"json_extract" && arguments.size() == 2) {
        meaning = Meaning::of(arrow({arguments[0], whole.first, whole.last}, arguments[1], true).shape);
        if (meaning.isDecimal()) // SQLite's own function would round it.
            rewrite(whole, u"((%1)->>(%2))"_s.arg(sqlOf(arguments[0]), sqlOf(arguments[1])));
    } else if (isOneOf(name, u"printf format") && arguments[0].text) {
        static const QRegularExpression placeholder(uR"(%[-+ #!,.\d]*l*(.))"_s);
        std::size_t i = 0;
        for (const auto& match : placeholder.globalMatch(*arguments[0].text))
            if (match.captured(1) != u"%" && ++i < arguments.size() && u"diufeEgGxXo"_s.contains(match.captured(1)))
                makeNumber(arguments[i]);
    }
    static_cast<Meaning&>(whole) = meaning;
    return whole;
}

/// SQLite's own min() and max() stay, because they choose the row from which the other columns come.
Term Typer::extreme(Term whole, std::vector<Term>& arguments) {
    const auto any = [&arguments](const auto& holds) { return std::ranges::any_of(arguments, holds); };
    if (any([](const Term& term) { return term.isTimestamp(); }))
        for (auto& argument : arguments)
            if (argument.isTime())
                makeMs(argument);
    if (arguments.size() == 1 && arguments[0].type == ColumnType::Object)
        if (const Field* shape = arguments[0].shape;
            shape != nullptr && std::ranges::count(shape->children, arguments[0].name, &Field::name) > 0)
            refusesGroup(arguments[0]); // The field named value is meant.
    const Meaning all = either(arguments);
    static_cast<Meaning&>(whole) = all;
    if (!sortKey(all, {}) || any([](const Term& term) { return term.isCollated; }))
        return whole;
    const bool isNumeric =
        any([](const Term& term) { return term.isNumber() || (term.shape != nullptr && term.shape->hasNumbers); });
    const QString order = sortAs(isNumeric ? Meaning{ColumnType::Real} : all);
    for (auto& argument : arguments)
        wrap(argument, u"samsa_pack(%1, %2, "_s + order + u')', {});
    wrap(whole, u"samsa_unpack(%1)"_s, all);
    return whole;
}

Term Typer::numericCall(Term whole, const QString& name, std::vector<Term>& arguments) {
    using enum ColumnType;
    using Rounding = ExactNumber::Rounding;
    for (auto& argument : arguments)
        makeNumber(argument);
    const Term& number = arguments[0];
    const ColumnType type = number.type == Boolean || number.isTimestamp() ? Integer : number.type;
    const bool keepsType = isOneOf(name, u"sum abs ceil ceiling floor trunc");
    static_cast<Meaning&>(whole) =
        keepsType ? Meaning{.type = type, .isPlain = number.isPlain} : Meaning::plain(name == u"sign" ? Integer : Real);
    if (name == u"avg" && type == Duration)
        whole.type = Duration;
    if (!number.isDecimal() || (!keepsType && name != u"round"))
        return whole;
    static_cast<Meaning&>(whole) = {name == u"round" ? Decimal : type};
    if (name == u"sum" || name == u"abs")
        whole.scale = number.scale;
    else if (name == u"round" && arguments.size() > 1)
        whole.scale = std::clamp(arguments[1].number.value_or(QString()).toInt(), 0, number.scale);
    if (Term function{{}, whole.first, whole.first}; name == u"sum" || name == u"abs")
        rewrite(function, u"samsa_"_s + name);
    else if (arguments.size() <= (name == u"round" ? 2 : 1))
        rewrite(whole, roundedSql(sqlOf(number), arguments.size() > 1 ? sqlOf(arguments[1]) : u"0"_s,
                                  name == u"round"   ? Rounding::Nearest
                                  : name == u"floor" ? Rounding::Down
                                  : name == u"trunc" ? Rounding::TowardZero
                                                     : Rounding::Up));
    return whole;
}

Term Typer::calendarCall(Term whole, const QString& name, std::vector<Term>& arguments) {
    using enum ColumnType;
    const bool hasFormat = name == u"strftime";
    if (hasFormat && arguments.size() == 2 && arguments[1].text && arguments[1].text->contains(u'%')) {
        const QString format = sqlOf(arguments[1]); // DuckDB has the time first.
        rewrite(arguments[1], sqlOf(arguments[0]));
        rewrite(arguments[0], format);
        std::swap(static_cast<Meaning&>(arguments[0]), static_cast<Meaning&>(arguments[1]));
        std::swap(arguments[0].text, arguments[1].text);
    }
    if (const std::size_t at = hasFormat ? 1 : 0; at < arguments.size() && !refusesGroup(arguments[at])) {
        const QString unit = at + 1 < arguments.size() ? arguments[at + 1].text.value_or(QString()) : QString();
        if (!isOneOf(unit, u"julianday"))
            wrap(arguments[at],
                 isOneOf(unit, u"unixepoch auto") ? u"samsa_calendar(%1, %2, 1)"_s : u"samsa_calendar(%1, %2, 0)"_s,
                 {});
    }
    static_cast<Meaning&>(whole) = Meaning::plain(name == u"date"        ? Date
                                                  : name == u"datetime"  ? Time
                                                  : name == u"julianday" ? Real
                                                  : name == u"unixepoch" ? Integer
                                                                         : Text);
    whole.isSeconds = name == u"unixepoch" || (hasFormat && arguments[0].text == u"%s");
    return whole;
}

Term Typer::cast(Term whole, Term value, const QString& type, const QList<int>& sizes) {
    using enum ColumnType;
    const auto has = [&type](const QString& parts) {
        return std::ranges::any_of(parts.split(u' '), [&type](const QString& part) { return type.contains(part); });
    };
    if (has(u"CHAR CLOB TEXT STRING UUID JSON"_s)) {
        static_cast<Meaning&>(whole) = Meaning::plain(Text);
        rewrite(whole, (value.type == Boolean ? u"CASE %1 WHEN 1 THEN 'true' WHEN 0 THEN 'false' ELSE %1 END"_s
                                              : u"CAST(%1 AS TEXT)"_s)
                           .arg(sqlOf(value)));
        return whole;
    }
    if (type == u"BLOB")
        return whole;
    const bool isSeconds = value.isSeconds;
    const bool isDecimal = isOneOf(type, u"DECIMAL DEC NUMERIC NUMBER"),
               isWide = isOneOf(type, u"UBIGINT HUGEINT UINT64");
    if (isDecimal || isWide) {
        makeExact(value);
        makeNumber(value);
        const bool rounds = isWide || !sizes.isEmpty();
        rewrite(whole, !rounds
                           ? u'(' + sqlOf(value) + u')'
                           : roundedSql(sqlOf(value), QString::number(isWide ? 0 : sizes.value(1)),
                                        isWide ? ExactNumber::Rounding::TowardZero : ExactNumber::Rounding::Nearest));
        whole.type = isWide ? Unsigned : Decimal;
        whole.scale = rounds ? sizes.value(1) : value.scale;
    } else if (has(u"INT"_s) && !has(u"INTERVAL POINT"_s)) {
        makeNumber(value);
        if (!value.isPlain || value.type == Real)
            wrap(value, u"samsa_whole(%1, %2)"_s, {});
        static_cast<Meaning&>(whole) = Meaning::plain(Integer);
    } else if (has(u"REAL FLOA DOUB"_s)) {
        makeNumber(value);
        static_cast<Meaning&>(whole) = Meaning::plain(Real);
    } else {
        refuse(whole,
               Text::tr("there is no type %1. Cast to INTEGER, DECIMAL, DOUBLE, TEXT, BOOLEAN, DATE or TIMESTAMP")
                   .arg(type));
    }
    whole.isSeconds = isSeconds;
    return whole;
}

} // namespace models::sql
