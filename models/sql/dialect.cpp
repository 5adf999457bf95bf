#include "models/sql/dialect.h"

#include "models/sql/dialect_parser.h"
#include "models/sql/text.h"

#include <QDateTime>
#include <QStringTokenizer>

namespace models::sql {
namespace {

using namespace Qt::StringLiterals;

/// SQLite never takes these words for names.
constexpr QStringView kNeverOperands =
    u"all and as between by collate distinct else escape except from group having in "
    u"intersect is isnull join limit not notnull on or order select then union using "
    u"values when where";

QString describedType(ColumnType type) {
    static const QMap<ColumnType, QString> names{
        {ColumnType::Text, u"text"_s},         {ColumnType::Integer, u"integer"_s},
        {ColumnType::Real, u"double"_s},       {ColumnType::Decimal, u"decimal"_s},
        {ColumnType::Unsigned, u"unsigned"_s}, {ColumnType::Boolean, u"boolean"_s},
        {ColumnType::Time, u"time"_s},         {ColumnType::Date, u"date"_s},
        {ColumnType::Timestamp, u"time"_s},    {ColumnType::Duration, u"duration"_s},
        {ColumnType::Object, u"object"_s},     {ColumnType::List, u"list"_s},
        {ColumnType::Mixed, u"mixed"_s}};
    return names.value(type, u"unknown"_s);
}

void addDescribedRows(QStringList& rows, const QString& parent, const QList<Field>& fields) {
    for (const auto& field : fields) {
        const QString path = field.name.isEmpty() ? parent + u"[*]"_s
                             : parent.isEmpty()   ? field.name
                                                  : parent + u'.' + field.name;
        rows.append(u"(%1, '%2')"_s.arg(quotedText(QString(path).remove(QChar(0))), describedType(field.type)));
        addDescribedRows(rows, path, field.children);
    }
}

} // namespace

qsizetype Translation::originalPosition(qsizetype position) const {
    const auto after = origins.upperBound(position);
    return after == origins.begin() ? 0 : *std::prev(after);
}

Result<Translation> translate(const QString& sql, qsizetype& errorPosition) {
    return DialectParser(sql).translate(errorPosition);
}

QString describingQuery(const QList<Field>& fields) {
    QStringList rows;
    addDescribedRows(rows, {}, fields);
    return u"SELECT column1 AS name, column2 AS type FROM (VALUES %1)"_s.arg(rows.join(u", "));
}

DialectParser::DialectParser(const QString& sql)
    : m_sql(sql)
    , m_end{{.position = sql.size()}}
    , m_nowMs(QDateTime::currentMSecsSinceEpoch()) {
    for (const auto& token : tokensOf(sql))
        m_tokens.append(Part{token, m_tokens.size()});
}

Result<Translation> DialectParser::translate(qsizetype& errorPosition) {
    const Part first = peek();
    Parts parts;
    if (skip(u"show tables") || skip(u"show all tables") || skip(u"show topics") || skip(u"\\ dt")) {
        parts = fill(first, u"SELECT name FROM kafka_topics ORDER BY name"_s);
    } else if (skip(u"describe") || skip(u"desc") || skip(u"show columns from") || skip(u"\\ d")) {
        skip(u"table");
        QString table; // Here a topic's dots and hyphens need no quotes.
        for (bool isJoined = true; isJoined && !peek().text.isEmpty() && !at(u";");) {
            isJoined = peek().end() == peek(1).position;
            table += take().content();
        }
        skip(u";");
        if (!table.isEmpty() && m_at == m_tokens.size())
            return Translation{.described = table};
        refuse(first, Text::tr("name one topic, as in DESCRIBE orders"));
    } else if (at(u"from")) {
        parts = fill(first, u"SELECT *"_s);
    }
    while (m_at < m_tokens.size())
        parts += at(u")") ? Parts{take()} : sequence().parts;
    if (m_refusal) {
        errorPosition = m_refusal->first;
        return fail(ErrorCode::Invalid, {}, m_refusal->second);
    }

    // SQLite names a column by its text, so tokens that stay together keep what was between them.
    Translation translation{.elementNames = m_elementNames};
    const auto appendGap = [&](qsizetype from, qsizetype to) {
        for (const QChar c : QStringView(m_sql).sliced(from, to - from))
            translation.sql += c.unicode() < 0x80 ? c : QChar(u' ');
    };
    Part last{{}, -1};
    for (qsizetype i = 0; i < parts.size(); ++i) {
        const Part& part = parts[i];
        if (part.is(u".") && i + 1 < parts.size() && parts[i + 1].is(u"value") &&
            m_postgresElements.contains(last.content(), Qt::CaseInsensitive)) {
            ++i;
            continue;
        }
        if (part.index == last.index + 1)
            appendGap(last.end(), part.position);
        else
            translation.sql += u' ';
        translation.origins.insert(translation.sql.size(), part.position);
        translation.sql += part.text;
        last = part;
    }
    if (last.index == m_tokens.size() - 1)
        appendGap(last.end(), m_sql.size());
    return translation;
}

const DialectParser::Part& DialectParser::peek(qsizetype ahead) const {
    return m_at + ahead >= 0 && m_at + ahead < m_tokens.size() ? m_tokens[m_at + ahead] : m_end;
}

bool DialectParser::at(QStringView words, qsizetype ahead) const {
    return isOneOf(peek(ahead).text, words);
}

bool DialectParser::atOperand(qsizetype ahead) const {
    return peek(ahead).kind == Token::Kind::Symbol ? at(u"( + - ~", ahead) : !at(kNeverOperands, ahead);
}

/// A field may be named end, window or qualify, so these words stop only where no operand is due.
bool DialectParser::atStop(QStringView stops) const {
    if (m_at == m_tokens.size() || at(u")"))
        return true;
    if (!at(stops))
        return false;
    if (!at(u"end window qualify for"))
        return true;
    return !at(kNeverOperands, -1) && !at(u", ( case", -1) && (!at(u"window") || at(u"as", 2)) &&
           (!at(u"qualify") || atOperand(1) || at(u"not", 1));
}

DialectParser::Part DialectParser::take() {
    return m_at < m_tokens.size() ? m_tokens[m_at++] : m_end;
}

bool DialectParser::skip(QStringView words) {
    qsizetype count = 0;
    for (const QStringView word : words.tokenize(u' '))
        if (!peek(count++).is(word))
            return false;
    m_at += count;
    return true;
}

void DialectParser::refuse(const Token& where, const QString& why) {
    if (!m_refusal)
        m_refusal = {where.position, why};
    m_at = m_tokens.size();
}

DialectParser::Parts DialectParser::fill(const Token& where, const QString& pattern, const QList<Parts>& values) {
    constexpr qsizetype kFilledMax = 1'000'000; // Some patterns repeat a value, so nesting multiplies it.
    Parts filled;
    for (const auto& token : tokensOf(pattern)) {
        const qsizetype before = filled.size();
        if (token.kind == Token::Kind::Parameter)
            filled += values.value(token.text.sliced(1).toInt() - 1);
        else
            filled.append(Part{{token.kind, token.text, where.position}});
        m_filled += filled.size() - before;
        if (m_filled > kFilledMax) {
            refuse(where, Text::tr("the query is nested too deeply"));
            return {m_end};
        }
    }
    return filled;
}

} // namespace models::sql
