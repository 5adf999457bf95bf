#include "models/sql/typer.h"

#include "models/sql/text.h"

#include <algorithm>

namespace models::sql {

using namespace Qt::StringLiterals;

Meaning Meaning::orElse(const Meaning& other) const {
    using enum ColumnType;
    if (isNull || other.isNull)
        return isNull ? other : *this;
    Meaning both{commonType(type, other.type),
                 shape == other.shape || (isNumericKey() && other.isNumericKey()) ? shape : nullptr};
    if (both.type == Mixed && isNumber() && other.isNumber())
        both.type = type == Boolean ? other.type : type;
    else if ((isTimestamp() && other.type == Integer) || (type == Integer && other.isTimestamp()))
        both.type = Timestamp;
    else if (both.type == Mixed && type != Mixed && other.type != Mixed)
        both.type = Unknown;
    both.scale = std::max(scale, other.scale);
    // Two functions may spell their times differently.
    both.isPlain = isPlain && other.isPlain && (type == other.type || both.isTimestamp()) && type != Time;
    return both;
}

Typer::Descent::Descent(Typer& typer)
    : m_typer(typer) {
    constexpr int kDepthMax = 80;
    if (++typer.m_depth > kDepthMax)
        typer.refuse(typer.termFrom(typer.m_at), Text::tr("the query is nested too deeply. Move a part into WITH"));
}

Typer::Typer(const QString& sql, const Catalog& catalog)
    : m_sql(sql)
    , m_catalog(catalog)
    , m_tokens(tokensOf(sql)) {
    m_tokens.append(Token{.position = sql.size()});
    for (qsizetype i = 0; i < m_tokens.size(); ++i) {
        m_texts.emplace_back(m_tokens[i].text);
        if (peek(i).is(u"(") && peek(i + 1).isName() && peek(i + 2).is(u"RANGE"))
            m_addsRangeToWindow = m_addsRangeToWindow || hasRangeOffset(i);
    }
}

TypedQuery Typer::query() {
    while (accept(u";") || accept(u"EXPLAIN") || accept(u"QUERY") || accept(u"PLAN")) {
    }
    for (const auto& column : select(nullptr)) {
        m_result.types.append(column.term.type);
        m_result.scales.append(column.term.scale);
    }
    if (m_at + 1 < m_tokens.size())
        expect(u";");
    return finish();
}

TypedQuery Typer::formula() {
    m_isFormula = true;
    Source message{{}, {}, true};
    for (const auto& name : u"partition offset timestamp key value headers"_s.split(u' ')) {
        const Meaning meaning = name == u"timestamp"                 ? Meaning::plain(ColumnType::Timestamp)
                                : isOneOf(name, u"partition offset") ? Meaning::plain(ColumnType::Integer)
                                                                     : Meaning();
        message.columns.push_back({name, name, {meaning}});
    }
    m_result.types = {expression({.sources = {message}}).type};
    if (m_at + 1 < m_tokens.size())
        malformed();
    return finish();
}

TypedQuery Typer::finish() {
    for (qsizetype i = 0, end = 0; i < m_tokens.size(); end = m_tokens[i++].end())
        if (const auto& text = m_texts[static_cast<std::size_t>(i)]) {
            m_result.sql += QStringView(m_sql).sliced(end, m_tokens[i].position - end);
            m_result.positions[m_result.sql.size()] = m_tokens[i].position;
            m_result.sql += *text;
        }
    return std::move(m_result);
}

const Token& Typer::peek(qsizetype ahead) const {
    return hasFailed() ? m_tokens.last() : m_tokens[std::clamp<qsizetype>(m_at + ahead, 0, m_tokens.size() - 1)];
}

bool Typer::atAny(QStringView words) const {
    return (peek().kind == Token::Kind::Word || peek().kind == Token::Kind::Symbol) && isOneOf(peek().text, words);
}

const Token& Typer::take() {
    const Token& token = peek();
    if (token.text.isEmpty())
        malformed();
    else
        ++m_at;
    return token;
}

bool Typer::accept(QStringView word) {
    const bool isThere = peek().is(word);
    m_at += isThere ? 1 : 0;
    return isThere;
}

void Typer::expect(QStringView word) {
    if (!accept(word))
        malformed();
}

void Typer::skipToClosing() {
    for (int open = 1; open > 0 && !hasFailed();) {
        const Token& token = take();
        open += token.is(u"(") ? 1 : token.is(u")") ? -1 : 0;
    }
}

void Typer::malformed() {
    m_result.isMalformed = m_result.isMalformed || !hasFailed();
    refuse(termFrom(m_at), Text::tr("Samsa cannot check the types of the query near \"%1\"").arg(peek().text));
}

void Typer::refuse(const Term& term, const QString& why) {
    if (hasFailed())
        return;
    m_result.error = Error{ErrorCode::Invalid, {}, why};
    m_result.errorPosition = term.first < 0 ? -1 : m_tokens[term.first].position;
}

void Typer::note(const QString& sentence) {
    if (!m_result.notes.contains(sentence))
        m_result.notes.append(sentence);
}

Term Typer::termFrom(qsizetype first, const Meaning& meaning) const {
    return {meaning, first, std::max(first, m_at - 1)};
}

QString Typer::sqlOf(const Term& term) const {
    QString sql = term.own;
    for (qsizetype i = term.first; i >= 0 && i <= term.last; ++i)
        if (const auto& text = m_texts[static_cast<std::size_t>(i)])
            sql += (i > term.first && m_tokens[i].position > m_tokens[i - 1].end() ? u" "_s : QString()) + *text;
    return sql;
}

QString Typer::written(const Term& term) const {
    if (term.first < 0)
        return term.name;
    return m_sql.sliced(m_tokens[term.first].position, m_tokens[term.last].end() - m_tokens[term.first].position);
}

QString Typer::shown(const Term& term) const {
    constexpr qsizetype kShownMax = 60;
    // The dialect names a column after the term that it stands for, with trailing spaces.
    const QString text = (term.name.endsWith(u' ') ? term.name : written(term)).simplified();
    return text.size() <= kShownMax ? text : text.first(kShownMax) + u'…';
}

void Typer::rewrite(Term& term, const QString& sql) {
    constexpr qsizetype kRewrittenMax = 16 << 20; // Some rules repeat an operand.
    if (sql.size() > kRewrittenMax)
        refuse(term, Text::tr("the query is nested too deeply. Move a part into WITH"));
    if (hasFailed())
        return;
    term.isColumn = false;
    term.steps.clear();
    if (term.first < 0) {
        term.own = sql;
        return;
    }
    std::fill(m_texts.begin() + term.first, m_texts.begin() + term.last + 1, std::nullopt);
    // The spaces keep it apart from its neighbors, as in WHERE(a)>1AND b.
    m_texts[static_cast<std::size_t>(term.first)] = u' ' + sql + u' ';
}

void Typer::wrap(Term& term, const QString& pattern, const Meaning& meaning) {
    rewrite(term,
            pattern.contains(u"%2") ? pattern.arg(sqlOf(term), quotedText(shown(term))) : pattern.arg(sqlOf(term)));
    static_cast<Meaning&>(term) = meaning;
    term.text = term.number = std::nullopt;
}

TypedQuery typedQuery(const QString& sql, const Catalog& catalog) {
    return Typer(sql, catalog).query();
}

TypedQuery typedExpression(const QString& sql) {
    return Typer(sql, {}).formula();
}

} // namespace models::sql
