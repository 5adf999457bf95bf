// The dialect's clauses: DISTINCT ON, QUALIFY, GROUP BY ALL and unnest.
#include "models/sql/dialect_parser.h"
#include "models/sql/text.h"

#include <span>

namespace models::sql {
namespace {

using namespace Qt::StringLiterals;

const QString kSelectEnds = u"order limit union except intersect ; "_s;
const QString kClauseEnds = kSelectEnds + u"where group having window qualify "_s;

} // namespace

DialectParser::Parts DialectParser::select() {
    const bool followsAnother = at(u"union all except intersect", -1);
    const Scope outer = std::exchange(m_scope, {});
    Parts head{take()};
    const Part first = head[0];
    QList<Parts> distinctOn;
    if (skip(u"distinct on (")) {
        do
            distinctOn.append(sequence(u",").parts);
        while (skip(u","));
        skip(u")");
    } else if (at(u"distinct all")) {
        head += take();
    }

    m_scope.clause = Scope::Clause::Items;
    QList<Item> items;
    do
        items.append(item());
    while (!items.last().comma.isEmpty());
    m_scope.clause = Scope::Clause::From;
    Parts rest = sequence(kClauseEnds).parts;
    m_scope.clause = Scope::Clause::Other;
    if (!m_scope.unnested.isEmpty())
        rest += fill(first, (rest.isEmpty() ? u"FROM"_s : u","_s) + uR"( "unnest unnest"(?1))"_s, {m_scope.unnested});

    Parts kept;
    while (!atStop(kSelectEnds)) {
        if (at(u"qualify")) {
            take();
            kept = withAliasesResolved(sequence(kClauseEnds).parts, items);
        } else if (skip(u"group by all")) {
            rest += groupByAll(items);
        } else {
            rest += take();
            rest += sequence(kClauseEnds).parts;
        }
    }

    // A term of ORDER BY or DISTINCT ON may be the number or the name of a column.
    const auto resolved = [&](const Parts& term) {
        for (qsizetype i = 0; term.size() == 1 && i < items.size(); ++i)
            if (term[0].isName() ? term[0].content().compare(items[i].name, Qt::CaseInsensitive) == 0
                                 : term[0].text == QString::number(i + 1))
                return items[i].value;
        return withAliasesResolved(term, items);
    };
    const bool isFiltered = !kept.isEmpty() || !distinctOn.isEmpty();
    QList<std::pair<Parts, Parts>> order;
    Parts tail;
    if (skip(u"order by all")) {
        const Parts direction = sequence(kSelectEnds).parts;
        for (qsizetype i = 1; i <= items.size(); ++i) {
            order.append({items[i - 1].value, direction});
            tail += fill(first, (i == 1 ? u"ORDER BY %1 ?1"_s : u", %1 ?1"_s).arg(i), {direction});
        }
    } else if (isFiltered && !followsAnother && skip(u"order by")) {
        do {
            const Parts term = resolved(expression().parts);
            order.append({term, sequence(kSelectEnds + u',').parts});
        } while (skip(u","));
    }
    const bool hasStar = std::ranges::any_of(items, [](const Item& each) { return each.name.isEmpty(); });
    if (hasStar && (isFiltered || !order.isEmpty()))
        refuse(first, Text::tr("with DISTINCT ON, QUALIFY or ORDER BY ALL, name the columns instead of *, as in SELECT "
                               "DISTINCT ON (key) key, value FROM orders ORDER BY key, timestamp DESC"));
    if (!kept.isEmpty() && !distinctOn.isEmpty())
        refuse(first, Text::tr("write either DISTINCT ON or QUALIFY"));

    if (!distinctOn.isEmpty()) {
        Parts window;
        for (const auto& term : std::as_const(distinctOn))
            window += fill(first, window.isEmpty() ? u"PARTITION BY ?1"_s : u", ?1"_s, {resolved(term)});
        for (qsizetype i = 0; i < order.size(); ++i)
            window += fill(first, i == 0 ? u"ORDER BY ?1 ?2"_s : u", ?1 ?2"_s, {order[i].first, order[i].second});
        kept = fill(first, u"row_number() OVER (?1) = 1"_s, {window});
    }
    if (isFiltered) {
        head += filteredByWindow(first, items, rest, kept, order);
    } else {
        for (const auto& each : std::as_const(items))
            head += each.value + each.alias + each.comma;
        head += rest + tail;
    }
    head += sequence(u"select union except intersect ;").parts;
    m_scope = outer;
    return head;
}

DialectParser::Item DialectParser::item() {
    const qsizetype begin = m_at;
    const int aggregates = m_scope.aggregates;
    Item made;
    while (at(u"not"))
        made.value += take();
    const Term term = at(u"*") ? Term{{take()}} : expression();
    made.value += term.parts;
    made.isAggregate = m_scope.aggregates > aggregates;
    const qsizetype end = m_at;
    made.alias = sequence(kSelectEnds + u"select from where group having ,"_s).parts;
    if (at(u","))
        made.comma += take();
    if (made.value.isEmpty() || made.value.last().is(u"*") || m_refusal)
        return made;

    const qsizetype position = m_tokens[begin].position;
    made.name = !made.alias.isEmpty()       ? made.alias.last().content()
                : term.shape == Shape::Name ? made.value.last().content()
                                            : m_sql.sliced(position, m_tokens[end - 1].end() - position);
    const auto typed = std::span(m_tokens.constData() + begin, static_cast<std::size_t>(end - begin));
    if (made.alias.isEmpty() && !std::ranges::equal(made.value, typed, {}, &Part::index, &Part::index))
        made.alias = fill(made.value[0], u"AS "_s + quotedName(made.name));
    return made;
}

DialectParser::Parts DialectParser::groupByAll(const QList<Item>& items) {
    QStringList numbers;
    for (qsizetype i = 0; i < items.size(); ++i) {
        if (items[i].name.isEmpty())
            refuse(peek(-1), Text::tr("with GROUP BY ALL, name the columns instead of *"));
        if (!items[i].isAggregate)
            numbers.append(QString::number(i + 1));
    }
    return numbers.isEmpty() ? Parts() : fill(peek(-1), u"GROUP BY "_s + numbers.join(u','));
}

/// Among the items, the call moves to FROM. There it takes its alias, as in AS tag or AS t(tag). The result is empty
/// anywhere else.
DialectParser::Parts DialectParser::unnest(const Part& name, const Parts& list) {
    if (m_scope.clause == Scope::Clause::Items) {
        if (!m_scope.unnested.isEmpty() && !std::ranges::equal(list, m_scope.unnested, {}, &Part::text, &Part::text))
            refuse(name, dialectHint(u"no such function: unnest"_s, {}));
        m_scope.unnested = list;
        return fill(name, u"unnest"_s);
    }
    if (m_scope.clause != Scope::Clause::From)
        return {};
    const bool hasAlias = skip(u"as") || (peek().isName() && atOperand() && !atStop(kClauseEnds) &&
                                          !at(u"left right full inner cross natural with"));
    QString element = hasAlias ? take().content() : u"unnest"_s;
    Parts table;
    if (hasAlias && at(u"(") && at(u")", 2)) {
        table = fill(name, u"AS "_s + quotedName(element));
        element = peek(1).content();
        m_at += 3;
    } else if (name.text.contains(u"elements", Qt::CaseInsensitive)) {
        m_postgresElements.append(element);
    }
    if (!m_elementNames.contains(element, Qt::CaseInsensitive))
        m_elementNames.append(element);
    return fill(name, quotedName(u"unnest "_s + element) + u"(?1) ?2"_s, {list, table});
}

/// An alias that is also a name in its own expression, as in sum(total) AS total, leaves that name to the field.
DialectParser::Parts DialectParser::withAliasesResolved(const Parts& parts, const QList<Item>& items) {
    Parts resolved;
    for (qsizetype i = 0; i < parts.size(); ++i) {
        const auto isSame = [&](const Part& other) {
            return other.isName() && other.content().compare(parts[i].content(), Qt::CaseInsensitive) == 0;
        };
        const bool standsAlone = parts[i].isName() && !parts.value(i - 1).is(u".") && !parts.value(i + 1).is(u".") &&
                                 !parts.value(i + 1).is(u"(");
        const auto found = std::ranges::find_if(items, [&](const Item& each) {
            if (!standsAlone || each.alias.isEmpty() || !isSame(each.alias.last()))
                return false;
            for (qsizetype j = 0; j < each.value.size(); ++j)
                if (isSame(each.value[j]) && !each.value.value(j + 1).is(u"("))
                    return false;
            return true;
        });
        resolved += found == items.end() ? Parts{parts[i]} : fill(parts[i], u"(?1)"_s, {found->value});
    }
    return resolved;
}

/// What follows SELECT in a query that keeps the rows for which a condition with window functions holds. A subquery
/// computes the items, the condition and the terms of the order.
DialectParser::Parts DialectParser::filteredByWindow(const Part& where, const QList<Item>& items, const Parts& rest,
                                                     const Parts& condition,
                                                     const QList<std::pair<Parts, Parts>>& order) {
    Parts outer, inner, sorted;
    QStringList names;
    for (const auto& each : items) {
        // GROUP BY may refer to an alias, so the subquery keeps it.
        const bool keepsName = !each.alias.isEmpty() && !names.contains(each.name, Qt::CaseInsensitive);
        names.append(keepsName ? each.name : u"column %1"_s.arg(names.size()));
        const QString name = quotedName(names.last());
        inner += fill(where, u"?1 AS %1,"_s.arg(name), {each.value});
        outer += fill(where, u"%1 AS %2 ?1"_s.arg(name, quotedName(each.name)), {each.comma});
    }
    for (qsizetype i = 0; i < order.size(); ++i) {
        // Notes quote the column's name, so it reads like the term. Trailing spaces keep it apart from other names.
        const Parts& term = order[i].first;
        const auto item = std::ranges::find_if(items, [&term](const Item& each) {
            return std::ranges::equal(each.value, term, {}, &Part::text, &Part::text);
        });
        QString label;
        for (qsizetype j = 0; j < term.size(); ++j)
            label += (j > 0 && term[j].position > term[j - 1].end() ? u" "_s : QString()) + term[j].text;
        const QString name = quotedName((item != items.end() ? item->name : label) + QString(i + 1, u' '));
        inner += fill(where, u"?1 AS %1,"_s.arg(name), {term});
        sorted += fill(where, (i == 0 ? u"ORDER BY %1 ?1"_s : u", %1 ?1"_s).arg(name), {order[i].second});
    }
    return fill(where, uR"(?1 FROM (SELECT ?2 (?3) AS "is kept" ?4) WHERE "is kept" ?5)"_s,
                {outer, inner, condition, rest, sorted});
}

} // namespace models::sql
